package compat_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/checks/compat"
)

func TestReleasedVersionsKeepTheirOutputs(t *testing.T) {
	if testing.Short() {
		t.Skip("evaluates every version of every experiment")
	}
	now, err := compat.Outputs(root, t.TempDir())
	require.NoError(t, err)
	holds(t, without(last.lines(t, "outputs.txt"), now))
}
