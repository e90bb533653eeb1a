package detectors

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds/sim"
	"github.com/swimlab/swimlab/swim"
)

// baseline is a detector, with the promises that its design can't make.
type baseline struct {
	system section
	// hidesCrashes: nobody takes over from random monitors that all fail with their member.
	hidesCrashes bool
	// needsQuorum: Rapid changes no list once more than a quarter of its members have stopped or
	// been removed at a time, and a member that it has removed keeps its last list.
	needsQuorum bool
	// staysApart: members that have removed each other may never meet again.
	staysApart bool
}

var baselines = map[string]baseline{
	"all-to-all":  {system: section{"protocol": "heartbeat"}},
	"phi":         {system: section{"protocol": "heartbeat", "phi": 8}},
	"chen":        {system: section{"protocol": "heartbeat", "margin": "3500ms"}},
	"ring":        {system: section{"protocol": "heartbeat", "monitors": section{"next": 3}}},
	"ring of one": {system: section{"protocol": "heartbeat", "monitors": section{"next": 1}}},
	"chen's ring": {system: section{"protocol": "heartbeat", "monitors": section{"next": 2}, "margin": "3500ms"}},
	"tree":        {system: section{"protocol": "heartbeat", "monitors": section{"tree": 2}}},
	"random":      {system: section{"protocol": "heartbeat", "monitors": section{"random": 3}}, hidesCrashes: true},
	"gossip":      {system: section{"protocol": "gossip", "timeout_mult": 20}, staysApart: true},
	"rapid":       {system: section{"protocol": "rapid"}, needsQuorum: true, staysApart: true},
}

// spy keeps each member's list, as the member's conclusions describe it.
type spy struct {
	scenario.Detector
	members map[uint32]*spiedMember
}

type spiedMember struct {
	scenario.Member
	list     map[uint32]bool
	lastSeen time.Duration // when it last joined or ticked
}

func (s *spy) NewMember(self scenario.Self) scenario.Member {
	m := &spiedMember{Member: s.Detector.NewMember(self), list: map[uint32]bool{uint32(self.ID): true}}
	for id := 0; int(self.ID) < self.Members && id < self.Members; id++ {
		m.list[uint32(id)] = true
	}
	s.members[uint32(self.ID)] = m
	return m
}

func (m *spiedMember) Join(now time.Duration, contact uint32, out *scenario.Output) {
	m.lastSeen = now
	m.Member.Join(now, contact, out)
}

func (m *spiedMember) Tick(now time.Duration, out *scenario.Output) {
	m.lastSeen = now
	m.Member.Tick(now, out)
	m.updateList(out)
}

func (m *spiedMember) Handle(now time.Duration, from uint32, content any, out *scenario.Output) {
	m.Member.Handle(now, from, content, out)
	m.updateList(out)
}

func (m *spiedMember) updateList(out *scenario.Output) {
	for _, e := range out.Events {
		switch e.Kind {
		case swim.Joined:
			m.list[uint32(e.Member)] = true
		case swim.DeclaredFaulty, swim.Departed:
			delete(m.list, uint32(e.Member))
		}
	}
}

// history is one trial.
type history struct {
	seed             uint64
	members, seconds int
	faults           faults
}

// outcome is how a history ends.
type outcome struct {
	lists          map[uint32][]uint32      // of the members that still take part
	stoppedFor     map[uint32]time.Duration // the others
	falsePositives float64
}

func (h history) play(t *testing.T, b baseline) outcome {
	t.Helper()
	system := maps.Clone(b.system)
	system["members"], system["protocol_period"] = h.members, "1s"
	members := map[uint32]*spiedMember{}
	world := sim.WorldOf(nil, func() scenario.Detector {
		return &spy{added.DetectorOf(system["protocol"].(string))(), members}
	})
	o, err := world.Run(t.Context(), trial.Spec{
		System: system, Network: section{"latency": section{"uniform": []any{"200us", "5ms"}}}, Faults: h.faults,
		Run: section{"duration": seconds(h.seconds)}, Measure: []string{"false_positives"}, Seed: h.seed,
	})
	require.NoError(t, err, "%+v", h)
	end := outcome{map[uint32][]uint32{}, map[uint32]time.Duration{}, o.Samples["false_positives"][0]}
	for id, m := range members {
		if idle := o.Virtual - m.lastSeen; idle > time.Second {
			end.stoppedFor[id] = idle
		} else {
			end.lists[id] = slices.Sorted(maps.Keys(m.list))
		}
	}
	return end
}

func seconds(n int) string { return fmt.Sprintf("%ds", n) }

