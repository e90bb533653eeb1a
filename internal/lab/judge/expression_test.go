package judge

import (
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/swimlab/swimlab/internal/lab/closedform"
)

func TestLevelsAreWrittenBare(t *testing.T) {
	for source, want := range map[string]string{
		`where(x, {variant: basic})`:                         `where(x, {variant: "basic"})`,
		`where(x, {members: 28})`:                            `where(x, {members: 28})`,
		`where(x, {members: 28, variant: basic})`:            `where(x, {members: 28, variant: "basic"})`,
		`where(x, {space: 2d_height, dataset: king-1740})`:   `where(x, {space: "2d_height", dataset: "king-1740"})`,
		`where(x, {variant: [basic, infection, suspicion]})`: `where(x, {variant: ["basic", "infection", "suspicion"]})`,
		`where(x, {loss: 0.05, height: true})`:               `where(x, {loss: 0.05, height: true})`,
		`where(x, {loss: 1e-3})`:                             `where(x, {loss: 1e-3})`,
		`where(x, {variant: "basic", members: [8, 16]})`:     `where(x, {variant: "basic", members: [8, 16]})`,
		`where(x, {dataset: synthetic-internet:512:7})`:      `where(x, {dataset: "synthetic-internet:512:7"})`,
		`where(x, {loss: [0%, 2.5%], b: "1%"})`:              `where(x, {loss: ["0%", "2.5%"], b: "1%"})`,
		`fraction(x > 5%) - 2.5% * p90% - 1%`:                `fraction(x > 0.05) - 0.025 * p90% - 0.01`,
		`7%2 + 7 % 2 + 7% -2 + 7%(2)`:                        `7%2 + 7 % 2 + 7% -2 + 7%(2)`,
	} {
		assert.Equal(t, want, quoteLevels(source))
	}
}

func TestAFunctionOfOtherToolsIsSuggestedByItsName(t *testing.T) {
	assert.Equal(t, " (did you mean mean?)", meantFunction("average"))
	assert.Equal(t, " (did you mean median?)", meantFunction("medain"))
}

func TestEveryExpressionHasACostThatIsKnown(t *testing.T) {
	_, err := Compile(strings.Repeat("(", 1_000_000)+"1", nil)
	assert.EqualError(t, err, "the expression is too long (1000001 bytes); the limit is 4096")

	for _, long := range [][]float64{{1024, 512, 1024, 1}, {1, 1, 1e9, 1}, {1e9, 1, 1, 1}} {
		assert.True(t, math.IsNaN(closedform.UpdateIncomplete(long[0], long[1], long[2], long[3])), "%v takes too many steps", long)
	}
	assert.InDelta(t, 0.00485, closedform.UpdateIncomplete(800, 2, 12, 1), 1e-5, "nearly as many as there may be")
}
