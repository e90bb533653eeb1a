package publish

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/text/table"
)

func TestTableNumbersIgnoreLabelsAndRounding(t *testing.T) {
	filled := table.New("t", "variant", "mean", "95% CI", "latency", "loss")
	filled.Add("0.5 s", table.Fixed(1.25, 0), table.Interval(table.Number(1), table.Number(2)), "tail 0.98", "5%")
	assert.Equal(t, []float64{1.25, 1, 2}, filled.Numbers(false))
	assert.Equal(t, []float64{1.25, 1, 2, 0.98}, filled.Numbers(true))
}
