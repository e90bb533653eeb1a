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
}

// Root is the folder that [Definition.File] starts from; empty for a text that has no file.
func (o origin) Root() string { return o.root }

// Loose says that the definition is a file by itself, in no workspace.
func (o origin) Loose() bool { return o.loose }

// Base is the definition that this one extends; nil without one.
func (o origin) Base() *Definition { return o.base }

// ReadLoose is [Read] for a file that stands anywhere. Its id is file/NAME whatever it says
// itself, so that an edited copy never passes for its original. One that it extends is looked
// for below roots.
func ReadLoose(dir, file string, roots ...string) (*Definition, error) {
	d, err := read(dir, file, roots, nil)
	if d != nil {
		d.ID, d.loose = "file/"+strings.TrimSuffix(path.Base(file), path.Ext(file)), true
	}
	return d, err
}

// aQuestion has what a definition may leave out if it is run once and not published.
const aQuestion = `{version: 1, source: {paper: notebook}, question: See the title., method: As defined., worlds: [simulation], trials: {smoke: 1, full: 1}}`

// ParseQuestion is [Parse] for such a text. It may extend a definition below roots.
func ParseQuestion(text []byte, roots ...string) (*Definition, error) {
	const name = "question"
	doc, err := parseDocument(name, text)
	if err != nil {
		return nil, err
	}
	if place(doc.root, "extends") >= 0 {
		return parse(name, text, roots, nil)
	}
	defaults, err := parseDocument(name, []byte(aQuestion))
	if err != nil {
		return nil, err
	}
	doc.root = merge(defaults.root, doc.root)
	return definitionOf(doc)
}

func read(root, file string, roots, chain []string) (*Definition, error) {
	text, err := readText(root, file)
	if err != nil {
		return nil, err
	}
	d, err := parse(file, text, roots, append(chain, filepath.Join(root, file)))
	if d != nil {
		d.root = root
	}
	return d, err
}

func parse(file string, text []byte, roots, chain []string) (*Definition, error) {
	doc, err := parseDocument(file, text)
	if err != nil {
		return nil, err
	}
	base, err := doc.inherit(slices.DeleteFunc(slices.Clone(roots), func(root string) bool { return root == "" }), chain)
	if err != nil {
		return nil, err
	}
	d, err := definitionOf(doc)
	if d != nil {
		d.base = base
	}
	return d, err
}

func readText(root, file string) ([]byte, error) {
	const largestFile = 1 << 20
	path := filepath.Join(root, filepath.FromSlash(file))
	// A pipe or a device may never end.
	if about, err := os.Stat(path); err == nil && !about.IsDir() && (!about.Mode().IsRegular() || about.Size() > largestFile) {
		return nil, &FileError{File: file, Err: fmt.Errorf("not a definition; want a file of at most %d kB", largestFile>>10)}
	}
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, &FileError{File: file, Err: errors.Unwrap(err)}
	}
	return text, nil
}
