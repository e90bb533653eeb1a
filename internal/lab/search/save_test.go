package search

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/trial"
)

func TestASavedTrialStatesCountOnlyWhereItIsRequired(t *testing.T) {
	format := func(preset string) string {
		return FormatTrial(trial.Spec{System: map[string]any{"protocol": "swim", "preset": preset, "wire": map[string]any{"codec": "memberlist"}}})
	}
	assert.Contains(t, format("paper"), "count_only: false")
	assert.NotContains(t, format("lan"), "count_only")
}
