package figures

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

// overAxis returns a definition with one figure of a sweep's axis. A protocol period lasts 2 s.
func overAxis(sweep, spec string) string {
	return `title: Load
system: {protocol: swim, preset: paper, members: 4}
run: {duration: 10s}
trials: 2
measure: [sent_mean]
sweep: {` + sweep + "}\nfigures: [{name: f, y: sent_mean, " + spec + "}]"
}

const (
	latencies = "network.latency: [250ms, 0s, 1140ms]"
	losses    = "network.loss: [40%, 0, 7%, 0.2]"
)

func TestContinuousAxisIsInTheUnitThatItPrints(t *testing.T) {
	for _, c := range []struct {
		sweep, spec, set, title string
		xs                      []float64
	}{
		{latencies, "x: latency, x_axis: {continuous: true}", "", "latency (s)", []float64{0, 0.25, 1.14}},
		{latencies, "x: latency, x_axis: {scale: log, unit: 'ms, one way'}", "", "latency (ms, one way)", []float64{0, 250, 1140}},
		{latencies, "x: latency, x_axis: {continuous: true, unit: periods}", "", "latency (periods)", []float64{0, 0.125, 0.57}},
		{latencies, "x: latency, x_axis: {continuous: true, label: Delay (s)}", "", "Delay (s)", []float64{0, 0.25, 1.14}},
		{latencies, "x: latency, x_axis: {continuous: true, unit: hops}", "", "latency (s)", []float64{0, 0.25, 1.14}},
		{latencies, "x: latency, x_axis: {continuous: true}", "latency=3ms,1ms", "latency (s)", []float64{0.001, 0.003}},
		{losses, "x: loss, x_axis: {scale: log}", "", "loss (%)", []float64{0, 7, 20, 40}},
		{losses, "x: loss, x_axis: {continuous: true, label: Loss (%)}", "", "Loss (%)", []float64{0, 7, 20, 40}},
		{losses, "x: loss, x_axis: {continuous: true}", "loss=0.05,0.1", "loss (%)", []float64{5, 10}},
		{"network.loss: [0.01, 0.3]", "x: loss, x_axis: {continuous: true, unit: '%'}", "", "loss (%)", []float64{1, 30}},
		{"network.loss: [0.01, 0.3]", "x: loss, x_axis: {continuous: true}", "", "loss", []float64{0.01, 0.3}},
		{"network.loss: [0.01, 0.3]", "x: loss, x_axis: {scale: log, unit: '%'}", "", "loss (%)", []float64{0.01, 0.3}},
		{"ping_req_members: [1, 2]", "x: ping_req_members, x_axis: {continuous: true, unit: '%'}", "", "ping req members (%)", []float64{1, 2}},
		{"network.loss: [0.01, 0.3]", "x: loss, x_axis: {scale: log}", "", "loss", []float64{0.01, 0.3}},
		{"network.loss: [0.01, 0.3]", "x: loss, x_axis: {scale: log}", "loss=5%,10%", "loss", []float64{0.05, 0.1}},
	} {
		f := simulate(t, overAxis(c.sweep, c.spec), strings.Fields(c.set)...).Figures[0].What
		assert.Equal(t, c.title, f.X.Title(), c)
		assert.Equal(t, c.xs, f.Series[0].X, c)
		assert.Equal(t, figure.Line, f.Series[0].Kind, c)
		_, err := f.SVG()
		assert.NoError(t, err, c)
	}
}

func TestLogAxisHasRoundTicksIfItsValuesAreTooLong(t *testing.T) {
	for unit, tick := range map[string]string{"ms": ">1140<", "min": ">0.01<"} {
		svg, err := simulate(t, overAxis("network.latency: [100ms, 1140ms]", "x: latency, x_axis: {scale: log, unit: "+unit+"}")).Figures[0].What.SVG()
		require.NoError(t, err)
		assert.Contains(t, string(svg), tick)
	}
}

