package rollcall

import (
	"time"

	"github.com/swimlab/swimlab/swim"
)

// togetherPeriods is how close in time two members must fall silent for a common cause to be likely.
const togetherPeriods = 5

// doubts holds the signs that a silent member may only be slow to reach. A nil *doubts never has any.
type doubts struct {
	env              *swim.Env
	memory, together time.Duration

	removed  map[swim.ID]bool          // declared dead, and not back yet
	returned map[swim.ID]time.Duration // when a member last refuted a suspicion or its death
	silent   map[swim.ID]time.Duration // when this member was first asked to vote on one that hasn't acked since
}

func newDoubts(env *swim.Env, memoryPeriods int) *doubts {
	period := env.Config().ProtocolPeriod
	return &doubts{
		env: env, memory: time.Duration(memoryPeriods) * period, together: togetherPeriods * period,
		removed: map[swim.ID]bool{}, returned: map[swim.ID]time.Duration{}, silent: map[swim.ID]time.Duration{},
	}
}

// voteMark is the payload that tells a request for a vote from the ping-req of an ordinary probe.
func (d *doubts) voteMark() []byte {
	if d == nil {
		return nil
	}
	return []byte{1}
}

// isShaky reports whether a member is already suspected, or recently proved to be alive after all.
func (d *doubts) isShaky(id swim.ID) bool {
	if d == nil {
		return false
	}
	at, hasReturned := d.returned[id]
	return d.env.Lookup(id).State == swim.Suspect || hasReturned && d.env.Now()-at < d.memory
}

// isAnotherSilent reports whether a second member has just fallen silent. Independent crashes rarely coincide.
func (d *doubts) isAnotherSilent(target swim.ID) bool {
	if d == nil {
		return false
	}
	for id, at := range d.silent {
		if id != target && d.env.Now()-at < d.together && d.env.Lookup(id).State.InGroup() {
			return true
		}
	}
	return false
}

func (d *doubts) notePacket(p swim.Packet) {
	switch {
	case d == nil || p.Target == swim.Nobody:
	case p.Kind == swim.PingReq && len(p.Payload) > 0:
		if _, isKnown := d.silent[p.Target]; !isKnown {
			d.silent[p.Target] = d.env.Now()
		}
	case p.Kind == swim.Ack:
		delete(d.silent, p.Target)
	}
}

func (d *doubts) noteEvent(e swim.Event) {
	switch {
	case d == nil:
	case e.Kind == swim.DeclaredFaulty:
		d.removed[e.Member] = true
	case e.Kind == swim.Cleared, e.Kind == swim.Joined && d.removed[e.Member]:
		d.returned[e.Member] = d.env.Now()
		delete(d.removed, e.Member)
	case e.Kind == swim.Reaped:
		delete(d.removed, e.Member)
		delete(d.returned, e.Member)
		delete(d.silent, e.Member)
	}
}
