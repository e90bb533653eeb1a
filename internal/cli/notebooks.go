package cli

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/publish/notebook"
	"github.com/swimlab/swimlab/internal/text/atomicfile"
)

func newNotebooksCommand(s *session) *cobra.Command {
	var write bool
	var timeout time.Duration
	cmd := &cobra.Command{
		Use:   "notebooks [FILE.ipynb ...]",
		Short: "Run the notebooks and check their saved outputs",
		Long: `Run Go notebooks without Jupyter, and compare each cell's output with the output saved in the
file. Without arguments, run the workspace's notebooks/*.ipynb or, outside a workspace, swimlab's.
Cells follow the conventions of GoNB, the Go kernel for Jupyter (see notebooks/README.md).

The exit status is nonzero if a notebook fails or its output has changed. Changed tables are
printed, and images are written to a page in report/notebooks/. Use --write to save the new output.`,
		Example: `  repro notebooks
  repro notebooks --write notebooks/01-how-long-until-a-crash-is-noticed.ipynb`,
		RunE: func(cmd *cobra.Command, args []string) error {
			err := needsGo("notebooks")
			if err != nil {
				return err
			}
			if len(args) == 0 {
				names, _ := fs.Glob(os.DirFS(s.root), "notebooks/[^.]*.ipynb") // the pattern is valid
				for _, name := range names {
					args = append(args, filepath.Join(s.root, name))
				}
			}
			if len(args) == 0 {
				return fmt.Errorf("%s has no notebooks/*.ipynb; give the notebook files as arguments", s.root)
			}
			module := s.root
			if _, err := os.Stat(filepath.Join(module, "go.mod")); err != nil {
				module = s.swimlab()
			}
			recorded := make([]*notebook.Notebook, len(args))
			for i, path := range args {
				if recorded[i], err = notebook.Read(path); err != nil {
					return err
				}
			}
			here, _ := os.Getwd()
			counts := map[string]int{}
			for i, path := range args {
				began := time.Now()
				state, detail := s.runNotebook(cmd.Context(), module, path, recorded[i], write, timeout)
				if err := cmd.Context().Err(); err != nil {
					return err
				}
				counts[state]++
				fmt.Fprintf(cmd.OutOrStdout(), "%-8s %s (%.1fs)\n", state, strings.TrimPrefix(path, here+string(filepath.Separator)), time.Since(began).Seconds())
				if detail != "" {
					fmt.Fprintf(cmd.OutOrStdout(), "         %s\n", strings.ReplaceAll(detail, "\n", "\n         "))
				}
			}
			var problems []string
			if n := counts["failed"]; n > 0 {
				problems = append(problems, fmt.Sprintf("%d of %d notebooks failed", n, len(args)))
			}
			if n := counts["changed"]; n > 0 {
				problems = append(problems, fmt.Sprintf("%d of %d notebooks changed; if the changes are intended, save them with --write", n, len(args)))
			}
			if problems != nil {
				return failure{errors.New(strings.Join(problems, ", and "))}
			}
			return nil
		},
	}
	cmd.Flags().BoolVar(&write, "write", false, "save the new outputs in the notebook files")
	cmd.Flags().DurationVar(&timeout, "timeout", 5*time.Minute, "time limit for each notebook, including compiling it")
	return s.heeds(cmd, "root")
}

// runNotebook executes one notebook. Its state is "ok", "changed", "written"
// or "failed"; detail says what changed or failed.
func (s *session) runNotebook(ctx context.Context, root, path string, recorded *notebook.Notebook, write bool, timeout time.Duration) (state, detail string) {
	tooSlow := fmt.Errorf("exceeded --timeout %v, which includes compiling; try again with a longer --timeout", timeout)
	ctx, cancel := context.WithTimeoutCause(ctx, timeout, tooSlow)
	defer cancel()
	produced, err := notebook.Run(ctx, root, filepath.Dir(path), recorded)
	if err != nil {
		return "failed", err.Error()
	}
	diff := notebook.Diff(recorded, produced)
	if diff == "" {
		return "ok", ""
	}
	page, err := s.writeNotebookPage(path, produced)
	if err != nil {
		page = "could not be written: " + err.Error()
	}
	detail = notebook.NewPrints(recorded, produced) + "page: " + page
	if !write {
		return "changed", diff + "\n" + detail
	}
	if err := produced.Write(path); err != nil {
		return "failed", err.Error()
	}
	return "written", detail
}

// writeNotebookPage puts what a notebook shows now into the report's folder, and returns the file's name.
func (s *session) writeNotebookPage(path string, n *notebook.Notebook) (string, error) {
	name := strings.TrimSuffix(filepath.Base(path), ".ipynb")
	page, err := n.Page(name)
	if err != nil {
		return "", err
	}
	file := filepath.Join(s.report, "notebooks", name+".html")
	if err := os.MkdirAll(filepath.Dir(file), 0o777); err != nil {
		return "", err
	}
	return file, atomicfile.Write(file, page)
}
