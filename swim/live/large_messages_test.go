package live_test

import (
	"bytes"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/wire"
)

func TestSendStreamDeliversMessagesBelowStreamBytes(t *testing.T) {
	for _, c := range []struct {
		name        string
		compress    bool
		streamBytes int
		message     []byte
	}{
		{"shrinks a lot when compressed", true, smallLimit, bytes.Repeat([]byte("0,"), 100_000)},
		{"grows when compressed", true, smallLimit, withState(smallLimit - 1).State(false)},
		{"larger than memberlist allows", false, live.MaxStreamBytes, make([]byte, wire.MaxStream+1)},
	} {
		t.Run(c.name, func(t *testing.T) {
			apps := recorders{}
			inWorld(t, 2, func(cfg *live.Config) {
				apps.edit(cfg)
				cfg.Compress, cfg.Limits.StreamBytes = c.compress, c.streamBytes
			}, func(w *world) {
				require.NoError(w, w.members[0].SendStream(w.Context(), "m1", c.message))
				time.Sleep(time.Second)
				messages, _ := apps["m1"].got()
				assert.Equal(w, 1, messages[string(c.message)])
			})
		})
	}
}

func TestMemberWithRepetitiveStateCanJoinWithCompression(t *testing.T) {
	apps := recorders{}
	inWorld(t, 1, func(c *live.Config) {
		apps.edit(c)
		c.Compress, apps[c.Name].state = true, make([]byte, 100_000)
	}, func(w *world) {
		_, err := w.start().Join(within(w.T, time.Minute), w.members[0].Addr().String())
		require.NoError(w, err)
	})
}
