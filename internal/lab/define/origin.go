package define

import (
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strings"
)

// origin is where a definition was read.
type origin struct {
	root  string
	loose bool
}

// Root is the folder that [Definition.File] starts from; empty for a text that has no file.
func (o origin) Root() string { return o.root }

// Loose says that the definition is a file by itself, in no workspace.
func (o origin) Loose() bool { return o.loose }

// ReadLoose is [Read] for a file that stands anywhere. Its id is file/NAME whatever it says
// itself, so that an edited copy never passes for its original.
func ReadLoose(root, file string) (*Definition, error) {
	d, err := read(root, file)
	if d != nil {
		d.ID, d.loose = "file/"+strings.TrimSuffix(path.Base(file), path.Ext(file)), true
	}
	return d, err
}

func read(root, file string) (*Definition, error) {
	text, err := readText(root, file)
	if err != nil {
		return nil, err
	}
	d, err := Parse(file, text)
	if d != nil {
		d.root = root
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
