// Package datafile reads the datasets that are files in a workspace.
//
// A definition declares one with datasets.NAME.from, and the name then stands for that file in every command and
// definition. The import is only a memo, so a dataset never depends on an earlier command or on the user's own datasets.
package datafile

import (
	"bytes"
	"context"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
)

// Config says where the declarations and their files are.
type Config struct {
	Dir     string // the workspace, where paths start
	Swimlab string // see [run.Config]
	// Others are standalone definitions that the command also uses.
	Others []*define.Definition
	// Code is swimlab's source, so that another importer doesn't reuse a memo. Without it there are no memos.
	Code fs.FS
	// IsPrivate, unless it is nil, says which files a report must not quote. Their datasets get no [datasets.Reading].
	IsPrivate func(file string) bool
	// IsExpected, unless it is nil, says which missing files can't be private, so that their absence is a mistake.
	IsExpected func(file string) bool
}

// Attach returns a store that also has the workspace's datasets. It reads each file once, when it's first needed.
func Attach(ctx context.Context, store *datasets.Store, c Config) *datasets.Store {
	return store.WithSupplier(&supplier{Config: c, ctx: ctx, own: store, declared: sync.OnceValue(c.readDeclarations)})
}

// File is the file or directory that a dataset is read from.
type File struct {
	Path        string   // from the workspace, with slashes
	Inputs      []string // the files that are read, likewise; empty if Path is missing
	Definitions []*define.Definition
}

// Find returns the file behind a name in a store from [Attach], or nil if the name is that of another kind of dataset.
func Find(store *datasets.Store, name string) *File {
	if s, isAttached := store.Supplier().(*supplier); isAttached {
		return s.find(name)
	}
	return nil
}

// declarations are the definitions of a workspace that have the key datasets.
type declarations struct {
	byName map[string][]*define.Definition
	// invalid has the error of each one that can't be parsed, by the keys that its text appears to have.
	invalid map[string]error
}

var (
	datasetsKey = regexp.MustCompile(`datasets["']?\s*[:.]`)
	anyKey      = regexp.MustCompile(`(\w+)["']?\s*[:.]`)
)

// readDeclarations parses only the definitions that may have the key, because parsing all takes longer than a cached run.
func (c Config) readDeclarations() declarations {
	found := declarations{map[string][]*define.Definition{}, map[string]error{}}
	var definitions []*define.Definition
	for _, file := range define.Files(c.Dir) {
		text, _ := define.ReadText(c.Dir, file)       // The catalog reports an unreadable definition.
		text = bytes.ReplaceAll(text, []byte{0}, nil) // It may be in UTF-16.
		if !datasetsKey.Match(text) {
			continue
		}
		d, err := define.Read(c.Dir, file, c.Swimlab)
		if d != nil {
			definitions = append(definitions, d)
			continue
		}
		for _, key := range anyKey.FindAllSubmatch(text, -1) {
			found.invalid[string(key[1])] = err
		}
	}
	for _, d := range append(definitions, c.Others...) {
		for name := range d.Datasets {
			found.byName[name] = append(found.byName[name], d)
		}
	}
	return found
}

// supplier implements [datasets.Supplier].
type supplier struct {
	Config
	ctx      context.Context // of the command, because a store's methods take none
	own      *datasets.Store // the user's other datasets
	declared func() declarations
	imported run.Once[map[string][]byte]
}

func (s *supplier) Names() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s.declared().byName)), func(name string) bool { return s.find(name) == nil })
}

func (s *supplier) Supply(name string) (map[string][]byte, error) {
	return s.imported.Get(name, func() (map[string][]byte, error) {
		file := s.find(name)
		if file == nil {
			return nil, s.declared().invalid[name] // That definition may name a file, so no other copy can stand in.
		}
		first := file.Definitions[0]
		for _, d := range s.declared().byName[name] {
			if s.locate(name, d) != file.Path || !slices.Equal(splitWords(d.Datasets[name].Import), splitWords(first.Datasets[name].Import)) {
				return nil, d.Blame("datasets."+name, "from or import differs from %s:%d, but a name means one dataset throughout a workspace; "+
					"make them the same, or rename one of the datasets", first.File(), first.Line("datasets."+name))
			}
		}
		return s.load(name, file)
	})
}

func (s *supplier) find(name string) *File {
	var file File
	for _, d := range s.declared().byName[name] {
		if at := s.locate(name, d); at != "" && (file.Path == "" || file.Path == at) {
			file.Path, file.Definitions = at, append(file.Definitions, d)
		}
	}
	if file.Path == "" {
		return nil
	}
	file.Inputs = s.listInputs(file.Path)
	return &file
}

var (
	// elsewhere matches a phrase, a pattern, a URL, a DOI, an email address, or a path that starts with a host's name or the
	// home directory.
	elsewhere = regexp.MustCompile(`[ *:@]|^[~$]|^[^/]+\.[^/]*/`)
	// dataExtension matches the usual extensions of the files that the importer reads.
	dataExtension = regexp.MustCompile(`(?i)\.([ct]sv|txt|md|dat|log|prom|jsonl?|xlsx|npy|gml|graphml|zip|tar|t?gz|bz2|xz|zst)$`)
)

// locate returns the path in the workspace that a definition's `from` names, or "" if that is a note. The name of a missing file
// stays a path if its directory exists, or if the user's copy is of that file, so that no older copy takes its place.
func (s *supplier) locate(name string, d *define.Definition) string {
	from := strings.TrimSpace(d.Datasets[name].From)
	if within, err := filepath.Rel(s.Dir, from); err == nil {
		from = within
	}
	from = strings.ReplaceAll(from, `\`, "/")
	file := path.Clean(from)
	if !filepath.IsLocal(file) || slices.Contains([]string{".", "paper", "report", "experiments"}, file) {
		return ""
	}
	_, missing := os.Lstat(filepath.Join(s.Dir, file))
	set, notImported := s.own.Dataset(name)
	wasImported := set.Reading != nil && slices.ContainsFunc(set.Reading.Files, func(given string) bool { return path.Clean(given) == file })
	looksLikePath := !elsewhere.MatchString(file) && (s.hasDirectoryOf(file) || notImported != nil && dataExtension.MatchString(file))
	if missing == nil || wasImported || looksLikePath {
		return file
	}
	return ""
}

// hasDirectoryOf reports whether a file would be in one of the workspace's subdirectories.
func (c Config) hasDirectoryOf(file string) bool {
	info, err := os.Stat(filepath.Join(c.Dir, path.Dir(file)))
	return path.Dir(file) != "." && err == nil && info.IsDir()
}
