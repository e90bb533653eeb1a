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

// IsCalled reports whether an argument is the document's name, or the name or path of its source or PDF.
func (d Document) IsCalled(name string) bool {
	name = path.Clean(filepath.ToSlash(name))
	return slices.ContainsFunc([]string{d.File, d.PDF(), strings.TrimSuffix(d.PDF(), ".pdf")}, func(file string) bool {
		return strings.HasSuffix("/"+file, "/"+name)
	})
}

// FindDocument returns the document that an argument names, or nil. The name of an experiment or of a directory of
// experiments is never a document's. In a workspace, "paper" always means the workspace's own paper, whatever its file
// is called, and other names can also be those of swimlab's documents.
func FindDocument(l *lab.Lab, definitions []*define.Definition, name string) (*Document, error) {
	if _, err := lab.Match(definitions, name); err == nil || namesExperiments(listIDs(l, definitions), name) {
		return nil, nil
	}
	isOther := func(d Document) bool { return !d.IsCalled(name) }
	own := FindDocuments(l.Root)
	found := slices.DeleteFunc(slices.Clone(own), isOther)
	if len(found) == 0 && path.Clean(name) == "paper" {
		found = listMain(own)
	}
	switch {
	case len(found) > 0 && l.Swimlab != "":
		return merge(found), nil
	case l.Swimlab != "" && stemOf(name) != "paper" && !strings.Contains(strings.TrimPrefix(path.Clean(name), "paper/"), "/"):
		found = slices.DeleteFunc(FindDocuments(l.Swimlab), isOther)
	case len(found) > 1: // Notes and a publisher's sample files don't make a name ambiguous.
		if using := listUsing(found, definitions); len(using) > 0 {
			found = using
		}
	}
	switch len(found) {
	case 0:
		return nil, nil
	case 1:
		return &found[0], nil
	}
	var files []string
	for _, d := range found {
		files = append(files, d.File)
	}
	return nil, fmt.Errorf("%q could mean several documents; use %s", name, strings.Join(files, " or "))
}

// merge makes one document of several in a workspace. They select nearly the same experiments, so a name that fits more
// than one needn't be an error.
func merge(documents []Document) *Document {
	all := documents[0]
	for _, d := range documents[1:] {
		all.File, all.parts = "paper/", slices.Concat(all.parts, d.parts)
	}
	return &all
}

// listMain leaves out the documents that are only parts of others.
func listMain(documents []Document) []Document {
	return slices.DeleteFunc(slices.Clone(documents), func(d Document) bool {
		return slices.ContainsFunc(documents, func(other Document) bool { return other.includes(d) && !d.includes(other) })
	})
}

// listUsing leaves out the documents that use none of the definitions.
func listUsing(documents []Document, definitions []*define.Definition) []Document {
	return slices.DeleteFunc(slices.Clone(documents), func(d Document) bool { return len(d.FindExperiments(definitions)) == 0 })
}

// listIDs returns the names of the definitions and, in a workspace, of the built-in experiments, which it doesn't read.
func listIDs(l *lab.Lab, definitions []*define.Definition) (ids []string) {
	for _, d := range definitions {
		ids = append(ids, d.ID)
	}
	if l.Swimlab != "" {
		for _, file := range slices.DeleteFunc(define.Files(l.Swimlab), define.IsSuperseded) {
			ids = append(ids, strings.TrimSuffix(strings.TrimPrefix(file, "experiments/"), ".yaml"))
		}
	}
	return ids
}

// namesExperiments reports whether a name is that of an experiment or of a directory of experiments.
func namesExperiments(ids []string, name string) bool {
	return slices.ContainsFunc(ids, func(id string) bool { return id == name || path.Dir(id) == strings.TrimSuffix(name, "/") })
}

// NameDocuments returns an argument for each document that selects only the experiments that it uses. A workspace has no
// such documents, because each of them selects all of its experiments.
func NameDocuments(l *lab.Lab, definitions []*define.Definition) []string {
	if l.Swimlab != "" {
		return nil
	}
	return nameEach(listUsing(listMain(FindDocuments(l.Root)), definitions), listIDs(l, definitions))
}

// nameEach returns the shortest argument that selects each of the documents.
func nameEach(documents []Document, ids []string) (names []string) {
	for _, d := range documents {
		isAmbiguous := slices.ContainsFunc(documents, func(other Document) bool { return other.File != d.File && other.Name() == d.Name() })
		if isAmbiguous || namesExperiments(ids, d.Name()) {
			names = append(names, d.File)
		} else {
			names = append(names, d.Name())
		}
	}
	return names
}

// Choose is [lab.Lab.Choose] with the names of documents, each of which selects what [Document.Choose] returns.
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
	if suggestion := define.DidYouMean(names[0], nameEach(FindDocuments(l.Root), listIDs(l, definitions))); suggestion != "" {
		return fmt.Errorf("unknown experiment or document %q%s; run `repro list` to see their names", names[0], suggestion)
	}
	return unknown
}

// Choose returns the experiments that the document uses, each followed by its controls. It's an error if there are none.
//
// For a workspace's own document, these are all of the workspace's experiments, and the built-in ones that it uses. An
// author's macros can build any name, so leaving out an experiment that the text doesn't seem to use could leave one of
// the paper's numbers out of date.
func (d Document) Choose(l *lab.Lab, definitions []*define.Definition) ([]*define.Definition, error) {
	all := lab.Current(definitions)
	if d.mayUseBuiltIn(l, definitions) {
		builtIn, err := l.BuiltIn()
		if err != nil {
			return nil, err
		}
		all = append(all, slices.DeleteFunc(lab.Current(builtIn), func(b *define.Definition) bool { return hasAddressOf(definitions, b) })...)
	}
	used := d.FindExperiments(all)
	if l.Swimlab != "" && d.IsIn(l.Root) {
		used = append(used, lab.Current(definitions)...)
	}
	if len(used) == 0 {
		return nil, fmt.Errorf("%s cites no experiment; name an experiment from `repro list` instead", d.File)
	}
	return slices.DeleteFunc(all, func(e *define.Definition) bool {
		return !slices.Contains(used, e) && !slices.Contains(used, e.ControlOf())
	}), nil
}

// mayUseBuiltIn tells from their names alone whether the built-in definitions, which are slow to read, are needed.
func (d Document) mayUseBuiltIn(l *lab.Lab, definitions []*define.Definition) bool {
	isQuoted := func(id string) bool {
		return slices.ContainsFunc(definitions, func(own *define.Definition) bool {
			return slices.ContainsFunc(own.Quotations(), func(q define.Quotation) bool { return strings.HasPrefix(q.Claim, id+".") })
		})
	}
	return slices.ContainsFunc(listIDs(l, nil), func(id string) bool {
		return d.Mentions(path.Dir(id)+"/") || d.Mentions(path.Dir(id)+"-") || isQuoted(id)
	})
}
