package run

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// A memo is work that repro need not do again. It lies in .repro/remembered, and counts as long as
// the program's code and the memo's stamp are the same. A stamp is a digest of all else that the
// work depends on.

// ProgramOf is the digest of the code that judges and draws: the Go files and assets of the source
// that the running program was built from, its libraries, and its compiler. Pages, definitions and
// results are in the source too, and do not count.
func ProgramOf(source fs.FS) (string, error) {
	h := sha256.New()
	fmt.Fprintln(h, runtime.Version(), runtime.GOARCH)
	if build, ok := debug.ReadBuildInfo(); ok {
		for _, m := range build.Deps {
			fmt.Fprintln(h, m.Path, m.Version)
		}
	}
	buffer := make([]byte, 32<<10)
	err := fs.WalkDir(source, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && (name == "paper" || name == "notebooks" || path.Dir(name) == "experiments" || entry.Name() == "testdata"):
			return fs.SkipDir
		case entry.IsDir() || strings.HasSuffix(name, "_test.go") || path.Ext(name) == ".md" || path.Dir(name) == "." && path.Ext(name) != ".go":
			return nil
		}
		file, err := source.Open(name)
		if err != nil {
			return err
		}
		defer file.Close()
		length, err := io.CopyBuffer(h, file, buffer)
		fmt.Fprintln(h, name, length)
		return err
	})
	return hex.EncodeToString(h.Sum(nil)[:16]), err
}

// memoFile is where a memo lies, and the line that it begins with.
func (l *Runner) memoFile(name, stamp string) (file string, first []byte) {
	return filepath.Join(l.Root, ".repro", "remembered", name), append(checksum([]byte(l.Program), []byte(stamp)), '\n')
}

// Recall reads the memo with a name, if it has the stamp.
func (l *Runner) Recall(name, stamp string) (data []byte, found bool) {
	file, first := l.memoFile(name, stamp)
	text, _ := os.ReadFile(file) // what cannot be read is worked out again
	data, found = bytes.CutPrefix(text, first)
	return data, found && l.Program != ""
}

// Remember writes a memo, once there are results. A folder that cannot be written to costs time,
// and nothing else.
func (l *Runner) Remember(name, stamp string, data []byte) {
	if _, none := os.Stat(l.Results); none == nil && l.Program != "" {
		file, first := l.memoFile(name, stamp)
		_ = WriteFile(file, append(first, data...))
	}
}

// MemoName is the name of a memo about a definition. Calls with --set or --world have their own,
// which leaves that of the definition as it is written.
func (l *Runner) MemoName(kind, address string) string {
	name := kind + "/" + strings.ReplaceAll(address, "/", "-") + "." + string(l.Profile)
	if l.Changed() {
		name += ".changed"
	}
	return name
}

// Stamp changes whenever what follows from a plan's results may: with the definition, the
// cells, and the length of the files that hold their trials: those only grow. It reads
// no result.
func (l *Runner) Stamp(p *Plan) string {
	h := sha256.New()
	fmt.Fprintln(h, p.Definition.Text(), p.Profile, p.Trials, p.Changes, p.Overridden)
	for _, c := range p.Cells {
		fmt.Fprintln(h, p.Name(c), c.Key, c.Code, c.Missing)
	}
	for _, f := range p.References() {
		fmt.Fprintln(h, f.Stamp())
	}
	h.Write(l.sizes(l.fileNames(p)))
	return hex.EncodeToString(h.Sum(nil)[:16])
}

// sizes lists those of the named files of the store that exist, with their lengths.
func (l *Runner) sizes(names []string) (list []byte) {
	for _, name := range names {
		if info, err := os.Stat(l.Store.named(name)); err == nil {
			list = fmt.Appendln(list, name, info.Size())
		}
	}
	return list
}

// Inputs are what a plan and its results were made from. They tell that a [Runner.Stamp] still
// holds without planning again, which takes longer than all else that a look at results needs.
type Inputs struct {
	Datasets []string
	Files    []string // of the store
	Digest   string
}

// InputsOf lists a plan's inputs as they are now.
func (l *Runner) InputsOf(p *Plan) Inputs {
	datasets := map[string]bool{}
	for _, c := range p.Cells {
		for _, name := range slices.AppendSeq(slices.Clone(c.Missing), maps.Keys(c.Spec.Datasets)) {
			datasets[name] = true
		}
	}
	in := Inputs{Datasets: slices.Sorted(maps.Keys(datasets)), Files: l.fileNames(p)}
	in.Digest = l.digestOf(p.Definition, p.settings, in)
	return in
}

// Current says that planning the definition here would find these inputs as they were.
func (l *Runner) Current(d *define.Definition, in Inputs) bool {
	return !d.Loose() && in.Digest == l.digestOf(d, l.settings(), in) // a loose one's recordings may lie anywhere
}

// settings are those of this call that a plan depends on.
func (c Config) settings() string {
	return fmt.Sprintln(c.Profile, c.Overrides, c.World, c.NoReference, c.Rerecord)
}

func (l *Runner) digestOf(d *define.Definition, settings string, in Inputs) string {
	h := sha256.New()
	fmt.Fprintln(h, d.Text(), settings, l.committed())
	for _, name := range in.Datasets {
		sum, err := l.datasetSum(name)
		fmt.Fprintln(h, name, sum, err)
	}
	h.Write(l.sizes(in.Files))
	return hex.EncodeToString(h.Sum(nil)[:16])
}

// committedState changes when a recording or a reference below one of the roots does.
func committedState(roots ...string) string {
	h := sha256.New()
	for _, root := range roots {
		if root == "" {
			continue
		}
		files, _ := fs.Glob(os.DirFS(root), "experiments/*/*/*.jsonl*") // the pattern is valid
		for _, name := range files {
			if info, err := os.Stat(filepath.Join(root, name)); err == nil {
				fmt.Fprintln(h, name, info.Size(), info.ModTime().UnixNano())
			}
		}
	}
	return hex.EncodeToString(h.Sum(nil))
}
