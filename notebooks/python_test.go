package notebooks_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/publish/notebook"
)

const pythonNotebook = "python/redraw-a-figure.ipynb"

// Pictures differ between versions of matplotlib, so they are counted and only text and tables are compared.
func TestThePythonNotebookRunsInJupyter(t *testing.T) {
	if os.Getenv("SWIMLAB_PLATFORMS") == "" {
		t.Skip("needs Jupyter; run `make platforms`")
	}
	const python = "/usr/bin/python3" // another one on the PATH would not see Debian's packages
	if exec.Command(python, "-c", "import nbconvert, ipykernel, pandas, matplotlib").Run() != nil {
		t.Skip("needs Jupyter, pandas and matplotlib; `.ci/run platforms` installs them")
	}
	folder := t.TempDir()
	out, err := exec.CommandContext(t.Context(), "go", "build", "-o", folder, "../cmd/repro").CombinedOutput()
	require.NoError(t, err, "%s", out)
	t.Setenv("PATH", folder+string(os.PathListSeparator)+os.Getenv("PATH"))
	t.Setenv("REPRO_RESULTS", t.TempDir())
	out, err = exec.CommandContext(t.Context(), python, "-m", "nbconvert", "--to", "notebook", "--execute",
		"--output-dir", folder, pythonNotebook).CombinedOutput()
	require.NoError(t, err, "%s", out)

	recorded, _ := readOutputs(t, pythonNotebook)
	printed, pictures := readOutputs(t, filepath.Join(folder, filepath.Base(pythonNotebook)))
	assert.Contains(t, printed, "declared dead at")
	assert.Equal(t, recorded, printed)
	assert.Equal(t, 4, pictures)
}

func readOutputs(t *testing.T, path string) (printed string, pictures int) {
	n, err := notebook.Read(path)
	require.NoError(t, err)
	for _, cell := range n.Cells {
		for _, output := range cell.Outputs {
			if output.Name == "stdout" {
				printed += string(output.Text)
			}
			if output.Data["image/png"] != "" {
				pictures++
			} else {
				printed += string(output.Data["text/plain"])
			}
		}
	}
	return printed, pictures
}

func TestThePythonNotebookIsNotTakenForGo(t *testing.T) {
	n, err := notebook.Read(pythonNotebook)
	require.NoError(t, err)
	_, err = notebook.Run(t.Context(), "..", ".", n)
	assert.ErrorContains(t, err, "jupyter nbconvert")
}
