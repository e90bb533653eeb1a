package doctest

import (
	"bytes"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// floors are folders, from the ground up: a package imports its own floor and those below it, never
// one above. Whatever lies in none of them is a program or a check, and stands on top.
var floors = [][]string{
	{"swim", "lifeguard", "vivaldi", "internal/shell"},
	{"swim/live", "internal/text/atomicfile"},
	{"internal/text"},
	{"internal/trial"},
	{"datasets"},
	{"internal/worlds"},
	{"internal/lab"},
	{"internal/operate"},
	{"internal/publish"},
}

// floorOf is the floor of the longest folder that a package lies in.
func floorOf(of string) int {
	for at := of; at != "."; at = path.Dir(at) {
		if floor := slices.IndexFunc(floors, func(folders []string) bool { return slices.Contains(folders, at) }); floor >= 0 {
			return floor
		}
	}
	return len(floors)
}

// Nobody has to read a long file.
func TestFilesAreShort(t *testing.T) {
	files, err := exec.Command("git", "ls-files", "*.go").Output()
	if err != nil {
		t.Skip("no Git here to tell the project's files")
	}
	for _, name := range strings.Fields(string(files)) {
		text, err := os.ReadFile(name)
		if os.IsNotExist(err) || name == "source.go" { // it is generated, with a line for each embedded file
			continue
		}
		require.NoError(t, err)
		assert.LessOrEqual(t, bytes.Count(text, []byte("\n")), 500, "lines of %s", name)
	}
}

func TestImportsRunDownwards(t *testing.T) {
	const module = "github.com/swimlab/swimlab/"
	require.NoError(t, filepath.WalkDir(".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name = filepath.ToSlash(name)
		if entry.IsDir() {
			_, another := os.Stat(path.Join(name, "go.mod"))
			if name != "." && (another == nil || entry.Name() == "testdata" || entry.Name() == "node_modules" || strings.HasPrefix(entry.Name(), ".")) {
				return filepath.SkipDir
			}
			return nil
		}
		if path.Ext(name) != ".go" {
			return nil
		}
		floor, isTest := floorOf(path.Dir(name)), strings.HasSuffix(name, "_test.go")
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ImportsOnly)
		if err != nil {
			return err
		}
		for _, spec := range file.Imports {
			imported, _ := strconv.Unquote(spec.Path.Value)
			own, is := strings.CutPrefix(imported, module)
			first, _, _ := strings.Cut(imported, "/")
			switch {
			case isTest && is && floor <= floorOf("internal/lab"): // a test may take a world or a helper from above
				assert.NotRegexp(t, "^internal/(operate|publish)", own, "%s imports it", name)
			case isTest:
			case is:
				assert.LessOrEqual(t, floorOf(own), floor, "%s imports %s, which stands above it", name, own)
			case floor == 0:
				assert.NotContains(t, first, ".", "%s imports %s; protocols import the standard library alone", name, imported)
			}
		}
		return nil
	}))
}

// Writing the papers and the report needs neither the web server nor the operators' tools.
func TestPublishImportsNoServer(t *testing.T) {
	const module = "github.com/swimlab/swimlab/"
	listed, err := exec.Command("go", "list", "-deps", module+"internal/publish").Output()
	require.NoError(t, err)
	packages := strings.Fields(string(listed))
	require.Contains(t, packages, module+"internal/lab/judge")
	for _, name := range packages {
		assert.NotRegexp(t, "^"+module+"internal/(operate/|publish/serve$)", name, "publish imports it")
	}
}
