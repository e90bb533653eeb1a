package define

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const lossy = `title: t
system: {protocol: swim}
sweep: {network.loss: [0%, 7%], network.duplicate: [0, 0.07]}
trials: 6
measure: [sent]
`

func TestTrialsMayBeOneNumber(t *testing.T) {
	d, err := Parse("x.yaml", []byte(lossy))
	require.NoError(t, err)
	assert.Equal(t, map[string]int{"smoke": 1, "standard": 6, "full": 6}, d.Trials)
}

func TestFiltersAcceptEitherSpellingOfAPercentage(t *testing.T) {
	d, err := Parse("x.yaml", []byte(lossy))
	require.NoError(t, err)
	for _, values := range [][]any{{0, 0.07}, {"0%", "7%"}, {0.0, "7.0%"}} {
		wanted, err := d.Filter(d.Axes, map[string]any{"loss": values, "duplicate": values})
		require.NoError(t, err)
		assert.Equal(t, map[string][]string{"loss": {"0%", "7%"}, "duplicate": {"0", "0.07"}}, wanted)
	}
	_, err = d.Filter(d.Axes, map[string]any{"loss": 7})
	assert.ErrorContains(t, err, "loss has no value 7")
}
