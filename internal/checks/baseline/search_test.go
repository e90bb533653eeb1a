package main

import (
	"math"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// evaluateFake rewards a large K, and vetoes the largest.
func evaluateFake(s setting, _ seeds) (result, error) {
	k, err := strconv.ParseFloat(s.overrides()["system.lifeguard.k"], 64)
	return result{counts: [2]float64{-math.Log(k / 2), 0}, vetoed: k == 8}, err
}

func TestSearchRepeatablyFindsTheBestSettingThatIsNotVetoed(t *testing.T) {
	for _, choose := range []chooser{coverBudgets, beatFirst(1)} {
		find := func() []candidate {
			s := &search{evaluate: evaluateFake, choose: choose, knobs: searchedKnobs, rng: rand.New(rand.NewPCG(1, 0))}
			require.NoError(t, s.start([]setting{{}}))
			for range 4 {
				require.NoError(t, s.runGeneration())
			}
			return s.chooseBest()
		}
		best := find()
		assert.Equal(t, "6", best[0].setting["lifeguard.k"])
		assert.Equal(t, best, find())
	}
}

func TestKnobsAreValidAndStartAtThePreset(t *testing.T) {
	s, err := openSuite(t.Context(), "../../..", 1)
	require.NoError(t, err)
	s.scenarios = s.scenarios[len(s.scenarios)-1:] // the smallest
	explicit := setting{}
	for _, k := range listWiderKnobs() {
		explicit[k.key] = k.preset
		assert.Contains(t, strings.Fields(k.values), k.preset)
		for value := range strings.FieldsSeq(k.values) {
			_, err := s.evaluate(setting{"ping_timeout": "50ms", k.key: value}, screeningSeeds)
			assert.NoError(t, err)
		}
	}
	r, err := s.evaluate(explicit, finalSeeds)
	require.NoError(t, err)
	assert.Zero(t, r)
}
