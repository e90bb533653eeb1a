package search

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/trial/rules"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// A removal is late if it takes longer than removalFactor times its control, plus removalMargin. The margin
// covers a member whose probes are still slowed down by an earlier fault, or that misses the confirmations.
const (
	removalFactor = 2
	removalMargin = 2 * window
	controlSeeds  = 3 // the slowest counts, because one control can be lucky
	// longestRemoval applies even if the control is slow too. It allows for the longest timeout that the course
	// accepts, 90 periods, after a wait of 15 probes that each take 9 periods.
	longestRemoval = 240 * period
)

// Removals times how long each member of one trial keeps listing a peer that has stopped.
//
// No single limit would suit all removals, because Lifeguard makes a member wait much longer if nobody confirms its
// suspicion. Each removal is therefore compared with a control, which is a trial of the same system in a new cluster:
//
//   - If members stopped in a healthy cluster and nothing else happened, as many crash in a cluster of the same size.
//   - Otherwise, all members but one crash, which is the slowest case. The removal is then timed from the end of
//     the last fault, or from when the member added the peer, if that was later.
type Removals struct {
	log     *scenario.Log
	running []bool
	entries [][]listEntry
	changed time.Duration // the last change to any list
	calm    time.Duration // the end of the faults so far
	// simple is the situation if its crashes are all that has happened since the cluster was healthy, and else zero.
	simple situation
	timed  []removal
}

type listEntry struct {
	listed, suspected bool
	added             time.Duration
}

// situation describes a control: some members of a cluster crash at once.
type situation struct{ members, crashes int }

type removal struct {
	by, about uint32
	since, at time.Duration
	situation
}

// TimeRemovals starts watching a trial that hasn't run yet.
func TimeRemovals(log *scenario.Log) *Removals {
	r := &Removals{log: log}
	for _, a := range log.Histories {
		list := make([]listEntry, len(log.Histories))
		for id, b := range log.Histories {
			list[id].listed = a.Started == 0 && b.Started == 0
		}
		r.running, r.entries = append(r.running, a.Started == 0), append(r.entries, list)
	}
	log.Listen(func(e *scenario.Event) {
		switch e.Kind {
		case scenario.Joined, scenario.Suspected, scenario.Cleared, scenario.Faulty, scenario.Left:
			r.recordChange(e)
		case scenario.Crashed, scenario.Leaving, scenario.Stopped:
			r.recordStop(e)
		case scenario.Started:
			r.running[e.Subject] = true
			clear(r.entries[e.Subject])
			r.disturbUntil(e.At)
		case scenario.FaultBegan:
			if e.Cause != nil && e.Cause.Fault.Lasts() > 0 {
				r.disturbUntil(e.At + e.Cause.Fault.Lasts())
			} else {
				r.disturbUntil(scenario.Never)
			}
		case scenario.FaultEnded, scenario.Resumed:
			r.disturbUntil(e.At)
		}
	})
	return r
}

func (r *Removals) disturbUntil(end time.Duration) { r.calm, r.simple = max(r.calm, end), situation{} }

func (r *Removals) recordStop(e *scenario.Event) {
	if !r.running[e.Subject] { // a member that was leaving
		return
	}
	if r.simple.crashes == 0 || e.At != r.calm {
		healthy := r.countIfHealthy(e.At)
		r.disturbUntil(e.At)
		r.simple.members = healthy
	}
	if r.simple.members > 0 {
		r.simple.crashes++
	}
	r.running[e.Subject] = false
}

// countIfHealthy returns the number of running members if all lists have been right for a while, and else 0.
func (r *Removals) countIfHealthy(now time.Duration) (members int) {
	if last := max(r.calm, r.changed); last > 0 && now-scenario.RecoveryWindow*r.log.Period < last {
		return 0
	}
	for a, list := range r.entries {
		if !r.running[a] {
			continue
		}
		members++
		for b, e := range list {
			if a != b && (e.listed != r.running[b] || e.suspected) {
				return 0
			}
		}
	}
	return members
}

