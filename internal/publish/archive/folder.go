package archive

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/publish/public"
	"github.com/swimlab/swimlab/internal/text/number"
)

// AddFolder packs the public files of the workspace or module in dir under the path name. [Writer.Inventory] lists what
// it packed and what it left out.
func (w *Writer) AddFolder(ctx context.Context, name, dir string) error {
	c, err := chooseFiles(ctx, dir, w.results)
	if err != nil {
		return err
	}
	for file, why := range c.left {
		w.left[strings.TrimPrefix(name+"/", "./")+file] = why
	}
	for _, file := range c.strays {
		w.left[path.Join(name, file)] = notTracked
	}
	if c.foreign != nil {
		w.left[joinNames(c.foreign)] = "not in the workspace's own repository; " + foreignRemedy
	}
	if name == "." && c.files.Lacks(lockfile.Path) {
		w.left[lockfile.Path] = "ignored by Git, so reviewers can't compare their results with yours; to pack paper/, stop ignoring it"
	}
	for _, file := range c.taken {
		isTracked := c.files.Status(file) == public.Tracked
		if err := w.addEntry(w.avoidReserved(path.Join(name, file)), filepath.Join(dir, file), isTracked); err != nil {
			return err
		}
	}
	return nil
}

const (
	notTracked    = "not tracked by Git, and not written by repro"
	foreignRemedy = "to pack files from a linked directory or a separate clone, replace it with a submodule or a copy, and run `git add`"
)

// addEntry packs a file under a name, or records why it can't. A link is packed as a copy of its target, which a reviewer
// wouldn't have.
func (w *Writer) addEntry(name, file string, isTracked bool) error {
	target, noLink := os.Readlink(file)
	switch info, err := os.Stat(file); {
	case err != nil && noLink == nil:
		w.left[name] = "a link to " + target + ", which cannot be read"
	case err != nil:
		return err
	case strings.ContainsAny(name, "\r\n"):
		w.left[name] = "its name has a line break"
	case !info.Mode().IsRegular():
		w.left[name] = "not a regular file"
	case path.Ext(name) == ".zip" && isArchive(file):
		w.left[name] = "an archive created by repro pack"
	case noLink == nil:
		w.named[name] = " (the contents of " + target + ")"
		return w.AddFile(name, file)
	default:
		if !isTracked {
			w.named[name] = ""
		}
		return w.AddFile(name, file)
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

func exists(dir, name string) bool {
	_, err := os.Lstat(filepath.Join(dir, name))
	return err == nil
}

func topOf(file string) string {
	top, _, _ := strings.Cut(file, "/")
	return top
}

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
