package browser

import (
	"bytes"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab"
	"github.com/swimlab/swimlab/internal/cli"
)

// timeClick clicks an element of a figure, and gives the milliseconds until the frame that shows the new run.
const timeClick = `(element => new Promise(done => {
	const figure = element.closest("figure"), start = performance.now();
	element.dispatchEvent(new MouseEvent("click", { bubbles: true }));
	const check = () => figure.ariaBusy === "false" ? done(performance.now() - start) : requestAnimationFrame(check);
	check();
}))`

// BenchmarkEssayClick measures how soon the largest figures answer, with a server and in the static site.
// The aim is 200 ms.
func BenchmarkEssayClick(bench *testing.B) {
	b, site := newBrowser(bench), bench.TempDir()
	var said bytes.Buffer
	require.Zero(b, cli.Execute(swimlab.Source, []string{"site", site, "--root", root}, &said, &said), &said)
	for _, host := range [][2]string{{"serve", b.base}, {"site", "file://" + site}} {
		b.base = host[1]
		b.openEssay("?heartbeats.members=10")
		for _, name := range []string{"heartbeats", "gossip", "health", "springs"} {
			f := b.scrollToFigure(name)
			bench.Run(host[0]+"/"+name, func(bench *testing.B) {
				var sum, worst float64
				for bench.Loop() {
					took := b.get(chromedp.Evaluate[float64](timeClick+"("+f.find(":is(.link, .spring)")+")", chromedp.EvalAwaitPromise))
					sum, worst = sum+took, max(worst, took)
				}
				require.Empty(bench, f.read(".problem"))
				bench.ReportMetric(sum/float64(bench.N), "ms/click")
				bench.ReportMetric(worst, "worst-ms")
			})
		}
	}
}