func TestDurationsStayCategoriesWithoutTheKey(t *testing.T) {
	for _, axis := range []string{"{unit: s}", "{scale: linear}", "{continuous: false}"} {
		f := simulate(t, overAxis(latencies, "x: latency, x_axis: "+axis)).Figures[0].What
		assert.Equal(t, []float64{0, 1, 2}, f.Series[0].X, axis)
		assert.Equal(t, figure.Bars, f.Series[0].Kind, axis)
	}
}

func TestContinuousFalseMakesCategoriesThatKeepTheirValues(t *testing.T) {
	const bars = ", x_axis: {continuous: false}, reference: [{label: tenfold, y: 10 * x}]"
	const helpers, point = "ping_req_members: [0, 5, 3]", ", published: [{label: then, known: read, points: [[3, 7]]}]"
	for _, c := range []struct {
		sweep, spec, set            string
		measured, formula, theirsAt []float64
	}{
		{helpers, "x: ping_req_members" + point, "", []float64{0, 1, 2}, []float64{0, 50, 30}, []float64{2}},
		{helpers, "x: ping_req_members" + point, "ping_req_members=3,4", []float64{0, 1}, []float64{30, 40}, []float64{0}},
		{helpers, "x: ping_req_members, where: {ping_req_members: [0, 3]}", "", []float64{0, 2}, []float64{0, 50, 30}, nil},
		{"network.loss: [0.1, 0.25]", "x: loss", "", []float64{0, 1}, []float64{1, 2.5}, nil},
		{"network.latency: [250ms, 0s]", "x: latency", "", []float64{0, 1}, []float64{2.5, 0}, nil},
	} {
		f := simulate(t, overAxis(c.sweep, c.spec+bars), strings.Fields(c.set)...).Figures[0].What
		assert.Equal(t, figure.Bars, f.Series[0].Kind, c)
		assert.Equal(t, c.measured, f.Series[0].X, c)
		assert.Equal(t, c.formula, seriesWithRole(f, figure.Analytic)[0].Y, c)
		if c.theirsAt != nil {
			assert.Equal(t, c.theirsAt, seriesWithRole(f, figure.Published)[0].X, c)
		}
		_, err := f.SVG()
		assert.NoError(t, err, c)
	}
	plain := simulate(t, overAxis(helpers, "x: ping_req_members")).Figures[0].What
	assert.Equal(t, []float64{0, 3, 5}, plain.Series[0].X)
}

func TestFormulaReadsSecondsOrFractionsAndPublishedPointsKeepTheirPlace(t *testing.T) {
	const more = ", reference: [{label: line, y: x}, {label: dots, y: x, draw: points}], published: [{label: then, known: read, points: [[30, 7]]}]"
	for _, c := range []struct {
		sweep, spec, set string
		factor           float64
	}{
		{latencies, "x: latency, x_axis: {continuous: true, unit: ms, max: 2000}", "", 1000},
		{losses, "x: loss, x_axis: {scale: log, max: 50}", "", 100},
		{losses, "x: loss, x_axis: {scale: log, max: 50}", "loss=1%,2%", 100},
	} {
		o := simulate(t, overAxis(c.sweep, c.spec+more), strings.Fields(c.set)...)
		f := o.Figures[0].What
		formulas := seriesWithRole(f, figure.Analytic)
		require.Len(t, formulas, 2, c)
		assert.InDelta(t, *f.X.Max, formulas[0].X[len(formulas[0].X)-1], 1e-6, c)
		for _, formula := range formulas {
			for i, x := range formula.X {
				assert.InDelta(t, x/c.factor, formula.Y[i], 1e-9, c)
			}
		}
		assert.Equal(t, []float64{30}, seriesWithRole(f, figure.Published)[0].X, c)
		assert.NotContains(t, fmt.Sprint(Warnings(o.Plan)), "Warning", c)
	}
}

