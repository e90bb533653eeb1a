// Package public decides which files of a directory may leave the machine, in an archive or on a web page.
//
// A file is public if the directory's own repository or one of its submodules tracks it. An untracked file is public only
// if it isn't ignored, and if repro wrote it or knows what it is, such as an experiment definition or Go source. Any other
// file may be private. That another repository tracks it means nothing, because an online editor tracks every file.
package public

import (
	"context"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/workspace"
	"github.com/swimlab/swimlab/internal/text/leftover"
)

// Status says whether a file is public, and why.
type Status int

// The statuses, from private to public.
const (
	Ignored Status = iota // or it doesn't exist
	Hidden                // an untracked hidden file or editor's backup
	Foreign               // behind a link or in a separate clone, where `git add` can't reach it
	Stray                 // only the user can tell whether it is private
	Known                 // untracked, but repro wrote it or knows what it is
	Tracked               // by Git, or by a list of files that came with the directory
)

// Files are the files of a directory. As an [fs.FS], it has only the public ones.
type Files struct {
	dir         string
	status      map[string]Status
	directories map[string]bool // those that lead to a public file
}

// List finds the files in dir and its submodules. It fails if dir is in a repository that Git can't read, because it
// couldn't tell what is ignored.
func List(ctx context.Context, dir string) (*Files, error) { return list(ctx, dir, true) }

// ListOrGuess is [List] for a caller that can do without Git. If Git fails, no file counts as tracked by it, and only
// .gitignore files say what is ignored.
func ListOrGuess(ctx context.Context, dir string) *Files {
	f, err := list(ctx, dir, true)
	if err != nil {
		f, _ = list(ctx, dir, false) // Only Git can fail.
	}
	return f
}

func list(ctx context.Context, dir string, useGit bool) (*Files, error) {
	f := &Files{dir: dir, status: map[string]Status{}, directories: map[string]bool{".": true}}
	w := walker{Files: f, useGit: useGit, recognize: newRecognizer(dir)}
	if err := w.walk(ctx, ".", false); err != nil {
		return nil, err
	}
	// A workspace's patterns, such as *.csv, aren't meant for the files that repro init copied from swimlab.
	for name := range readChecksummed(dir, workspace.OriginalSums) {
		if exists(dir, name) {
			f.status[name] = Tracked
		}
	}
	for _, name := range w.links {
		if target := f.ResolveLink(name); target != "" && f.Has(name) && !f.Has(target) {
			f.status[name] = Stray
		}
	}
	for _, name := range w.linkedExperiments {
		if target := relate(resolve(dir), resolve(f.locate(name))); target != "" && f.status[target] == Ignored {
			delete(f.status, name)
		}
	}
	for name := range f.status {
		for at := path.Dir(name); f.Has(name) && !f.directories[at]; at = path.Dir(at) {
			f.directories[at] = true
		}
	}
	return f, nil
}

// walker fills in the statuses of its Files.
type walker struct {
	*Files
	useGit    bool
	recognize recognizer
	links     []string // those that lead to a file
	entered   []string // the directories that are being walked, with links resolved

	linkedExperiments []string // files in experiments/ that may be ignored under another name
}

// walk adds the files in a directory. It enters links and nested repositories only if they are tracked, or are part of
// paper/ or experiments/, which authors often keep elsewhere.
func (w *walker) walk(ctx context.Context, folder string, isForeign bool) error {
	dir := w.locate(folder)
	w.entered = append(w.entered, resolve(dir))
	defer func() { w.entered = w.entered[:len(w.entered)-1] }()
	entries, err := listEntries(ctx, dir, w.useGit)
	if err != nil {
		return err
	}
	if folder != "." && !isForeign {
		isForeign = !slices.Contains(slices.Collect(maps.Values(entries)), true) || IsInOtherRepository(ctx, w.dir, dir)
	} else if folder == "." && (isLink(w.locate("paper")) || exists(dir, "paper/.git")) { // Its generated files count, even if it is ignored here.
		if !slices.ContainsFunc(slices.Collect(maps.Keys(entries)), func(name string) bool { return topOf(name) == "paper" }) {
			entries["paper"] = false
		}
	}
	for entry, isTracked := range entries {
		name := path.Join(folder, entry)
		file, status := w.locate(name), Tracked
		if !isTracked || isForeign {
			status = w.recognize(name, isForeign)
		}
		if isForeign && topOf(name) == "experiments" {
			w.linkedExperiments = append(w.linkedExperiments, name)
		}
		info, err := os.Stat(file)
		mayEnter := status == Tracked || status >= Foreign && slices.Contains([]string{"paper", "experiments"}, topOf(name))
		switch {
		case err == nil && info.IsDir() && mayEnter && !w.leadsBack(file):
			if err := w.walk(ctx, name, isForeign); err != nil {
				return err
			}
		case isLink(file):
			w.status[name], w.links = status, append(w.links, name)
		case !os.IsNotExist(err): // Git still tracks a deleted file until that is committed.
			w.status[name] = max(w.status[name], status)
		}
	}
	return nil
}

