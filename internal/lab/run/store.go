package run

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/swimlab/swimlab/internal/lab/memo"
	"github.com/swimlab/swimlab/internal/text/atomicfile"
	"github.com/swimlab/swimlab/internal/trial"
)

// Store keeps finished trials on disk: one file a cell, one line a trial.
//
//	.repro/results/3f/3f09….jsonl
//	  # {"world":"simulation","system":{…},…,"seed":0}
//	  b1946ac92492d234 {"trial":1,"samples":{…}}
//	  591785b794601e21 {"trial":2,"samples":{…}}
//
// A trial is appended in one write when it finishes, so that a killed run
// loses no finished trial. Several processes may share a store: whoever writes
// holds the lock of the file .lock in it. Each line
// begins with a checksum of the cell's key and the rest; a line that is torn, altered or
// another cell's does not count and its trial runs again. When a cell is complete its file is replaced
// by one with the lines in the order of trials, which makes the bytes
// independent of how many workers there were.
//
// The first line says of which cell the trials are. A file that says another's, by whatever
// accident, proves nothing: its trials run again.
type Store struct {
	// Waits is told of a lock that another process has held for a second; it may be nil. See [Locked].
	Waits func(lock string)

	dir string
	mu  sync.Mutex // a file's lock is the process's, whichever goroutine asks

	sums sync.Map // a summedFile for each path

	staged map[string]string // private paths by file name; see [Runner.StageProgramResults]
}

// OpenStore names the folder of a store; it is made when the first trial ends.
func OpenStore(dir string) *Store { return &Store{dir: dir} }

// record is one line.
type record struct {
	Trial int `json:"trial"`
	trial.Observations
}

// The endings of the store's files.
const (
	cellSuffix = ".jsonl"
	caseSuffix = ".case.json"
)

// named is where the store keeps the file with a name.
func (s *Store) named(name string) string {
	if path, isStaged := s.staged[name]; isStaged {
		return path
	}
	return s.sharedPath(name)
}

func (s *Store) sharedPath(name string) string { return filepath.Join(s.dir, name[:2], name) }

func (s *Store) path(key Key) string { return s.named(string(key) + cellSuffix) }

// has says whether a trial of a cell was ever finished.
func (s *Store) has(key Key) bool {
	_, err := os.Stat(s.path(key))
	return err == nil
}

const checksumLength = 16

func checksum(parts ...[]byte) []byte {
	h := sha256.New()
	for _, part := range parts {
		h.Write(part)
	}
	return hex.AppendEncode(nil, h.Sum(nil)[:checksumLength/2])
}

// Load reads the finished trials of a cell, by number. A cell that never ran
// has none.
func (s *Store) Load(c Cell) (map[int]trial.Observations, error) {
	f, err := s.file(c)
	if err != nil {
		return nil, err
	}
	return decodeTrials(s.path(c.Key), f.lines)
}

// decodeTrials reads what the whole lines of a file hold, by the trial's number.
func decodeTrials(file string, lines map[int][]byte) (map[int]trial.Observations, error) {
	trials := make(map[int]trial.Observations, len(lines))
	for number, line := range lines {
		var r record
		if err := json.Unmarshal(line[checksumLength+1:], &r); err != nil {
			return nil, fmt.Errorf("%s: trial %d: %w", file, number, err)
		}
		trials[number] = r.Observations
	}
	return trials, nil
}

// Finished lists the numbers of the finished trials of a cell without reading
// what they observed, and says whether the file is as [Store.Settle] leaves it.
func (s *Store) Finished(c Cell) (finished map[int]bool, settled bool, err error) {
	f, err := s.file(c)
	if err != nil {
		return nil, false, err
	}
	finished = make(map[int]bool, len(f.lines))
	for number := range f.lines {
		finished[number] = true
	}
	return finished, f.settled, nil
}

// file reads a cell's file. One that says another cell's parameters counts as empty.
func (s *Store) file(c Cell) (cellFile, error) {
	own, err := header(c)
	if err != nil {
		return cellFile{}, err
	}
	f, err := readCellFile(s.path(c.Key))
	if errors.Is(err, fs.ErrNotExist) {
		return cellFile{header: own, settled: true}, nil
	}
	if err == nil && !bytes.Equal(f.header, own) {
		f = cellFile{header: own}
	}
	return f, err
}

