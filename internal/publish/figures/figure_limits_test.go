package figures

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

const limitedDice = `title: Dice
worlds: [toy]
system: {protocol: dice}
sweep: {sides: [2, 4]}
trials: 2
measure: [wait]
figures: [{name: f, x: sides, y: wait, show: [], x_axis: {min: 1, max: 5}, y_axis: {min: 0, max: 1000}}]
`

// drawLimited draws the first of some definitions, with a value of --set unless that is empty.
func drawLimited(t *testing.T, files map[string]string, set string, isBuiltIn bool) figure.Figure {
	t.Helper()
	l := newLab(t, toy.Repository(t, files), func(c *labtest.Options) {
		if set != "" {
			o, err := define.ParseOverride(set)
			require.NoError(t, err)
			c.Overrides = []define.Override{o}
		}
	})
	results := runFirstDefinition(t, l).Evidence().Results
	results.Plan.IsBuiltIn = isBuiltIn
	o, err := OutcomeOf(results)
	require.NoError(t, err)
	return o.Figures[0].What
}

func TestOnlyAnInheritedLimitGivesWayToData(t *testing.T) {
	alone := map[string]string{"dice/x.yaml": limitedDice}
	extended := map[string]string{"dice/a.yaml": "extends: dice/x\nsweep: {sides: [2, 20]}", "dice/x.yaml": limitedDice}
	for name, c := range map[string]struct {
		f   figure.Figure
		max *float64
	}{
		"a built-in experiment with --set": {drawLimited(t, alone, "sides=2,20", true), nil},
		"an extension":                     {drawLimited(t, extended, "", false), nil},
		"data within the limit":            {drawLimited(t, alone, "sides=2,3", true), new(5.0)},
		"the user's own limit":             {drawLimited(t, alone, "sides=2,20", false), new(5.0)},
		"an unchanged built-in extension":  {drawLimited(t, extended, "", true), new(5.0)},
	} {
		assert.Equal(t, c.max, c.f.X.Max, name)
		assert.Equal(t, []*float64{new(1.0), new(0.0), new(1000.0)}, []*float64{c.f.X.Min, c.f.Y.Min, c.f.Y.Max}, name)
	}
}
