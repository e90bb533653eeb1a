package lab

import (
	"bytes"
	"errors"
	"io/fs"
	"path/filepath"
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"

	"github.com/swimlab/swimlab/internal/lab/run"
)

// ReadLock reads the repository's lock; without one it is empty.
func ReadLock(root string) (*Lock, error) { return lockOf(readLockText(root)) }

func readLockText(root string) ([]byte, error) {
	return run.ReadText(filepath.Join(root, filepath.FromSlash(LockFile)))
}

func lockOf(text []byte, unreadable error) (*Lock, error) {
	switch {
	case errors.Is(unreadable, fs.ErrNotExist):
		return &Lock{Format: lockFormat}, nil
	case unreadable != nil:
		return nil, unreadable
	}
	return ParseLock(LockFile, text)
}

// openLock has the lock read when it is first asked for.
func (l *Lab) openLock() {
	root := l.Root
	text := sync.OnceValues(func() ([]byte, error) { return readLockText(root) })
	l.lockText, l.Lock = text, sync.OnceValues(func() (*Lock, error) { return lockOf(text()) })
}

// RereadLock takes in what has been written to the lock since it was read, and says whether
// anything was.
func (l *Lab) RereadLock() bool {
	before, _ := l.lockText()
	if now, _ := readLockText(l.Root); bytes.Equal(before, now) {
		return false
	}
	l.openLock()
	return true
}

// decodeLock reads the lists of cells itself where they stand as [Lock.Text] writes them. They are most
// of the file, and YAML's decoder takes a hundred megabytes for those of swimlab's own lock.
func decodeLock(text []byte) (*Lock, error) {
	if rest, cells, ok := cutCells(text); ok {
		lock, err := decodeYAML(rest)
		if err == nil && len(lock.Experiments) == len(cells) {
			for i := range cells {
				lock.Experiments[i].Cells = append(lock.Experiments[i].Cells, cells[i]...)
			}
			return lock, nil
		}
	}
	return decodeYAML(text) // its messages have the right line
}

func decodeYAML(text []byte) (*Lock, error) {
	lock := &Lock{}
	dec := yaml.NewDecoder(bytes.NewReader(text))
	dec.KnownFields(true)
	return lock, dec.Decode(lock)
}

// cutCells takes the items out of each experiment's list of cells. It is not ok if an item is written in another way.
func cutCells(text []byte) (rest []byte, cells [][]LockedCell, ok bool) {
	inList := false
	for lines := string(text); lines != ""; {
		if inList && strings.HasPrefix(lines, "      ") {
			var c LockedCell
			if c, lines, ok = cutCell(lines); !ok {
				return nil, nil, false
			}
			cells[len(cells)-1] = append(cells[len(cells)-1], c)
			continue
		}
		var line string
		line, lines, _ = strings.Cut(lines, "\n")
		if strings.HasPrefix(line, "  - ") {
			cells = append(cells, nil)
		}
		inList = line == "    cells:" && len(cells) > 0
		rest = append(append(rest, line...), '\n')
	}
	return rest, cells, true
}

// cutCell reads the three lines of a cell.
func cutCell(lines string) (c LockedCell, rest string, ok bool) {
	var values [3]string
	for i, prefix := range []string{"      - cell: ", "        key: ", "        code: "} {
		var line string
		line, lines, _ = strings.Cut(lines, "\n")
		value, found := strings.CutPrefix(line, prefix)
		if !found {
			return c, "", false
		}
		if values[i], ok = decodeScalar(value); !ok {
			return c, "", false
		}
	}
	return LockedCell{values[0], run.Key(values[1]), values[2]}, lines, true
}

// decodeScalar asks YAML's decoder only about text that may not stand for itself.
func decodeScalar(text string) (string, bool) {
	if text != "" && !strings.ContainsAny(text, "\"'#:\t") && !strings.ContainsAny(text[:1], " -?,[]{}&*!|>%@`~") &&
		!strings.HasSuffix(text, " ") && !strings.EqualFold(text, "null") {
		return text, true
	}
	var value string
	err := yaml.Unmarshal([]byte(text), &value)
	return value, err == nil
}
