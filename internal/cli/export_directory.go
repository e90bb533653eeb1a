package cli

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/export"
)

// checkExportDirectory rejects a directory in which an earlier export could pass for a current one.
func checkExportDirectory(dir string) error {
	if entries, _ := os.ReadDir(dir); len(entries) > 0 {
		return fmt.Errorf("%s already contains %s; give --dir a new or empty directory", dir, entries[0].Name())
	}
	return nil
}

// exportToDirectory writes a file such as dir/mypaper/accused.csv for each experiment. An experiment that lacks trials gets
// none, so that a script which needs it fails instead of computing a number from the rest.
func exportToDirectory(problems io.Writer, dir, format string, results []*run.Results) error {
	for _, r := range results {
		file := filepath.Join(dir, r.Plan.Definition.Address()+"."+format)
		if slices.ContainsFunc(r.Absent, func(why string) bool { return why != "" }) {
			fmt.Fprintf(problems, "%s was not written, because some trials were skipped\n", file)
			continue
		}
		var text bytes.Buffer
		if err := export.Results(&text, []*run.Results{r}, format == "jsonl"); err != nil {
			return failure{err}
		}
		if err := run.WriteFile(file, text.Bytes()); err != nil {
			return failure{err}
		}
	}
	return nil
}
