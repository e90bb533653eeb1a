package figures

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

type section = map[string]any

// curveSketch returns the sketch of a metric's curve with an event at a key, and one configuration per trial.
func curveSketch(t *testing.T, metric, key string, trials ...trial.Spec) *sketch {
	_, plan := diceLab(t, nil)
	plan.Definition.Faults = trials[0].Faults
	s := &sketch{drawer: &drawer{Evidence: &judge.Evidence{Results: &run.Results{Plan: plan}}}}
	s.spec = define.FigureSpec{Kind: "curve", Y: []define.Line{{Value: metric}}, Events: []define.EventSpec{{Label: "change", Key: key}}}
	for i, spec := range trials {
		plan.Cells[i] = plan.Cells[i].WithSpec(spec)
		plan.Cells[i].World, s.cells = worlds.NewSimulation(nil), append(s.cells, i)
	}
	return s
}

func clusterWithFault(preset string) trial.Spec {
	return trial.Spec{
		System:  section{"protocol": "swim", "preset": preset},
		Network: section{"latency": "1ms", "between_sites": "10ms", "sites": []any{section{"name": "a", "members": 5}, section{"name": "b", "members": 5}}},
		Run:     section{"duration": "1000s"},
		Faults:  []any{section{"at": "300s", "rule": section{"delay": "40ms", "for": "100s"}}},
	}
}

func vivaldiUnderAttack(network, length section) trial.Spec {
	network["dataset"], length["attack_after"] = "any", 40
	system := section{"protocol": "vivaldi", "neighbours": 8, "attack": section{"kind": "disorder", "share": 0.1}}
	return trial.Spec{System: system, Network: network, Run: length}
}

func TestEventMarksAndAxisUseTheUnitOfTheCurve(t *testing.T) {
	const attack = "run.attack_after"
	for _, c := range []struct {
		metric, key string
		spec        trial.Spec
		unit        string
		from, until float64
	}{
		{"coordinate_error_over_time", "faults.0", clusterWithFault("wan"), "protocol periods", 60, 80},
		{"dedicated_error_ms_over_time", "faults.0", clusterWithFault("paper"), "protocol periods", 150, 200},
		{"group_size", "faults.0", clusterWithFault("wan"), "s", 300, 400},
		{"queue_length", "faults.0", clusterWithFault("wan"), "s", 300, 400},
		{"error_over_time", attack, vivaldiUnderAttack(section{}, section{"duration": "100s"}), "s", 40, 40},
		{"error_over_time", attack, vivaldiUnderAttack(section{}, section{"rounds": 20}), "samples per node", 40, 40},
		{"sample_error_over_time", attack, vivaldiUnderAttack(section{}, section{"rounds": 20}), "rounds", 5, 5},
		{"error_over_time", attack, vivaldiUnderAttack(section{"frames": 50}, section{"passes": 1, "samples_per_frame": 4}), "frames", 10, 10},
	} {
		s := curveSketch(t, c.metric, c.key, c.spec)
		events, err := s.events()
		require.NoError(t, err)
		assert.Equal(t, []figure.Event{{Label: "change", From: c.from, Until: c.until}}, events, c.metric)
		assert.Equal(t, "Time ("+c.unit+")", s.xAxis().Title(), c.metric)
	}
}

func TestLinesWithDifferentPeriodsGetAMarkEach(t *testing.T) {
	events, err := curveSketch(t, "coordinate_error_over_time", "faults.0", clusterWithFault("lan"), clusterWithFault("wan")).events()
	require.NoError(t, err)
	assert.Equal(t, []figure.Event{{Label: "change (1s periods)", From: 300, Until: 400}, {Label: "change (5s periods)", From: 60, Until: 80}}, events)
}

func TestAxisInPeriodsIsNeverLabeledInSeconds(t *testing.T) {
	s := curveSketch(t, "coordinate_error_over_time", "faults.0", clusterWithFault("wan"))
	for _, c := range []struct{ label, unit, want string }{
		{"Elapsed", "", "Elapsed (protocol periods)"},
		{"Time", "s", "Time (protocol periods)"},
		{"Time (s)", "", "Time (protocol periods)"},
		{"Periods", "", "Periods"},
		{"Time", "probes", "Time (probes)"},
	} {
		s.spec.XAxis = define.AxisSpec{Label: c.label, Unit: c.unit}
		assert.Equal(t, c.want, s.xAxis().Title())
	}
}

func TestCaptionNamesAnEventThatIsNotMarked(t *testing.T) {
	for metric, why := range map[string]string{"group_size": "outside the range of the x axis", "joins_open": "isn't the time since the trial began"} {
		s := curveSketch(t, metric, "faults.0", clusterWithFault("lan"))
		f := figure.Figure{X: s.xAxis(), Series: []figure.Series{{X: []float64{0, 100}, Y: []float64{1, 2}}}}
		require.NoError(t, s.markEvents(&f))
		assert.Contains(t, s.note, why)
	}
}
