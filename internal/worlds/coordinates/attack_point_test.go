package coordinates

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestCurvesHaveOneMorePointJustBeforeTheAttack(t *testing.T) {
	world := scattered(24, 10)
	every := func(step, from, to float64) (xs []float64) {
		for x := from; x <= to; x += step {
			xs = append(xs, x)
		}
		return xs
	}
	for name, c := range map[string]struct {
		system, run section
		regular     []float64
		last        float64 // before the first lie
	}{
		"samples":         {nil, section{"samples": 100, "attack_after": 50}, append(every(5, 1, 96), 100), 50},
		"already a point": {nil, section{"samples": 100, "attack_after": 51}, append(every(5, 1, 96), 100), 51},
		"seconds":         {nil, section{"duration": "60s", "every": "20s", "attack_after": 30}, []float64{1, 20, 40, 60}, 30},
		"rounds":          {section{"pattern": "fixed", "neighbours": 4}, section{"rounds": 60, "attack_after": 80}, append(every(12, 4, 232), 240), 80},
		"within a round":  {section{"pattern": "fixed", "neighbours": 4}, section{"rounds": 60, "attack_after": 81}, append(every(12, 4, 232), 240), 84},
	} {
		t.Run(name, func(t *testing.T) {
			errorWith := func(kind string) (xs, ys []float64) {
				system := underAttack(kind, 0.3, nil)
				maps.Copy(system, c.system)
				curve := observe(t, specOf(system, c.run, "error_over_time"), world.open).Series["error_over_time"]
				return curve.X, curve.Y
			}
			xs, attacked := errorWith("disorder")
			require.Equal(t, slices.Compact(slices.Sorted(slices.Values(append(c.regular, c.last)))), xs)
			baselineXs, baseline := errorWith("none")
			require.Equal(t, xs, baselineXs)
			after := slices.Index(xs, c.last) + 1
			assert.Equal(t, baseline[:after], attacked[:after], "nobody has lied yet")
			assert.Greater(t, attacked[after], baseline[after])
		})
	}
}

func TestPointBeforeTheAttackChangesNoOtherSampleError(t *testing.T) {
	world := scattered(24, 10)
	curveWith := func(attackAfter int) (xs, ys []float64) {
		o := observe(t, specOf(nil, section{"samples": 400, "attack_after": attackAfter}, "sample_error_over_time"), world.open)
		return o.Series["sample_error_over_time"].X, o.Series["sample_error_over_time"].Y
	}
	plainXs, plainYs := curveWith(0)
	xs, ys := curveWith(202)
	at := slices.Index(xs, 202)
	require.Positive(t, at)
	assert.Equal(t, plainXs, slices.Delete(xs, at, at+1))
	assert.Equal(t, plainYs, slices.Delete(ys, at, at+1))
	xs, _ = curveWith(200)
	assert.Equal(t, plainXs, xs, "200 is already a point")
}
