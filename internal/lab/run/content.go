package run

import (
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"sync"
)

// The CRC guards against damage and edits, not against forgery. It is many times as fast as SHA-256,
// which matters because every run reads all results and the whole report.
var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// ContentSum is the length and the checksum of data.
func ContentSum(data []byte) string {
	return fmt.Sprintf("%d:%08x", len(data), crc32.Checksum(data, castagnoli))
}

var readBuffers = sync.Pool{New: func() any { return new([64 << 10]byte) }}

// FileSum is the [ContentSum] of a file; empty if the file cannot be read.
func FileSum(name string) string {
	f, err := os.Open(name)
	if err != nil {
		return ""
	}
	defer f.Close()
	buffer := readBuffers.Get().(*[64 << 10]byte)
	defer readBuffers.Put(buffer)
	length, sum := 0, uint32(0)
	for err == nil {
		var n int
		n, err = f.Read(buffer[:])
		length, sum = length+n, crc32.Update(sum, castagnoli, buffer[:n])
	}
	if err != io.EOF {
		return ""
	}
	return fmt.Sprintf("%d:%08x", length, sum)
}

// summedFile is a [FileSum], with the length and the modification time that the file had before it was read.
type summedFile struct {
	size, modified int64
	sum            string
}

// sum is the [FileSum] of one of the store's files. One call of repro reads a file again only after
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
	now.sum = FileSum(path)
	s.sums.Store(path, now)
	return now.sum
}