func (r *Removals) recordChange(e *scenario.Event) {
	if int64(e.Subject) >= int64(len(r.entries)) {
		return
	}
	entry, removed := &r.entries[e.Observer][e.Subject], e.Kind == scenario.Faulty || e.Kind == scenario.Left
	if !entry.listed {
		entry.added = e.At
	}
	if since := max(r.calm, entry.added); removed && entry.listed && r.running[e.Observer] && !r.running[e.Subject] && e.At > since {
		in := r.simple
		// A design that counts its tombstones still waits for confirmations in a cluster that has shrunk, although it
		// would expect none in a new cluster of that size.
		hasShrunk := in.members < min(len(r.entries), rules.MinTolerant)
		if in.crashes == 0 || hasShrunk || since > r.calm { // the others may no longer probe a member that comes back from old news
			// A smaller cluster could be faster, because Lifeguard expects no confirmations there.
			in.members = max(len(r.entries), rules.MinTolerant)
			in.crashes = in.members - 1
		}
		r.timed = append(r.timed, removal{e.Observer, e.Subject, since, e.At, in})
	}
	entry.listed, entry.suspected, r.changed = !removed, e.Kind == scenario.Suspected, e.At
}

// FindLate returns the first removal that took far longer than its control, or nil. Call it after the trial.
// The controls use the world, system, and network of o.
func (r *Removals) FindLate(ctx context.Context, o Options) (*rules.Violation, error) {
	s := &searcher{Options: o, period: r.log.Period, controls: &controls{}}
	late, err := s.findLateRemoval(ctx, r)
	if late.Rule == "" {
		return nil, err
	}
	return &late.Violation, err
}

// findLateRemoval runs only the controls that it needs, which for most trials is none.
func (s *searcher) findLateRemoval(ctx context.Context, r *Removals) (outcome, error) {
	limitFor := func(normal time.Duration) time.Duration {
		return min(removalFactor*normal+s.duration(removalMargin), s.duration(longestRemoval)).Truncate(s.period)
	}
	for _, timed := range r.timed {
		took, normal := timed.at-timed.since, time.Duration(0)
		for seed := 0; seed < controlSeeds && took > limitFor(normal); seed++ {
			measured, err := s.measureControl(ctx, control{timed.situation, seed})
			if err != nil {
				return outcome{}, err
			}
			normal = max(normal, measured)
		}
		if limit := limitFor(normal); took > limit {
			symptom := fmt.Sprintf("Member %d removes member %d only at %.1f s, although that member had stopped and the faults were over by %.1f s. "+
				"That took %.1f s (limit: %.0f s)", timed.by, timed.about, timed.at.Seconds(), timed.since.Seconds(), took.Seconds(), limit.Seconds())
			if limit < s.duration(longestRemoval) {
				symptom += fmt.Sprintf(", whereas a new cluster of %d members needs only %.0f s to remove %s",
					timed.members, normal.Seconds(), number.Counted(timed.crashes, "crashed member"))
			}
			return outcome{Violation: rules.Violation{Rule: "removes", Symptom: symptom, By: timed.by, About: timed.about}, deadline: timed.since + limit}, nil
		}
	}
	return outcome{}, nil
}

type control struct {
	situation
	seed int
}

// controls remembers the results of the controls that a search has run.
type controls struct {
	mu    sync.Mutex
	times map[control]time.Duration
}

// measureControl returns how long the last survivor of a control takes to remove the crashed members.
func (s *searcher) measureControl(ctx context.Context, c control) (time.Duration, error) {
	s.controls.mu.Lock()
	defer s.controls.mu.Unlock()
	if took, known := s.controls.times[c]; known {
		return took, nil
	}
	h := history{members: c.members, seed: c.seed}
	for id := range c.crashes {
		h.faults = append(h.faults, fault{kind: "crash", at: firstFault, who: []int{id}})
	}
	session, err := s.newSession(h, longestRemoval)
	if err != nil {
		return 0, err
	}
	watcher, removals := s.watch(session, h, []string{"removes"}), TimeRemovals(session.Log)
	_, err = session.Run(ctx)
	o, err := outcomeOf(watcher, err)
	if err != nil {
		return 0, err
	}
	// A control that fails gives no normal time, and isn't the trial that the user will replay. Only the longest limit applies.
	took := s.duration(longestRemoval)
	if o.Rule == "" && len(removals.timed) > 0 {
		took = removals.timed[len(removals.timed)-1].at - s.duration(firstFault)
	}
	if s.controls.times == nil {
		s.controls.times = map[control]time.Duration{}
	}
	s.controls.times[c] = took
	return took, nil
}
