package live_test

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/serf"
	"github.com/swimlab/swimlab/swim/live/wire"
)

func TestRepeatedBurstsOfQueriesAreAnswered(t *testing.T) {
	const size = 3
	inWorld(t, size, func(c *live.Config) {
		c.Queries = func(context.Context, serf.UserQuery) ([]byte, error) {
			time.Sleep(500 * time.Millisecond)
			return []byte("ok"), nil
		}
	}, func(w *world) {
		var asked []<-chan serf.Answer
		for range 3 {
			time.Sleep(1100 * time.Millisecond)
			for range 32 {
				answers, err := w.members[0].Ask(w.Context(), serf.Question{Name: "load", NoAcks: true, Timeout: 10 * time.Second})
				require.NoError(w, err)
				asked = append(asked, answers)
			}
		}
		got := 0
		for _, answers := range asked {
			for range answers {
				got++
			}
		}
		assert.Equal(w, size*len(asked), got)
	})
}

func TestABurstOfQueriesAboutKeysIsAnswered(t *testing.T) {
	inWorld(t, 2, nil, func(w *world) {
		a := w.asker("asker", wire.Options{})
		defer a.end()
		a.joins()
		packet, err := a.env.NewPacketWriter(1400)
		require.NoError(w, err)
		const burst = 6
		for id := range uint32(burst) {
			q := a.query(id, "_serf_list-keys")
			q.Flags = serf.NoBroadcast
			require.True(w, packet.Add(wire.AppendUser(nil, serf.Encode(q))))
		}
		b, err := packet.Seal(false)
		require.NoError(w, err)
		require.NoError(w, a.host.WritePacket(b, w.members[0].Addr()))
		time.Sleep(moment)
		assert.Len(w, a.take(), burst)
	})
}
