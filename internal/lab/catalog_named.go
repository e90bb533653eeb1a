package lab

import (
	"bytes"
	"errors"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/documents"
)

// This file finds definitions without parsing the others, because parsing all of swimlab's takes far longer than a small
// experiment. Each filter looks only at file names and raw text. It may accept a file that turns out not to matter, but
// it must never reject one that does.

// DiscoverNamed is [Catalog.Discover] for only the definitions that [Catalog.Choose] could return for these names. If Choose
// rejects a name, call it again with all definitions, because its error suggests similar names.
func (c Catalog) DiscoverNamed(names []string) ([]*define.Definition, error) {
	return c.discoverNamed(c.Root, names...)
}

func (c Catalog) discoverNamed(root string, names ...string) ([]*define.Definition, error) {
	files, wanted := define.Files(root), map[string]bool{}
	for _, name := range names {
		for _, file := range listNamed(root, files, name) {
			wanted[file] = true
		}
	}
	return c.discover(root, c.readOnce, func(file string) bool { return wanted[file] })
}

// listNamed returns those of root's files that a name on the command line can stand for.
func listNamed(root string, files []string, name string) []string {
	keep := func(isWanted func(file string) bool) []string {
		return slices.DeleteFunc(slices.Clone(files), func(file string) bool { return !isWanted(file) })
	}
	if named, err := os.Stat(name); err == nil && hasYAMLExtension(name) {
		at := slices.IndexFunc(files, func(file string) bool {
			other, err := os.Stat(filepath.Join(root, file))
			return err == nil && os.SameFile(named, other)
		})
		if at < 0 {
			return nil
		}
		name = define.IDOf(files[at]) + "@" // The file may hold any version.
	}
	if prefix, isFolder := strings.CutSuffix(name, "..."); isFolder {
		return keep(func(file string) bool {
			return strings.HasPrefix(define.IDOf(file), prefix) && !define.IsSuperseded(file)
		})
	}
	id, _, hasVersion := strings.Cut(name, "@")
	experiment, _, _ := strings.Cut(id, "~") // A control is in its experiment's file.
	versions := keep(func(file string) bool {
		return slices.Contains([]string{id, experiment}, define.IDOf(file)) && (hasVersion || !define.IsSuperseded(file))
	})
	if len(versions) > 0 { // An experiment's ID takes precedence over the name of a published result.
		return versions
	}
	isNamed := func(paper string) bool { return paper == path.Dir(name) }
	return keep(func(file string) bool { return mayScore(root, file, isNamed) })
}

// DiscoverScoredIn is [Catalog.DiscoverScored] for only the definitions that could score a wanted paper.
func (c Catalog) DiscoverScoredIn(isWanted func(paper string) bool) ([]*define.Definition, error) {
	return c.discover(c.Root, c.readOnce, func(file string) bool { return mayScore(c.Root, file, isWanted) })
}

// readIfScored returns the text of a current definition that may have a scorecard section. That section isn't inherited,
// so such a file contains the key's name. The text is nil if we can't tell, because the file is unreadable or in UTF-16.
// The caller must then parse the file, which also reports what is wrong with it.
func readIfScored(root, file string) (text []byte, mayBeScored bool) {
	if define.IsSuperseded(file) {
		return nil, false
	}
	text, err := define.ReadText(root, file)
	if err != nil || bytes.IndexByte(text, 0) >= 0 {
		return nil, true
	}
	return text, bytes.Contains(text, []byte("scorecard"))
}

// statedPaper matches the usual ways to write the key source.paper.
var statedPaper = regexp.MustCompile(`\nsource:\s*\{?\s*paper: +([\w.-]+) *[,}\r\n]`)

// mayScore reports whether a file may have a scorecard section for a wanted paper. If the file doesn't plainly state its
// paper, which it may also inherit, only parsing can tell.
func mayScore(root, file string, isWanted func(paper string) bool) bool {
	text, mayBeScored := readIfScored(root, file)
	if !mayBeScored {
		return false
	}
	stated := statedPaper.FindSubmatch(text)
	return stated == nil || isWanted(string(stated[1]))
}

func hasYAMLExtension(name string) bool {
	return slices.Contains([]string{".yaml", ".yml"}, strings.ToLower(filepath.Ext(name)))
}

// ChooseNamed is [Catalog.Choose] for a command that needs no other definitions than those that it names. It chooses
// nothing if the names can only be resolved with all definitions, because one of them is a document or is unknown.
func (c Catalog) ChooseNamed(names []string) (chosen []*define.Definition, err error) {
	// A document takes precedence over a published result of the same name, so we have to rule it out first.
	isNamed := func(d documents.Document) bool { return slices.ContainsFunc(names, d.IsCalled) }
	if len(names) == 0 || slices.ContainsFunc(documents.Find(c.Root), isNamed) {
		return nil, nil
	}
	read, err := c.DiscoverNamed(names)
	if err == nil {
		chosen, err = c.ChooseExperiments(read, names)
	}
	if _, isBroken := errors.AsType[*define.FileError](err); err != nil && !isBroken {
		return nil, nil
	}
	return chosen, err
}
