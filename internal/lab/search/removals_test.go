package search

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

func TestRemovalInAShrunkClusterIsComparedWithTheSlowestCase(t *testing.T) {
	for name, c := range map[string]struct {
		started      int
		simple, want situation
	}{
		"a crash among four of six":    {6, situation{4, 1}, situation{4, 1}},
		"crashes among three of four":  {4, situation{3, 2}, situation{4, 3}},
		"a crash among three of three": {3, situation{3, 1}, situation{3, 1}},
	} {
		r := &Removals{running: make([]bool, c.started), simple: c.simple}
		for range c.started {
			r.entries = append(r.entries, make([]listEntry, c.started))
		}
		r.running[0], r.entries[0][1].listed = true, true
		r.recordChange(&scenario.Event{Kind: scenario.Faulty, Observer: 0, Subject: 1, At: time.Minute})
		require.Len(t, r.timed, 1, name)
		assert.Equal(t, c.want, r.timed[0].situation, name)
	}
}
