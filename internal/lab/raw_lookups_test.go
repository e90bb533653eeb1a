package lab_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// mayReadYAML are the files and directories that make, edit or identify a configuration's YAML.
var mayReadYAML = []string{
	"lab/define/", "lab/sweep/",
	"lab/toy/",                                                        // a world
	"lab/search/", "lab/tune/", "publish/serve/essay/", "cli/tune.go", // These write their own configurations,
	"publish/serve/group.go",                                               // and so does a page's form.
	"lab/run/affected.go", "lab/run/old_models.go", "lab/run/old_names.go", // A trial's ID is a hash of its keys as written.
	"lab/run/check_cells.go", // It blames the keys that nothing reads.
}

// findRawLookups returns the places in a Go file that take a value from a section of a definition or a trial.Spec.
func findRawLookups(t *testing.T, name string, source []byte) (places []string) {
	t.Helper()
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, name, source, parser.SkipObjectResolution)
	require.NoError(t, err)
	selects := func(x ast.Expr, names ...string) bool {
		s, is := x.(*ast.SelectorExpr)
		return is && slices.Contains(names, s.Sel.Name)
	}
	ast.Inspect(file, func(n ast.Node) bool {
		index, isIndex := n.(*ast.IndexExpr)
		call, isCall := n.(*ast.CallExpr)
		if isIndex && selects(index.X, "System", "Network", "Faults", "Run") || isCall && selects(call.Fun, "Given") {
			places = append(places, files.Position(n.Pos()).String())
		}
		return true
	})
	return places
}

func TestNothingAboveTheSweepLooksUpAKey(t *testing.T) {
	assert.Len(t, findRawLookups(t, "a.go", []byte(`package a; var _, _ = c.Spec.System["members"], c.Spec.Given("run.duration")`)), 2)
	internal := os.DirFS("..")
	for _, dir := range []string{"lab", "publish", "cli"} {
		require.NoError(t, fs.WalkDir(internal, dir, func(name string, _ fs.DirEntry, err error) error {
			isExempt := slices.ContainsFunc(mayReadYAML, func(prefix string) bool { return strings.HasPrefix(name, prefix) })
			if err != nil || isExempt || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
				return err
			}
			source, err := fs.ReadFile(internal, name)
			assert.Empty(t, findRawLookups(t, name, source), "ask the configuration's Setup instead")
			return err
		}))
	}
}
