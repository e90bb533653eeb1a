// Package archive packs what a reviewer of a paper needs into one file: the source with its
// modules, the results, the report, a guide, and a script that builds and checks it all
// without a network.
//
//	NAME/ARTIFACT.md      the guide, with claims C1… and experiments E1…
//	     reproduce.sh     checks the sums, builds, runs the smallest experiment, repeats some trials
//	     SHA256SUMS       of every other file
//	     swimlab.diff     how the authors edited swimlab, if they did
//	     report/          figures and tables
//	     .repro/results/  what every trial measured
//	     imported/        datasets of one's own
//	     vendor/ …        the repository, with the modules that it is built from
package archive

import (
	"archive/zip"
	"crypto/sha256"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"time"
)

// Writer writes an archive, whose files all stand below one folder.
type Writer struct {
	zip  *zip.Writer
	name string
	sums []string // a line each
	size int64
	had  map[string][sha256.Size]byte
	date time.Time // of every file

	named   map[string]string // files that [Writer.Inventory] names, with a note
	left    map[string]string // why files were left out
	renamed map[string]string // see [Writer.avoidReserved]
	results string            // the directory of cached trials

	datasets map[string]string // the plans' datasets, each with the reason why it is left out, or ""
	skipped  []string          // see [Guide.Skipped]

	vendoredCopy string // see [Writer.addVendored]
}

// New begins an archive whose files stand below the folder name.
func New(w io.Writer, name string) *Writer {
	return &Writer{
		zip: zip.NewWriter(w), name: name, had: map[string][sha256.Size]byte{}, date: time.Now(),
		named: map[string]string{}, left: map[string]string{}, renamed: map[string]string{}, datasets: map[string]string{},
	}
}

// Size is what the files take on a disk, in bytes.
func (w *Writer) Size() int64 { return w.size }

// Add writes a file. What is there already stays, and [Writer.Inventory] says so if it differs.
func (w *Writer) Add(name string, data []byte, mode fs.FileMode) error {
	name = filepath.ToSlash(name)
	sum := sha256.Sum256(data)
	if first, had := w.had[name]; had {
		if first != sum {
			w.left[name] = "the archive already has a different file with this name"
		}
		return nil
	}
	if w.isVendored(name, sum) {
		return nil
	}
	w.had[name] = sum
	w.size += int64(len(data))
	w.sums = append(w.sums, fmt.Sprintf("%x  %s\n", sum, name))
	return w.write(name, data, mode)
}

func (w *Writer) write(name string, data []byte, mode fs.FileMode) error {
	header := &zip.FileHeader{Name: path.Join(w.name, name), Method: zip.Deflate, Modified: w.date}
	header.SetMode(mode)
	f, err := w.zip.CreateHeader(header)
	if err == nil {
		_, err = f.Write(data)
	}
	return err
}

// AddFile writes a file of the disk, or the one that a link leads to.
func (w *Writer) AddFile(name, file string) error {
	info, err := os.Stat(file)
	if err != nil {
		return err
	}
	if !info.Mode().IsRegular() {
		return fmt.Errorf("%s: cannot be archived because it is not a regular file", file)
	}
	data, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	return w.Add(name, data, info.Mode().Perm())
}

// addTree writes the files of a folder of the disk below name. If isTaken isn't nil, it chooses them by their paths there.
func (w *Writer) addTree(name, dir string, isTaken func(file string) bool) error {
	return fs.WalkDir(os.DirFS(dir), ".", func(file string, found fs.DirEntry, err error) error {
		if err != nil || found.IsDir() || isTaken != nil && !isTaken(file) {
			return err
		}
		return w.AddFile(path.Join(name, file), filepath.Join(dir, file))
	})
}

// Close writes the checksums and ends the archive.
func (w *Writer) Close() error {
	if err := w.write(sumsFile, []byte(strings.Join(w.sums, "")), 0o644); err != nil {
		return err
	}
	return w.zip.Close()
}

func isArchive(file string) bool {
	z, err := zip.OpenReader(file)
	if err != nil {
		return false
	}
	defer z.Close()
	return len(z.File) > 0 && path.Base(z.File[len(z.File)-1].Name) == sumsFile
}

// Extract unpacks an archive into the folder into, which must not exist yet, and holds every
// file against its checksum. Nothing is left if one differs.
func Extract(file, into string) (err error) {
	z, err := zip.OpenReader(file)
	if err != nil {
		return fmt.Errorf("%s: %w; expected an archive created by `repro pack`", file, err)
	}
	defer z.Close()
	if err := os.Mkdir(into, 0o755); err != nil {
		return fmt.Errorf("%w; choose a directory that does not exist yet", err)
	}
	defer func() {
		if err != nil {
			_ = os.RemoveAll(into)
		}
	}()
	sums, found := map[string]string{}, ""
	for _, f := range z.File {
		_, name, below := strings.Cut(f.Name, "/")
		if !below || !filepath.IsLocal(name) || !f.Mode().IsRegular() {
			return fmt.Errorf("%s: unexpected entry %q; expected an archive created by `repro pack`", file, f.Name)
		}
		data, err := read(f)
		if err != nil {
			return fmt.Errorf("%s: %s: %w", file, f.Name, err)
		}
		if name == sumsFile {
			found = string(data)
		} else {
			sums[name] = fmt.Sprintf("%x", sha256.Sum256(data))
		}
		to := filepath.Join(into, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil {
			return err
		}
		if err := os.WriteFile(to, data, f.Mode().Perm()|0o600); err != nil {
			return err
		}
	}
	for line := range strings.Lines(found) {
		sum, name, _ := strings.Cut(strings.TrimSuffix(line, "\n"), "  ")
		if sums[name] != sum {
			return fmt.Errorf("%s: %s does not match its checksum; get an unmodified copy of the archive", file, name)
		}
		delete(sums, name)
	}
	for name := range sums {
		return fmt.Errorf("%s: %s has no checksum; get an unmodified copy of the archive", file, name)
	}
	return nil
}

// maxFile bounds what one packed file may expand to.
const maxFile = 1 << 30

func read(f *zip.File) ([]byte, error) {
	r, err := f.Open()
	if err != nil {
		return nil, err
	}
	defer r.Close()
	data, err := io.ReadAll(io.LimitReader(r, maxFile+1))
	if err == nil && len(data) > maxFile {
		err = fmt.Errorf("expands to more than %d MiB", maxFile>>20)
	}
	return data, err
}
