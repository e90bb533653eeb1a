package everyday

import (
	"flag"
	"maps"
	"regexp"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/peer/virtual"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds/sim"
)

var (
	first     = flag.Int("first", 1, "number of the first scenario")
	scenarios = flag.Int("scenarios", 6, "how many scenarios to compare")
)

// allKeys adds every behavior of memberlist that a warning can name.
var allKeys = keys{"reap_after": "30s", "no_gossip_to_left": true, "delay_first_round": true, "skip_suspects": true}

// namedKey finds the key in a warning about an omission. Warnings about the faults themselves don't excuse a difference,
// because both worlds have the same faults.
var namedKey = regexp.MustCompile(`set system\.(\w+)`)

type world func(trial.Spec) (trial.Observations, error)

func simulator(t *testing.T) world {
	w := sim.NewWorld(nil)
	return func(spec trial.Spec) (trial.Observations, error) { return w.Run(t.Context(), spec) }
}

// runTrials runs a scenario with seeds from firstSeed on. It leaves out the trials that `repro run` would reject
// because a fault found too few running members.
func runTrials(t *testing.T, run world, spec trial.Spec, firstSeed int) (all []trial.Observations) {
	for i := range trials {
		spec.Seed = uint64(firstSeed + i)
		seen, err := run(spec)
		if err != nil && strings.Contains(err.Error(), "increase run.warmup") {
			continue // memberlist isn't seeded, and now and then its cluster hasn't formed before the first fault.
		}
		require.NoError(t, err, formatDefinition(0, spec))
		if seen.Unmet == "" {
			all = append(all, seen)
		}
	}
	require.GreaterOrEqual(t, len(all), trials/2, "too few valid trials in %s", formatDefinition(0, spec))
	return all
}

// findNamedKeys returns the keys that the warnings of some trials name.
func findNamedKeys(all []trial.Observations) []string {
	named := map[string]bool{}
	for _, seen := range all {
		for _, match := range namedKey.FindAllStringSubmatch(strings.Join(seen.Warnings, " "), -1) {
			named[match[1]] = true
		}
	}
	return slices.Sorted(maps.Keys(named))
}

// The target is that at most 1 scenario in 20 differs without a warning. memberlist isn't seeded, so a run of fewer
// than 20 scenarios may have one such difference too.
func TestSimulatorAgreesWithMemberlistOrWarns(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1)) // Virtual time passes faster without handoffs between threads.
	defer debug.SetGCPercent(debug.SetGCPercent(400))
	memberlist := func(spec trial.Spec) (trial.Observations, error) { return virtual.Run(t.Context(), t, spec) }
	type outcome struct{ differs, warns bool }
	counts, differWithKeys := map[outcome]int{}, 0
	for number := *first; number < *first+*scenarios; number++ {
		spec := drawScenario(number)
		ours, theirs := runTrials(t, simulator(t), spec, 1), runTrials(t, memberlist, spec, 1)
		differences, named := findDifferences(ours, theirs), findNamedKeys(ours)
		remaining := findDifferences(runTrials(t, simulator(t), withSettings(spec, allKeys), 1), theirs)
		counts[outcome{differences != nil, named != nil}]++
		if remaining != nil {
			differWithKeys++
		}
		if differences != nil || remaining != nil {
			t.Logf("scenario %d, simulator against memberlist: %q\nwarnings name: %v\nwith all keys: %q\n%s",
				number, differences, named, remaining, formatDefinition(number, spec))
		} else if named != nil {
			t.Logf("scenario %d agrees, but warnings name %v", number, named)
		}
	}
	t.Logf("agree: %d without a warning, %d with one", counts[outcome{}], counts[outcome{warns: true}])
	t.Logf("differ: %d without a warning, %d with one", counts[outcome{differs: true}], counts[outcome{true, true}])
	t.Logf("differ with all keys: %d", differWithKeys)
	assert.LessOrEqual(t, counts[outcome{differs: true}], max(*scenarios/20, 1), "scenarios that differ without a warning")
}

// countDifferences compares the simulator with itself, on other seeds and with some changed settings.
func countDifferences(t *testing.T, changed keys) (count int) {
	for number := *first; number < *first+*scenarios; number++ {
		spec := drawScenario(number)
		if findDifferences(runTrials(t, simulator(t), spec, 1), runTrials(t, simulator(t), withSettings(spec, changed), 1+trials)) != nil {
			count++
		}
	}
	t.Logf("%d of %d scenarios differ", count, *scenarios)
	return count
}

func TestRuleRarelySeparatesTheSimulatorFromItself(t *testing.T) {
	assert.LessOrEqual(t, countDifferences(t, nil), *scenarios/50)
}

func TestRuleNoticesGossipThatIsFiveTimesSlower(t *testing.T) {
	assert.Greater(t, countDifferences(t, keys{"gossip_interval": "1s"}), *scenarios/20)
}
