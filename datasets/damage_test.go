package datasets

import (
	"bytes"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A set whose files are cut, changed or gone is an error, or another set: it neither ends the
// program nor takes more memory than a set may.
func TestADamagedSetEndsNothing(t *testing.T) {
	dir := t.TempDir()
	m, err := FromFunc(5, func(i, j int) time.Duration { return time.Duration(i+j) * time.Millisecond })
	require.NoError(t, err)
	at, err := NewStore(dir).Add(Dataset{Name: "mine", Title: "Mine", Licence: "mine", Kind: KindImported}, m, false)
	require.NoError(t, err)
	packed := pack([][]time.Duration{m.rtt}, Shape{Nodes: 5, Directed: true}, 10, 100)
	rng := rand.New(rand.NewPCG(1, 1))
	damage := func(b []byte) []byte {
		b, k := bytes.Clone(b), rng.IntN(len(b))
		switch rng.IntN(4) {
		case 0:
			return b[:k]
		case 1:
			b[k] = byte(rng.Uint32())
		case 2:
			return append(b, b[k:]...)
		case 3:
			return bytes.Replace(b, []byte("5"), []byte("500000000"), 1)
		}
		return b
	}
	refused := 0
	for range 100 {
		_, _ = unpack(damage(packed), Shape{Nodes: 5, Directed: true})
		file := []string{entryFile, nodesFile, "raw/matrix"}[rng.IntN(3)]
		name := filepath.Join(at, file)
		whole, err := os.ReadFile(name)
		if err != nil {
			whole = []byte("name,region,latitude,longitude\n")
		}
		require.NoError(t, os.WriteFile(name, damage(whole), 0o600))
		if _, err := NewStore(dir).Open("mine"); err != nil {
			refused++
		}
		require.NoError(t, os.WriteFile(name, whole, 0o600))
		if len(whole) == 31 {
			require.NoError(t, os.Remove(name))
		}
	}
	assert.Greater(t, refused, 30)
}
