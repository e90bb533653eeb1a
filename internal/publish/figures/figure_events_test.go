package figures

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

func TestCurveMarksItsEvent(t *testing.T) {
	o := diceOutcome(t, "show: [band]}", "show: [band], events: [{label: last throw, key: run.throws}]}")
	f := o.figure(t, "dice-wait-total-2")
	assert.Equal(t, []figure.Event{{Label: "last throw", From: 12, Until: 12}}, f.Events)
	assert.Contains(t, f.Caption, "40 trials at each point, with the middle 90% of the trials.")
}

func TestMarkDoesNotLabelAnotherKindOfFault(t *testing.T) {
	faults := func(kind string) []any { return []any{map[string]any{"at": "9s", kind: map[string]any{"members": 1}}} }
	_, plan := diceLab(t, nil)
	plan.Definition.Faults, plan.Overridden = faults("join"), true
	s := &sketch{drawer: &drawer{Evidence: &judge.Evidence{Results: &run.Results{Plan: plan}}}, cells: []int{0}}
	s.spec.Events = []define.EventSpec{{Label: "processes join", Key: "faults.0"}}
	for kind, marks := range map[string]int{"join": 1, "crash": 0} {
		plan.Cells[0].Spec.Faults = faults(kind)
		plan.Cells[0] = plan.Cells[0].WithSpec(plan.Cells[0].Spec)
		events, err := s.events()
		require.NoError(t, err)
		assert.Len(t, events, marks, kind)
	}
}

func TestABaselineWithoutTheFaultKeepsItsMark(t *testing.T) {
	_, plan := diceLab(t, nil)
	plan.Definition.Faults = []any{map[string]any{"at": "9s", "crash": map[string]any{"members": 1}}}
	plan.Cells[1].Spec.Faults = plan.Definition.Faults
	plan.Cells[1] = plan.Cells[1].WithSpec(plan.Cells[1].Spec)
	s := &sketch{drawer: &drawer{Evidence: &judge.Evidence{Results: &run.Results{Plan: plan}}}, cells: []int{0, 1}}
	s.spec.Events = []define.EventSpec{{Label: "crash", Key: "faults.0"}}
	events, err := s.events()
	require.NoError(t, err)
	assert.Equal(t, []figure.Event{{Label: "crash", From: 9, Until: 9}}, events)
}

func TestEventWithoutOneTimeIsAnErrorUnlessTheSetupChanged(t *testing.T) {
	_, plan := diceLab(t, nil)
	s := &sketch{drawer: &drawer{Evidence: &judge.Evidence{Results: &run.Results{Plan: plan}}}, cells: plan.All()}
	s.spec.Events = []define.EventSpec{{Label: "crash", Key: "faults.0"}}
	_, err := s.events()
	assert.ErrorContains(t, err, `event "crash": faults.0 has no fixed time`)

	s.spec.Events[0].Key = "run.throws"
	s.Plan.Cells[1].Spec.Run = map[string]any{"throws": 13}
	s.Plan.Cells[1] = s.Plan.Cells[1].WithSpec(s.Plan.Cells[1].Spec)
	_, err = s.events()
	assert.ErrorContains(t, err, "differs between the figure's configurations")

	s.Plan.Overridden = true
	events, err := s.events()
	require.NoError(t, err)
	assert.Empty(t, events)
}
