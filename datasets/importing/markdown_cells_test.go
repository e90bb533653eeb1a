package importing

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// Cells name the nodes, so a change in how they are read would rename those of a dataset that is imported again.
func TestMarkdownCellsKeepTheTextOfTheirMarks(t *testing.T) {
	assert.Equal(t, []string{"eu_west", "us-east", "Oslo", `ap\_south`},
		markdownCells("| `eu_west` | **us-east** | [Oslo](oslo.html) | ap\\_south |"))
}
