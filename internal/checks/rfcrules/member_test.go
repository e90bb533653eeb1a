package rfcrules

import (
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/swimlab/swimlab/lifeguard"
	"github.com/swimlab/swimlab/swim"
)

const (
	maxMembers = 12
	never      = time.Duration(math.MaxInt64)
)

// member is a node, and beside it the state that RFC.md says that it has. After each call, the rules
// advance that state, and cross off the outputs that it calls for. Random choices are read from the outputs.
// A rule that branches on cfg or guard follows a variation from docs/memberlist.md.
type member struct {
	id, seed swim.ID
	node     *swim.Node
	policy   *lifeguard.Policy
	cfg      *swim.Config
	guard    lifeguard.Config

	joining, leaving, stopped bool
	incarnation               uint32
	health                    int
	peers                     [maxMembers]peer
	queue                     []queued // newest first
	probe                     probe
	relays                    []relay
	periodEnds, paceTick      time.Duration

	call                // the present one
	history []call      // for the report
	left    swim.Output // the present call's outputs that no rule has crossed off yet
}

type peer struct {
	swim.Entry
	since, pingedAt time.Duration // when the entry was stored, and when its tombstone was last pinged
	authors         []swim.ID
	n               int // when the suspicion started
	waited, bound   int // periods since its last probe, and the most that are allowed
}

type queued struct {
	swim.Update
	count int
}

type probe struct {
	open             bool // sent, and not yet acked
	target           swim.ID
	seq, incarnation uint32
	helpAt           time.Duration
	helpers          int
	silent           []swim.ID // the helpers that have sent no nack
}

type relay struct {
	origin, target  swim.ID
	originSeq, seq  uint32
	nackAt, expires time.Duration
}

type call struct {
	now  time.Duration
	what string
	from swim.ID
	in   swim.Message
	out  swim.Output
}

func newMember(id swim.ID, founders int, cfg *swim.Config, guard lifeguard.Config, seed uint64) *member {
	rng := rand.New(rand.NewPCG(seed, 1))
	m := &member{id: id, seed: swim.Nobody, cfg: cfg, guard: guard, policy: lifeguard.New(*cfg, guard), probe: probe{helpAt: never}}
	m.node = swim.NewNode(id, cfg, swim.NewDenseTableOf(id, founders, rng), rng)
	m.node.Each(func(id swim.ID, e swim.Entry) { m.peers[id].Entry = e })
	if err := errors.Join(cfg.Validate(), m.node.SetPolicy(m.policy.Policy)); err != nil {
		panic(err)
	}
	return m
}

func (m *member) start(at time.Duration) {
	m.node.Start(at)
	m.periodEnds, m.paceTick = at, at
}

func (m *member) join(now time.Duration, seed swim.ID) []swim.Send {
	if m.joining, m.seed = true, seed; !m.probe.open {
		m.periodEnds = now + m.cfg.ProtocolPeriod
	}
	return m.check(call{now: now, what: "Join"}, func(out *swim.Output) { m.node.Join(now, seed, out) }, m.aNewcomerAsksInEveryPeriod)
}

func (m *member) leave(now time.Duration) []swim.Send {
	return m.check(call{now: now, what: "Leave"}, func(out *swim.Output) { m.node.Leave(now, out) }, m.aLeaverSaysSo)
}

func (m *member) tick(now time.Duration) []swim.Send {
	return m.check(call{now: now, what: "Tick"}, func(out *swim.Output) { m.node.Tick(now, out) }, m.timersFireInOrder)
}

func (m *member) handle(now time.Duration, from swim.ID, in swim.Message) []swim.Send {
	return m.check(call{now: now, what: "Handle", from: from, in: in}, func(out *swim.Output) { m.node.Handle(now, from, &in, out) }, m.updatesComeBeforeTheAnswer)
}

// check makes a call, applies the rule for it, and then the rules that hold after every call.
func (m *member) check(c call, do func(*swim.Output), rule func()) []swim.Send {
	m.call = c
	do(&m.out)
	m.out.Events = slices.DeleteFunc(m.out.Events, func(e swim.Event) bool { return e.Kind == swim.StreamAcked })
	if m.left = m.out; c.what != "Tick" || len(m.out.Sends)+len(m.out.Events) > 0 {
		if len(m.history) == 32 {
			m.history = slices.Delete(m.history, 0, 20)
		}
		m.history = append(m.history, m.call)
	}
	m.aProbeFailsOnlyAtTheEndOfItsPeriod()
	if !m.stopped {
		rule()
		m.aLeaverStopsWhenTheWordIsOut()
	}
	m.nothingElseHappens()
	m.theListAndIncarnationAreAsApplied()
	m.anUpdateIsQueuedUntilItsLimit()
	m.healthChangesOnlyAsListed()
	m.theDeadlineIsNeverLate()
	return m.out.Sends
}

// require reports a violation of the rule that called it.
func (m *member) require(ok bool, format string, args ...any) {
	if !ok {
		rule, section := callingRule()
		panic(&violation{rule, section, story(m.history) + fmt.Sprintf("member %d at %v: ", m.id, m.now) + fmt.Sprintf(format, args...)})
	}
}

// sends crosses off the next message, which must be of a kind. With swim.Nobody, any receiver will do.
func (m *member) sends(kind swim.Kind, to swim.ID) swim.Send {
	m.require(len(m.left.Sends) > 0 && m.left.Sends[0].Message.Kind == kind && (to == swim.Nobody || m.left.Sends[0].To == to), "no %v to %d", kind, int32(to))
	s := m.left.Sends[0]
	m.left.Sends = m.left.Sends[1:]
	return s
}

// reports crosses off the next event.
func (m *member) reports(kind swim.EventKind, id swim.ID) {
	m.require(m.reportsNext(kind) && m.left.Events[0].Member == id, "no event %q about %d", kind, id)
	m.left.Events = m.left.Events[1:]
}

func (m *member) reportsNext(kind swim.EventKind) bool {
	return len(m.left.Events) > 0 && m.left.Events[0].Kind == kind
}

// n is the number of active members, including this one.
func (m *member) n() int {
	n := 1
	for i := range m.peers {
		if m.peers[i].State.InGroup() {
			n++
		}
	}
	return n
}

func (m *member) isRecent(p *peer) bool {
	return p.State >= swim.Faulty && m.now-p.since < m.cfg.GossipToTheDead
}

func (m *member) isPaper() bool { return m.cfg.Precedence == swim.PaperPrecedence }
