package measure

import (
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// verdict records when a member crashed, when it was first declared dead, and when half of the members had declared it
// dead. A time that hasn't come yet is [scenario.Never].
type verdict struct {
	subject              uint32
	crashed, first, half time.Duration
	returned             bool // the member was started again under its name
	// listing counts the running members that still list the crashed member, and declaring those that have declared it
	// dead.
	listing, declaring int
}

// waitForVerdicts builds a metric of the seconds from each crash to the time that at selects.
func waitForVerdicts(at func(*verdict) time.Duration) func(*Source) func() Waiting {
	return waitWhileListed(inSeconds, watchVerdicts, func(v *verdicts, c *crash) time.Duration {
		v.settle()
		return at(v.crashes[c.index])
	})
}

// verdicts tracks each crash until at least as many running members have declared the member dead as still list it.
type verdicts struct {
	crashes []*verdict          // in the order of [crashList]
	latest  map[uint32]*verdict // the latest crash of each member that is down
	open    []*verdict          // crashes that half of the members may not have detected yet
	changed []*verdict          // crashes whose counts have changed since the last call of settle
	now     time.Duration

	*opinionTable
	running bits
}

func watchVerdicts(s *Source) *verdicts {
	v := &verdicts{latest: map[uint32]*verdict{}, opinionTable: newOpinionTable(s), running: s.findFounders()}
	s.Listen(func(e *scenario.Event) {
		if e.At > v.now {
			v.settle()
			v.now = e.At
		}
		switch e.Kind {
		case scenario.Crashed:
			v.stopMember(e.Subject)
			v.openCrash(e, len(s.Histories))
		case scenario.Stopped:
			v.stopMember(e.Subject)
		case scenario.Started:
			v.apply(e)
			v.startMember(e.Subject)
		case scenario.Joined, scenario.Faulty, scenario.Left:
			v.changeOpinion(e)
		}
	})
	return v
}

// tally counts a running observer toward crash.listing or crash.declaring, depending on its membership list. A weight
// of 1 adds the observer, and -1 removes it.
func (v *verdicts) tally(crash *verdict, observer uint32, weight int) {
	switch o := v.opinionsAbout(crash.subject); {
	case !v.running.has(observer):
	case o.listing.has(observer):
		crash.listing += weight
	case o.declaring.has(observer):
		crash.declaring += weight
	}
}

func (v *verdicts) openCrash(e *scenario.Event, members int) {
	crash := &verdict{subject: e.Subject, crashed: e.At, first: scenario.Never, half: scenario.Never}
	for observer := range uint32(members) {
		v.tally(crash, observer, 1)
	}
	v.latest[e.Subject] = crash
	v.crashes, v.open, v.changed = append(v.crashes, crash), append(v.open, crash), append(v.changed, crash)
}

func (v *verdicts) stopMember(id uint32) {
	v.open = slices.DeleteFunc(v.open, func(crash *verdict) bool { return crash.half != scenario.Never || crash.returned })
	for _, crash := range v.open {
		v.tally(crash, id, -1)
	}
	v.changed = append(v.changed[:0], v.open...)
	v.running.set(id, false)
}

// startMember counts a member as running. If it had crashed, later declarations of its death no longer count as
// detecting that crash.
func (v *verdicts) startMember(id uint32) {
	if crash := v.latest[id]; crash != nil {
		crash.returned = true
		delete(v.latest, id)
	}
	v.running.set(id, true)
}

func (v *verdicts) changeOpinion(e *scenario.Event) {
	crash := v.latest[e.Subject]
	if crash != nil {
		v.tally(crash, e.Observer, -1)
	}
	v.apply(e)
	if crash == nil {
		return
	}
	v.tally(crash, e.Observer, 1)
	v.changed = append(v.changed, crash)
	if e.Kind == scenario.Faulty && e.At >= crash.crashed { // real processes report a little late
		crash.first = min(crash.first, e.At)
	}
}

// settle records the time for each crash that half of the members have now detected. It runs after all events with the
// same timestamp, so that their order doesn't matter.
func (v *verdicts) settle() {
	for _, crash := range v.changed {
		if !crash.returned && crash.declaring > 0 && crash.declaring >= crash.listing {
			crash.half = min(crash.half, v.now)
			crash.first = min(crash.first, crash.half) // half may have declared it before it crashed
		}
	}
	v.changed = v.changed[:0]
}
