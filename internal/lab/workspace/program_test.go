package workspace

import (
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAProgramsFingerprintIsOfWhatItDoes(t *testing.T) {
	of := func(code, table string) string {
		p, err := ReadProgram(fstest.MapFS{"main.go": {Data: []byte("package main\n" + code)}, "weights.csv": {Data: []byte(table)}}, fstest.MapFS{})
		require.NoError(t, err)
		return p.Fingerprint
	}
	first := of("const gain = 4", "1")
	assert.Equal(t, first, of("// a comment\nconst gain =   4", "1"))
	assert.NotEqual(t, first, of("const gain = 5", "1"))
	assert.NotEqual(t, first, of("const gain = 4", "2"))

	_, err := ReadProgram(fstest.MapFS{"main.go": {Data: []byte("package main\nimport _ \"main/helper\"")}}, fstest.MapFS{})
	assert.ErrorContains(t, err, "add its directory to the go:embed directive")
	_, err = ReadProgram(fstest.MapFS{"notes.txt": {}}, fstest.MapFS{})
	assert.ErrorContains(t, err, "has no Go file")
}

func TestTheCodeThatAProgramCallsHasAFingerprintOfItsOwn(t *testing.T) {
	source := fstest.MapFS{"main.go": {Data: []byte(`package main; import ("` + Module + `/experiments"; "` + Module + `/idea")`)}}
	with := func(idea, other string) *Program {
		p, err := ReadProgram(source, fstest.MapFS{"idea/a.go": {Data: []byte(idea)}, "experiments/a.go": {Data: []byte(other)}})
		require.NoError(t, err)
		return p
	}
	const four, five = "package a; const gain = 4", "package a; const gain = 5"
	assert.NotEqual(t, with(four, four).CalledCode, with(five, four).CalledCode)
	assert.Equal(t, with(four, four).CalledCode, with(four, five).CalledCode)
	assert.Equal(t, with(four, four).Fingerprint, with(five, five).Fingerprint, "a recording outlives a release of swimlab")
	assert.False(t, with(four, four).IsOfExecutable)

	p, err := ReadProgram(source, fstest.MapFS{})
	require.NoError(t, err)
	assert.True(t, p.IsOfExecutable, "package idea is not embedded")
}

func TestAProgramsFingerprintSaysWhichOfItsFilesAreBuilt(t *testing.T) {
	ignoring := func(name string) string {
		source := fstest.MapFS{"a.go": {Data: []byte("package main; const gain = 1")}, "b.go": {Data: []byte("package main; const gain = 2")}}
		source[name].Data = append([]byte("//go:build ignore\n\n"), source[name].Data...)
		p, err := ReadProgram(source, fstest.MapFS{})
		require.NoError(t, err)
		return p.Fingerprint
	}
	assert.NotEqual(t, ignoring("a.go"), ignoring("b.go"))
}

func TestAProgramFindsTheFilesThatANewBuildWouldAdd(t *testing.T) {
	const main = "package main\n//go:embed [^.]*.go idea\nvar source embed.FS"
	p, err := ReadProgram(fstest.MapFS{"main.go": {Data: []byte(main)}, "idea/a.go": {Data: []byte("package idea")}}, fstest.MapFS{})
	require.NoError(t, err)
	for added, want := range map[string]string{"b.go": "b.go", "idea/b.go": "idea/b.go", "b_test.go": "", ".b.go": "", "idea/_b.go": "", "b.txt": ""} {
		root := t.TempDir()
		require.NoError(t, writeFile(root, added, nil))
		assert.Equal(t, want, p.FindEdit(root), added)
	}
}

func TestAFileAddedToOneOfSwimlabsPackagesIsAnEdit(t *testing.T) {
	source := fstest.MapFS{"swim/probe.go": {Data: []byte("package swim")}, "docs/faults.md": {}}
	for added, want := range map[string]string{"swim/b.go": "swim/b.go", "swim/b_test.go": "", "swim/.b.go": "", "docs/b.go": "", "mine/b.go": ""} {
		root := t.TempDir()
		require.NoError(t, writeFile(root, added, nil))
		assert.Equal(t, want, FindEditedCode(source, root), added)
	}
}
