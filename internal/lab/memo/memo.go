// Package memo caches derived data on disk, such as evaluated claims.
//
// Each entry, or memo, is a file. Its first line is a checksum of the program's code, a stamp, and the rest of the
// file, so a change to any of them causes a cache miss. The caller supplies the stamp, which must be a digest of the
// contents of all other inputs, and never just a size or a modification time.
package memo

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"github.com/swimlab/swimlab/internal/text/atomicfile"
)

// Folder is a directory of memos. Their names may contain slashes.
type Folder struct {
	Dir string
	// Program identifies the code that does the work. If it is empty, nothing is remembered.
	Program string
	// MayWrite, unless it is nil, says whether the directory may be created yet.
	MayWrite func() bool
}

// Get returns what work does, from a memo if the stamp is unchanged. It remembers a value only if work says that it's
// final, and no other process has changed the inputs meanwhile. T must survive a round trip through JSON.
func Get[T any](f Folder, name string, stamp func() string, work func() (value T, isFinal bool, err error)) (T, error) {
	before := stamp()
	if value, found := Peek[T](f, name, before); found {
		return value, nil
	}
	value, isFinal, err := work()
	if err == nil && isFinal && stamp() == before {
		Put(f, name, before, value)
	}
	return value, err
}

func (f Folder) firstLine(stamp string, body []byte) []byte {
	return fmt.Appendf(nil, "%x\n", sha256.Sum256([]byte(f.Program+stamp+ContentSum(body))))
}

// Peek returns a memo's value, if the same program wrote it with the same stamp and it is undamaged.
func Peek[T any](f Folder, name, stamp string) (value T, found bool) {
	body, found := PeekBytes(f, name, stamp)
	found = found && json.Unmarshal(body, &value) == nil
	return value, found
}

// PeekBytes is [Peek] for a value that the caller decodes.
func PeekBytes(f Folder, name, stamp string) (body []byte, found bool) {
	text, _ := os.ReadFile(filepath.Join(f.Dir, name)) // an unreadable file is a cache miss
	_, body, _ = bytes.Cut(text, []byte("\n"))
	return body, f.Program != "" && bytes.HasPrefix(text, f.firstLine(stamp, body))
}

// Put writes a memo. It ignores errors, because the value can be computed again.
func Put[T any](f Folder, name, stamp string, value T) {
	if data, err := json.Marshal(value); err == nil {
		PutBytes(f, name, stamp, data)
	}
}

// PutBytes is [Put] for a value that the caller has encoded.
func PutBytes(f Folder, name, stamp string, data []byte) {
	if f.Program == "" || f.MayWrite != nil && !f.MayWrite() {
		return
	}
	if file := filepath.Join(f.Dir, name); os.MkdirAll(filepath.Dir(file), 0o777) == nil {
		_ = atomicfile.Write(file, append(f.firstLine(stamp, data), data...))
	}
}
