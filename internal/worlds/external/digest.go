package external

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/text/leftover"
)

// A shell script usually starts a program in another language. Other files beside it, such as logs, may change with each trial.
var (
	shellKinds  = strings.Fields(".sh .bash .bat .cmd .ps1")
	sourceKinds = strings.Fields(".py .js .mjs .ts .rb .go .rs .c .cc .cpp .h .java .jar .erl .ex .exs")
)

// DigestProgram identifies the world's program, so that no cached trial outlives it.
func (w *World) DigestProgram() string {
	if w.Digest == nil {
		return ""
	}
	return fmt.Sprintf("%s %q %q", w.Digest(), w.Runs, w.Arguments)
}

// CacheNote tells the user if edits of the world's program can't be detected. It is usually empty.
func (w *World) CacheNote() string {
	if w.IsUntracked == nil || !w.IsUntracked() {
		return ""
	}
	return fmt.Sprintf("The command of the world %s names no program file, so repro can't tell when the program changes. "+
		"After you change it, change Program.Version (now %q) to run the cached trials again.", w.Called, w.Runs)
}

// DigestCommand digests a command that is started in dir: its executable, and the files and directories that it names.
// A script counts with the files of its kind in and below its directory, since it may import them, and a shell script with
// any source code there.
func DigestCommand(dir string, command ...string) string {
	h := sha256.New()
	if executable, err := exec.LookPath(command[0]); err == nil && filepath.Base(command[0]) == command[0] {
		hashFile(h, executable)
	}
	for _, f := range findNamedFiles(dir, command) {
		hashFile(h, f.path)
		switch kind := filepath.Ext(f.path); {
		case f.isDir:
			hashFolder(h, f.path, "")
		case slices.Contains(shellKinds, kind):
			hashFolder(h, filepath.Dir(f.path), slices.Concat(shellKinds, sourceKinds)...)
		case f.isProgram && kind != "":
			hashFolder(h, filepath.Dir(f.path), kind)
		}
	}
	return hex.EncodeToString(h.Sum(nil)[:16])
}

// DigestFolder digests the files below dir whose relative paths match, except hidden ones.
func DigestFolder(dir string, matches func(name string) bool) string {
	h := sha256.New()
	hashMatching(h, dir, matches)
	return hex.EncodeToString(h.Sum(nil)[:16])
}

func hashFolder(h io.Writer, dir string, suffixes ...string) {
	hashMatching(h, dir, func(name string) bool {
		return slices.ContainsFunc(suffixes, func(suffix string) bool { return strings.HasSuffix(name, suffix) })
	})
}

func hashMatching(h io.Writer, dir string, matches func(name string) bool) {
	_ = fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil || name == ".": // the program cannot read it either
		case leftover.Is(name):
			if entry.IsDir() {
				return fs.SkipDir
			}
		case entry.IsDir() && isGenerated(dir, name):
			return fs.SkipDir
		case matches(name):
			hashFile(h, filepath.Join(dir, name))
		}
		return nil
	})
}

// isGenerated reports whether a directory below dir changes as a result of running trials.
func isGenerated(dir, name string) bool {
	if name == "report" || name == "paper" {
		_, err := os.Stat(filepath.Join(dir, "experiments"))
		return err == nil
	}
	return filepath.Base(name) == "__pycache__"
}

func hashFile(h io.Writer, name string) {
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
		return
	}
	if f, err := os.Open(name); err == nil {
		defer f.Close()
		size, err := io.Copy(h, f)
		fmt.Fprintln(h, filepath.Base(name), size, err)
	}
}
