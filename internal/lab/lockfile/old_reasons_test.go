package lockfile

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func parseClaim(t *testing.T, format int, keys string) Outcome {
	t.Helper()
	lock, err := Parse(Path, fmt.Appendf(nil, "format: %d\nexperiments: [{id: a/b, claims: [{id: c, %s}]}]", format, keys))
	require.NoError(t, err)
	return lock.Experiments[0].Claims[0]
}

func TestOnlyOldFormatsHaveCaveatsInTheReason(t *testing.T) {
	const reason = `reason: "measured 6; but that decides nothing, because few came. Statistics of x leave out 2 of 3 events"`
	old := parseClaim(t, 3, reason)
	assert.Equal(t, "few came", old.Doubt)
	assert.Equal(t, "Statistics of x leave out 2 of 3 events", old.Omitted)
	assert.Equal(t, "x has no value", parseClaim(t, 1, `reason: "the claim can't be decided, because x has no value"`).Doubt)

	current := parseClaim(t, Format, reason+", doubt: as written")
	assert.Equal(t, "as written", current.Doubt)
	assert.Empty(t, current.Omitted)
}

func TestOldAgreementsGetTheCurrentWords(t *testing.T) {
	for stored, want := range map[string]string{
		"ratio 1.0: agrees":                          "ratio 1.0: reproduced within sampling error",
		"all 8 values agree":                         "all 8 values are reproduced within sampling error",
		"ratio 2: undecided, as it is wide; and 1":   "ratio 2: inconclusive, as it is wide; and 1",
		"ratio 4: differs. The paper's load differs": "ratio 4: not reproduced within sampling error. The paper's load differs",
	} {
		assert.Equal(t, want, parseClaim(t, 3, fmt.Sprintf("reason: %q, comparisons: [{}]", stored)).Reason)
	}
}
