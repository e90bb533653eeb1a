package workspace

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"runtime/debug"
	"strings"
)

// eachFile visits the files of swimlab's source that a user needs: no tests, and no
// typeset papers that a build happened to find.
func eachFile(source fs.FS, visit func(name string) error) error {
	return fs.WalkDir(source, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && entry.Name() == "testdata":
			return fs.SkipDir
		case entry.IsDir(), strings.HasSuffix(name, "_test.go"), path.Dir(name) == "paper" && path.Ext(name) == ".pdf":
			return nil
		}
		return visit(name)
	})
}

// Digest tells one state of swimlab's source from another. A copy by [WriteSource] has the same.
func Digest(source fs.FS) (string, error) {
	h, buffer := sha256.New(), make([]byte, 64<<10)
	err := eachFile(source, func(name string) error {
		f, err := source.Open(name)
		if err != nil {
			return err
		}
		defer f.Close()
		size, err := io.CopyBuffer(h, f, buffer)
		fmt.Fprintln(h, name, size)
		return err
	})
	return hex.EncodeToString(h.Sum(nil)[:6]), err
}

// WriteSource writes swimlab's source into a folder, as a module that builds.
func WriteSource(source fs.FS, dir string) error {
	return eachFile(source, func(name string) error {
		data, err := fs.ReadFile(source, name)
		if err != nil {
			return err
		}
		return writeFile(dir, name, data)
	})
}

func writeFile(dir, name string, data []byte) error {
	file := filepath.Join(dir, filepath.FromSlash(name))
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	return os.WriteFile(file, data, 0o644)
}

// Unpack returns a folder that holds swimlab's source, named by its digest. The folder is in the
// user's cache, or in the workspace's .repro/ where there is no cache to write to.
func (w Workspace) Unpack(source fs.FS) (string, error) {
	digest, err := Digest(source)
	if err != nil {
		return "", err
	}
	if cache, err := os.UserCacheDir(); err == nil {
		if dir := filepath.Join(cache, "swimlab", "source", digest); unpack(source, dir) == nil {
			return dir, nil
		}
	}
	dir := filepath.Join(w.Dir, ".repro", "source", digest)
	if err := unpack(source, dir); err != nil {
		return "", fmt.Errorf("cannot unpack swimlab's definitions: %w; want XDG_CACHE_HOME or the current folder to be writable", err)
	}
	return dir, nil
}

// unpack makes dir appear whole or not at all: the parts of a job array start together.
func unpack(source fs.FS, dir string) error {
	if whole(source, dir) {
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(dir), 0o755); err != nil {
		return err
	}
	scratch, err := os.MkdirTemp(filepath.Dir(dir), ".new-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	if err := WriteSource(source, scratch); err != nil {
		return err
	}
	if os.Rename(scratch, dir) == nil || whole(source, dir) {
		return nil
	}
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	return os.Rename(scratch, dir)
}

// whole says whether dir has every file at its size. Cleaners of caches delete single files.
func whole(source fs.FS, dir string) bool {
	return eachFile(source, func(name string) error {
		carried, err := fs.Stat(source, name)
		if err != nil {
			return err
		}
		unpacked, err := os.Stat(filepath.Join(dir, filepath.FromSlash(name)))
		if err == nil && unpacked.Size() != carried.Size() {
			return fs.ErrInvalid
		}
		return err
	}) == nil
}

// Version names the swimlab in this program: the release, the module's version where the build
// knows it, and the digest of the source, which names the folder that [Workspace.Unpack] returned.
func Version(release, unpacked string) string {
	if version := moduleVersion(); version != "" {
		release += " " + version
	}
	return release + ", source " + filepath.Base(unpacked)
}

// unversioned is what go.mod requires of a swimlab whose version is not known.
const unversioned = "v0.0.0"

// moduleVersion is swimlab's version in this program; empty if the build does not know it.
func moduleVersion() string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return ""
	}
	for _, m := range append(info.Deps, &info.Main) {
		if m.Path == Module && m.Version != "(devel)" && m.Version != unversioned {
			return m.Version
		}
	}
	return ""
}
