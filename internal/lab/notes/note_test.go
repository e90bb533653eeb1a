package notes

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestALargeRunKeepsItsDoubtsWhateverTheirWords(t *testing.T) {
	all := []Note{{Level: Doubt, Fact: "a"}, {Level: Warning, About: "x/y", Fact: "b.", Advice: "Do c."}, {Fact: "Warning: routine"}, {Fact: "d"}}
	assert.Equal(t, []string{"a", "x/y: Warning: b. Do c.", "To see 2 notes on individual experiments, add --verbose."}, Texts(Condense(all)))
	assert.Equal(t, all[:3], Condense(all[:3]))
}
