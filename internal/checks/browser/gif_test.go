package browser

import (
	"bytes"
	"cmp"
	"image"
	"image/color"
	"image/draw"
	"image/gif"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	gifTick     = 10 * time.Millisecond // A GIF counts its delays in this unit.
	transparent = 0                     // This index of the palette leaves a pixel as it is.
)

// animation builds a small looping GIF of drawings with flat colours. All frames share one palette,
// and each frame after the first holds only the pixels that change.
type animation struct {
	gif.GIF
	palette color.Palette
	indexOf map[color.RGBA]uint8 // indexOf caches the nearest opaque colour of the palette.
	shown   *image.Paletted      // shown is what a viewer sees after the latest frame.
}

// newAnimation takes the palette from the first frame, which must therefore have all important colours.
func newAnimation(first *image.RGBA, delay time.Duration) *animation {
	palette := choosePalette(first)
	a := &animation{palette: palette, indexOf: map[color.RGBA]uint8{}, shown: image.NewPaletted(first.Rect, palette)}
	a.Config = image.Config{ColorModel: palette, Width: first.Rect.Dx(), Height: first.Rect.Dy()}
	a.addFrame(first, delay)
	return a
}

// addFrame appends a frame of the first one's size. It does not dither, because noise compresses badly.
func (a *animation) addFrame(frame *image.RGBA, delay time.Duration) {
	changes := image.NewPaletted(frame.Rect, a.palette)
	changed := image.Rectangle{}
	for y := range frame.Rect.Dy() {
		for x := range frame.Rect.Dx() {
			index := a.nearestIndex(frame.RGBAAt(x, y))
			if index != a.shown.ColorIndexAt(x, y) {
				a.shown.SetColorIndex(x, y, index)
				changes.SetColorIndex(x, y, index)
				changed = changed.Union(image.Rect(x, y, x+1, y+1))
			}
		}
	}
	if changed.Empty() {
		a.Delay[len(a.Delay)-1] += int(delay / gifTick)
		return
	}
	a.Image = append(a.Image, changes.SubImage(changed).(*image.Paletted))
	a.Delay = append(a.Delay, int(delay/gifTick))
	a.Disposal = append(a.Disposal, gif.DisposalNone)
}

func (a *animation) nearestIndex(c color.RGBA) uint8 {
	index, known := a.indexOf[c]
	if !known {
		index = uint8(1 + a.palette[1:].Index(c))
		a.indexOf[c] = index
	}
	return index
}

// choosePalette returns the transparent colour, and then the picture's most frequent colours, so that
// flat areas keep theirs exactly. It skips colours that resemble a chosen one: smooth edges have
// thousands of shades, and a few of them look the same and compress much better.
func choosePalette(picture *image.RGBA) color.Palette {
	const size, leastDistance = 64, 24
	counts := map[color.RGBA]int{}
	for y := range picture.Rect.Dy() {
		for x := range picture.Rect.Dx() {
			counts[picture.RGBAAt(x, y)]++
		}
	}
	byFrequency := slices.SortedFunc(maps.Keys(counts), func(a, b color.RGBA) int {
		return cmp.Or(counts[b]-counts[a], cmp.Compare(a.R, b.R), cmp.Compare(a.G, b.G), cmp.Compare(a.B, b.B))
	})
	palette := color.Palette{transparent: color.RGBA{}}
	for _, candidate := range byFrequency {
		resemblesCandidate := func(c color.Color) bool {
			return squaredDistance(c.(color.RGBA), candidate) < leastDistance*leastDistance
		}
		if len(palette) < size && !slices.ContainsFunc(palette[1:], resemblesCandidate) {
			palette = append(palette, candidate)
		}
	}
	return palette
}

func squaredDistance(a, b color.RGBA) int {
	red, green, blue := int(a.R)-int(b.R), int(a.G)-int(b.G), int(a.B)-int(b.B)
	return red*red + green*green + blue*blue
}

func TestAnAnimationStoresOnlyChangesAndPlaysAsItWasDrawn(t *testing.T) {
	drawDot := func(x int) *image.RGBA {
		frame := image.NewRGBA(image.Rect(0, 0, 8, 8))
		draw.Draw(frame, frame.Rect, image.White, image.Point{}, draw.Src)
		frame.Set(x, 3, color.Black)
		return frame
	}
	movie := newAnimation(drawDot(1), time.Second)
	movie.addFrame(drawDot(4), 100*time.Millisecond)
	movie.addFrame(drawDot(4), 100*time.Millisecond)
	var file bytes.Buffer
	require.NoError(t, gif.EncodeAll(&file, &movie.GIF))

	decoded, err := gif.DecodeAll(&file)
	require.NoError(t, err)
	require.Equal(t, []int{100, 20}, decoded.Delay, "a frame without changes prolongs the one before")
	assert.Equal(t, image.Rect(1, 3, 5, 4), decoded.Image[1].Rect)
	screen := image.NewRGBA(decoded.Image[0].Rect)
	for i, want := range []*image.RGBA{drawDot(1), drawDot(4)} {
		draw.Draw(screen, decoded.Image[i].Rect, decoded.Image[i], decoded.Image[i].Rect.Min, draw.Over)
		assert.Equal(t, want, screen, "frame %d", i)
	}
}
