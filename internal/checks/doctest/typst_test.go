package doctest

import (
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Typst takes a semicolon after #v("…") for the end of the call, and prints none.
func TestNoPaperLosesASemicolon(t *testing.T) {
	afterCall := regexp.MustCompile(`#[a-z-]+\([^#\n]*\);`)
	require.Regexp(t, afterCall, `has #v("a.b", digits: 2); the paper has`)
	papers, err := filepath.Glob("paper/*.typ")
	require.NoError(t, err)
	require.NotEmpty(t, papers)
	for _, paper := range papers {
		assert.Empty(t, afterCall.FindAllString(read(t, paper), -1), `%s: want \; there`, paper)
	}
}
