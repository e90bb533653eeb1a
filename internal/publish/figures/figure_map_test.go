package figures

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestMapSaysWhenItIsAProjection(t *testing.T) {
	for system, isProjection := range map[string]bool{
		"dimensions: 2, height: true":  false,
		"dimensions: 3, height: false": true,
		"preset: serf":                 true,
		"space: sphere, radius: 80ms":  true,
	} {
		f := simulate(t, `title: Map
system: {protocol: vivaldi, `+system+`}
network: {transit_stub: {transits: 2, stubs: 2, hosts: 10}}
run: {rounds: 3}
trials: 1
measure: [places]
figures: [{name: f, kind: map, y: places}]`).Figures[0].What
		svg, err := f.SVG()
		require.NoError(t, err)
		csv, err := f.CSV()
		require.NoError(t, err)
		_, drawn, _ := strings.Cut(string(svg), "</metadata>")
		for _, text := range []string{drawn, string(csv), f.Caption} {
			assert.Equal(t, isProjection, strings.Contains(text, "projection"), system)
		}
		assert.Equal(t, !isProjection, strings.Contains(drawn, "A predicted round trip is"), system)
	}
}

func TestCurveOfACDFNamesItsX(t *testing.T) {
	const text = `title: Errors
system: {protocol: vivaldi}
network: {transit_stub: {transits: 2, stubs: 2, hosts: 10}}
run: {rounds: 3}
trials: 1
measure: [relative_error_cdf, triangle_ratio_cdf]
figures:
  - {name: a, kind: curve, y: relative_error_cdf}
  - {name: b, kind: curve, y: triangle_ratio_cdf}
  - {name: c, kind: curve, y: relative_error_cdf, x_axis: {label: Mine}}`
	var titles []string
	for _, f := range simulate(t, text).Figures {
		titles = append(titles, f.What.X.Title())
	}
	assert.Equal(t, []string{"Relative error", "Longest RTT / sum of the other two", "Mine"}, titles)
}
