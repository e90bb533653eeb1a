package serve

import (
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	patiencelayer "github.com/swimlab/swimlab/lifeguard/patience"
	"github.com/swimlab/swimlab/swim"
)

// recorder keeps of a trial's log what the page of a group shows.
type recorder struct {
	log         *scenario.Log
	founders    int
	faultEvents []faultEvent
	replaces    map[uint32]uint32 // the member whose host each one took over, under a new name
	// conclusions are the members': what, who, about whom, who said so first, and
	// whether the one that it is about was healthy.
	conclusions struct {
		at                []float32
		by, about, source []uint16
		kind, healthy     []uint8
	}
	lives, stalls, health timeline
	stalled               map[uint32]bool
	// marks are the changes of patience's mark "stalled", and markedBy the member that made each.
	marks    timeline
	markedBy []uint16
	// messages are one in so many, by the time when they were written.
	messages     []*scenario.MessageRecord
	limit, oneIn int
}

// content is what a replay keeps of what a message says.
type content struct {
	kind  swim.Kind
	worst swim.State // that it tells of anybody
}

// healthStep is how often members are asked for their health.
const healthStep = 100 * time.Millisecond

// What a member's process is: 0 before it starts.
const (
	running = iota + 1
	crashed
	stopped
)

// record joins the log of a trial that is yet to run, and stops it when there is more
// than a page can be sent. Of the messages it keeps at most so many.
func record(s *scenario.Session, messages int, stop func(why error)) *recorder {
	r := &recorder{log: s.Log, limit: messages, oneIn: 1, stalled: map[uint32]bool{}, replaces: map[uint32]uint32{}}
	for id, h := range s.Log.Histories {
		if h.Running() {
			r.founders++
			r.lives.add(0, uint32(id), running)
		}
	}
	s.Log.Listen(func(e *scenario.Event) {
		r.event(e)
		if len(r.conclusions.at) > maxConclusions {
			stop(&trial.KeyError{Key: "run.duration", Err: fmt.Errorf("the trial has more than %d state changes", maxConclusions), Want: "a shorter trial"})
		}
	})
	s.Log.Record(r.keep)
	s.Log.OnEmit(patiencelayer.Stalled, func(e scenario.Emission) {
		if e.IsMark {
			r.marks.add(e.At, e.About, flag(e.Value > 0))
			r.markedBy = append(r.markedBy, handle(e.By))
		}
	})
	if s.Health != nil {
		s.Health(healthStep, func(now time.Duration, id uint32, score int) { r.health.add(now, id, uint8(min(score, math.MaxUint8))) })
	}
	return r
}

func (r *recorder) event(e *scenario.Event) {
	if e.Subject == scenario.Nobody {
		return // about the network as a whole
	}
	if e.Words != "" {
		event := faultEvent{At: e.At.Seconds(), ID: e.Subject, What: e.Words, Touched: r.log.Histories[e.Subject].Touched <= e.At}
		if e.Kind == scenario.FaultBegan && e.Cause != nil {
			if lasts := e.Cause.Fault.Lasts(); lasts > 0 {
				event.Until = (e.At + lasts).Seconds()
			}
			if targets := e.Cause.Fault.Targets(); len(targets) > 0 {
				event.Site = targets[0].Site
			}
		}
		r.faultEvents = append(r.faultEvents, event)
	}
	switch e.Kind {
	case scenario.Started:
		r.lives.add(e.At, e.Subject, running)
		r.setStalled(e, false) // A stall ends with its process.
		if e.Cause != nil && e.Cause.Replaces != scenario.Nobody && e.Cause.Replaces != e.Subject {
			r.replaces[e.Subject] = e.Cause.Replaces
		}
	case scenario.Crashed:
		r.lives.add(e.At, e.Subject, crashed)
	case scenario.Stopped:
		r.lives.add(e.At, e.Subject, stopped)
	case scenario.Paused, scenario.Blocked, scenario.Resumed:
		r.setStalled(e, e.Kind != scenario.Resumed)
	}
	if e.Observer == scenario.Nobody {
		return
	}
	c := &r.conclusions
	c.at, c.kind, c.healthy = append(c.at, float32(e.At.Seconds())), append(c.kind, uint8(e.Kind)), append(c.healthy, flag(e.SubjectHealthy))
	c.by, c.about, c.source = append(c.by, handle(e.Observer)), append(c.about, handle(e.Subject)), append(c.source, handle(e.Source))
}

