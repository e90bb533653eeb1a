package figure

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestPublishedPointIsNamedOnlyIfItIsAtACategory(t *testing.T) {
	for _, c := range []struct{ ticks, xs, want string }{
		{"0% 2% 15%", "0 0.02 0.15", "0%||"},
		{"0% 2% 15%", "0.15", ""},
		{"0% 2% 15%", "0.1 1.1 2.1", "0%|2%|15%"},
		{"0% 2% 15%", "0 1", "0%|2%"},
		{"100ms 300ms", "0.1 0.3", "|"},
		{"a b", "0.1", "a"},
		{"a b", "0.5", ""},
	} {
		var a Axis
		for i, label := range strings.Fields(c.ticks) {
			a.Ticks = append(a.Ticks, Tick{Value: float64(i), Label: label})
		}
		rows := [][]string{{"series", "role", "x"}}
		for x := range strings.FieldsSeq(c.xs) {
			rows = append(rows, []string{"then", string(Published), x})
		}
		var labels []string
		for _, row := range a.nameCategories(rows)[1:] {
			labels = append(labels, row[3])
		}
		assert.Equal(t, c.want, strings.Join(labels, "|"), c)
	}
}
