package tune

import (
	"maps"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestWhichClustersMissRefutations(t *testing.T) {
	for _, c := range []struct {
		name    string
		members int
		system  map[string]any
		want    bool
	}{
		{"four members", 4, nil, false},
		{"five members", 5, nil, true},
		{"nine members", 9, nil, true},
		{"ten members", 10, nil, false},
		{"syncs before a suspicion expires", 8, map[string]any{"preset": "wan"}, false},
		{"already raised", 8, map[string]any{"retransmit_mult": 6}, false},
		{"raised too little", 8, map[string]any{"retransmit_mult": 5}, true},
		{"gossips like a cluster of ten", 8, map[string]any{"retransmit_min_members": 10}, false},
		{"ignores the multiplier", 8, map[string]any{"fixed_retransmit_limit": 4}, false},
	} {
		q := question(c.members, time.Minute, 0)
		maps.Copy(q.Spec.System, c.system)
		_, err := q.read()
		require.NoError(t, err, c.name)
		assert.Equal(t, c.want, q.missesRefutations(), c.name)
	}
}

func TestOnlyEvictionsByLossCallForMoreRetransmissions(t *testing.T) {
	for loss, want := range map[float64]bool{0.01: false, 0.35: true} {
		q := question(10, 12*time.Second, 0)
		q.Spec.Network = LAN(loss)
		assert.Equal(t, want, ask(t, q).LosesRefutations, loss)
	}
}
