package cli

import (
	"cmp"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/lab/workspace"
)

func newInitCommand(s *session) *cobra.Command {
	var withGo bool
	var language string
	cmd := &cobra.Command{
		Use:   "init DIR",
		Short: "Create a workspace for your own experiments, or start the course",
		Long: `Create a workspace with a sample experiment definition, a LaTeX paper that uses its results, and
a Makefile.

With --go, the workspace is also a Go module, with a sample layer (middleware between the protocol
and the network) and a copy of swimlab's source. Use "go run ." there instead of "repro" to include
your own code. If a parent directory has a go.work file, the workspace gets its own go.work.
In an existing workspace, --go adds those files and changes no other, and you can omit DIR.

With --course, create a directory for the course "Build your own SWIM" instead. It contains nine
lessons and one source file to edit. Run "repro run course/1" to grade the first lesson.
In an existing course directory, --course updates the lessons and leaves your code unchanged.`,
		Example: "  repro init mypaper\n  repro init mypaper --go\n  make -C mypaper\n  repro init my --course python",
		Args: func(cmd *cobra.Command, args []string) error {
			if withGo && len(args) == 0 && workspace.Exists(findTop()) {
				return nil
			}
			return wants(1, 1, "the name of a new directory, such as mypaper")(cmd, args)
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed("course") {
				return s.initCourse(cmd.OutOrStdout(), args[0], language)
			}
			if len(args) == 0 {
				args = []string{findTop()}
			}
			if err := s.initWorkspace(cmd.OutOrStdout(), args[0], withGo); err != nil {
				return err
			}
			if work := os.Getenv("GOWORK"); withGo && filepath.IsAbs(work) { // It overrides any go.work that Init wrote.
				fmt.Fprintf(cmd.ErrOrStderr(), "repro: warning: Go won't build the workspace unless %s lists it; unset GOWORK, or run `go work use .` there\n", work)
			}
			return nil
		},
	}
	cmd.Flags().BoolVar(&withGo, "go", false, "also create a Go module for your own layers, failure detectors and metrics")
	cmd.Flags().StringVar(&language, "course", "", "start the course in this language: python, javascript or go")
	cmd.MarkFlagsMutuallyExclusive("go", "course")
	return cmd
}

// findTop returns the top of the workspace that contains the current directory, or else that directory.
func findTop() string {
	found, _ := workspace.Find(".", false) // It has no directory if it fails.
	return cmp.Or(found.Dir, ".")
}

// initWorkspace creates a workspace, or adds Go to an existing one.
func (s *session) initWorkspace(w io.Writer, dir string, withGo bool) error {
	var source fs.FS
	if withGo {
		source = s.carried
	}
	if source != nil && workspace.Exists(dir) {
		added, err := workspace.AddGo(dir, source)
		if err != nil {
			return err
		}
		fmt.Fprintf(w, "Added %s to %s. Use `go run .` there instead of `repro` to include your code.\n", strings.Join(added, ", "), dir)
		if workspace.MakesWithoutGo(dir) {
			fmt.Fprintln(w, "In your Makefile, change `REPRO = repro` to `REPRO = go run .`")
		}
	} else {
		if err := workspace.Init(dir, source); err != nil {
			return err
		}
		fmt.Fprintf(w, "Created workspace %s. Run `make` there to run the sample experiment and build paper/paper.pdf\n", dir)
	}
	if source != nil { // pack compares the copy with this original; without it, pack only names the edited files
		created := workspace.Workspace{Dir: dir}
		if original, err := created.Unpack(source); err == nil {
			created.KeepSource(original)
		}
	}
	return nil
}

// unpack gives a call outside a checkout the files that the program carries.
func (s *session) unpack() (err error) {
	if s.workspace.Kind == workspace.Checkout || s.carried == nil {
		return nil
	}
	if s.home, err = s.workspace.Unpack(s.carried); s.workspace.Kind == workspace.Plain {
		s.root = s.home
	}
	if err == nil && s.releaseHome == nil {
		s.releaseHome = workspace.HoldSource(s.home)
	}
	return err
}

// swimlab is the folder with swimlab's own source and notes.
func (s *session) swimlab() string { return cmp.Or(s.home, s.root) }

// needsGo refuses a command that builds something where there is no Go.
func needsGo(command string) error {
	if _, err := exec.LookPath("go"); err != nil {
		return fmt.Errorf("`repro %s` needs Go, but go was not found in PATH; install it from https://go.dev/dl", command)
	}
	return nil
}
