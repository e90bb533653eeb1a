package replay

import (
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// never is an instant that does not come.
const never = scenario.Never

// Incidents follows every accusation of a trial from the failed probe to its end, so
// that it can be told afterwards: why a member was suspected, by whom, and what came of
// it.
type Incidents struct {
	all []*incident // in the order of their beginning

	session *scenario.Session
	// probes holds the probes under way, and those that failed.
	probes map[scenario.Probe]*probe
	recent map[uint32][]*probe  // the last maxRecentProbes of each member
	last   map[uint32]*incident // the latest about each member
	// baseline is the log of the same trial with all of Lifeguard on; nil if it was not run.
	baseline *scenario.Log
	// falsePositives of the trial, and of the baseline.
	falsePositives, ofBaseline *int
	// faults is what the schedule did to each member, in order.
	faults map[uint32][]scenario.Event
	// stalled is since when those members have read and sent nothing that do not now.
	stalled map[uint32]time.Duration
	// suspecting is who suspects each member now.
	suspecting map[uint32]map[uint32]bool
	// size is of each member's list, counted from what it concludes: in the middle of
	// a message it differs from what it is after it.
	size []int
}

// probe is the messages of one probe.
type probe struct {
	id       scenario.Probe
	failed   bool
	messages []*scenario.MessageRecord // Content is a [messageKind]
}

type messageKind struct {
	swim.Kind
	stream bool
}

// incident is one accusation of a member: from the first failed probe to the moment
// when the member was cleared everywhere, or declared faulty.
type incident struct {
	member      uint32
	incarnation uint32
	before      *incident // the one about an earlier incarnation
	was         string    // its condition when it was first accused
	open        bool
	began       time.Duration
	failed      []failedProbe
	suspected   roll
	suspicions  map[uint32]*suspicion // the present one of each suspecting member
	refuted     time.Duration
	cleared     roll
	declared    *declaration // the first; nil if there is none
	convinced   roll         // those who consider it faulty
	mistaken    roll         // those who marked it dead while it was healthy
	returned    roll         // those who list it again, with a higher incarnation
	excluded    time.Duration
}

// suspicion is one member's suspicion of the accused.
type suspicion struct {
	since      time.Duration
	source     uint32 // of whom it took the suspicion up; itself where its own probe failed
	size       int    // of the group, by which the time-out goes
	confirmers []uint32
}

// declaration is the moment when a member first declared the accused faulty of its own
// accord.
type declaration struct {
	by      uint32
	at      time.Duration
	healthy bool          // no fault had touched the accused: a false positive
	running bool          // the accused was running then, whatever it was when first accused
	deaf    time.Duration // since when the declaring member had read nothing; never if it could
	out     *suspicion    // the suspicion that ran out; nil if the protocol has none
}

type failedProbe struct {
	by    uint32
	at    time.Duration
	probe *probe
}

// roll is the members that came to one conclusion, in the order of time.
type roll struct {
	has             map[uint32]bool
	first, last     uint32
	firstAt, lastAt time.Duration
}

func (r *roll) sign(id uint32, at time.Duration) {
	if r.has[id] {
		return
	}
	if r.has == nil {
		r.has = map[uint32]bool{}
		r.first, r.firstAt = id, at
	}
	r.has[id] = true
	r.last, r.lastAt = id, at
}

// Follow returns the incidents of a trial that is yet to run.
func Follow(s *scenario.Session) *Incidents {
	t := &Incidents{
		session: s, probes: map[scenario.Probe]*probe{}, recent: map[uint32][]*probe{}, last: map[uint32]*incident{},
		faults: map[uint32][]scenario.Event{}, stalled: map[uint32]time.Duration{},
		suspecting: map[uint32]map[uint32]bool{}, size: make([]int, len(s.Log.Histories)),
	}
	founders := 0
	for _, h := range s.Log.Histories {
		if h.Running() {
			founders++
		}
	}
	for id, h := range s.Log.Histories {
		t.size[id] = 1 // a joining member knows itself
		if h.Running() {
			t.size[id] = founders
		}
	}
	s.Log.Listen(t.event)
	t.falsePositives = countFalsePositives(s.Log)
	s.Log.Record(t.keep)
	return t
}

// maxRecentProbes leaves room for the pings that Witnesses, layers and reconnection send during a regular probe.
const maxRecentProbes = 8

// keep adds a message to its probe.
func (t *Incidents) keep(r *scenario.MessageRecord) bool {
	if r.BeginsProbe {
		recent := t.recent[r.From]
		if len(recent) == maxRecentProbes {
			if !recent[0].failed {
				delete(t.probes, recent[0].id) // nobody will ask after it
			}
			recent = slices.Delete(recent, 0, 1)
		}
		p := &probe{id: r.Probe}
		t.probes[r.Probe], t.recent[r.From] = p, append(recent, p)
	}
	p := t.probes[r.Probe]
	if p == nil {
		return false
	}
	m := r.Content.(*swim.Message)
	r.Content = messageKind{m.Kind, m.Stream}
	p.messages = append(p.messages, r)
	return true
}

func (t *Incidents) event(e *scenario.Event) {
	if e.Words != "" {
		t.faults[e.Subject] = append(t.faults[e.Subject], *e)
	}
	switch e.Kind {
	case scenario.Paused, scenario.Blocked:
		if _, is := t.stalled[e.Subject]; !is {
			t.stalled[e.Subject] = e.At
		}
	case scenario.Resumed:
		delete(t.stalled, e.Subject)
	case scenario.Started: // a new process inherits nothing, even under the same name
		delete(t.stalled, e.Subject)
		t.size[e.Subject] = 1
	case scenario.Crashed, scenario.Stopped:
		for about := range t.suspecting {
			t.endSuspicion(e.Subject, about)
		}
	}
	if e.Observer != scenario.Nobody {
		t.conclusion(e)
	}
	if e.Kind == scenario.Cleared || e.Kind == scenario.Faulty || e.Kind == scenario.Left {
		t.endSuspicion(e.Observer, e.Subject)
	}
}

func (t *Incidents) conclusion(e *scenario.Event) {
	by := e.Observer
	switch e.Kind {
	case scenario.Joined:
		t.size[by]++
	case scenario.Faulty, scenario.Left:
		t.size[by]--
	case scenario.Suspected:
		if t.suspecting[e.Subject] == nil {
			t.suspecting[e.Subject] = map[uint32]bool{}
		}
		t.suspecting[e.Subject][by] = true
	}
	if e.Kind == scenario.ProbeFailed {
		p := &probe{} // if the protocol waits for signs of life and asks for none
		for _, sent := range t.recent[by] {
			if sent.messages[0].To == e.Subject {
				p = sent
			}
		}
		p.failed = true
		a := t.openIncident(e)
		a.failed = append(a.failed, failedProbe{by, e.At, p})
		return
	}
	a := t.incidentOf(e)
	if e.Kind == scenario.Suspected && a != nil {
		a.open = true // for one who hears of it late, it is not over
		a.suspected.sign(by, e.At)
		a.suspicions[by] = &suspicion{since: e.At, source: e.Source, size: t.size[by]}
	}
	if a == nil || !a.open {
		return
	}
	switch e.Kind {
	case scenario.Confirmation:
		if s := a.suspicions[by]; s != nil {
			s.confirmers = append(s.confirmers, e.Source)
		}
	case scenario.Refuted:
		a.refuted = min(a.refuted, e.At)
	case scenario.Excluded:
		a.excluded = min(a.excluded, e.At)
	case scenario.Cleared:
		a.cleared.sign(by, e.At)
	case scenario.Faulty:
		if a.declared == nil && e.Source == by {
			a.declared = &declaration{by: by, at: e.At, healthy: e.SubjectHealthy, running: e.SubjectRunning, deaf: never, out: a.suspicions[by]}
			if since, is := t.stalled[by]; is {
				a.declared.deaf = since
			}
		}
		a.convinced.sign(by, e.At)
		if e.SubjectHealthy {
			a.mistaken.sign(by, e.At)
		}
	case scenario.Joined:
		a.returned.sign(by, e.At)
	}
}

// openIncident is the incident that a failed probe belongs to: the latest, unless that
// is over, or was about an incarnation that has been declared faulty since.
func (t *Incidents) openIncident(e *scenario.Event) *incident {
	a := t.last[e.Subject]
	if a != nil && a.open && (a.declared == nil || e.Incarnation <= a.incarnation) {
		return a
	}
	a = &incident{
		member: e.Subject, incarnation: e.Incarnation, before: a, was: t.condition(e.Subject), open: true, began: e.At,
		suspicions: map[uint32]*suspicion{}, refuted: never, excluded: never,
	}
	t.last[e.Subject], t.all = a, append(t.all, a)
	return a
}

// incidentOf is the incident that a conclusion belongs to. What answers an accusation
// does so with a higher incarnation than the one accused.
func (t *Incidents) incidentOf(e *scenario.Event) *incident {
	answers := e.Source == e.Subject || e.Kind == scenario.Refuted
	a := t.last[e.Subject]
	for a != nil && a.before != nil && (e.Incarnation < a.incarnation || answers && e.Incarnation == a.incarnation) {
		a = a.before
	}
	return a
}

// What a member's process can be.
const (
	running   = "running"
	restarted = "restarted"
	crashed   = "crashed"
	stopped   = "stopped" // it left, or heard that it was declared faulty
)

func (t *Incidents) condition(id uint32) string {
	switch h := t.session.Log.Histories[id]; {
	case h.Crashed != never:
		return crashed
	case h.Running() && h.Touched < h.Started:
		return restarted
	case h.Running():
		return running
	}
	return stopped
}

// endSuspicion ends one member's suspicion of another, if it has one. If nobody else suspects that member, the
// incidents in which it wasn't declared dead are over.
func (t *Incidents) endSuspicion(by, about uint32) {
	if !t.suspecting[about][by] {
		return
	}
	if delete(t.suspecting[about], by); len(t.suspecting[about]) > 0 {
		return
	}
	for a := t.last[about]; a != nil; a = a.before {
		a.open = len(a.convinced.has) > 0
	}
}

// mostTelling is the first false positive that concerns the members; if there is none,
// the first incident that ended with a declaration, or else the first one.
func (t *Incidents) mostTelling(members []int) *incident {
	for _, is := range []func(*incident) bool{
		(*incident).isFalsePositive,
		func(a *incident) bool { return a.declared != nil },
		func(*incident) bool { return true },
	} {
		if at := slices.IndexFunc(t.all, func(a *incident) bool { return is(a) && a.concerns(members) }); at >= 0 {
			return t.all[at]
		}
	}
	return nil
}
