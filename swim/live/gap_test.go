package live_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/swim/live/wire"
)

func TestSlowMemberEndsEachGapByItselfAndMissesNone(t *testing.T) {
	inWorld(t, 1, nil, func(w *world) {
		m, stranger := w.members[0], w.net.Listen()
		defer stranger.Close()
		ping := func() {
			require.NoError(w, stranger.WritePacket((&wire.Ping{SeqNo: 1, Node: []byte(m.Name())}).Append(nil), m.Addr()))
		}
		m.Block()
		shell.UnblockLiveMemberFor(m, time.Second) // Nobody calls Block again.
		for range 20 {
			ping()
			time.Sleep(110 * time.Millisecond)
		}
		inTheGap := m.Traffic().PacketsIn
		assert.InDelta(w, 9.5, inTheGap, 0.5)

		shell.UnblockLiveMemberFor(m, 0)
		m.Block()
		time.Sleep(time.Second)
		assert.Equal(w, inTheGap+1, m.Traffic().PacketsIn, "the packet that waited")
	})
}
