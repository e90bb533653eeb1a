package judge

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/define"
)

func TestAFilterFindsAWholeFloat(t *testing.T) {
	r := resultsOf([]float64{9, 999999, 1e6}, [][][]float64{{{1}, {1}}, {{2}, {2}}, {{3}, {3}}})
	for literal, want := range map[string]float64{"9": 1, "9.0": 1, "999999.0": 2, "1e6": 3, "1000000.0": 3} {
		c := judgedOn(t, r, define.ClaimSpec{Kind: "at_most", Measured: "mean(where(v, {n: " + literal + "}))", Published: numbers(10)})
		assert.Equal(t, want, c.Measured, literal)
	}
}
