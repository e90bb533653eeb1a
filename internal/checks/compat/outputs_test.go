package compat_test

import (
	"regexp"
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
	holds(t, without(withAnyBounds(last.lines(t, "outputs.txt")), withAnyBounds(now)))
}

// withAnyBounds removes the kind of interval from columns' names. It depends on the trials, and these are made up.
func withAnyBounds(lines []string) []string {
	kind := regexp.MustCompile(`95 % interval|range of the \d+ runs`)
	for i := range lines {
		lines[i] = kind.ReplaceAllString(lines[i], "bounds")
	}
	return lines
}
