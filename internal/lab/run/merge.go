package run

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
)

// Merged counts the trials that [Store.Merge] found.
type Merged struct {
	New, Known int
	Torn       int // lines that a killed process or a bad disk left; their trials will run again
}

// ofCell is the name of a file with the trials of a cell.
var ofCell = regexp.MustCompile(`^[0-9a-f]{16,}\.jsonl$`)

// Merge takes over the trials that other stores hold, such as those of other machines. Two
// results of one trial that differ are an error, because one of them is wrong: then
// nothing of that file is taken.
func (s *Store) Merge(ctx context.Context, dirs ...string) (Merged, error) {
	var all Merged
	for _, dir := range dirs {
		found := 0
		err := walkCellFiles(dir, nil, func(path string) error {
			found++
			return s.alone(ctx, func() error { return s.mergeFile(path, &all) })
		})
		if err == nil && found == 0 {
			err = fmt.Errorf("%s: contains no results; give the directory that `repro run --results` wrote", dir)
		}
		if err != nil {
			return all, err
		}
	}
	return all, nil
}

// walkCellFiles visits the files of trials at and below path, and follows links. above holds the enclosing directories.
func walkCellFiles(path string, above []fs.FileInfo, visit func(path string) error) error {
	info, err := os.Stat(path)
	switch {
	case ofCell.MatchString(filepath.Base(path)): // If this is a broken link, visit reports the missing trials.
		return visit(path)
	case errors.Is(err, fs.ErrNotExist) && above != nil: // An editor's lock file is a broken link.
		return nil
	case err != nil:
		return err
	case !info.IsDir(), slices.ContainsFunc(above, func(other fs.FileInfo) bool { return os.SameFile(info, other) }):
		return nil
	}
	entries, err := os.ReadDir(path)
	for _, entry := range entries {
		if err := walkCellFiles(filepath.Join(path, entry.Name()), append(above, info), visit); err != nil {
			return err
		}
	}
	return err
}

func (s *Store) mergeFile(path string, all *Merged) error {
	theirs, err := readCellFile(path)
	if err != nil {
		return err
	}
	all.Torn += theirs.torn
	name := filepath.Base(path)
	own := filepath.Join(s.dir, name[:2], name)
	ours, err := readCellFile(own)
	if errors.Is(err, fs.ErrNotExist) {
		ours, err = cellFile{header: theirs.header, lines: map[int][]byte{}}, nil
	}
	if err != nil {
		return err
	}
	if !bytes.Equal(ours.header, theirs.header) {
		return fmt.Errorf("%s: its parameters differ from those in %s, so one file was edited or damaged; delete that file to rerun its trials", path, own)
	}
	added := 0
	for number, line := range theirs.lines {
		before, known := ours.lines[number]
		if known && !bytes.Equal(before, line) {
			return fmt.Errorf("%s: the result for seed %d differs from the one in %s; delete the incorrect file to rerun its trials", path, number, own)
		}
		if !known {
			ours.lines[number] = line
			added++
		}
	}
	all.New += added
	all.Known += len(theirs.lines) - added
	if added == 0 {
		return nil
	}
	return WriteFile(own, ours.bytes())
}
