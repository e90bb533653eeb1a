package shellword

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOnlyWordsThatNeedItAreQuoted(t *testing.T) {
	assert.Equal(t, `"py \"a b.py\""`, quoteFor("windows", `py "a b.py"`))
	assert.Equal(t, `'it'"'"'s'`, quoteFor("linux", "it's"))
	for _, goos := range []string{"windows", "linux"} {
		assert.Equal(t, "found/a-1.yaml", quoteFor(goos, "found/a-1.yaml"))
	}
}
