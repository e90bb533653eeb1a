package run

import (
	"bufio"
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// farthest is how many keys may differ between a cell and results that say anything of it.
const farthest = 3

// Kept is what cells a store has results of: the parameters of each by their dotted paths.
type Kept []map[string]any

// Kept reads the first line of each file.
func (s *Store) Kept() Kept {
	files, _ := fs.Glob(os.DirFS(s.dir), "*/[^.]*.jsonl") // the pattern is a good one
	all := make(Kept, len(files))
	for i, name := range files {
		all[i] = leaves(firstLine(filepath.Join(s.dir, name)))
	}
	return all
}

// Nearest says what the results that differ the least from a cell have instead:
// "run.duration=1m instead of 2m". Nothing differs if only the code does. It is false if no
// results are near.
func (k Kept) Nearest(c Cell) (instead string, found bool) {
	text, err := c.parameters()
	if err != nil {
		return "", false
	}
	wanted, least := leaves(text), farthest+1
	for _, had := range k {
		if had["world"] != wanted["world"] || had["system.protocol"] != wanted["system.protocol"] {
			continue
		}
		different := differences(had, wanted)
		words := strings.Join(different, ", ")
		if len(different) < least || len(different) == least && words < instead { // whatever the files' order
			least, instead = len(different), words
		}
	}
	return instead, least <= farthest
}

// firstLine is what a file of results says of its cell, nil if it cannot be read.
func firstLine(name string) []byte {
	f, err := os.Open(name)
	if err != nil {
		return nil // it was replaced or removed meanwhile
	}
	defer f.Close()
	line, _ := bufio.NewReader(f).ReadBytes('\n')
	return bytes.TrimPrefix(line, []byte("# "))
}

// differences says key by key what results had instead of what is wanted.
func differences(had, wanted map[string]any) []string {
	var different []string
	for _, key := range changes(had, wanted) {
		before, was := had[key]
		now, is := wanted[key]
		dataset, ofDataset := strings.CutPrefix(key, "datasets.")
		switch {
		case ofDataset && was != is: // another dataset is another network.dataset, too
		case ofDataset:
			different = append(different, "a different version of the dataset "+dataset)
		case strings.HasPrefix(key, "measure."):
			different = append(different, "different metrics")
		case !was:
			different = append(different, fmt.Sprintf("%s unset instead of %v", key, now))
		case !is:
			different = append(different, fmt.Sprintf("%s=%v instead of unset", key, before))
		default:
			different = append(different, fmt.Sprintf("%s=%v instead of %v", key, before, now))
		}
	}
	return slices.Compact(different) // several measures are one difference
}
