package differential

import (
	"flag"
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

var (
	histories = flag.Int("histories", 0, "how many histories TestRates compares")
	gentle    = flag.Uint64("gentle", 40, "how many gentle histories must do no harm")
	first     = flag.Uint64("first", 1, "the seed of the first of them")
	seed      = flag.Uint64("seed", 0, "the history that TestOneHistory shows")
	nat       = flag.Bool("nat", false, "play the random histories behind source NAT")
	guestKind = flag.String("guest", string(fullMember), "its guest: theirs, ours, witness, patient, visitor or nobody")
)

// repeats is how often in a row a run must do harm to fail a test. Agents alone come to harm now and then, when
// their gossip misses somebody; a fault of ours does harm nearly every time.
const repeats = 4

// requireHarmless fails if a history does harm with our guest every time, and with theirs not once.
func requireHarmless(t *testing.T, h history, g guest) {
	var o outcome
	for range repeats {
		if o = play(t, h, g); o.isHarmless() {
			return
		}
	}
	for range repeats {
		if !play(t, h, theirs).isHarmless() {
			t.Logf("harmful with their own guest too: %v", h)
			return
		}
	}
	t.Errorf("harm with guest %s, %d times in a row, and never with theirs\n%v\n%s", g, repeats, h, strings.Join(o.story[:min(len(o.story), 40)], "\n"))
}

// knownCases are histories in which a member of ours once did harm.
var knownCases = map[string]history{
	"return after 45 s": {long: make([]bool, 4), steps: []step{
		{agent: 3, does: leaves, then: 45 * second}, {agent: 3, does: returns, then: time.Minute},
	}},
	"short visit to a lone agent with a long address": {long: []bool{true}, steps: []step{{does: guestLeaves}}},
	"long addresses": {long: []bool{true, true, true}, steps: []step{
		{agent: 3, does: returns, withGuest: true, then: 10 * second}, {does: guestLeaves}, {does: tags},
	}},
	"pauses in a WAN": {wan: true, long: make([]bool, 7), steps: []step{
		{agent: 1, does: pauses, then: 28 * second}, {agent: 1, does: tags, then: time.Minute},
		{agent: 2, does: pauses, then: 28 * second}, {agent: 2, does: tags, then: time.Minute},
		{agent: 3, does: pauses, then: 28 * second}, {agent: 3, does: tags, then: time.Minute},
	}},
	"restart of all after an event": {long: make([]bool, 3), steps: []step{
		{does: sendsEvents, events: 1, then: 10 * second}, {does: allRestart},
	}},
	"join through a guest that has lost the group": {long: make([]bool, 3), steps: []step{
		{agent: 0, does: crashes}, {agent: 1, does: crashes}, {agent: 2, does: crashes, then: 2 * time.Minute},
		{agent: 0, does: returns}, {agent: 1, does: returns}, {agent: 3, does: returns, withGuest: true, then: 3 * time.Minute},
	}},
	"force-leave with prune": {long: make([]bool, 2), steps: []step{
		{agent: 1, does: crashes, then: 40 * second}, {agent: 1, does: isPruned, then: 45 * second}, {agent: 1, does: startsAlone, then: 5 * time.Minute},
	}},
}

func TestKnownCasesDoNoHarm(t *testing.T) {
	for name, h := range knownCases {
		for _, g := range []guest{fullMember, witnessing, visitor} {
			t.Run(name+"/"+string(g), func(t *testing.T) { requireHarmless(t, h, g) })
		}
	}
}

// An agent that hears of a leave before Serf's intent reports a failure, and runs its handlers for one.
// Gossip may miss an agent, so a few are allowed; without a lead for the intent, half of the runs have one.
func TestALeaveIsSeldomTakenForAFailure(t *testing.T) {
	h := history{long: make([]bool, 6), steps: []step{{does: tags, then: 5 * second}, {does: guestLeaves}}}
	for _, g := range []guest{fullMember, visitor} {
		failed := 0
		for range 20 {
			if play(t, h, g).guestFailed {
				failed++
			}
		}
		assert.LessOrEqual(t, failed, 5, "of 20 leaves of guest %s", g)
	}
}

func TestAgentsBehindNATGetHelp(t *testing.T) {
	for _, keyed := range []bool{false, true} {
		h := history{nat: true, keyed: keyed, long: make([]bool, 3), steps: []step{{agent: 2, does: crashes}}}
		for _, g := range []guest{fullMember, visitor} {
			assert.Zero(t, play(t, h, g).unhelped, "keys %v, guest %s", keyed, g)
		}
	}
}

func TestGentleHistoriesDoNoHarm(t *testing.T) {
	n := *gentle
	if testing.Short() {
		n = 4
	}
	for i := range n {
		h := historyOf(2*i + 1)
		h.nat = h.nat || i%4 >= 2
		for _, g := range []guest{[]guest{fullMember, witnessing}[i%2], visitor} {
			t.Run(fmt.Sprintf("seed %d/%s", 2*i+1, g), func(t *testing.T) { requireHarmless(t, h, g) })
		}
	}
}

// In pairs of runs of one history, harm with ours alone must not be more frequent than harm with theirs alone:
// McNemar's test, at 3.5 standard deviations, so that its fifteen comparisons raise a false alarm in 0.3 % of runs.
func TestRatesOfHarmAreNoHigherWithOurs(t *testing.T) {
	if *histories == 0 {
		t.Skip("compares rates; give -histories, as make chaos does")
	}
	type tally struct {
		harmed, onlyTheirs int
		onlyOurs           []uint64
	}
	leaves, failures := 0, map[guest]int{}
	tallies := map[guest]*[numHarms]tally{theirs: {}, fullMember: {}, witnessing: {}, visitor: {}}
	for s := *first; s < *first+uint64(*histories); s++ {
		h := historyOf(s)
		control := play(t, h, theirs)
		endsWithLeave := !h.plain && h.steps[len(h.steps)-1].does == guestLeaves
		if endsWithLeave {
			leaves++
		}
		for g, all := range tallies {
			o := control
			if g != theirs {
				o = play(t, h, g)
			}
			if endsWithLeave && o.guestFailed {
				failures[g]++
			}
			for kind := range all {
				x, ours, theirs := &all[kind], o.harms[kind] > 0, control.harms[kind] > 0
				if ours {
					x.harmed++
				}
				if ours && !theirs {
					x.onlyOurs = append(x.onlyOurs, s)
				} else if theirs && !ours {
					x.onlyTheirs++
				}
			}
		}
	}
	t.Logf("the guest was reported as failed in %v of %d histories in which it leaves Serf's agents", failures, leaves)
	for kind, name := range harmNames {
		t.Logf("%s: %d of %d histories with theirs", name, tallies[theirs][kind].harmed, *histories)
		for _, g := range []guest{fullMember, witnessing, visitor} {
			x := tallies[g][kind]
			more, fewer := float64(len(x.onlyOurs)), float64(x.onlyTheirs)
			t.Logf("    %d with %s: %.0f only with theirs, %.0f only with it %v", x.harmed, g, fewer, more, x.onlyOurs[:min(len(x.onlyOurs), 20)])
			assert.LessOrEqual(t, more-fewer, 3.5*math.Sqrt(more+fewer), "more %s with %s", name, g)
		}
	}
}

func TestOneHistory(t *testing.T) {
	if *seed == 0 {
		t.Skip("shows one history; give -seed")
	}
	h := historyOf(*seed)
	t.Logf("%v\n%s", h, strings.Join(play(t, h, guest(*guestKind)).story, "\n"))
}

// The known cases by guest, as counts: how many of ten runs did harm.
func TestRatesOfKnownCases(t *testing.T) {
	if *histories == 0 {
		t.Skip("compares rates; give -histories, as make chaos does")
	}
	for name, h := range knownCases {
		harmed := map[guest]int{}
		for _, g := range []guest{theirs, fullMember, visitor} {
			harmed[g] = 0
			for range 10 {
				if !play(t, h, g).isHarmless() {
					harmed[g]++
				}
			}
		}
		t.Logf("%s: %v of 10", name, harmed)
		assert.Less(t, max(harmed[fullMember], harmed[visitor]), harmed[theirs]+repeats, name)
	}
}
