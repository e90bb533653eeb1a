package doctest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestTheTutorialWorks does what each tutorial says, in an empty folder. A block after a line that
// ends with `path`: is a file, or the end of a LaTeX document that exists. In a block of commands, the
// lines without $ are parts of what the command before them prints, in this order.
func TestTheTutorialWorks(t *testing.T) {
	w := newWalk(t)
	w.installRepro()
	for _, tutorial := range tutorials {
		w.dir = t.TempDir()
		for _, b := range blocksOf(read(t, tutorial)) {
			if b.language == "console" {
				w.run(b)
				continue
			}
			require.NotEmpty(t, b.path, "%s, line %d: a block of %s without a path; want one, or commands", tutorial, b.line, b.language)
			if document, err := os.ReadFile(filepath.Join(w.dir, b.path)); err == nil && b.language == "latex" && !strings.HasPrefix(b.lines[0], `\documentclass`) {
				body, _, _ := strings.Cut(string(document), `\end{document}`)
				b.lines = slices.Concat([]string{body}, b.lines, []string{`\end{document}`})
			}
			w.writeFile(b.path, b)
		}

		checked, problems := readResults(t, filepath.Join(w.dir, "paper", "values.json")).checkPage(tutorial, read(t, tutorial))
		assert.Positive(t, checked)
		assert.Empty(t, problems)
	}

	w.dir = t.TempDir() // and the workspace without Go, as init writes it
	w.run(block{lines: []string{"$ repro init plain", "$ cd plain", "$ repro all", "plain/accused: 60 trials to run", "$ repro verify", "different: 0", "$ make"}})
}

// Each example is short, and runs as a workspace of its own.
func TestTheExamplesRun(t *testing.T) {
	w := newWalk(t)
	w.command("go build -C '"+w.checkout+"/examples' -ldflags=-s -o '"+w.bin+"/' ./...", 0)
	w.command("go test -C '"+w.checkout+"/examples' -vet=off -ldflags=-s ./damping", 0)
	workspaces, err := filepath.Glob("examples/*/main.go")
	require.NoError(t, err)
	require.NotEmpty(t, workspaces)
	for _, program := range workspaces {
		folder := filepath.Dir(program)
		if _, err := os.Stat(folder + "/go.mod"); err == nil {
			continue // a member program, which is a module of its own and doesn't import swimlab
		}
		definitions, err := filepath.Glob(folder + "/experiments/*/*.yaml")
		require.NoError(t, err)
		assert.Less(t, strings.Count(read(t, folder+"/main.go")+read(t, definitions[0]), "\n"), 150, folder)
		w.dir = t.TempDir()
		require.NoError(t, os.CopyFS(filepath.Join(w.dir, "experiments"), os.DirFS(folder+"/experiments")))
		assert.Regexp(t, `[1-9]\d* trials run`, w.command(filepath.Base(folder)+" all --profile smoke --root .", 0))
	}
}

// block is one fenced block of a page.
type block struct {
	language, path string
	marker         string // the test comment above the block; see TestManualCommandsWork
	line           int    // of the fence
	lines          []string
}

var (
	fence      = regexp.MustCompile("^```(\\w*)$")
	testMarker = regexp.MustCompile(`^<!-- (test.*) -->$`)
	named      = regexp.MustCompile("`([^`]+)`:$")
)

func blocksOf(page string) (blocks []block) {
	var open *block
	path, marker := "", "" // in the last line of text
	for i, line := range strings.Split(page, "\n") {
		m := fence.FindStringSubmatch(line)
		switch {
		case m != nil && open != nil:
			blocks = append(blocks, *open)
			open, marker = nil, ""
		case m != nil:
			open = &block{language: m[1], path: path, marker: marker, line: i + 1}
		case open != nil:
			open.lines = append(open.lines, line)
		case line != "":
			path, marker = "", ""
			if m := testMarker.FindStringSubmatch(line); m != nil {
				marker = m[1]
			}
			if m := named.FindStringSubmatch(line); m != nil {
				path = m[1]
			}
		}
	}
	return blocks
}

// walk is a user's shell.
type walk struct {
	*testing.T
	checkout, bin, dir string
	env                []string
	wantsSoundResults  bool // see doubtfulResult
}

func newWalk(t *testing.T) *walk {
	if testing.Short() {
		t.Skip("builds programs")
	}
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip("the commands are for a shell")
	}
	checkout, err := os.Getwd()
	require.NoError(t, err)
	w := &walk{T: t, checkout: checkout, bin: t.TempDir(), dir: t.TempDir()}
	w.env = append(os.Environ(), "REPRO_DATASETS=", "XDG_CACHE_HOME="+t.TempDir(), "PATH="+w.bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	for _, name := range []string{"GOCACHE", "GOMODCACHE", "GOENV"} { // which must not move with the cache
		value, err := exec.Command("go", "env", name).Output()
		require.NoError(t, err)
		w.env = append(w.env, name+"="+strings.TrimSpace(string(value)))
	}
	if runtime.GOOS == "darwin" { // which ignores XDG_CACHE_HOME
		w.env = append(w.env, "HOME="+t.TempDir())
	}
	return w
}

// installRepro builds repro into a directory on the shell's PATH.
func (w *walk) installRepro() {
	w.command("go build -C '"+w.checkout+"' -ldflags=-s -o '"+w.bin+"/' ./cmd/repro", 0)
}

