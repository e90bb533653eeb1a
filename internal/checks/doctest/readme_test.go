package doctest

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/sweep"
)

// TestSampleLayerRuns pastes the manual's code into a new workspace and runs it, as a reader would.
func TestSampleLayerRuns(t *testing.T) {
	const create, run = "repro init ../idea --go", "go run . all"
	page := read(t, "docs/extension-api.md")
	require.Contains(t, page, create+"\n")
	require.Contains(t, page, "`"+run+"`")
	samples := regexp.MustCompile("(?s)```go\n(func \\(w \\*wary\\) .*?)```").FindAllStringSubmatch(page, -1)
	require.Len(t, samples, 1)

	w := newWalk(t)
	w.installRepro()
	w.command(create, 0)
	w.enter("../idea")
	program := read(t, filepath.Join(w.dir, "main.go"))
	method := regexp.MustCompile(`(?ms)^func \(w \*wary\) NewLayer\(.*?^}\n`).FindString(program)
	require.NotEmpty(t, method, "the generated main.go has no NewLayer method to replace")
	w.writeFile("main.go", block{lines: []string{strings.Replace(program, method, samples[0][1], 1)}})
	assert.Regexp(t, `[1-9]\d* trials run`, w.command(run, 0))
	assert.Contains(t, w.command("cat paper/tables/*", 0), "Wary")
}

func TestTheLibraryGuideNamesTheVersionsThatAreTested(t *testing.T) {
	for _, library := range []string{"Serf", "memberlist"} {
		version := regexp.MustCompile(`hashicorp/` + strings.ToLower(library) + ` (v\S+)`).FindStringSubmatch(read(t, "internal/peer/go.mod"))
		require.NotNil(t, version)
		assert.Contains(t, read(t, "docs/use-the-go-library.md"), library+" "+version[1])
	}
}

// The module is not published, and its path may be somebody else's.
func TestNoPageLinksToTheModulesPath(t *testing.T) {
	for _, page := range append(pages(t), "CITATION.cff") {
		assert.NotRegexp(t, `https?://(pkg\.go\.dev/)?github\.com/swimlab`, read(t, page), page)
	}
}

func TestSuggestedSpotChecksKeepOutOfTheReport(t *testing.T) {
	hint := "repro run lifeguard2018/processes " + sweep.SpotCheckFlags("memberlist-2017-processes")
	assert.Contains(t, read(t, "experiments/lifeguard2018/README.md"), "\n"+hint+"\n")

	spotCheck := regexp.MustCompile(`(?m)^ *repro run .*--world .*--profile smoke.*`)
	for _, page := range pages(t) {
		for _, command := range spotCheck.FindAllString(read(t, page), -1) {
			assert.Contains(t, command, "--report ", page)
		}
	}
}
