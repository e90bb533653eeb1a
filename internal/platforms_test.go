package internal_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/tools/go/packages"
)

// The compiler's front end checks both modules, tests included, as macOS and Windows would
// have them. It reads dependencies without their functions' bodies, which takes a tenth of the
// time of `GOOS=darwin go vet ./...` and finds the same mistakes: what vet finds beyond types
// does not depend on the system.
func TestOtherSystemsCompileEverything(t *testing.T) {
	if os.Getenv("SWIMLAB_PLATFORMS") == "" {
		t.Skip("it type-checks both modules for two systems; make platforms runs it")
	}
	root, err := filepath.Abs("..")
	require.NoError(t, err)
	for _, system := range []string{"darwin/arm64", "windows/amd64"} {
		for _, module := range []string{"", "internal/peer"} {
			t.Run(system+"/"+module, func(t *testing.T) {
				goos, goarch, _ := strings.Cut(system, "/")
				found, err := packages.Load(&packages.Config{
					Mode: packages.NeedName | packages.NeedFiles | packages.NeedCompiledGoFiles | packages.NeedImports |
						packages.NeedDeps | packages.NeedTypes | packages.NeedSyntax | packages.NeedTypesSizes,
					Dir: filepath.Join(root, module), Tests: true,
					Env: append(os.Environ(), "CGO_ENABLED=0", "GOOS="+goos, "GOARCH="+goarch),
					ParseFile: func(files *token.FileSet, name string, text []byte) (*ast.File, error) {
						f, err := parser.ParseFile(files, name, text, parser.SkipObjectResolution)
						if f != nil && !strings.HasPrefix(name, root) {
							withoutBodies(f)
						}
						return f, err
					},
				}, "./...")
				require.NoError(t, err)
				require.NotEmpty(t, found)
				for _, p := range found {
					if !strings.HasSuffix(p.ID, ".test") { // the main package that go test writes
						assert.Empty(t, p.Errors, p.ID)
					}
				}
			})
		}
	}
}

func withoutBodies(f *ast.File) {
	for _, d := range f.Decls {
		if fn, ok := d.(*ast.FuncDecl); ok {
			fn.Body = nil
		}
	}
}