// setStalled records whether an event's subject is stalled from then on, unless that is no change.
func (r *recorder) setStalled(e *scenario.Event, is bool) {
	if is != r.stalled[e.Subject] {
		r.stalled[e.Subject] = is
		r.stalls.add(e.At, e.Subject, flag(is))
	}
}

// keep records a message, unless too many are recorded already: then every second one
// goes. Which ones do is up to their serial numbers, so that probes, acks and updates
// keep their shares.
func (r *recorder) keep(m *scenario.MessageRecord) bool {
	for m.Serial%uint64(r.oneIn) == 0 {
		if len(r.messages) < r.limit {
			sent := m.Content.(*swim.Message)
			about := content{kind: sent.Kind}
			for _, u := range sent.Updates {
				about.worst = max(about.worst, u.State)
			}
			m.Content = about
			r.messages = append(r.messages, m)
			return true
		}
		r.oneIn *= 2
		r.messages = slices.DeleteFunc(r.messages, func(m *scenario.MessageRecord) bool { return m.Serial%uint64(r.oneIn) != 0 })
	}
	return false
}

// tracks are all that was recorded, as the page reads it.
func (r *recorder) tracks() []track {
	n := len(r.messages)
	left, ended := make([]float32, n), make([]float32, n)
	from, to := make([]uint16, n), make([]uint16, n)
	kind, outcome, worst := make([]uint8, n), make([]uint8, n), make([]uint8, n)
	for i, m := range r.messages {
		about := m.Content.(content)
		from[i], to[i], kind[i], worst[i] = handle(m.From), handle(m.To), uint8(about.kind), uint8(about.worst)
		left[i], ended[i] = float32(m.Written.Seconds()), float32(min(m.Read, m.Lost, r.log.End).Seconds())
		switch { // 0: still on its way when the trial ended
		case m.Read != scenario.Never:
			outcome[i] = 1
		case m.Lost != scenario.Never:
			outcome[i] = 2
		}
	}
	c := r.conclusions
	return slices.Concat([]track{
		{"op_at", c.at}, {"op_by", c.by}, {"op_about", c.about}, {"op_author", c.source}, {"op_kind", c.kind}, {"op_healthy", c.healthy},
		{"msg_left", left}, {"msg_ended", ended}, {"msg_from", from}, {"msg_to", to}, {"msg_kind", kind}, {"msg_outcome", outcome}, {"msg_worst", worst},
		{"mark_by", r.markedBy},
	}, r.marks.tracks("mark"), r.lives.tracks("life"), r.stalls.tracks("stall"), r.health.tracks("health"))
}

func flag(is bool) uint8 {
	if is {
		return 1
	}
	return 0
}

// timeline is values of members that each hold from an instant on.
type timeline struct {
	at    []float32
	id    []uint16
	value []uint8
}

func (t *timeline) add(at time.Duration, id uint32, value uint8) {
	t.at, t.id, t.value = append(t.at, float32(at.Seconds())), append(t.id, handle(id)), append(t.value, value)
}

func (t *timeline) tracks(name string) []track {
	return []track{{name + "_at", t.at}, {name + "_id", t.id}, {name + "_value", t.value}}
}

// handle is a member's number as replays have it; nobody is 65535.
func handle(id uint32) uint16 { return uint16(min(id, math.MaxUint16)) }
