package figure

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestLinesWithDefaultStylesDifferWithoutColor(t *testing.T) {
	for n := 2; n <= 12; n++ {
		var f Figure
		for i := range n - 1 {
			f.Series = append(f.Series, Series{Key: fmt.Sprint("variant ", n, i), Role: Measured, Kind: Line, X: []float64{1, 2}, Y: []float64{1, 2}})
		}
		f.Series = append(f.Series, Series{Key: "lifeguard", Role: Measured, Kind: Line, X: []float64{1, 2}, Y: []float64{3, 4}})
		looks, shapes, markersUsed := f.looks(), map[string]bool{}, map[Marker]bool{}
		for _, l := range looks {
			shapes[fmt.Sprint(l.marker, l.dash)], markersUsed[l.marker] = true, true
		}
		assert.Len(t, shapes, n)
		assert.Len(t, markersUsed, min(n, len(markers)))
		assert.Equal(t, StyleOf("lifeguard").Marker, looks[n-1].marker, "an explicit style stays")
	}
}

func TestLinesOfTwoAxesDifferWithoutColor(t *testing.T) {
	var f Figure
	for _, key := range []string{"level-1", "level-3", "level-6"} {
		for range 4 {
			f.Series = append(f.Series, Series{Key: key, Role: Measured, Kind: Line, X: []float64{1, 2}, Y: []float64{1, 2}})
		}
	}
	shapes := map[string]bool{}
	for _, l := range f.looks() {
		shapes[fmt.Sprint(l.marker, l.dash)] = true
	}
	assert.Len(t, shapes, len(f.Series))
}
