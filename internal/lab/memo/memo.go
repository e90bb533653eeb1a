// Package memo caches derived data on disk, such as evaluated claims.
//
// Each entry, or memo, is a file. Its first line is a checksum of the program's code, a stamp, and the rest of the
// file, so a change to any of them causes a cache miss. The caller supplies the stamp, which must be a digest of the
// contents of all other inputs, and never just a size or a modification time.
package memo

import (
	"bytes"
	"crypto/sha256"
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
}

func (f Folder) firstLine(stamp string, body []byte) []byte {
	return fmt.Appendf(nil, "%x\n", sha256.Sum256([]byte(f.Program+stamp+ContentSum(body))))
}

// Recall returns a memo's data, if the same program wrote it with the same stamp and it is undamaged.
func (f Folder) Recall(name, stamp string) (data []byte, found bool) {
	text, _ := os.ReadFile(filepath.Join(f.Dir, name)) // an unreadable file is a cache miss
	_, body, _ := bytes.Cut(text, []byte("\n"))
	if f.Program == "" || !bytes.HasPrefix(text, f.firstLine(stamp, body)) {
		return nil, false
	}
	return body, true
}

// Remember writes a memo. It ignores errors, because the data can be computed again.
func (f Folder) Remember(name, stamp string, data []byte) {
	if file := filepath.Join(f.Dir, name); f.Program != "" && os.MkdirAll(filepath.Dir(file), 0o777) == nil {
		_ = atomicfile.Write(file, append(f.firstLine(stamp, data), data...))
	}
}
