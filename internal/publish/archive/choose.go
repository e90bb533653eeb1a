package archive

import (
	"context"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/documents"
	"github.com/swimlab/swimlab/internal/lab/workspace"
	"github.com/swimlab/swimlab/internal/publish/public"
	"github.com/swimlab/swimlab/internal/publish/report"
	"github.com/swimlab/swimlab/internal/publish/serve"
)

// choice sorts the files of a directory that Git doesn't ignore.
type choice struct {
	files   *public.Files
	taken   []string
	left    map[string]string // why a file, or a directory with a final slash, is left out
	strays  []string          // only the author can tell whether they are private
	foreign []string          // see [public.Foreign]
}

// chooseFiles takes the public files of dir, except for output that the archive has no use for or gets anew. results is
// the directory of cached trials, which may lie in dir.
func chooseFiles(ctx context.Context, dir, results string) (choice, error) {
	files, err := public.List(ctx, dir)
	if err != nil {
		return choice{}, err
	}
	c, outputs := choice{files: files, left: map[string]string{}}, outputFinder{dir, results, map[string]string{}}
	var pdfs []string
	for _, d := range documents.Find(dir) {
		if files.Has(d.File) {
			pdfs = append(pdfs, d.PDF())
		}
	}
	isSource := workspace.ReadFileList(os.DirFS(dir)) != nil
	for _, name := range files.Names() {
		status := files.Status(name)
		switch output, why := outputs.find(name, status); {
		case why != "":
			c.left[output] = why
		case files.Has(name), slices.Contains(pdfs, name) && files.ResolveLink(name) == "":
			c.taken = append(c.taken, name)
		case status == public.Foreign:
			c.foreign = append(c.foreign, name)
		case status == public.Hidden:
			c.left[shortenHidden(name)] = "hidden or a backup, and not tracked by Git"
		case isSource && strings.Contains(name, "/testdata/"): // swimlab's list of files omits its tests' data.
			c.left[name[:strings.Index(name, "/testdata/")]+"/testdata/"] = "test data that Git doesn't track"
		case path.Ext(name) == ".zip" && isArchive(filepath.Join(dir, name)):
			c.left[name] = "an archive created by repro pack"
		default:
			c.strays = append(c.strays, name)
		}
	}
	return c, nil
}

// shortenHidden returns the outermost hidden directory of a file, or else the file.
func shortenHidden(name string) string {
	for i := range name {
		if name[i] == '/' && public.IsHidden(name[:i+1]) {
			return name[:i+1]
		}
	}
	return name
}

// outputFinder recognizes the files in dir that repro or a build has written, other than those in paper/.
type outputFinder struct {
	dir, results string
	directories  map[string]string // remembers [outputFinder.describe]
}

// find returns the file or directory that a file is left out with, and the reason. It returns "" for any other file.
func (o outputFinder) find(name string, status public.Status) (output, why string) {
	base := "."
	if strings.HasPrefix(name, workspace.SourceFolder+"/") && exists(o.dir, workspace.SourceFolder+"/go.mod") {
		base = workspace.SourceFolder
	}
	top := topOf(strings.TrimPrefix(name, base+"/"))
	if why := whyGenerated(filepath.Join(o.dir, base), top, status == public.Tracked); why != "" {
		if output = path.Join(base, top); output != name {
			output += "/"
		}
		return output, why
	}
	for at := path.Dir(name); at != "."; at = path.Dir(at) {
		if _, isKnown := o.directories[at]; !isKnown {
			o.directories[at] = o.describe(filepath.Join(o.dir, at))
		}
		if why := o.directories[at]; why == unpackedArchive || why != "" && status < public.Known {
			return at + "/", why
		}
	}
	return "", ""
}

const unpackedArchive = "an unpacked archive"

// describe says which output of repro a directory holds, or returns "".
func (o outputFinder) describe(dir string) string {
	here, _ := os.Stat(dir)
	switch results, _ := os.Stat(o.results); {
	case isUnpacked(dir):
		return unpackedArchive
	case os.SameFile(here, results):
		return cachedResults
	case report.IsIn(dir), serve.IsSite(dir):
		return "a report or a site, so only files tracked by Git are packed"
	}
	return ""
}
