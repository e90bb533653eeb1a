package cli

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/text/table"
)

func TestOnlyTheSummaryOfAComparisonMayOutgrowTheScreen(t *testing.T) {
	long := table.New("mine-idea-summary", "family")
	long.Rows = slices.Repeat([][]table.Cell{{table.Text("steady")}}, 2*tableLines)
	for _, hasComparison := range []bool{false, true} {
		var out strings.Builder
		require.NoError(t, printFittingTables(&out, []table.Table{long}, hasComparison))
		assert.Equal(t, hasComparison, strings.Count(out.String(), "steady") == len(long.Rows))
	}
}

func TestLongCaptionDoesNotHideTheRowsOfAShortTable(t *testing.T) {
	short := table.New("mine-idea-variants", "variant")
	short.Rows = slices.Repeat([][]table.Cell{{table.Text("steady")}}, leastRows)
	short.Notes = slices.Repeat([]string{"A note."}, tableLines)
	var out strings.Builder
	require.NoError(t, printFittingTables(&out, []table.Table{short}, false))
	assert.Equal(t, leastRows, strings.Count(out.String(), "steady"))
}

func TestWholeTableIsPrintedEvenAfterTheScreenIsFull(t *testing.T) {
	long := table.New("mine-idea-scenarios", "family")
	long.Rows = slices.Repeat([][]table.Cell{{table.Text("steady")}}, 2*tableLines)
	whole := long
	whole.Whole = true
	var out strings.Builder
	require.NoError(t, printFittingTables(&out, []table.Table{whole, long, whole}, false))
	assert.Equal(t, 2*len(long.Rows), strings.Count(out.String(), "steady"))
	assert.Contains(t, out.String(), "Not shown here: 1 table.")
}
