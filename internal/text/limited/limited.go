// Package limited reads a file into memory, unless it is so large that the user must have named the wrong one.
package limited

import (
	"fmt"
	"io"
	"io/fs"
	"os"
)

// ReadFile is [os.ReadFile] with a limit. It rejects a larger file without reading it, and a pipe once it passes the limit.
func ReadFile(path string, megabytes int64) ([]byte, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	limit := megabytes << 20
	if info, err := file.Stat(); err != nil || info.Size() <= limit {
		if data, err := io.ReadAll(io.LimitReader(file, limit+1)); err != nil || int64(len(data)) <= limit {
			return data, err
		}
	}
	return nil, &fs.PathError{Op: "read", Path: path, Err: fmt.Errorf("file is too large (limit: %d MB); check that you named the right file", megabytes)}
}
