package publish

import (
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
)

// isCalled reports whether an argument is the document's name, or the name or path of its source or PDF.
func (d Document) isCalled(name string) bool {
	name = path.Clean(filepath.ToSlash(name))
	return slices.ContainsFunc([]string{d.File, d.PDF(), strings.TrimSuffix(d.PDF(), ".pdf")}, func(file string) bool {
		return strings.HasSuffix("/"+file, "/"+name)
	})
}

// FindDocument returns the document that an argument names, or nil. The name of an experiment or of a directory of
// experiments is never a document's. In a workspace, "paper" always means the workspace's own paper, whatever its file
// is called, and other names can also be those of swimlab's documents.
func FindDocument(l *lab.Lab, definitions []*define.Definition, name string) (*Document, error) {
	if _, err := lab.Match(definitions, name); err == nil {
		return nil, nil
	}
	isOther := func(d Document) bool { return !d.isCalled(name) }
	sources, included := readSources(l.Root)
	own := slices.DeleteFunc(slices.Clone(sources), func(d Document) bool { return included[d.File] })
	found, parts := slices.DeleteFunc(slices.Clone(own), isOther), slices.DeleteFunc(sources, isOther)
	switch {
	case len(found) > 0:
	case path.Clean(name) == "paper":
		found = own
	case len(parts) > 0:
		found = parts
	case l.Swimlab != "" && stemOf(name) != "paper":
		found = slices.DeleteFunc(FindDocuments(l.Swimlab), isOther)
	}
	if len(found) == 0 {
		return nil, nil
	}
	builtIn, err := l.BuiltIn()
	all := slices.Concat(definitions, builtIn)
	if err != nil || namesExperiments(all, name) {
		return nil, err
	}
	usesNothing := func(d Document) bool { return len(d.FindExperiments(all)) == 0 }
	if len(found) > 1 { // Notes and a publisher's sample files don't make a name ambiguous.
		if using := slices.DeleteFunc(slices.Clone(found), usesNothing); len(using) > 0 {
			found = using
		}
	}
	if len(found) > 1 && len(parts) == 1 { // as when two versions both include paper.tex
		found = parts
	}
	if len(found) > 1 {
		var files []string
		for _, d := range found {
			files = append(files, d.File)
		}
		return nil, fmt.Errorf("%q could mean several documents; use %s", name, strings.Join(files, " or "))
	}
	return &found[0], nil
}

// namesExperiments reports whether a name is that of an experiment or of a directory of experiments.
func namesExperiments(definitions []*define.Definition, name string) bool {
	return slices.ContainsFunc(definitions, func(d *define.Definition) bool {
		return d.ID == name || path.Dir(d.ID) == strings.TrimSuffix(name, "/")
	})
}

// NameDocuments returns an argument for each of the workspace's documents that uses one of the definitions.
func NameDocuments(l *lab.Lab, definitions []*define.Definition) (names []string) {
	documents := FindDocuments(l.Root)
	for _, d := range documents {
		isAmbiguous := slices.ContainsFunc(documents, func(other Document) bool { return other.File != d.File && other.Name() == d.Name() })
		switch {
		case len(d.FindExperiments(definitions)) == 0:
		case isAmbiguous || namesExperiments(definitions, d.Name()):
			names = append(names, d.File)
		default:
			names = append(names, d.Name())
		}
	}
	return names
}

// Choose is [lab.Lab.Choose] with the names of documents, each of which selects the experiments that it uses.
func Choose(l *lab.Lab, definitions []*define.Definition, names []string) (chosen []*define.Definition, err error) {
	var others []string
	var used []*define.Definition
	for _, name := range names {
		document, err := FindDocument(l, definitions, name)
		if err != nil {
			return nil, err
		}
		if document == nil {
			others = append(others, name)
			continue
		}
		more, err := document.Choose(l, definitions)
		if err != nil {
			return nil, err
		}
		used = append(used, more...)
	}
	if used == nil || others != nil {
		if chosen, err = l.Choose(definitions, others); err != nil {
			return nil, suggestDocument(l, definitions, others, err)
		}
	}
	for _, d := range used {
		if !hasAddressOf(chosen, d) {
			chosen = append(chosen, d)
		}
	}
	return chosen, nil
}

// suggestDocument replaces the error about an unknown experiment if the only name is nearly that of a document.
func suggestDocument(l *lab.Lab, definitions []*define.Definition, names []string, unknown error) error {
	if len(names) != 1 || !strings.HasPrefix(unknown.Error(), "unknown experiment") {
		return unknown
	}
	if suggestion := define.DidYouMean(names[0], NameDocuments(l, definitions)); suggestion != "" {
		return fmt.Errorf("unknown experiment or document %q%s; run `repro list` to see their names", names[0], suggestion)
	}
	return unknown
}

// Choose returns the workspace's and the built-in experiments that the document uses, each followed by its controls.
// It's an error if there are none.
func (d Document) Choose(l *lab.Lab, definitions []*define.Definition) ([]*define.Definition, error) {
	builtIn, err := l.BuiltIn()
	if err != nil {
		return nil, err
	}
	builtIn = slices.DeleteFunc(builtIn, func(b *define.Definition) bool { return hasAddressOf(definitions, b) })
	all := slices.Concat(definitions, builtIn)
	used := d.FindExperiments(all)
	if len(used) == 0 {
		return nil, fmt.Errorf("%s uses no figure, table or value of any experiment; name an experiment from `repro list` instead", d.File)
	}
	return slices.DeleteFunc(all, func(e *define.Definition) bool {
		return !slices.Contains(used, e) && !slices.Contains(used, e.ControlOf())
	}), nil
}
