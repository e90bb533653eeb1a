package literature

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestRepeatedHeadingsAreNumberedWithinEachDocument(t *testing.T) {
	for range 2 {
		page, err := Document([]byte("# Über_all\n\n# Über_all\n"))
		require.NoError(t, err)
		assert.Equal(t, "<h1 id=\"über_all\">Über_all</h1>\n<h1 id=\"über_all-1\">Über_all</h1>\n", string(page))
	}
}
