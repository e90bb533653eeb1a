package importing

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"
)

// readableCase is one import of a file in testdata/cases that succeeds.
type readableCase struct {
	name  string
	files []File
	flags []string
	got   *Import
}

func readableCases(t *testing.T) (all []readableCase) {
	names, err := filepath.Glob("testdata/cases/*.txtar")
	require.NoError(t, err)
	for _, name := range names {
		archive, err := txtar.ParseFile(name)
		require.NoError(t, err)
		var files []File
		for _, f := range archive.Files {
			words := strings.Fields(f.Name)
			if words[0] != "import" {
				files = append(files, File{f.Name, f.Data})
			} else if got, err := Read(files, parseFlags(t, words[1:])); err == nil {
				all = append(all, readableCase{strings.TrimSuffix(filepath.Base(name), ".txtar"), files, words[1:], got})
			}
		}
	}
	require.NotEmpty(t, all)
	return all
}

// readRenamed imports the case with another name for a node, also in the names of its files and in its flags.
func (c readableCase) readRenamed(t *testing.T, node *regexp.Regexp, name string, more ...string) (*Import, error) {
	var files []File
	for _, f := range c.files {
		files = append(files, File{node.ReplaceAllString(f.Name, name), node.ReplaceAll(f.Data, []byte(name))})
	}
	flags := strings.Fields(node.ReplaceAllString(strings.Join(c.flags, " "), name))
	return Read(files, parseFlags(t, append(flags, more...)))
}

// timesOf has the round trips by the names of their nodes, without one name.
func timesOf(got *Import, without string) map[[2]string]time.Duration {
	if got == nil {
		return nil
	}
	m, times := got.Matrix, map[[2]string]time.Duration{}
	name := func(i int) string {
		if m.Name(i) == without {
			return ""
		}
		return m.Name(i)
	}
	for i := range m.Len() {
		for j := range m.Len() {
			times[[2]string{name(i), name(j)}], _ = m.RTT(i, j)
		}
	}
	return times
}

// toldByShape are cases with keys or columns as nodes, in which no word may change the matrix, even with a warning.
var toldByShape = wordSet("json-square-with-a-word json-square-of-records json-records-with-peers json-numbered-nodes square-of-r")

// otherMeanings are the renamings that are not tried, because they make another valid file: the only name in a first row becomes
// the mark of a failed probe, a remark says that the times are one way, two nodes become "1 ms",
// or the key above a set of pairs becomes the name of their metric.
var otherMeanings = map[string]string{
	"named-node-in-the-first-of-three-rows": "error lost timeout",
	"one-cell":                              "error lost timeout",
	"series-of-one-destination":             "error lost timeout",
	"json-name-beside-a-map":                "owd oneway",
	"json-key-above-pairs":                  "latencyms latencyus rttms rttus",
	"json-pairs-taken-for-names":            "latencyms latencyus rttms rttus",
	"free-text-column":                      "edge", // the name that --to gives the other node
	"spaced-nodes-like-units":               "ms",
	"series-with-stated-nodes":              "avglatency avgrtt rttavg", // the file would be named after its node avg

	"rectangle-of-one-cell-with-similar-names":  "error lost timeout",
	"triangle-of-unlabeled-rows-with-list-word": "start end", // fractions below these words are timestamps
}

// namedByPaths are cases whose sources have their names only from paths. A word such as latency or results in a file's name
// describes the content, so renaming a node to it makes another valid layout.
var namedByPaths = wordSet(`clients-of-one-server-in-several-runs hosts-in-the-folder-of-one hosts-named-after-their-servers
	one-pair-on-several-days pair-files-in-one-direction`)

// Each node of each case is renamed to the words that the importer knows, and the matrix must stay the same. Where only names
// can tell a node from a statistic, the import must name the word or ask for the columns, and --node must give that matrix.
// Each node gets every 100th word, and with SWIMLAB_PLATFORMS=1 all of them. Beside a status without a header, and in the
// smallest matrices, it also gets every word for success or failure.
func TestRenamingANodeKeepsTheMatrix(t *testing.T) {
	words := slices.Concat(slices.Sorted(maps.Keys(vocabulary)), slices.Sorted(maps.Keys(compounds)),
		strings.Fields("GB SD ms us links edges results meta metadata p95"))
	stride, turn, same, exempt := 100, 0, 0, 0
	if os.Getenv("SWIMLAB_PLATFORMS") != "" {
		stride = 1
	}
	for _, c := range readableCases(t) {
		for i := range c.got.Matrix.Len() {
			old := c.got.Matrix.Name(i)
			node, want := regexp.MustCompile(`\b`+regexp.QuoteMeta(old)+`\b`), timesOf(c.got, old)
			// A node that is a number or an address, or whose name is a part of other text, cannot be renamed by replacing text.
			got, _ := c.readRenamed(t, node, "zork")
			if isNumber(old) || isAddress(old) || slices.Contains(c.flags, old) || !maps.Equal(want, timesOf(got, "zork")) {
				continue
			}
			turn++
			mayBeStatus := strings.HasPrefix(c.name, "status-without-header") || c.got.Matrix.Len() <= 3
			for k, word := range words {
				isTried := (k+turn)%stride == 0 || mayBeStatus && (successCell.MatchString(word) || failureCell.MatchString(word))
				describesFile := namedByPaths[c.name] && bareName(word, "") != word
				if !isTried || describesFile || slices.Contains(strings.Fields(otherMeanings[c.name]), word) || c.hasName(word) {
					continue
				}
				got, err := c.readRenamed(t, node, word)
				if maps.Equal(want, timesOf(got, word)) {
					same++
					continue
				}
				told := fmt.Sprint(err)
				if err == nil {
					told = strings.Join(got.Notes, "\n")
				}
				stated, _ := c.readRenamed(t, node, word, "--node", word)
				exempt++
				assert.False(t, toldByShape[c.name], "%s: %s as %s changes the matrix", c.name, old, word)
				assert.Regexp(t, `\b`+word+`\b.*--node|can't tell.* --from `, told, "%s: %s as %s is not named", c.name, old, word)
				assert.True(t, maps.Equal(want, timesOf(stated, word)), "%s: %s as %s is not mended by --node", c.name, old, word)
			}
		}
	}
	t.Logf("%d renamings keep the matrix, and %d name the word", same, exempt)
}

// hasName reports whether a word is taken: by another node, a column, a key or a file.
func (c readableCase) hasName(word string) bool {
	isBreak := func(r rune) bool { return strings.ContainsRune(" \t\n\",;|=/.", r) }
	return slices.ContainsFunc(c.files, func(f File) bool { return containsFold(strings.FieldsFunc(f.Name+" "+string(f.Data), isBreak), word) })
}

// The census counts what is found, and the stages that guess count what they use, so the sum can fail.
func TestEachNumberIsUsedOrLeftOut(t *testing.T) {
	for _, c := range readableCases(t) {
		booked := c.got.Numbers.Used
		for _, unused := range c.got.Numbers.LeftOut {
			booked += unused.Count
		}
		assert.Equal(t, c.got.Numbers.Found, booked, c.name)
		assert.Positive(t, c.got.Numbers.Used, c.name)
	}
}

func TestWordsThatMayBeTheOnlyDestinationsAreNamed(t *testing.T) {
	assert.Contains(t, errorOf(t, `{"source": "nyc", "rtt_ms": {"min": 30, "mad": 95, "fra": 90, "lon": 70}}`), "use --node mad,lon for nodes")
}