// forEachHistory calls check for each baseline with so many seeds.
func forEachHistory(t *testing.T, seeds uint64, check func(*testing.T, baseline, history, *rand.Rand)) {
	for name, b := range baselines {
		t.Run(name, func(t *testing.T) {
			for seed := range seeds {
				random := rand.New(rand.NewPCG(seed, 1))
				check(t, b, history{seed: seed, members: 8 + random.IntN(13)}, random)
			}
		})
	}
}

func TestNoBaselineHasFalsePositivesWithoutFaults(t *testing.T) {
	forEachHistory(t, 6, func(t *testing.T, b baseline, h history, random *rand.Rand) {
		h.members, h.seconds = 2+random.IntN(20), 130
		end := h.play(t, b)
		require.Len(t, end.lists, h.members)
		require.Zero(t, end.falsePositives, "%+v", h)
	})
}

// randomTrouble is a fault that stops nobody, and is over within 25 s.
func randomTrouble(random *rand.Rand, at int) section {
	lasts := seconds(1 + random.IntN(25))
	few := section{"members": 1 + random.IntN(2), "overlap": true}
	kinds := []section{
		{"rule": section{"lose": 0.05 + 0.4*random.Float64(), "for": lasts}},
		{"rule": section{"reorder": 0.3, "reorder_delay": seconds(1 + random.IntN(8)), "duplicate": 0.1, "for": lasts}},
		{"rule": section{"to": few, "block": "everything", "for": lasts}},
		{"rule": section{"from": few, "block": "everything", "for": lasts}},
		{"partition": section{"members": 1 + random.IntN(3), "overlap": true, "for": lasts}},
		{"pause": section{"members": 1, "overlap": true, "for": lasts}},
		{"slow": section{"members": 2, "overlap": true, "blocked": seconds(1 + random.IntN(8)), "normal": "100ms", "for": lasts}},
	}
	fault := kinds[random.IntN(len(kinds))]
	fault["at"] = seconds(at)
	return fault
}

// Adjacent members crash, and others join, in the midst of other trouble. Member 0 is every new member's contact.
func TestListsAreRightOnceFaultsStop(t *testing.T) {
	forEachHistory(t, 30, func(t *testing.T, b baseline, h history, random *rand.Rand) {
		crashes, at := 1+random.IntN(h.members/2), random.IntN(50)
		if b.hidesCrashes {
			crashes, at = 1, max(at, 1) // with its first heartbeat, a member tells its monitors who they are
		}
		if b.needsQuorum {
			crashes = min(crashes, (h.members-1)/4)
		}
		var rack []any
		for id := 1 + random.IntN(h.members-crashes); len(rack) < crashes; id++ {
			rack = append(rack, id)
		}
		joins := 1 + random.IntN(3)
		h.seconds, h.faults = 160, faults{
			section{"at": seconds(at), "crash": section{"ids": rack}},
			section{"at": seconds(1 + random.IntN(50)), "join": section{"members": joins}},
		}
		earliest := max(at-10, 0)
		if b.hidesCrashes || b.needsQuorum {
			earliest = at + 10 // a monitor or voter that is cut off has failed, too
		}
		for range random.IntN(4) {
			h.faults = append(h.faults, randomTrouble(random, earliest+random.IntN(20)))
		}
		lists := h.play(t, b).lists
		require.NotEmpty(t, lists)
		running := slices.Sorted(maps.Keys(lists))
		for id, list := range lists {
			for _, crashed := range rack {
				require.NotContains(t, list, uint32(crashed.(int)), "member %d in %+v", id, h)
			}
			if !b.staysApart {
				require.Len(t, running, h.members-crashes+joins)
				require.Equal(t, running, list, "member %d in %+v", id, h)
			}
		}
	})
}

// Nobody lists a member that stopped long ago, even while members keep being replaced.
func TestListsDoNotGrowUnderChurn(t *testing.T) {
	forEachHistory(t, 2, func(t *testing.T, b baseline, h history, random *rand.Rand) {
		lifetime := 30 + random.IntN(30)
		if b.hidesCrashes || b.needsQuorum {
			lifetime *= 6 // so that few members stop together
		}
		h.members, h.seconds = 24, 200
		h.faults = faults{section{"at": "5s", "churn": section{
			"lifetime": section{"exponential": seconds(lifetime)}, "down": "1s", "leaves": 0.3, "for": seconds(h.seconds),
		}}}
		end := h.play(t, b)
		require.NotEmpty(t, end.lists)
		// Gossip is the slowest: it passes a counter on for two time-outs, and a new member keeps it for a third.
		const longest = (3*20 + 2) * time.Second
		for id, list := range end.lists {
			for _, listed := range list {
				require.LessOrEqual(t, end.stoppedFor[listed], longest, "member %d lists %d in %+v", id, listed, h)
			}
		}
	})
}
