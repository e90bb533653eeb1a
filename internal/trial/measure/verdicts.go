package measure

import (
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// verdict is what became of a crash.
type verdict struct {
	subject              uint32
	crashed, first, half time.Duration
	returned             bool // the member was started again under its name
	// listing and declaring count the running members that list it, and those that have declared it faulty.
	listing, declaring int
}

// ofVerdicts is a measure of the time from each crash to an instant of its verdict.
func ofVerdicts(at func(*verdict) time.Duration) func(*Source) func() ([]float64, int) {
	return func(s *Source) func() ([]float64, int) {
		v := share(s, watchVerdicts)
		return func() (seconds []float64, omitted int) {
			v.settle()
			for _, crash := range v.crashes {
				if declared := at(crash); declared != scenario.Never {
					seconds = append(seconds, (declared - crash.crashed).Seconds())
				} else if !crash.returned {
					omitted++
				}
			}
			return seconds, omitted
		}
	}
}

// verdicts follow each crash until half of the running members have declared it.
type verdicts struct {
	crashes []*verdict
	latest  map[uint32]*verdict // of each member that is down
	open    []*verdict          // those that half have not declared yet
	changed []*verdict          // those whose counts have changed at the instant now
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

// tally adds an observer's opinion to the counts of a crash, or with a weight of -1 takes it out.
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

// startMember counts a member as running. Later verdicts on it are not about its crash.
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

// settle counts once an instant is over, so that the order of simultaneous crashes does not matter.
func (v *verdicts) settle() {
	for _, crash := range v.changed {
		if !crash.returned && crash.declaring > 0 && crash.declaring >= crash.listing {
			crash.half = min(crash.half, v.now)
			crash.first = min(crash.first, crash.half) // half may have declared it before it crashed
		}
	}
	v.changed = v.changed[:0]
}
