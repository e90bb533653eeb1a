package browser

import (
	"bytes"
	_ "embed"
	"encoding/base64"
	"fmt"
	"image"
	"image/draw"
	"image/gif"
	"image/png"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The tests in this file record the pictures that the documents show. `make pictures` runs them.

// picturesFolder returns the folder to record into. It skips the test unless SWIMLAB_PICTURES names one.
func picturesFolder(t *testing.T) string {
	t.Helper()
	folder := os.Getenv("SWIMLAB_PICTURES")
	if folder == "" {
		t.Skip("records a picture; run `make pictures`")
	}
	return folder
}

// openForRecording opens a page at twice the usual resolution, so that pictures are sharp on dense screens.
func (b *browser) openForRecording(page string) {
	b.Helper()
	b.do(chromedp.EmulateViewport(1400, 900, chromedp.EmulateScale(2)))
	b.open(page)
}

func TestRecordTheStillOfTheAttack(t *testing.T) {
	folder := picturesFolder(t)
	b := newBrowser(t)
	query := url.Values{"experiment": {"currey2019/attack"}, "cell": {"lifeguard=none"}, "t": {"40"}, "messages": {"none"}, "theme": {"light"}}
	b.openForRecording("/membership.html?" + query.Encode())
	b.awaitFrame()
	still := b.get(chromedp.Screenshot(chromedp.CSS("#stage")))
	b.stayedHome()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "../../../notebooks/attack.png"), still, 0o644))
}

//go:embed animation.js
var animationScript string

// openAttack opens the Membership page with the first trial of a cell of currey2019/attack, and
// defines the functions of animation.js there.
func (b *browser) openAttack(cell string) {
	b.Helper()
	query := url.Values{"experiment": {"currey2019/attack"}, "cell": {cell}, "t": {"0"}, "messages": {"none"}, "theme": {"light"}}
	b.openForRecording("/membership.html?" + query.Encode())
	// The server does not have this module, so it runs as a plain script.
	b.do(evaluate(strings.ReplaceAll(animationScript, "\nexport ", "\n")))
}

// drawStrip calls a function of animation.js, and returns what it drew.
func (b *browser) drawStrip(call string, arguments ...any) image.Image {
	b.Helper()
	encoded := value[string](b, fmt.Sprintf(call, arguments...))
	strip, err := png.Decode(base64.NewDecoder(base64.StdEncoding, strings.NewReader(encoded)))
	require.NoError(b, err)
	return strip
}

// stackStrips puts images of one width below each other.
func stackStrips(strips ...image.Image) *image.RGBA {
	height := 0
	for _, strip := range strips {
		height += strip.Bounds().Dy()
	}
	stack := image.NewRGBA(image.Rect(0, 0, strips[0].Bounds().Dx(), height))
	top := 0
	for _, strip := range strips {
		draw.Draw(stack, strip.Bounds().Add(image.Pt(0, top)), strip, image.Point{}, draw.Src)
		top += strip.Bounds().Dy()
	}
	return stack
}

func TestRecordTheAnimationOfTheAttack(t *testing.T) {
	folder := picturesFolder(t)
	// These are times of the trial, in seconds. The attack lasts from 10 s to 70 s.
	const first, last, step = 4.0, 69.0, 1.0
	const frameDelay, finalDelay = 160 * time.Millisecond, 3 * time.Second

	swim, lifeguard := newBrowser(t), newBrowser(t)
	swim.openAttack("lifeguard=none")
	lifeguard.openAttack("lifeguard=all")
	legend := swim.drawStrip("drawLegend()")
	drawFrame := func(seconds float64) *image.RGBA {
		return stackStrips(
			swim.drawStrip("drawClock(%g)", seconds),
			swim.drawStrip("drawGroup(%g, %q)", seconds, "SWIM"),
			lifeguard.drawStrip("drawGroup(%g, %q)", seconds, "SWIM with Lifeguard"),
			legend)
	}

	// The loop begins with its final instant, so that a viewer that shows only one frame shows the outcome.
	movie := newAnimation(drawFrame(last), finalDelay)
	for seconds := first; seconds < last; seconds += step {
		movie.addFrame(drawFrame(seconds), frameDelay)
	}
	swim.stayedHome()
	lifeguard.stayedHome()

	var file bytes.Buffer
	require.NoError(t, gif.EncodeAll(&file, &movie.GIF))
	checkAnimation(t, file.Bytes())
	if !t.Failed() {
		require.NoError(t, os.WriteFile(filepath.Join(folder, "attack.gif"), file.Bytes(), 0o644))
	}
}

func TestTheCommittedAnimationIsShortAndSmall(t *testing.T) {
	file, err := os.ReadFile(filepath.Join(root, "internal/publish/serve/attack.gif"))
	require.NoError(t, err)
	checkAnimation(t, file)
}

// checkAnimation asserts that a GIF suits the top of README.md: it loads quickly, and repeats a short story.
func checkAnimation(t *testing.T, file []byte) {
	t.Helper()
	assert.Less(t, len(file), 1_000_000, "bytes")
	movie, err := gif.DecodeAll(bytes.NewReader(file))
	require.NoError(t, err)
	assert.Greater(t, len(movie.Image), 20, "frames")
	assert.Zero(t, movie.LoopCount, "it loops forever")
	var length time.Duration
	for _, delay := range movie.Delay {
		length += time.Duration(delay) * gifTick
	}
	assert.GreaterOrEqual(t, length, 8*time.Second)
	assert.LessOrEqual(t, length, 15*time.Second)
}
