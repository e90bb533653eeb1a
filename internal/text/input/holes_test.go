package input

import (
	"bufio"
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestHolesAreRemovedFromLogs(t *testing.T) {
	for _, size := range []int{16, 3000, 200_001} {
		for text, want := range map[string]string{
			"_a\n": "a\n", "a\n_b\n": "a\nb\n", "cut o_b\n": "cut o\nb\n", "a\n_b\n_": "a\nb\n", "_": "",
			"one\x00\x00two": "one\x00\x00two", "_\xff\xfea\x00": "\xff\xfea\x00",
		} {
			in := iotest.HalfReader(strings.NewReader(strings.ReplaceAll(text, "_", strings.Repeat("\x00", size))))
			f, err := File{Bytes: bufio.NewReader(in)}.WithoutHoles()
			require.NoError(t, err)
			got, err := io.ReadAll(f.Bytes)
			require.NoError(t, err)
			assert.Equal(t, want, string(got), "%q with holes of %d bytes", text, size)
		}
	}
}
