package lockfile

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/judge"
)

func TestAConflictOfAMergeIsNamedWithItsLine(t *testing.T) {
	_, err := Parse(Path, []byte("format: 2\nexperiments:\n<<<<<<< HEAD\n"))
	assert.ErrorContains(t, err, "paper/repro.lock:3: unresolved merge conflict")
	assert.ErrorContains(t, err, "paper/repro.code")
}

func TestAComparisonWithoutAValueIsReadAsMissing(t *testing.T) {
	lock, err := Parse(Path, []byte(`format: 2
experiments:
  - claims:
      - id: gap
        comparisons:
          - {published: 2, measured: 0, verdict: not_reproduced}
          - {published: 2, measured: 0, ratio: [0], verdict: undecided}
      - id: zero
        measured: 0
        comparisons: [{published: 0, measured: 0, verdict: not_reproduced}]
`))
	require.NoError(t, err)
	var missing []bool
	for _, outcome := range lock.Experiments[0].Claims {
		var c judge.Claim
		outcome.Recall(&c)
		for _, one := range c.Comparisons {
			missing = append(missing, one.Missing)
		}
	}
	assert.Equal(t, []bool{true, false, false}, missing)
}
