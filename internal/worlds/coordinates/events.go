package coordinates

import (
	"errors"
	"fmt"
	"math"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
)

// event is one entry of "faults": what happens to the network, and when.
//
//	faults:
//	  - {at: 300s, join: {nodes: 200}}
//	  - {at: 100s, slow: {stub: 0, factor: 10, for: 200s}}
type event struct {
	// At is when it happens, in whole seconds: before the samples of that second.
	At time.Duration `key:"at"`
	// Join has nodes come only now. They are drawn among all, and there is no
	// trace of them before.
	Join *joinEvent `key:"join"`
	// Slow makes the uplink of a stub domain slower.
	Slow *slowEvent `key:"slow"`
}

type joinEvent struct {
	Nodes int `key:"nodes"`
}

type slowEvent struct {
	Stub   int           `key:"stub"`
	Factor float64       `key:"factor"` // of the link's round trip
	For    time.Duration `key:"for"`    // 0 is to the end
}

// decodeEvents reads "faults".
func (p *plan) decodeEvents(faults []any) error {
	joins := 0
	for i, section := range faults {
		key := fmt.Sprintf("faults.%d", i)
		var e event
		if err := trial.Decode(key, section, &e); err != nil {
			return err
		}
		if p.clock != bySeconds || p.Method != "vivaldi" {
			return &trial.KeyError{Key: key, Err: errors.New("faults require a Vivaldi trial with a duration; set run.duration and system.method: vivaldi")}
		}
		if e.At < 0 || e.At%time.Second != 0 || e.At >= *p.Duration {
			return &trial.KeyError{Key: key + ".at", Got: e.At, Want: fmt.Sprintf("a whole number of seconds, less than run.duration (%ds)", p.turns)}
		}
		switch {
		case (e.Join == nil) == (e.Slow == nil):
			return &trial.KeyError{Key: key, Err: errors.New("each entry must contain exactly one fault; set either join or slow")}
		case e.Join != nil:
			joins++
			if e.Join.Nodes < 1 || joins > 1 {
				return &trial.KeyError{Key: key + ".join.nodes", Got: e.Join.Nodes, Want: "1 or more nodes, and only one join entry under faults"}
			}
		case p.TransitStub == nil:
			return &trial.KeyError{Key: key + ".slow", Err: errors.New("this fault slows a stub domain, but the network has none; set network.transit_stub")}
		case p.DataCentres > 0:
			return &trial.KeyError{Key: key + ".slow", Err: errors.New("data centers require constant latencies; remove this fault or system.data_centres")}
		case e.Slow.Stub < 0 || e.Slow.Stub >= p.TransitStub.Transits*p.TransitStub.Stubs:
			return &trial.KeyError{Key: key + ".slow.stub", Got: e.Slow.Stub, Want: fmt.Sprintf("0 to %d", p.TransitStub.Transits*p.TransitStub.Stubs-1)}
		case !(e.Slow.Factor > 0 && e.Slow.Factor <= 1000):
			return &trial.KeyError{Key: key + ".slow.factor", Got: e.Slow.Factor, Want: "more than 0 and at most 1000"}
		case e.Slow.For < 0 || e.Slow.For%time.Second != 0:
			return &trial.KeyError{Key: key + ".slow.for", Got: e.Slow.For, Want: "a whole number of seconds (omit the key for the rest of the trial)"}
		}
		p.events = append(p.events, e)
	}
	return nil
}

// happen lets everything happen that is due before the samples of a turn.
func (s *simulation) happen() {
	now := time.Duration(s.turn) * time.Second
	changed := false
	var slow []slowEvent
	for _, e := range s.events {
		switch {
		case e.Join != nil && e.At == now:
			for i := range s.joined {
				s.joined[i] = true
			}
			s.remember()
			changed = true
		case e.Slow != nil:
			changed = changed || e.At == now || e.ends() == now
			if e.At <= now && now < e.ends() {
				slow = append(slow, *e.Slow)
			}
		}
	}
	if changed {
		if s.TransitStub != nil && s.DataCentres == 0 {
			s.hosts.rtt = s.hosts.topology.slowed(slow)
		}
		s.contacts.meet(s.hosts, s.joined)
	}
}

// lasts returns 0 for an event that has no end.
func (e event) lasts() time.Duration {
	if e.Slow == nil {
		return 0
	}
	return e.Slow.For
}

// isNearFault reports whether the curves need a point now, because a fault is about to start or end, or just has.
func (s *simulation) isNearFault() bool {
	for _, e := range s.events {
		for _, change := range []time.Duration{e.At, e.At + e.lasts()} {
			since, offset := s.turn-int(change/time.Second), 0
			for step := 1; offset < since && step < s.every; step = max(1, offset/4) {
				offset += step
			}
			if change > 0 && offset == since {
				return true
			}
		}
	}
	return false
}

// ends is when a slow link is as it was.
func (e event) ends() time.Duration {
	if e.Slow.For == 0 {
		return math.MaxInt64
	}
	return e.At + e.Slow.For
}

// describeEnd says what becomes of a slow link when the event ends, given all of the trial's events.
func (e event) describeEnd(all []event) string {
	for _, other := range all {
		if other.Slow != nil && other.Slow.Stub == e.Slow.Stub && other.At < e.ends() && e.ends() < other.ends() {
			return fmt.Sprintf("loses a factor of %g, but is still slowed by another fault", e.Slow.Factor)
		}
	}
	return "returns to normal"
}

// newcomers is how many nodes the schedule lets join later.
func (p *plan) newcomers() int {
	for _, e := range p.events {
		if e.Join != nil {
			return e.Join.Nodes
		}
	}
	return 0
}
