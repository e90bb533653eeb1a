package table_test

import (
	"cmp"
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/text/table"
)

func TestEveryFormShowsAnUnboundedEnd(t *testing.T) {
	unbounded := nasty()
	unbounded.Columns = []table.Column{{Name: "ratio"}, {Name: "interval", Interval: true}}
	unbounded.Rows = [][]table.Cell{{table.Fixed(8, 1), table.Interval(table.Fixed(0.1, 1), table.Fixed(math.Inf(1), 1))}}
	spellings := map[string]string{"csv": "8,0.1,inf\n", "tex": `0.1, \ensuremath{\infty})`}
	for extension, render := range forms(unbounded) {
		text, err := render()
		require.NoError(t, err, extension)
		assert.Contains(t, text, cmp.Or(spellings[extension], "[0.1, ∞)"), extension)
	}
}