// writeFile saves a block at a path relative to the current directory.
func (w *walk) writeFile(name string, b block) {
	file := filepath.Join(w.dir, name)
	require.NoError(w, os.MkdirAll(filepath.Dir(file), 0o755))
	require.NoError(w, os.WriteFile(file, []byte(strings.Join(b.lines, "\n")+"\n"), 0o644))
}

// enter changes the folder. A module there is built against the checkout in place of its copy of
// swimlab, which Go would compile all over again.
func (w *walk) enter(folder string) {
	w.dir = filepath.Join(w.dir, folder)
	if mod, err := os.ReadFile(filepath.Join(w.dir, "go.mod")); err == nil {
		work := filepath.Join(w.TempDir(), "go.work")
		version := regexp.MustCompile(`(?m)^go \S+`).Find(mod)
		dir, err := filepath.EvalSymlinks(w.dir) // Go compares paths as text, and macOS's temporary directory is behind a link.
		require.NoError(w, err)
		require.NoError(w, os.WriteFile(work, fmt.Appendf(nil, "%s\nuse %q\nuse %q\n", version, dir, w.checkout), 0o644))
		w.env = append(w.env, "GOWORK="+work)
	}
}

// run runs the commands of a block.
func (w *walk) run(b block) {
	for i := 0; i < len(b.lines); i++ {
		command, is := strings.CutPrefix(b.lines[i], "$ ")
		require.True(w, is, "line %d: %s", b.line+1+i, b.lines[i])
		at := b.line + 1 + i
		if folder, is := strings.CutPrefix(command, "cd "); is {
			w.enter(folder)
			continue
		}
		if command == "make" {
			w.typeset(at)
			continue
		}
		if b.marker == "test: fails" {
			command = "! " + command
		}
		printed, first := w.command(command, at), i+1
		for i+1 < len(b.lines) && !strings.HasPrefix(b.lines[i+1], "$ ") {
			i++
		}
		if missing := findMissingLine(printed, b.lines[first:i+1]); missing != "" {
			w.Errorf("line %d: %s\nThis quoted line is missing or out of order:\n%s\nActual output:\n%s", at, command, missing, printed)
		}
		if hidden := findHiddenWarning(printed, b.lines[first:i+1]); hidden != "" {
			w.Errorf("line %d: %s\n%s\n%s", at, command, hiddenWarningAdvice, hidden)
		}
		if doubt := doubtfulResult.FindString(printed); doubt != "" && w.wantsSoundResults && !doubtfulResult.MatchString(strings.Join(b.lines[first:i+1], "\n")) {
			w.Errorf("line %d: %s\nThe page offers this command as evidence, but it prints %q:\n%s", at, command, doubt, printed)
		}
	}
}

// runOnSharedDatasets runs a block whose first command would download a dataset, without that command.
func (w *walk) runOnSharedDatasets(b block) {
	w.Run("dataset", func(t *testing.T) {
		shared := os.Getenv("SWIMLAB_SHARED")
		if shared == "" {
			t.Skipf("SWIMLAB_SHARED is not set, and the test does not run %s", b.lines[0])
		}
		within := *w
		within.T, within.env = t, slices.Concat(w.env, []string{"REPRO_OFFLINE=1", "REPRO_DATASETS=" + filepath.Join(shared, "datasets")})
		within.run(block{line: b.line + 1, lines: b.lines[1:]})
	})
}

func (w *walk) typeset(line int) {
	w.Run("LaTeX", func(t *testing.T) {
		for _, program := range []string{"make", "pdflatex"} {
			if _, err := exec.LookPath(program); err != nil {
				t.Skipf("no %s here, so the paper is not compiled", program)
			}
		}
		within := *w
		within.T = t
		if _, err := os.Stat(filepath.Join(w.dir, "analysis.py")); err == nil {
			within.usePython("import matplotlib, pandas")
		}
		assert.NotRegexp(t, `Overfull|undefined`, within.command("make", line))
		assert.FileExists(t, filepath.Join(w.dir, "paper", "paper.pdf"))
	})
}

// usePython makes the shell's python3 one that can run the imports, or else skips the test. Debian's packages are only
// for /usr/bin/python3, which another installation may hide.
func (w *walk) usePython(imports string) {
	for _, python := range []string{"python3", "/usr/bin/python3"} {
		if path, err := exec.LookPath(python); err == nil && exec.CommandContext(w.Context(), path, "-c", imports).Run() == nil {
			require.NoError(w, os.WriteFile(filepath.Join(w.bin, "python3"), fmt.Appendf(nil, "#!/bin/sh\nexec '%s' \"$@\"\n", path), 0o755))
			return
		}
	}
	w.Skipf("no python3 here can run %q, so the paper is not compiled", imports)
}

// command runs one command and returns what it printed, problems first.
func (w *walk) command(command string, line int) string {
	fails := strings.HasPrefix(command, "! ")
	cmd := exec.CommandContext(w.Context(), "sh", "-c", strings.TrimPrefix(command, "! "))
	cmd.Dir, cmd.Env = w.dir, w.env
	var out, problems strings.Builder
	cmd.Stdout, cmd.Stderr = &out, &problems
	err := cmd.Run()
	printed := problems.String() + out.String()
	if (err != nil) != fails {
		require.Fail(w, fmt.Sprintf("line %d: %s: %v\n%s", line, command, err, printed))
	}
	if testing.Verbose() {
		w.Logf("$ %s\n%s", command, printed)
	}
	return printed
}
