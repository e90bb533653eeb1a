package workspace

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestGoAcceptsAWorkspaceBelowAnotherGoWork(t *testing.T) {
	source := fstest.MapFS{"go.mod": {Data: []byte("module " + Module + "\ngo 1.26\n")}, "go.sum": {}, "a.go": {Data: []byte("package swimlab\n")}}
	theirs, elsewhere := t.TempDir(), t.TempDir()
	require.NoError(t, writeFile(theirs, "go.work", []byte("go 1.21\n\nuse ./service\n")))
	require.NoError(t, writeFile(theirs, "service/go.mod", []byte("module example.org/service\n\ngo 1.21\n")))
	require.NoError(t, os.Symlink(filepath.Join(theirs, "service"), filepath.Join(elsewhere, "link")))

	for created, entered := range map[string]string{
		filepath.Join(theirs, "new", "mine"):       filepath.Join(theirs, "new", "mine"),
		filepath.Join(elsewhere, "link", "linked"): filepath.Join(theirs, "service", "linked"),
	} {
		require.NoError(t, Init(created, source))
		list := exec.Command("go", "list", "-find", ".", Module)
		list.Dir, list.Env = entered, append(os.Environ(), "GOWORK=", "GOPROXY=off")
		printed, err := list.CombinedOutput()
		require.NoError(t, err, "%s", printed)
		assert.Equal(t, "example.org/"+filepath.Base(created)+"\n"+Module+"\n", string(printed))
	}

	require.NoError(t, Init(filepath.Join(theirs, "plain"), nil))
	assert.NoFileExists(t, filepath.Join(theirs, "plain", "go.work"), "it has no Go module")
	require.NoError(t, Init(filepath.Join(elsewhere, "alone"), source))
	assert.NoFileExists(t, filepath.Join(elsewhere, "alone", "go.work"))
}
