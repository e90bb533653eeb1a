// Package atomicfile replaces files so that a reader sees the old bytes or the new ones, and a
// crash leaves one of the two. It works the same way on Windows, where renameio writes in place.
package atomicfile

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"time"
)

// Write writes data to a temporary file beside name, and renames that. A file that exists keeps its permissions.
func Write(name string, data []byte) error { return write(name, data, false) }

// WritePrivate is like [Write], but only the file's owner may read it. If name is a symbolic link, it replaces the link's
// target, so that no old secret stays there.
func WritePrivate(name string, data []byte) error {
	const maxLinks = 255
	for range maxLinks {
		target, notLink := os.Readlink(name)
		if notLink != nil {
			return write(name, data, true)
		}
		if !filepath.IsAbs(target) { // filepath.EvalSymlinks(name) would fail if the target doesn't exist yet.
			dir, err := filepath.EvalSymlinks(filepath.Dir(name))
			if err != nil {
				return err
			}
			target = filepath.Join(dir, target)
		}
		name = target
	}
	return fmt.Errorf("%s: the symbolic links form a loop; point them at a file", name)
}

func write(name string, data []byte, isPrivate bool) error {
	mode := fs.FileMode(0o666)
	if isPrivate {
		mode = 0o600
	}
	temporary := filepath.Join(filepath.Dir(name), ".new-"+rand.Text())
	f, err := os.OpenFile(temporary, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if err != nil {
		return err
	}
	if old, absent := os.Stat(name); !isPrivate && absent == nil && old.Mode().IsRegular() {
		_ = f.Chmod(old.Mode().Perm()) // some file systems have no permissions
	}
	_, err = f.Write(data)
	err = errors.Join(err, f.Sync(), f.Close())
	if err == nil {
		err = rename(temporary, name)
	}
	if err != nil {
		_ = os.Remove(temporary)
	}
	return err
}

// temporaryName matches the names that [Write] uses, which end in 26 random base32 characters.
var temporaryName = regexp.MustCompile(`^\.new-[A-Z2-7]{26}$`)

// RemoveAbandoned removes the temporary files that [Write] left in dir when its process was killed. The caller must make
// sure that no other process is writing there. A file that can't be removed only wastes space, so that isn't an error.
func RemoveAbandoned(dir string) {
	entries, _ := os.ReadDir(dir)
	for _, entry := range entries {
		if entry.Type().IsRegular() && temporaryName.MatchString(entry.Name()) {
			_ = os.Remove(filepath.Join(dir, entry.Name()))
		}
	}
}

// rename tries for two seconds on Windows, which refuses to replace a file while a reader or a virus scanner has it open.
func rename(from, to string) error {
	for pause := time.Millisecond; ; pause *= 2 {
		err := os.Rename(from, to)
		if runtime.GOOS != "windows" || err == nil || errors.Is(err, fs.ErrNotExist) || pause > time.Second {
			return err
		}
		time.Sleep(pause)
	}
}
