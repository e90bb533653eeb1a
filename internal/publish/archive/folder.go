package archive

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/workspace"
	"github.com/swimlab/swimlab/internal/text/leftover"
	"github.com/swimlab/swimlab/internal/text/number"
)

// AddFolder packs the workspace or module in dir under the path name. It takes the files that Git tracks, and untracked
// files that are neither ignored nor hidden. [Writer.Inventory] lists what it packed and what it left out.
func (w *Writer) AddFolder(ctx context.Context, name, dir string) error {
	files, tracked, err := candidates(ctx, dir)
	if err != nil {
		return err
	}
	// paper/ may be a clone or a link that Git ignores here. A reviewer needs it all the same.
	_, noLink := os.Readlink(filepath.Join(dir, "paper"))
	isLinkOrClone := noLink == nil || exists(dir, "paper/.git")
	if isLinkOrClone && !slices.ContainsFunc(files, func(file string) bool { return topOf(file) == "paper" }) {
		files = append(files, "paper")
	}
	const lock = "paper/repro.lock"
	if name == "." && !isLinkOrClone && exists(dir, lock) && !slices.Contains(files, lock) {
		w.left[lock] = "ignored by Git, so reviewers can't compare their results with yours; to pack paper/, stop ignoring it"
	}
	swimlab := workspace.ReadFileList(os.DirFS(dir)) // nil unless dir is swimlab's source
	if !swimlab["cmd/repro/"] {
		swimlab = nil
	}
	files = expandHidden(files, swimlab)
	for _, file := range w.leaveOutUnpacked(name, dir, files) {
		top := topOf(file)
		if why := whyGenerated(dir, top, tracked[file]); why != "" && (len(w.entered) == 0 || swimlab != nil) {
			w.leaveOutGenerated(path.Join(name, top), filepath.Join(dir, top), why)
			continue
		}
		entry := entry{name: path.Join(name, file), file: filepath.Join(dir, file)}
		isUnlisted := file == workspace.OriginalSums || strings.Contains(file, "testdata/") // swimlab's files that its file list omits
		entry.known = tracked[file] || swimlab.Has(file) || swimlab != nil && isUnlisted
		switch {
		case entry.known, file == ".gitignore", file == ".gitattributes": // repro init writes these
		case isHidden(file):
			w.leaveOut(entry, "hidden, and not tracked by Git")
			continue
		case leftover.Is(file):
			w.leaveOut(entry, "left by an editor or macOS, and not tracked by Git")
			continue
		case linksToUnpacked(dir, file, files, tracked):
			w.leaveOut(entry, "an untracked link to a file that is ignored or hidden")
			continue
		case swimlab != nil && top != "experiments" && top != "paper" && path.Ext(file) != ".go":
			w.leaveOut(entry, "not one of swimlab's files, and not tracked by Git")
			continue
		}
		entry.name = w.avoidReserved(entry.name)
		if err := w.addEntry(ctx, entry); err != nil {
			return err
		}
	}
	return nil
}

// linksToUnpacked reports whether file is a link to an untracked file in dir that is ignored or hidden. Packing the link
// would leak that file's contents.
func linksToUnpacked(dir, file string, candidates []string, tracked map[string]bool) bool {
	dir, _ = filepath.EvalSymlinks(dir)
	target, _ := filepath.EvalSymlinks(filepath.Join(dir, file))
	way, err := filepath.Rel(dir, target)
	if way = filepath.ToSlash(way); err != nil || !filepath.IsLocal(way) || way == file || isFolder(target) {
		return false
	}
	return !tracked[way] && (isHidden(way) || !slices.Contains(candidates, way))
}

// expandHidden replaces each hidden directory in files with the files that swimlab lists in it, such as .ci/run, so that
// they aren't left out as hidden.
func expandHidden(files []string, swimlab workspace.FileList) (expanded []string) {
	listed := slices.Sorted(maps.Keys(swimlab))
	for _, file := range files {
		var within []string
		if isHidden(file) {
			within = slices.DeleteFunc(slices.Clone(listed), func(name string) bool { return !strings.HasPrefix(name, file+"/") })
		}
		if len(within) == 0 {
			within = []string{file}
		}
		expanded = append(expanded, within...)
	}
	return expanded
}

// entry is a file, link or nested repository in a directory that is being packed.
type entry struct {
	name, file string // in the archive, and on the disk
	known      bool   // Git tracks it, or it is one of swimlab's
}