// leadsBack reports whether a directory contains one that is being walked.
func (w *walker) leadsBack(dir string) bool {
	return slices.ContainsFunc(w.entered, func(inner string) bool { return relate(resolve(dir), inner) != "" })
}

// ResolveLink returns the name of the file that a link leads to, or "" unless it is a link to a file in the same
// directory tree. Such a link is public only if its target is.
func (f *Files) ResolveLink(name string) string {
	file := f.locate(name)
	if info, err := os.Stat(file); err != nil || info.IsDir() || !isLink(file) {
		return ""
	}
	return relate(resolve(f.dir), resolve(file))
}

// Names returns the paths of all files that aren't ignored, with slashes and in order.
func (f *Files) Names() []string { return slices.Sorted(maps.Keys(f.status)) }

// Status returns the status of the file with a path such as paper/refs.bib.
func (f *Files) Status(name string) Status { return f.status[name] }

// Has reports whether a file is public.
func (f *Files) Has(name string) bool { return f.status[name] >= Known }

// Lacks reports whether a file exists, but isn't public.
func (f *Files) Lacks(name string) bool { return !f.Has(name) && exists(f.dir, name) }

// Open opens a public file, or a directory that leads to one. To list a directory, use [fs.ReadDir].
func (f *Files) Open(name string) (fs.File, error) {
	if !f.Has(name) && !f.directories[name] {
		return nil, &fs.PathError{Op: "open", Path: name, Err: fs.ErrNotExist}
	}
	return os.DirFS(f.dir).Open(name)
}

// ReadDir lists the entries of a directory that [Files.Open] would open.
func (f *Files) ReadDir(name string) ([]fs.DirEntry, error) {
	if !f.directories[name] {
		return nil, &fs.PathError{Op: "readdir", Path: name, Err: fs.ErrNotExist}
	}
	entries, err := os.ReadDir(f.locate(name))
	return slices.DeleteFunc(entries, func(e fs.DirEntry) bool {
		within := path.Join(name, e.Name())
		return !f.Has(within) && !f.directories[within]
	}), err
}

// OpenSource returns the files of swimlab's source in dir that web pages may show. Unless Git tracks some of them, these
// are only the ones on swimlab's own list.
func OpenSource(ctx context.Context, dir string) fs.FS {
	f := ListOrGuess(ctx, dir)
	listed := workspace.ReadFileList(os.DirFS(dir))
	if tracked, _ := ListByGit(ctx, dir, "--cached"); len(tracked) == 0 && listed != nil {
		maps.DeleteFunc(f.status, func(name string, _ Status) bool { return !listed.Has(name) })
	}
	return f
}

func (f *Files) locate(name string) string { return filepath.Join(f.dir, filepath.FromSlash(name)) }

// IsHidden reports whether a file is hidden, lies in a hidden directory, or was left by an editor or macOS.
func IsHidden(name string) bool { return strings.Contains("/"+name, "/.") || leftover.Is(name) }

func topOf(name string) string {
	top, _, _ := strings.Cut(name, "/")
	return top
}

func exists(dir, name string) bool {
	_, err := os.Lstat(filepath.Join(dir, name))
	return err == nil
}

func isLink(file string) bool {
	_, err := os.Readlink(file)
	return err == nil
}

// resolve returns a file's absolute path without links, as far as that is possible.
func resolve(file string) string {
	file, _ = filepath.Abs(file)
	if resolved, err := filepath.EvalSymlinks(file); err == nil {
		return resolved
	}
	return file
}

// relate returns the path of file within dir, with slashes, or "" if it lies outside.
func relate(dir, file string) string {
	way, err := filepath.Rel(dir, file)
	if err != nil || !filepath.IsLocal(way) {
		return ""
	}
	return filepath.ToSlash(way)
}
