package define

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/trial/keys"
)

func TestMisplacedKeyIsLookedUpInItsOwnProtocol(t *testing.T) {
	unknown := func(word string) *keys.Error {
		return &keys.Error{Key: "system." + word, Err: &keys.Unknown{Word: word}}
	}
	assert.ErrorContains(t, ExplainMisplaced(unknown("rounds"), "vivaldi"), "did you mean run.rounds?")
	assert.Nil(t, ExplainMisplaced(unknown("rounds"), "swim"))
	assert.Nil(t, ExplainMisplaced(unknown("alpha"), "vivaldi"), "that is the Lifeguard paper's name for a key of SWIM")
	assert.Nil(t, ExplainMisplaced(unknown("rounds"), "custom"))
}
