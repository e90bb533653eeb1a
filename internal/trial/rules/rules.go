// Package rules checks that a cluster recovers from its faults. It looks only at membership lists and traffic,
// so it works for any protocol. The bug search and the rules_broken metric both use it.
//
// Most rules describe a state that the cluster must reach (lists.go, traffic.go). After the last fault, they are
// evaluated every [scenario.RecoveryWindow] protocol periods, and count as broken if they still fail at the last evaluation.
// The others forbid a mistake, such as removing a running member (mistakes.go). Because severe faults make such
// mistakes unavoidable, those rules depend on what has happened since the cluster was last healthy (incident.go).
//
// The buries rule lets a member list a stopped peer again in two cases, because an old message may still be on its way:
//
//   - Since the cluster was last healthy, the peer restarted, or was suspected or removed while it was still running.
//     It may have announced that it's alive just before it stopped, and that announcement can arrive after the removal.
//   - The faults weren't mild, and the member removed the peer more than 15 periods ago. A fault may have held back
//     old news until the member's record of the removal, its tombstone, expired.
//
// Both exceptions cover only the incident in which the peer stopped. If the cluster becomes healthy without the peer
// and another fault then begins, listing the peer again breaks the rule.
//
// The spares rule applies to every mild fault. However, only a cut link and a short pause count as exercising it,
// because only they can make a running member look dead.
package rules

import (
	"fmt"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// Descriptions says what each of the [scenario.RecoveryRules] requires.
var Descriptions = map[string]string{
	"runs":    "no member exits, hangs, or floods the network",
	"removes": "members that crash or leave are eventually removed",
	"settles": "membership lists stop changing, and no running member stays suspected",
	"joins":   "a member that joins a healthy cluster gets listed",
	"agrees":  "members that are in contact end up with the same membership list",
	"heals":   "running members that once listed each other do so again",
	"calms":   "traffic returns to normal",
	"rejoins": "a member that restarts in a healthy cluster gets back in",
	"spares":  "a mild fault gets no running member removed",
	"relays":  "one cut link causes no suspicion",
	"buries":  "a member that stopped and was removed stays removed",
	"spreads": "news of a join, leave, restart, or refutation spreads quickly",
	"quiets":  "gossip about a change stops",
}

// Violation is a broken rule.
type Violation struct {
	Rule    string
	Symptom string // a sentence without its final period
	// By is the member that misbehaves, and About is the member that it's wrong about. Either can be [scenario.Nobody].
	By, About uint32
}

// violations holds the first violation of each rule.
type violations map[string]Violation

func (v violations) add(rule string, by, about uint32, format string, args ...any) {
	if _, known := v[rule]; !known {
		v[rule] = Violation{rule, fmt.Sprintf(format, args...), by, about}
	}
}

// Watcher evaluates every rule during one trial. Only the rules that its check selects decide when the trial ends.
type Watcher struct {
	// Exercised holds the rules whose situation arose, such as "heals" if a running member was removed.
	Exercised map[string]bool
	// Doubted holds the rules, selected or not, that failed at a checkpoint or at the last evaluation.
	Doubted map[string]bool

	log       *scenario.Log
	check     scenario.RecoveryCheck
	at        func(time.Duration, func())
	window    time.Duration
	lists     [][]entry
	members   []member
	incident  incident
	changed   bool // a list has changed since the first fault
	recovered bool // the selected rules have all held at an evaluation
	traffic   meter
	pending   violations // at the latest evaluation
	mistakes  violations // at any time
}

// Watch starts checking a trial that hasn't run yet. at schedules a call in the trial, and stop ends the trial.
func Watch(log *scenario.Log, check scenario.RecoveryCheck, at func(time.Duration, func()), stop func()) *Watcher {
	n := len(log.Histories)
	w := &Watcher{
		Exercised: map[string]bool{"runs": true}, Doubted: map[string]bool{},
		log: log, check: check, at: at, window: scenario.RecoveryWindow * log.Period,
		lists: make([][]entry, n), members: make([]member, n), mistakes: violations{},
	}
	for a := range w.lists {
		w.lists[a], w.members[a].running = make([]entry, n), log.Histories[a].Started == 0
		for b := range w.lists[a] {
			founders := log.Histories[a].Started == 0 && log.Histories[b].Started == 0
			w.lists[a][b] = entry{listed: founders, everListed: founders}
		}
	}
	log.Listen(w.observe)
	w.countMessages(stop)
	var evaluateAt func(time.Duration)
	evaluateAt = func(now time.Duration) {
		at(now, func() {
			w.pending = w.evaluate(now)
			holds := len(w.selected(w.pending)) == 0
			w.recovered = w.recovered || holds
			if holds && now >= check.After+check.Watch || len(w.selected(w.mistakes)) > 0 {
				w.doubt(w.pending)
				w.doubt(w.mistakes)
				stop()
				return
			}
			evaluateAt(now + w.window)
		})
	}
	at(check.After, func() { w.resetTraffic(check.After) })
	evaluateAt(check.After + w.window)
	return w
}

// Checkpoint also evaluates the rules at a time between two faults, and calls unmet if a selected rule doesn't hold yet.
// Checkpoints must be at least [scenario.RecoveryWindow] periods apart.
func (w *Watcher) Checkpoint(now time.Duration, unmet func()) {
	w.at(now-w.window, func() { w.resetTraffic(now - w.window) })
	w.at(now, func() {
		found := w.evaluate(now)
		if w.doubt(found); len(w.selected(found)) > 0 {
			unmet()
		}
	})
}

// Broken returns one violation per selected rule that is broken, in the order of [scenario.RecoveryRules].
func (w *Watcher) Broken() []Violation {
	if mistakes := w.selected(w.mistakes); len(mistakes) > 0 {
		return mistakes // they ended the trial, so the other rules didn't get their time
	}
	return w.selected(w.pending)
}

// selected filters violations by the check's rules. The runs rule is always selected.
func (w *Watcher) selected(all violations) (list []Violation) {
	for _, rule := range scenario.RecoveryRules {
		if v, broken := all[rule]; broken && (rule == "runs" || slices.Contains(w.check.Rules, rule)) {
			list = append(list, v)
		}
	}
	return list
}

func (w *Watcher) doubt(found violations) {
	for rule := range found {
		w.Doubted[rule] = true
	}
}

func (w *Watcher) exercise(rule string, arose bool) {
	if arose {
		w.Exercised[rule] = true
	}
}

func (w *Watcher) evaluate(now time.Duration) violations {
	found := violations{}
	w.checkLists(found, now)
	w.checkArrival(found)
	w.checkTraffic(found)
	w.resetTraffic(now)
	return found
}

func (w *Watcher) observe(e *scenario.Event) {
	if e.Cause != nil {
		w.recordFault(e)
		w.awaitNews(e)
	}
	if int64(e.Subject) >= int64(len(w.lists)) {
		return
	}
	switch m := &w.members[e.Subject]; e.Kind {
	case scenario.Started:
		m.running, m.buried = true, false
		clear(w.lists[e.Subject])
		for _, list := range w.lists { // nobody has to look for a new process that it has never listed
			list[e.Subject].everListed, list[e.Subject].buried = list[e.Subject].listed, false
		}
	case scenario.Leaving, scenario.Crashed, scenario.Stopped:
		w.checkStop(e)
		w.exercise("removes", w.isListed(e.Subject))
		m.running = false
	case scenario.Excluded:
		m.declaredDead = true
	case scenario.Joined, scenario.Suspected, scenario.Cleared, scenario.Faulty, scenario.Left:
		w.checkChange(e)
		w.updateEntry(e)
	}
}
