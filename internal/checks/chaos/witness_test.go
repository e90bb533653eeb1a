package chaos

import (
	"maps"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/lifeguard"
	"github.com/swimlab/swimlab/lifeguard/witness"
	"github.com/swimlab/swimlab/swim"
)

// witnessHistory is a history of a group with witnessed verdicts. Half of these groups have 2 to 5 members,
// and in half of them most members crash at once.
func witnessHistory(number int) trial.Spec {
	rng, most := rand.New(rand.NewPCG(uint64(number), 1)), 0
	if rng.IntN(2) == 0 {
		most = 5
	}
	h := historyOfAtMost(number, most)
	members := h.System["members"].(int)
	h.System = section{"protocol": "swim", "preset": "witness", "members": members, "push_pull_interval": "2s", "reconnect_interval": "5s", "wire": section{"codec": "memberlist", "name_bytes": 8}}
	if rng.IntN(4) == 0 {
		h.System["mixed"] = []any{section{"members": 1 + rng.IntN(members), "preset": "lan"}}
	}
	h.Network = maps.Clone(h.Network)
	h.Network["loss_harms_streams"] = rng.IntN(2) == 0
	if rng.IntN(2) == 0 {
		crashed := rng.Perm(members)[:members-1-rng.IntN((members+1)/2)]
		h.Faults = append(h.Faults, section{"at": h.Faults[rng.IntN(len(h.Faults))].(section)["at"], "crash": section{"ids": crashed}})
	}
	return h
}

func TestWitnessesBreakNoRule(t *testing.T) { tryHistories(t, *histories/5, witnessHistory) }

const boundRule = "with witnesses, a suspicion ends within the bound, and no verdict comes before the shortest time-out"

// watchBound holds package witness to its promise. Members whose process or clock a fault has held back
// are left out; those that the network has cut off are not.
func watchBound(g watcher) {
	if g.system.Witnesses == 0 || g.isPatient() {
		return
	}
	type suspicion struct {
		began, restarted time.Duration
		size             int
	}
	open, heldBack, isOwnVerdict := map[[2]uint32]suspicion{}, g.watchHeldBack(), g.watchOwnVerdicts()
	l := lifeguard.New(g.config, g.system.Lifeguard.Config())
	check := func(pair [2]uint32, now time.Duration) {
		x, is := open[pair]
		if !is || heldBack[pair[0]] {
			return
		}
		if bound := l.TimeoutAfter(x.size, 0) + witness.Delay(g.config, l, witness.Recommended, x.size); now > x.restarted+bound {
			g.broken("%d suspects %d from %v to %v, and the bound is %v", pair[0], pair[1], x.restarted, now, bound)
		}
	}
	g.Listen(func(e *scenario.Event) {
		pair := [2]uint32{e.Observer, e.Subject}
		switch e.Kind {
		case scenario.Crashed, scenario.Stopped:
			maps.DeleteFunc(open, func(pair [2]uint32, _ suspicion) bool { return pair[0] == e.Subject })
		case scenario.Suspected:
			size := len(g.Histories) // a member that joins counts again when it has the whole list
			if g.Histories[e.Observer].Started == 0 {
				size = g.listed(e.Observer) + 1
			}
			open[pair] = suspicion{e.At, e.At, size}
		case scenario.Faulty, scenario.Cleared, scenario.Left:
			check(pair, e.At)
			x, is := open[pair]
			if is && isOwnVerdict(e) && !heldBack[e.Observer] && e.At < x.began+g.config.SuspicionTimeout(2) {
				g.broken("%d declares %d after %v", e.Observer, e.Subject, e.At-x.began)
			}
			delete(open, pair)
		}
	})
	g.OnMessage(scenario.Read, func(now time.Duration, m *scenario.Message) {
		for pair, x := range open {
			ownAck := said(m).Kind == swim.Ack && m.From == pair[1] && uint32(said(m).Target) == m.From
			if pair[0] == m.To && (ownAck || said(m).Kind == swim.Welcome) {
				x.restarted = now
				open[pair] = x
			}
		}
	})
	g.atEnd(func(id uint32) {
		for other := range g.Histories {
			check([2]uint32{id, uint32(other)}, g.End)
		}
	})
}

