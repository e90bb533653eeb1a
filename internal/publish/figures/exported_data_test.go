package figures

import (
	"fmt"
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/trial"
)

// runQuestion runs a definition with its own number of trials.
func runQuestion(t *testing.T, text string) (*run.Results, *Outcome) {
	t.Helper()
	d, err := define.ParseQuestion([]byte(text), checkout)
	require.NoError(t, err)
	l := newBuiltInLab(t)
	p, err := l.Plan(d)
	require.NoError(t, err)
	results, err := l.Runner.Try(t.Context(), p)
	require.NoError(t, err)
	o, err := OutcomeOf(results)
	require.NoError(t, err)
	return results, o
}

func pick[T any](rng *rand.Rand, choices ...T) T { return choices[rng.IntN(len(choices))] }

// entry is an entry of y, with the words that name it and its value from raw observations.
type entry struct {
	yaml, name, metric string
	reduce             func([]float64) float64
}

func average(values []float64) (mean float64) {
	for _, v := range values {
		mean += v / float64(len(values))
	}
	return mean
}

var (
	plainEntries = []entry{
		{"messages_sent", "messages sent", "messages_sent", average},
		{"false_suspicions", "false suspicions", "false_suspicions", average},
	}
	derivedEntries = []entry{
		{`{label: Busiest, value: "max(messages_sent)"}`, "Busiest", "messages_sent", slices.Max[[]float64]},
		{`"1 / mean(messages_sent)"`, "1 / mean(messages sent)", "messages_sent", func(v []float64) float64 { return 1 / average(v) }},
	}
	curveEntries = []entry{{"group_size", "group size", "group_size", average}, {"queue_length", "queue length", "queue_length", average}}
)

// request is a generated figure of a sweep over loss and config.
type request struct {
	kind, yaml          string
	entries             []entry
	isPooled, hasTrials bool
}

func drawRequest(rng *rand.Rand, name string) request {
	r := request{kind: pick(rng, "xy", "xy", "xy", "cdf", "histogram", "curve"), isPooled: rng.IntN(4) == 0}
	keys := []string{"name: " + name, "kind: " + r.kind, "series: [config]"}
	r.entries = map[string][]entry{"xy": slices.Concat(plainEntries, derivedEntries), "cdf": plainEntries, "histogram": plainEntries, "curve": curveEntries}[r.kind]
	order := rng.Perm(len(r.entries))
	r.entries = []entry{r.entries[order[0]], r.entries[order[1]]}[:1+rng.IntN(2)]
	if r.isPooled {
		keys[2] = "series: []"
	}
	var ys []string
	for _, e := range r.entries {
		ys = append(ys, e.yaml)
	}
	show := pick(rng, "", "", "", "interval")
	if r.kind == "xy" {
		keys = append(keys, "x: loss")
		if r.hasTrials = len(ys) == 1 && define.IsName(ys[0]) && rng.IntN(3) > 0; r.hasTrials {
			show = "trials"
		}
		if !r.isPooled && rng.IntN(3) == 0 {
			keys = append(keys, `reference: [{label: Level, y: "mean(messages_sent)", for: config}]`)
		}
	}
	keys = append(keys, "y: ["+strings.Join(ys, ", ")+"]", "show: ["+show+"]",
		"x_axis: {scale: "+pick(rng, "linear", "log")+"}", "y_axis: {scale: "+pick(rng, "linear", "log")+"}")
	r.yaml = "{" + strings.Join(keys, ", ") + "}"
	return r
}

// selectTrials returns the trials of one variant and loss rate. "" and NaN select all.
func selectTrials(results *run.Results, variant string, loss float64) (trials []trial.Observations) {
	for i, c := range results.Plan.Cells {
		isVariant := variant == "" || len(results.Plan.Match([]int{i}, map[string][]string{"config": {variant}})) > 0
		if isVariant && (math.IsNaN(loss) || fmt.Sprint(c.Spec.Network["loss"]) == fmt.Sprint(loss)) {
			trials = append(trials, results.Trials[i]...)
		}
	}
	return trials
}

func poolValues(trials []trial.Observations, metric string) (values []float64) {
	for _, seen := range trials {
		values = append(values, seen.Samples[metric]...)
	}
	return values
}

func TestFiguresShowTheExportedData(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 2))
	for _, trials := range []int{1, 2, 3, 3, 3, 31} {
		variants := []string{"swim", pick(rng, "strict", "quick", "eager", "short")}
		losses := []float64{0, 0.05, 0.3}
		rng.Shuffle(len(losses), func(i, j int) { losses[i], losses[j] = losses[j], losses[i] })
		text := fmt.Sprintf(`title: Generated
system: {protocol: swim, preset: paper, members: 4, stop_when_excluded: false}
faults: [{at: {uniform: [4s, 12s]}, crash: {members: 1}}]
run: {duration: 30s%s}
sweep:
  network.loss: [%v, %v, %v]
  config: [{name: %s}, {name: %s, set: {system.protocol_period: 1s, run.duration: %s}}]
trials: %d
measure: [messages_sent, false_suspicions, group_size, queue_length]
figures:
`, pick(rng, "", ", stop_when: detected"), losses[0], losses[1], losses[2], variants[0], variants[1], pick(rng, "20s", "30s"), trials)
		requests := make([]request, 16)
		for i := range requests {
			requests[i] = drawRequest(rng, fmt.Sprint("f", i))
			text += "  - " + requests[i].yaml + "\n"
		}
		results, o := runQuestion(t, text)
		require.Len(t, o.Figures, len(requests))
		for i, r := range requests {
			t.Run(r.yaml, func(t *testing.T) {
				r.checkLines(t, o.Figures[i].What, results, variants)
				checkPicture(t, o.Figures[i].What)
			})
		}
	}
}