// addEntry packs an entry, or records why it was left out. A link is packed as a copy of its target, which a reviewer
// wouldn't have.
func (w *Writer) addEntry(ctx context.Context, e entry) error {
	target, noLink := os.Readlink(e.file)
	info, err := os.Stat(e.file)
	switch {
	case err != nil && noLink == nil:
		w.leaveOut(e, "a link to "+target+", which cannot be read")
	case errors.Is(err, fs.ErrNotExist): // deleted, and not yet committed
	case err != nil:
		return err
	case strings.ContainsAny(e.name, "\r\n"):
		w.leaveOut(e, "its name has a line break")
	case info.IsDir():
		if slices.ContainsFunc(w.entered, func(above fs.FileInfo) bool { return os.SameFile(above, info) }) || holds(e.file, filepath.Dir(e.file)) {
			w.leaveOut(e, "a link to one of its own parent directories")
			return nil
		}
		if noLink == nil && !e.known && topOf(e.name) != "paper" && topOf(e.name) != "experiments" {
			w.leaveOut(e, "an untracked link to the directory "+target)
			return nil
		}
		w.entered = append(w.entered, info)
		defer func() { w.entered = w.entered[:len(w.entered)-1] }()
		return w.AddFolder(ctx, e.name, e.file)
	case !info.Mode().IsRegular():
		w.leaveOut(e, "not a regular file")
	case path.Ext(e.name) == ".zip" && isArchive(e.file):
		w.leaveOut(e, "an archive created by repro pack")
	case noLink == nil:
		w.named[e.name] = " (the contents of " + target + ")"
		return w.AddFile(e.name, e.file)
	default:
		if !e.known {
			w.named[e.name] = ""
		}
		return w.AddFile(e.name, e.file)
	}
	return nil
}

// holds says whether the folder outer is inner or lies above it, once links are followed.
func holds(outer, inner string) bool {
	outer, _ = filepath.EvalSymlinks(outer)
	inner, _ = filepath.EvalSymlinks(inner)
	way, err := filepath.Rel(outer, inner)
	return err == nil && filepath.IsLocal(way)
}

// leaveOut records why an entry isn't packed, for [Writer.Inventory] to show.
func (w *Writer) leaveOut(e entry, why string) { w.left[e.name] = why }

// leaveOutGenerated records why a generated file or directory isn't packed.
// name is its path in the archive, and file is its path on disk.
func (w *Writer) leaveOutGenerated(name, file, why string) {
	if isFolder(file) {
		name += "/"
	}
	w.left[name] = why
}

// skip returns the value that makes [fs.WalkDir] continue without descending into entry.
func skip(entry fs.DirEntry) error {
	if entry.IsDir() {
		return fs.SkipDir
	}
	return nil
}

func topOf(file string) string {
	top, _, _ := strings.Cut(file, "/")
	return top
}

func isHidden(file string) bool { return strings.Contains("/"+file, "/.") }

// Inventory returns lines for the user that list what was packed, renamed and left out. It names top-level files, untracked
// files and links, and counts the other files by top-level directory.
func (w *Writer) Inventory() (lines []string) {
	counts, taken := map[string]int{}, []string{}
	for name := range w.had {
		if note, named := w.named[name]; named || topOf(name) == name {
			taken = append(taken, "  "+name+note)
		} else {
			counts[topOf(name)]++
		}
	}
	for top, count := range counts {
		what := "file"
		if slices.ContainsFunc(taken, func(line string) bool { return strings.HasPrefix(line, "  "+top+"/") }) {
			what = "other file"
		}
		taken = append(taken, fmt.Sprintf("  %s/ (%s)", top, number.Counted(count, what)))
	}
	slices.Sort(taken)
	lines = append([]string{"Packed:"}, taken...)
	if len(w.renamed) > 0 {
		lines = append(lines, "Renamed to avoid a conflict with the archive's own files:")
	}
	for _, name := range slices.Sorted(maps.Keys(w.renamed)) {
		lines = append(lines, fmt.Sprintf("  %s is packed as %s", name, w.renamed[name]))
	}
	if len(w.left) > 0 {
		lines = append(lines, "Left out:")
	}
	for _, name := range slices.Sorted(maps.Keys(w.left)) {
		lines = append(lines, fmt.Sprintf("  %s: %s", name, w.left[name]))
	}
	return lines
}
