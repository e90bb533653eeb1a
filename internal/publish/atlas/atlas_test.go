package atlas

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

// coast has five towns along a road, 10 ms apart, and one that the last two reach only by a detour.
func coast(t *testing.T) *datasets.Matrix {
	t.Helper()
	names := []string{"Ayr", "Brest", "Cadiz", "Dover", "Esbjerg"}
	nodes := make([]datasets.Node, len(names))
	rtt := make([]time.Duration, len(names)*len(names))
	for i, name := range names {
		nodes[i].Name = name
		for j := range names {
			rtt[i*len(names)+j] = time.Duration(max(i-j, j-i)) * 10 * time.Millisecond
		}
	}
	rtt[4], rtt[20] = 100*time.Millisecond, 100*time.Millisecond
	m, err := datasets.New(nodes, rtt, nil)
	require.NoError(t, err)
	return m
}

func TestTheNearestAreListedByCoordinatesAndAsMeasured(t *testing.T) {
	a, err := Embed(t.Context(), coast(t), Ranking)
	require.NoError(t, err)
	predicted, measured := a.Rank(0)
	assert.Equal(t, []string{"Brest", "Cadiz"}, []string{predicted[0].Node, predicted[1].Node})
	assert.Equal(t, []string{"Brest", "Cadiz"}, []string{measured[0].Node, measured[1].Node})
	assert.Equal(t, 10*time.Millisecond, measured[0].Measured)
	assert.Less(t, a.Error(), 0.5)
}

func TestTheWorstDetourComesFirst(t *testing.T) {
	worst := Detours(coast(t), 1)
	assert.Equal(t, []Detour{{"Ayr", "Esbjerg", "Brest", 100 * time.Millisecond, 40 * time.Millisecond}}, worst)
}

func TestAMapHasANameBesideEachDotThatHasRoom(t *testing.T) {
	drawn := Text([]figure.Place{{Name: "west", X: 0}, {Name: "east", X: 100}, {Name: "south", X: 50, Y: -30}, {Name: "hidden", X: 52, Y: -30}}, 60)
	lines := strings.Split(drawn, "\n")
	assert.Regexp(t, `^• west +• east$`, lines[0])
	assert.Contains(t, drawn, "names without room: 1")
	assert.NotContains(t, drawn, "heights")
	assert.Contains(t, Text([]figure.Place{{Name: "low", Height: 2}, {Name: "high", X: 9, Height: 78}}, 60), "The largest is 78 ms, of high.")
	a, err := Embed(t.Context(), coast(t), Flat)
	require.NoError(t, err)
	for _, columns := range []int{20, 60, 120} { // however small, no name is cut by the edge
		for line := range strings.Lines(Text(a.Map(), columns)) {
			assert.LessOrEqual(t, len([]rune(line)), max(columns, 60)+1)
		}
	}
}