func (r request) checkLines(t *testing.T, f figure.Figure, results *run.Results, variants []string) {
	for i, formula := range seriesWithRole(f, figure.Analytic) {
		want := average(poolValues(selectTrials(results, variants[i], math.NaN()), "messages_sent"))
		assert.InEpsilon(t, want, formula.Y[0], 1e-9, "%s must read only its own trials", formula.Name)
	}
	if r.isPooled {
		variants = []string{""}
	}
	if r.isPooled || r.kind != "xy" {
		assert.Regexp(t, `\d configurations`, f.Caption, "pooling must be stated")
	}
	lines, axis, names := seriesWithRole(f, figure.Measured), f.Y.Label, map[string]bool{}
	if r.kind == "cdf" || r.kind == "histogram" {
		axis = f.X.Label
	}
	for _, e := range r.entries {
		for _, variant := range variants {
			all := selectTrials(results, variant, math.NaN())
			if r.hasTrials {
				assert.True(t, len(lines[0].X) == len(all) || strings.Contains(f.Caption, "first 30 trials"), "trials are left out silently")
				lines = lines[1:]
			}
			line := lines[0]
			assert.False(t, names[line.Name], "two lines are called %s", line.Name)
			lines, names[line.Name] = lines[1:], true
			assert.Contains(t, line.Name, variant)
			if len(r.entries) > 1 {
				assert.Contains(t, line.Name, e.name)
				assert.True(t, strings.Contains(axis, e.name) || e.name == "Busiest" && strings.Contains(axis, "messages sent"), "the axis %q omits %s", axis, e.name)
			} else {
				title := strings.Replace(e.name, "Busiest", "messages sent: Busiest", 1)
				assert.True(t, axis == title || len(f.Series) > 1 && line.Name == e.name, "the axis %q isn't %s", axis, title)
			}
			assert.IsIncreasing(t, line.X)
			if r.kind == "xy" {
				assert.Len(t, line.X, 3)
			}
			for k, x := range line.X {
				if r.kind == "xy" {
					assert.InDelta(t, e.reduce(poolValues(selectTrials(results, variant, x), e.metric)), line.Y[k], 1e-9)
				} else if r.kind != "histogram" && !assert.InDelta(t, r.recompute(all, e.metric, x), line.Y[k], 1e-9, "%s at %v", line.Name, x) {
					break
				}
			}
		}
	}
	assert.Empty(t, lines)
}

// recompute returns the height of a CDF or a mean curve at x, or NaN if a trial had ended by then.
func (r request) recompute(trials []trial.Observations, metric string, x float64) float64 {
	var values []float64
	if r.kind == "cdf" {
		all := poolValues(trials, metric)
		return float64(len(slices.DeleteFunc(slices.Clone(all), func(v float64) bool { return v > x }))) / float64(len(all))
	}
	for _, seen := range trials {
		curve := seen.Series[metric]
		if x > max(seen.Virtual.Seconds(), slices.Max(curve.X))+1e-6 {
			return math.NaN()
		}
		if after := slices.IndexFunc(append(slices.Clone(curve.X), math.Inf(1)), func(at float64) bool { return at > x }); after > 0 {
			values = append(values, curve.Y[after-1])
		}
	}
	return average(values)
}

var chartColor = regexp.MustCompile(`\{"name":"([^"]+)","type":"(?:scatter|line|custom)"[^{}]*?"color":"(#\w+)"`)

func findColors(t *testing.T, f figure.Figure) map[string]string {
	chart, err := f.Chart()
	require.NoError(t, err)
	colors := map[string]string{}
	for _, match := range chartColor.FindAllStringSubmatch(chart.Option, -1) {
		colors[match[1]] = match[2]
	}
	return colors
}

// checkPicture checks that a figure can be drawn, that trials have their line's color, and that the leftmost point matters.
func checkPicture(t *testing.T, f figure.Figure) {
	colors := findColors(t, f)
	for name, color := range colors {
		if line, _, isCloud := strings.Cut(name, ", single trials"); isCloud {
			assert.Equal(t, colors[line], color, name)
		}
	}
	var picture string
	require.NotPanics(t, func() { picture = renderForPaper(t, f) })
	at := slices.IndexFunc(f.Series, func(s figure.Series) bool { return s.Kind != figure.Bars && slices.Min(s.X) == 0 })
	if at < 0 || f.X.Scale != figure.Log {
		return
	}
	f.Series = slices.Clone(f.Series)
	s := &f.Series[at]
	s.Y = slices.Clone(s.Y)
	s.Y[slices.Index(s.X, 0)] += 1 + slices.Max(s.Y)
	assert.True(t, picture != renderForPaper(t, f), "the picture doesn't show the point at x = 0")
}
