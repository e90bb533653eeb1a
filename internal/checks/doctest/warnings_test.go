package doctest

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

const hiddenWarningAdvice = "The page hides this warning. Change the command so that it doesn't warn, or quote the warning's first words:"

var (
	warningLabel = regexp.MustCompile(`(?i)\bwarning:`)
	// busyMachine matches the warning about saturated CPUs, which the tests that run beside a page can cause.
	busyMachine = regexp.MustCompile(`(?s)(?i:warning):(?:\s+in\s+at\s+least\s+one\s+trial\s+\([^)]*\),)?\s+the\s+machine's\s+CPUs`)
	// doubtfulResult matches output that contradicts a page which runs a command as evidence, unless it quotes that. The guides may print it,
	// because they also show smoke runs and claims that fail.
	doubtfulResult = regexp.MustCompile(`(?m)^- not reproduced|\b[1-9]\d* not reproduced|too few trials`)
)

// findHiddenWarning returns the first line of a warning that a page doesn't quote, or "" if it quotes them all.
// Each warning needs a quoted line of its own, which starts with "Warning:" and can be shortened with "...".
func findHiddenWarning(output string, quoted []string) string {
	quoted = slices.Clone(quoted)
	for line := range strings.Lines(busyMachine.ReplaceAllString(output, "")) {
		if !warningLabel.MatchString(line) {
			continue
		}
		shown := slices.IndexFunc(quoted, func(quote string) bool {
			return warningLabel.MatchString(quote) && findMissingLine(line, []string{quote}) == ""
		})
		if shown < 0 {
			return strings.TrimSpace(line)
		}
		quoted = slices.Delete(quoted, shown, shown+1)
	}
	return ""
}

func TestHiddenWarningIsReported(t *testing.T) {
	const output = "Warning: two variants are\nidentical.\nmean: 1.5\nking1740. Warning: gaps\n"
	assert.Equal(t, "Warning: two variants are", findHiddenWarning(output, []string{"...", "mean: 1.5"}))
	assert.Equal(t, "Warning: two variants are", findHiddenWarning(output, nil))
	assert.Equal(t, "king1740. Warning: gaps", findHiddenWarning(output, []string{"Warning: ..."}))
	assert.Empty(t, findHiddenWarning(output, []string{"Warning: two ...", "... Warning: gaps"}))
	assert.Empty(t, findHiddenWarning("0 warnings\n", nil))
	assert.Empty(t, findHiddenWarning("a/b: Warning: in at least one trial (first with k=1), the\nmachine's CPUs were busy\n", nil))
}

func TestOnlyAFailedClaimIsDoubtful(t *testing.T) {
	assert.Regexp(t, doubtfulResult, "2 claims: 1 reproduced, 1 not reproduced")
	assert.NotRegexp(t, doubtfulResult, "10 claims: 10 reproduced, 0 not reproduced")
}