// Append adds a finished trial.
func (s *Store) Append(ctx context.Context, c Cell, number int, seen trial.Observations) error {
	payload, err := json.Marshal(record{number, seen})
	if err != nil {
		return err
	}
	line := append(append(checksum([]byte(c.Key), payload), ' '), payload...)
	path := s.path(c.Key)
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return err
	}
	defer s.sums.Delete(path)
	return s.alone(ctx, func() error {
		f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o666)
		if err != nil {
			return err
		}
		prefix, err := startOf(f, c)
		if err == nil {
			_, err = f.Write(slices.Concat(prefix, line, []byte("\n")))
		}
		return errors.Join(err, f.Close())
	})
}

// alone does what no other process may write during.
func (s *Store) alone(ctx context.Context, do func() error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return Locked(ctx, filepath.Join(s.dir, ".lock"), s.Waits, do)
}

// startOf returns what must stand before the next line: the header in a new
// file, a line break after a torn line.
func startOf(f *os.File, c Cell) ([]byte, error) {
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	if info.Size() == 0 {
		return header(c)
	}
	last := make([]byte, 1)
	if _, err := f.ReadAt(last, info.Size()-1); err != nil {
		return nil, err
	}
	if last[0] != '\n' {
		return []byte("\n"), nil
	}
	return nil, nil
}

// specOf reads the parameters of the results with a key; otherwise where there are none.
func (s *Store) specOf(key Key, otherwise trial.Spec) (spec trial.Spec) {
	if json.Unmarshal(firstLine(s.path(key)), &spec) != nil {
		return otherwise
	}
	return spec
}

// header says which cell's trials the file holds.
func header(c Cell) ([]byte, error) {
	canonical, err := c.parameters()
	if err != nil {
		return nil, err
	}
	return slices.Concat([]byte("# "), canonical, []byte("\n")), nil
}

// Settle rewrites a cell's file in the order of trials, without torn lines.
func (s *Store) Settle(ctx context.Context, c Cell) error {
	// A file in order is found so without the lock: what others append meanwhile is
	// theirs to settle.
	if f, err := s.file(c); err != nil || f.settled {
		return err
	}
	defer s.sums.Delete(s.path(c.Key))
	return s.alone(ctx, func() error {
		f, err := s.file(c)
		if err != nil || f.settled {
			return err
		}
		return WriteFile(s.path(c.Key), f.bytes())
	})
}

// ReadText reads a text file with the line ends that repro writes. Git and editors on Windows
// turn them into CRLF, which changes no content.
func ReadText(path string) ([]byte, error) {
	data, err := os.ReadFile(path)
	if bytes.IndexByte(data, '\r') >= 0 {
		data = bytes.ReplaceAll(data, []byte("\r\n"), []byte("\n"))
	}
	return data, err
}

// WriteFile replaces a file at once, and makes its folder: a reader sees the old bytes
// or the new ones, and a crash leaves one of the two.
func WriteFile(path string, data []byte) error {
	err := os.MkdirAll(filepath.Dir(path), 0o777)
	if err == nil {
		err = atomicfile.Write(path, data)
	}
	if err == nil {
		return nil
	}
	// The temporary file's name says nothing to who reads the message.
	if p, is := errors.AsType[*fs.PathError](err); is {
		err = p.Err
	}
	if l, is := errors.AsType[*os.LinkError](err); is {
		err = l.Err
	}
	return fmt.Errorf("cannot write %s: %w; check that the directory is writable and has free space", path, err)
}

// summedFile is a [memo.FileSum], with the length and the modification time that the file had before it was read.
type summedFile struct {
	size, modified int64
	sum            string
}

// sum is the [memo.FileSum] of one of the store's files. One call of repro reads a file again only after
// it has written to the file, or if another process has changed the file's length or time.
func (s *Store) sum(path string) string {
	info, err := os.Stat(path)
	if err != nil {
		return ""
	}
	now := summedFile{size: info.Size(), modified: info.ModTime().UnixNano()}
	value, _ := s.sums.Load(path)
	if before, known := value.(summedFile); known && before.size == now.size && before.modified == now.modified {
		return before.sum
	}
	now.sum = memo.FileSum(path)
	s.sums.Store(path, now)
	return now.sum
}
