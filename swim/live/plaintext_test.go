package live_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/wire"
)

func TestPlaintextPacketsAreLoggedAsNotDecrypted(t *testing.T) {
	name := []byte("a-member-with-a-long-name")
	for kind, message := range map[string][]byte{
		"short ping": (&wire.Ping{SeqNo: 1}).Append(nil),
		"long ping":  (&wire.Ping{SeqNo: 1, Node: name}).Append(nil),
		"ack":        (&wire.Ack{SeqNo: 1}).Append(nil),
		"suspect":    (&wire.Suspect{Node: name, From: name}).Append(nil),
	} {
		log := &journal{}
		inWorld(t, 1, func(c *live.Config) { c.Keys, c.Log = ringOf(t, keyOf(1)), log.logger() }, func(w *world) {
			keyless := w.asker("keyless", wire.Options{})
			defer keyless.end()
			keyless.send(w.members[0], message)
			time.Sleep(time.Second)
			lines := log.find("refused")
			require.Len(w, lines, 1, kind)
			assert.Equal(w, "not_decrypted", lines[0]["reason"], kind)
		})
	}
}
