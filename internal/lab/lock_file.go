package lab

import (
	"bytes"
	"errors"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/swimlab/swimlab/internal/lab/define"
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

// lockOfClaims is the part of the lock that has the claims of some definitions and of their controls.
// It leaves the lists of cells unread, which are most of the file.
func (l *Lab) lockOfClaims(definitions []*define.Definition) (*Lock, error) {
	text, err := l.lockText()
	if lock, err := lockOf(onlyClaims(text, definitions), err); err == nil {
		return lock, nil
	}
	return l.Lock() // its message has the right line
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

// experimentStart finds the id in an entry's first line. For a control it is that of its experiment.
var experimentStart = regexp.MustCompile(`^  - \{?id: ([\w.-]+/[\w.-]+)`)

// onlyClaims leaves out the other experiments, and the lists of cells, artifacts and values, where
// these stand as [Lock.Text] writes them.
func onlyClaims(text []byte, of []*define.Definition) (rest []byte) {
	otherExperiment, otherList := false, false
	for line := range bytes.Lines(text) {
		if bytes.HasPrefix(line, []byte("  - ")) {
			id := experimentStart.FindSubmatch(line)
			otherExperiment = id != nil && !slices.ContainsFunc(of, func(d *define.Definition) bool { return strings.HasPrefix(d.ID, string(id[1])) })
		}
		if !bytes.HasPrefix(line, []byte("      ")) {
			otherList = slices.Contains([]string{"    cells:\n", "    artifacts:\n", "    values:\n"}, string(line))
		}
		if !otherExperiment && !otherList {
			rest = append(rest, line...)
		}
	}
	return rest
}
