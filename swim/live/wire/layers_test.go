package wire

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func FuzzLayerPayloads(f *testing.F) {
	f.Add([]byte("payload"))
	f.Add(make([]byte, 300))
	f.Add(AppendLayerPayloads((&Nack{}).Append(nil), "payload")[1:])
	f.Fuzz(func(t *testing.T, b []byte) {
		assert.LessOrEqual(t, len(LayerPayloads(b)), len(b))

		plain := (&Suspect{Incarnation: 7, Node: []byte("a"), From: []byte("b")}).Append(nil)
		with := AppendLayerPayloads(append([]byte{}, plain...), string(b))
		assert.Len(t, with, len(plain)+LayerPayloadBytes(string(b)))
		assert.Equal(t, string(b), LayerPayloads(with[1:]))
		var s Suspect
		require.NoError(t, s.Decode(with[1:]))
		assert.Equal(t, plain, s.Append(nil), "a member without layers reads the same update")
	})
}
