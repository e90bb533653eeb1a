package define

import (
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// origin is where a definition was read.
type origin struct {
	root  string
	loose bool
	base  *Definition
	roots []string // where its base was looked for

	ownText []byte // the file's text, before it inherits anything
	written any    // the same decoded, for an extension
}

// search holds the state for resolving a chain of `extends` keys.
type search struct {
	roots  []string // the directories whose experiments/ are searched, in order
	chain  []string // the files read so far, to detect a cycle
	pinned string   // an address such as swim2002/fig3a@1, to use where `extends` gives no version
	bases  Lineage  // if it isn't empty, the definitions that are extended, in place of a search
}

// Root returns the directory that [Definition.File] is relative to. It is empty if the definition wasn't read from a file.
func (o origin) Root() string { return o.root }

// Loose reports whether the definition is a standalone file, read by [ReadLoose], rather than part of a workspace.
func (o origin) Loose() bool { return o.loose }

// Argument returns what selects the definition in a command: a standalone file's path, or else [Definition.Address].
func (d *Definition) Argument() string {
	if d.loose {
		return filepath.Join(d.root, d.File())
	}
	return d.Address()
}

// Base is the definition that this one extends; nil without one.
func (o origin) Base() *Definition { return o.base }

// AuthorOf is the definition in whose file a top-level key is written: this one, or one that it extends.
func (d *Definition) AuthorOf(key string) *Definition {
	if slices.Contains(d.doc.inherited, key) {
		return d.base.AuthorOf(key)
	}
	return d
}

// HeirOfForeign follows the chain of `extends` keys, and returns the first definition whose base has a different root, or
// nil. In a user's workspace, that is the definition that directly extends a built-in experiment.
func (d *Definition) HeirOfForeign() *Definition {
	switch {
	case d.base == nil:
		return nil
	case d.base.root != d.root:
		return d
	}
	return d.base.HeirOfForeign()
}

// WithBase reads the definition again with a version of its base, such as swim2002/fig3a@1.
func (d *Definition) WithBase(address string) (*Definition, error) {
	return read(d.root, d.File(), search{roots: d.roots, pinned: address})
}

// ReadLoose is [Read] for a standalone file in any directory. Its ID is always file/NAME, so that an edited copy can't be
// mistaken for the original. roots are searched for the definition that it extends.
func ReadLoose(dir, file string, roots ...string) (*Definition, error) {
	d, err := read(dir, file, search{roots: roots})
	if d != nil {
		d.ID, d.loose = "file/"+strings.TrimSuffix(path.Base(file), path.Ext(file)), true
	}
	return d, err
}

// ParseQuestion parses an experiment definition that is held in memory.
// Unlike [Parse], it resolves an `extends` key by searching the directories
// in roots. Errors give "question" as the file name.
func ParseQuestion(text []byte, roots ...string) (*Definition, error) {
	return parse("question", text, search{roots: roots})
}

// read loads the experiment definition at root/file, merged with any
// definitions that it extends.
func read(root, file string, s search) (*Definition, error) {
	text, err := readText(root, file)
	if err != nil {
		return nil, err
	}
	s.chain = append(s.chain, filepath.Join(root, file))
	d, err := parse(file, text, s)
	if d != nil {
		d.root, d.roots = root, s.roots
		d.keepFiledVersion()
	}
	return d, err
}

// parse builds an experiment definition from YAML text, merged with the
// definition that it extends. If that fails, but would work with an older
// version of the base, the error suggests that version.
func parse(file string, text []byte, s search) (*Definition, error) {
	doc, err := parseDocument(file, text)
	if err != nil {
		return nil, err
	}
	s.roots = slices.DeleteFunc(slices.Clone(s.roots), func(root string) bool { return root == "" })
	var written any
	if valueAt(doc.root, "extends") != nil {
		_ = doc.root.Decode(&written) // definitionOf reports what is wrong, with its line
	}
	var d *Definition
	base, err := doc.inherit(s)
	if err == nil {
		d, err = definitionOf(doc, base)
	}
	if d != nil {
		d.ownText, d.written = text, written
	}
	if err != nil && s.pinned == "" {
		err = doc.suggestOlderBase(err, base, func(address string) bool {
			s.pinned = address
			_, err := parse(file, text, s)
			return err == nil
		})
	}
	return d, err
}

// ReadText returns the text of one of the [Files] without parsing it.
func ReadText(root, file string) ([]byte, error) { return readText(root, file) }

// readText reads a definition's file. It rejects pipes, devices, and files
// over 1 MB.
func readText(root, file string) ([]byte, error) {
	const largestFile = 1 << 20
	path := filepath.Join(root, filepath.FromSlash(file))
	// A pipe or a device may never end.
	if about, err := os.Stat(path); err == nil && !about.IsDir() && (!about.Mode().IsRegular() || about.Size() > largestFile) {
		return nil, &FileError{File: file, Err: fmt.Errorf("the file is too large or is not a regular file (the limit for a definition is %d kB)", largestFile>>10)}
	}
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, &FileError{File: file, Err: errors.Unwrap(err)}
	}
	return text, nil
}