func TestValueWithoutAPlaceIsNamed(t *testing.T) {
	for _, c := range []struct{ sweep, spec, message string }{
		{"a: [1s, auto]", "x: a, x_axis: {continuous: true}", "figures.0.x_axis.continuous: a has the value auto, which has no place"},
		{"a: [1s, auto]", "x: a, x_axis: {scale: log}", "figures.0.x_axis.scale: a has the value auto"},
		{"a: [1s, 5%]", "x: a, x_axis: {scale: log}", "a has the value 5%, which has no place on a scale of durations"},
		{"a: [3, 1s]", "x: a, x_axis: {scale: log}", "a has the value 3,"},
		{"a: [{name: mine}]", "x: a, x_axis: {continuous: true}", "a has the value mine"},
		{"a: [1s]", "x: a, x_axis: {scale: log, continuous: false}", "a log scale is always continuous"},
		{"a: [1s]", "x: a, y_axis: {continuous: true}", "only x_axis has this key"},
		{"a: [1s]", "kind: cdf, x_axis: {continuous: true}", "not supported with `kind: cdf`"},
		{"a: [4, 8, 16]", "x: a, x_axis: {continuous: false, min: 4, max: 16}", "at the positions 0 to 2"},
		{"a: [1]", "kind: bar", "use `kind: xy` with `continuous: false`"},
		{"a: [1, 3]", "x: a, x_axis: {continuous: false}, published: [{label: p, known: read, points: [[0, 5]]}]", "use an x from [1, 3]"},
		{"a: [1, 3]", "x: a, x_axis: {continuous: false}, quoted: [{label: q, claim: a/b.c}]", "a quoted result needs a true scale"},
		{"a: [1s]", "kind: violin", "to draw another kind, see docs/write-a-paper.md#5-add-your-own-script"},
	} {
		_, err := define.Parse("question", []byte(overAxis(c.sweep, c.spec)))
		assert.ErrorContains(t, err, c.message)
	}
	_, err := define.ParseQuestion([]byte(overAxis("a: [1s, auto]", "x: a, where: {a: 1s}, x_axis: {scale: log}")), checkout)
	assert.NoError(t, err)
}

func TestAxisThatIsNotWhatItsKeysSuggestGetsAWarning(t *testing.T) {
	const periods = "protocol_period: [1s, 2s]"
	for _, c := range []struct{ sweep, spec, want string }{
		{periods, "x: protocol_period, x_axis: {scale: linear}", "add `continuous: true`"},
		{periods, "x: protocol_period, x_axis: {max: 20}", "add `continuous: true`"},
		{losses, "x: loss, x_axis: {min: 0}", "add `continuous: true`"},
		{periods, "x: protocol_period, x_axis: {max: 20, continuous: false}", ""},
		{periods, "x: protocol_period, x_axis: {max: 20, continuous: true}", ""},
		{periods, "x: protocol_period, x_axis: {unit: s}", ""},
		{"preset: [lan, wan]", "x: preset, x_axis: {max: 20}", ""},
		{"ping_req_members: [1, 2]", "x: ping_req_members, x_axis: {max: 20}", ""},
		{periods, "x: protocol_period, x_axis: {continuous: true, unit: periods}", "can't be converted to the unit periods, so they are drawn in s"},
		{losses, "x: loss, x_axis: {continuous: true, unit: fraction}", "so they are drawn in %"},
		{periods, "x: protocol_period, x_axis: {continuous: true, label: Period (ms)}", "set `unit: ms`"},
		{periods, "x: protocol_period, x_axis: {continuous: true, label: Period in seconds}", ""},
	} {
		warnings := warnOfFigure(t, c.sweep, "y: first_detection, "+c.spec)
		assert.Contains(t, warnings, c.want, c)
		assert.Equal(t, c.want == "", warnings == "", "%v: %s", c, warnings)
	}
}
