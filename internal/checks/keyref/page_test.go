package keyref

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	root = "../../.."
	page = root + "/docs/keys.md"
)

func load(t *testing.T) (*entry, map[string]*description) {
	top, err := readKeys(root)
	require.NoError(t, err)
	text, err := os.ReadFile(filepath.Join(root, descriptionsFile))
	require.NoError(t, err)
	descriptions, err := parseDescriptions(string(text))
	require.NoError(t, err)
	return top, descriptions
}

func TestPageIsUpToDate(t *testing.T) {
	const rewrite = "run: REWRITE=1 go test ./internal/checks/keyref"
	generated, err := generatePage(load(t))
	if err != nil {
		t.Fatalf("%v\nThen %s", err, rewrite)
	}
	if os.Getenv("REWRITE") != "" {
		require.NoError(t, os.WriteFile(page, []byte(generated), 0o644))
	}
	written, err := os.ReadFile(page)
	require.NoError(t, err)
	want, got := strings.Split(generated, "\n#"), strings.Split(string(written), "\n#")
	for i := range min(len(want), len(got)) {
		require.Equal(t, want[i], got[i], "docs/keys.md is out of date; %s", rewrite)
	}
	require.Equal(t, len(want), len(got), "docs/keys.md is out of date; %s", rewrite)
}

func TestEachEntryHasItsOwnAnchor(t *testing.T) {
	top, _ := load(t)
	owners := map[string]string{}
	for _, e := range top.descendants() {
		assert.Empty(t, owners[e.anchor()], "%s has the same anchor", e)
		owners[e.anchor()] = e.String()
	}
}

// The generator starts from a list of structs, so it would miss a section that is decoded into a new one.
func TestEveryKeyTagInTheSourceHasAnEntry(t *testing.T) {
	top, _ := load(t)
	listed := map[string]bool{}
	for _, e := range top.descendants() {
		listed[e.field.Name+" "+string(e.field.Tag)] = true
	}
	// The examples' extensions and the toy world aren't part of repro. Timers repeats keys of system.
	skipped := []string{"examples", "toy", "testdata", "node_modules", ".git", ".repro", "Timers"}
	found := 0
	require.NoError(t, filepath.WalkDir(root, func(file string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && slices.Contains(skipped, d.Name()):
			return filepath.SkipDir
		case d.IsDir() || !definesCurrentKeys(file):
			return nil
		}
		syntax, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		ast.Inspect(syntax, func(node ast.Node) bool {
			if field, is := node.(*ast.Field); is {
				name, tag := describeField(field)
				if key, _, _ := strings.Cut(tag.Get("key"), ","); key != "" && key != "-" {
					found++
					assert.True(t, listed[name+" "+string(tag)], "%s: docs/keys.md lacks the key %s; add its struct to internal/checks/keyref/sections.go", file, key)
				}
			}
			spec, isType := node.(*ast.TypeSpec)
			return !isType || !slices.Contains(skipped, spec.Name.Name)
		})
		return nil
	}))
	assert.Positive(t, found)
}

func TestBorrowedKeysHaveEntries(t *testing.T) {
	top, descriptions := load(t)
	for _, e := range top.descendants() {
		for _, key := range e.borrowed {
			assert.NotNil(t, descriptions[key.String()], "%s links to %s", e, key)
		}
	}
}

func TestDescriptionThatDoesNotFitTheCodeIsRejected(t *testing.T) {
	type section struct {
		Size int `key:"size"`
	}
	for text, message := range map[string]string{
		"":                                        "add these two lines to " + descriptionsFile + ":\n\nbox.size\n",
		"box.size\n  Default: `2`\n  Its size.":   "the code says \"Default: `3`\"",
		"box.size\n  Required\n  Its size.":       "the code says \"Default: `3`\"",
		"box.size\n  Type: string\n  Its size.":   "the code gives it the type integer",
		"box.size\n  Its size.\nbox.lid\n  Gone.": "descriptions.txt:7: the code has no key box.lid",
	} {
		top := &entry{}
		top.addEntry(place{path: "box"}, section{Size: 3})
		descriptions, err := parseDescriptions(introduction + "\n  Hello.\nbox\n  A box.\n" + text)
		require.NoError(t, err)
		_, err = generatePage(top, descriptions)
		assert.ErrorContains(t, err, message)
	}
	_, err := parseDescriptions("box\n  A box.\nbox\n  Another.")
	assert.ErrorContains(t, err, "descriptions.txt:3: box is already described in line 1")
}
