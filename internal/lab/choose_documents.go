package lab

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/documents"
)

// FindDocument returns the document that an argument names, or nil. The name of an experiment or of a directory of
// experiments is never a document's. In a workspace, "paper" always means the workspace's own paper, whatever its file
// is called, and other names can also be those of swimlab's documents.
func (c Catalog) FindDocument(definitions []*define.Definition, name string) (*documents.Document, error) {
	if _, err := Match(definitions, name); err == nil || namesExperiments(c.ListIDs(definitions), name) {
		return nil, nil
	}
	isOther := func(d documents.Document) bool { return !d.IsCalled(name) }
	own := documents.Find(c.Root)
	found := slices.DeleteFunc(slices.Clone(own), isOther)
	if len(found) == 0 && path.Clean(name) == "paper" {
		found = documents.ListMain(own)
	}
	switch {
	case len(found) > 0 && c.Swimlab != "":
		return documents.Merge(found), nil
	case c.Swimlab != "" && strings.TrimSuffix(path.Base(name), path.Ext(name)) != "paper" && !strings.Contains(strings.TrimPrefix(path.Clean(name), "paper/"), "/"):
		found = slices.DeleteFunc(documents.Find(c.Swimlab), isOther)
	case len(found) > 1: // Notes and a publisher's sample files don't make a name ambiguous.
		if using := documents.ListUsing(found, definitions); len(using) > 0 {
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

// ListIDs returns the names of the definitions and, in a workspace, of the built-in experiments, which it doesn't read.
func (c Catalog) ListIDs(definitions []*define.Definition) (ids []string) {
	for _, d := range definitions {
		ids = append(ids, d.ID)
	}
	if c.Swimlab != "" {
		for _, file := range slices.DeleteFunc(define.Files(c.Swimlab), define.IsSuperseded) {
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
func (c Catalog) NameDocuments(definitions []*define.Definition) []string {
	if c.Swimlab != "" {
		return nil
	}
	return nameEach(documents.ListUsing(documents.ListMain(documents.Find(c.Root)), definitions), c.ListIDs(definitions))
}

// nameEach returns the shortest argument that selects each of the documents.
func nameEach(all []documents.Document, ids []string) (names []string) {
	for _, d := range all {
		isAmbiguous := slices.ContainsFunc(all, func(other documents.Document) bool { return other.File != d.File && other.Name() == d.Name() })
		if isAmbiguous || namesExperiments(ids, d.Name()) {
			names = append(names, d.File)
		} else {
			names = append(names, d.Name())
		}
	}
	return names
}

// Choose is [Catalog.ChooseExperiments] with the names of documents, each of which selects what [Catalog.ChooseFor] returns.
func (c Catalog) Choose(definitions []*define.Definition, names []string) (chosen []*define.Definition, err error) {
	var others []string
	var used []*define.Definition
	for _, name := range names {
		document, err := c.FindDocument(definitions, name)
		if err != nil {
			return nil, err
		}
		if document == nil {
			others = append(others, name)
			continue
		}
		more, err := c.ChooseFor(*document, definitions)
		if err != nil {
			return nil, err
		}
		used = append(used, more...)
	}
	if used == nil || others != nil {
		if chosen, err = c.ChooseExperiments(definitions, others); err != nil {
			return nil, c.suggestDocument(definitions, others, err)
		}
	}
	for _, d := range used {
		if !HasAddressOf(chosen, d) {
			chosen = append(chosen, d)
		}
	}
	return chosen, nil
}

// suggestDocument replaces the error about an unknown experiment if the only name is nearly that of a document.
func (c Catalog) suggestDocument(definitions []*define.Definition, names []string, unknown error) error {
	if len(names) != 1 || !errors.As(unknown, new(*define.UnknownExperiment)) {
		return unknown
	}
	if suggestion := define.DidYouMean(names[0], nameEach(documents.Find(c.Root), c.ListIDs(definitions))); suggestion != "" {
		return fmt.Errorf("unknown experiment or document %q%s; run `repro list` to see their names", names[0], suggestion)
	}
	return unknown
}

// ChooseFor returns the experiments that the document uses, each followed by its controls. It's an error if there are none.
//
// For a workspace's own document, these are all of the workspace's experiments, and the built-in ones that it uses. An
// author's macros can build any name, so leaving out an experiment that the text doesn't seem to use could leave one of
// the paper's numbers out of date.
func (c Catalog) ChooseFor(d documents.Document, definitions []*define.Definition) ([]*define.Definition, error) {
	all := Current(definitions)
	if c.mayUseBuiltIn(d, definitions) {
		builtIn, err := c.BuiltIn()
		if err != nil {
			return nil, err
		}
		all = append(all, slices.DeleteFunc(Current(builtIn), func(b *define.Definition) bool { return HasAddressOf(definitions, b) })...)
	}
	used := d.FindExperiments(all)
	if c.Swimlab != "" && d.IsIn(c.Root) {
		used = append(used, Current(definitions)...)
	}
	if len(used) == 0 {
		return nil, fmt.Errorf("%s cites no experiment; name an experiment from `repro list` instead", d.File)
	}
	return slices.DeleteFunc(all, func(e *define.Definition) bool {
		return !slices.Contains(used, e) && !slices.Contains(used, e.ControlOf())
	}), nil
}

// mayUseBuiltIn tells from their names alone whether the built-in definitions, which are slow to read, are needed.
func (c Catalog) mayUseBuiltIn(d documents.Document, definitions []*define.Definition) bool {
	isQuoted := func(id string) bool {
		return slices.ContainsFunc(definitions, func(own *define.Definition) bool {
			return slices.ContainsFunc(own.Quotations(), func(q define.Quotation) bool { return strings.HasPrefix(q.Claim, id+".") })
		})
	}
	return slices.ContainsFunc(c.ListIDs(nil), func(id string) bool {
		return d.Mentions(path.Dir(id)+"/") || d.Mentions(path.Dir(id)+"-") || isQuoted(id)
	})
}

// WarnOfCitedBuiltIn is [documents.WarnOfCitedBuiltIn] for the built-in experiments that the workspace doesn't redefine.
func (c Catalog) WarnOfCitedBuiltIn(definitions []*define.Definition) []string {
	builtIn := slices.DeleteFunc(c.ListIDs(nil), func(id string) bool {
		return slices.ContainsFunc(definitions, func(d *define.Definition) bool { return d.ID == id && c.Owns(d) })
	})
	return documents.WarnOfCitedBuiltIn(c.Root, definitions, builtIn)
}
