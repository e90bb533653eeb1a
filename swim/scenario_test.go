package swim_test

import (
	"testing"

	"github.com/swimlab/swimlab/internal/checks/swimtest"
)

// The stories in testdata; their vocabulary is that of [swimtest.Play].
func TestScenarios(t *testing.T) { swimtest.Play(t, nil) }