// watchHeldBack returns whose process or clock a fault has held back so far.
func (g *group) watchHeldBack() []bool {
	heldBack := make([]bool, len(g.Histories))
	g.Listen(func(e *scenario.Event) {
		ofClock := e.Kind == scenario.FaultBegan && e.Subject != scenario.Nobody && strings.Contains(e.Words, "clock")
		if ofClock || e.Kind == scenario.Paused || e.Kind == scenario.Blocked {
			heldBack[e.Subject] = true
		}
	})
	return heldBack
}

// watchOwnVerdicts returns whether an event is a verdict that its observer has just reached. An old verdict may
// return to its author, from a member that has been paused. The author then only passes it on.
func (g *group) watchOwnVerdicts() func(*scenario.Event) bool {
	returnedAt := map[[2]uint32]time.Duration{}
	g.OnMessage(scenario.Read, func(now time.Duration, m *scenario.Message) {
		for _, u := range said(m).Updates {
			if u.State == swim.Faulty && uint32(u.From) == m.To {
				returnedAt[[2]uint32{m.To, uint32(u.Member)}] = now
			}
		}
	})
	return func(e *scenario.Event) bool {
		return e.Kind == scenario.Faulty && e.Source == e.Observer && returnedAt[[2]uint32{e.Observer, e.Subject}] != e.At
	}
}

const gossipRule = "with witnesses, nobody gossips a verdict of its own without a nack"

// watchGossipedVerdicts leaves out lists, and what the declared member itself is told so that it can refute.
func watchGossipedVerdicts(g watcher) {
	if g.system.Witnesses == 0 || len(g.system.Mixed) > 0 {
		return
	}
	nacked, unwitnessed := map[[2]uint32]bool{}, map[[2]uint32]bool{}
	isOwnVerdict := g.watchOwnVerdicts()
	g.OnMessage(scenario.Read, func(_ time.Duration, m *scenario.Message) {
		if said(m).Kind == swim.Nack {
			nacked[[2]uint32{m.To, uint32(said(m).Target)}] = true
		}
	})
	g.Listen(func(e *scenario.Event) {
		switch pair := [2]uint32{e.Observer, e.Subject}; e.Kind {
		case scenario.Suspected:
			nacked[pair] = false
		case scenario.Faulty:
			unwitnessed[pair] = isOwnVerdict(e) && !nacked[pair]
		}
	})
	g.onUpdate(scenario.Written, func(m *scenario.Message, u swim.Update) {
		isGossip := !said(m).Stream && said(m).Kind != swim.Welcome && uint32(u.Member) != m.To
		if isGossip && u.State == swim.Faulty && uint32(u.From) == m.From && unwitnessed[[2]uint32{m.From, uint32(u.Member)}] {
			g.broken("%d tells %v", m.From, u)
		}
	})
}

func TestTheRuleFindsAnUnwitnessedVerdictInGossip(t *testing.T) {
	h := trial.Spec{
		World: "simulation", Seed: 1, Network: section{"latency": "1ms"}, Run: section{"duration": "400s"},
		System: section{"protocol": "swim", "preset": "witness", "members": 5, "witnesses_without": "keeping"},
		Faults: []any{section{"at": "10s", "partition": section{"members": 1, "for": "100s"}}},
	}
	requireBroken(t, gossipRule, h)
}

// requireBroken fails unless a history breaks a rule.
func requireBroken(t *testing.T, rule string, h trial.Spec) {
	defer func(was string) { *only = was }(*only)
	*only = rule
	_, err := live(h)
	require.ErrorContains(t, err, rule)
}

// The rule can fail: without its decay, the demand for witnesses keeps the survivors of a mass crash waiting.
func TestTheBoundFindsADemandThatNeverFalls(t *testing.T) {
	h := trial.Spec{
		World: "simulation", Seed: 1, Network: section{"latency": "1ms"}, Run: section{"duration": "300s"},
		System: section{"protocol": "swim", "preset": "witness", "members": 5},
		Faults: []any{section{"at": "10s", "crash": section{"members": 3}}},
	}
	_, err := live(h)
	require.NoError(t, err)

	h.System["witnesses_without"] = "decay"
	requireBroken(t, boundRule, h)
}
