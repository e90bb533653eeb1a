package figure

import (
	"bytes"
	"compress/zlib"
	"io"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

func TestPDFCircleEndsExactlyWhereItStarts(t *testing.T) {
	pdf, err := Drawing{Width: 100, Height: 100.123, Draw: func(c draw.Canvas) {
		c.Stroke(look{radius: 3.9}.outline(vg.Point{X: 20.65201, Y: 34.87176}))
	}}.PDF()
	require.NoError(t, err)
	_, stream, _ := bytes.Cut(pdf, []byte("stream\n"))
	reader, err := zlib.NewReader(bytes.NewReader(stream))
	require.NoError(t, err)
	page, err := io.ReadAll(reader)
	require.NoError(t, err)

	start := regexp.MustCompile(`(\S+) (\S+) m\n`).FindStringSubmatch(string(page))
	require.NotNil(t, start)
	assert.Contains(t, string(page), start[1]+"000 "+start[2]+"000 c\n")
}
