package coordinates

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAveragedErrorOfAShortTrialIsTheMeanOverItsSeconds(t *testing.T) {
	errorOf := func(metric string, run map[string]any) float64 {
		s := spec(map[string]any{"neighbours": 4}, metric)
		s.Run = run
		return one(t, observe(t, s, scattered(24, 0).open), metric)
	}
	for _, metric := range []string{"unseen_honest_error", "unseen_honest_error_p90"} {
		sum := 0.0
		for _, duration := range []string{"1s", "2s", "3s"} {
			sum += errorOf(metric, map[string]any{"duration": duration})
		}
		averaged := errorOf(metric+"_avg", map[string]any{"duration": "3s"})
		assert.InDelta(t, sum/3, averaged, 1e-12)
		assert.NotEqual(t, averaged, errorOf(metric+"_avg", map[string]any{"duration": "3s", "seed_offset": 1}))
	}
}

func TestAveragesLookOnceInEachPartOfATrial(t *testing.T) {
	turns := drawTurns(800, rand.New(rand.NewPCG(1, 1)))
	assert.Len(t, turns, averagePoints)
	for part, turn := range turns {
		assert.Equal(t, part, (turn-1)/40)
	}
	assert.NotEqual(t, turns, drawTurns(800, rand.New(rand.NewPCG(2, 1))))
}

func TestAttackersClaimErrorsAcrossTheRange(t *testing.T) {
	for _, kind := range []string{"disorder", "repulsion", "lure", "layers"} {
		attack := liarsOf(kind, 0.5, 100).Attack
		attack.ClaimedErrorRange = []float64{0.01, 0.5}
		l := newLiars(attack, config2D(), 100, rand.New(rand.NewPCG(1, 2)))
		var claims []float64
		for i, lies := range l.is {
			if lies {
				claims = append(claims, l.lie(i, l.victim, l.anyPlace(), 0.2, reply{estimate: 7, rtt: ms}).estimate)
			}
		}
		assert.InDelta(t, 0.015, slices.Min(claims), 0.005, kind)
		assert.InDelta(t, 0.4, slices.Max(claims), 0.1, kind)
	}
}
