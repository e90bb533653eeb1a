package notebook

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestPicturesAreStoredAsPNGAndComparedBySVG(t *testing.T) {
	both := func(svg, png Text) []Output {
		return []Output{{Kind: "display_data", Data: map[string]Text{"image/svg+xml": svg, "image/png": png}}}
	}
	store := func(recorded, produced []Output) []Output {
		keepPixels(Cell{Outputs: recorded}, produced)
		return produced
	}
	first := store(nil, both("<svg/>", "pixels"))
	assert.Equal(t, map[string]Text{"image/png": "pixels"}, first[0].Data)
	assert.Equal(t, first, store(first, both("<svg/>", "another processor's pixels")))
	assert.NotEqual(t, first[0].flat(), store(first, both("<svg>new</svg>", "pixels"))[0].flat())
}

func TestPicturesGetAlternativeText(t *testing.T) {
	render := func(cell Cell) string {
		produced := []Output{{Data: map[string]Text{"image/svg+xml": "<svg>\n<title>a &lt; b</title></svg>", "image/png": "pixels"}}}
		keepPixels(cell, produced)
		return produced[0].SafeHTML(cell)
	}
	assert.Contains(t, render(Cell{}), `alt="a &lt; b"`)
	assert.Contains(t, render(Cell{Metadata: map[string]any{"alt": `A "rising" line`}}), `alt="A &#34;rising&#34; line"`)
}
