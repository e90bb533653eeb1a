// Package input is the first stage of the readers of latency files and logs: it turns
// files, folders, archives and pipes into streams of plain text.
//
// It knows compression, encodings and terminal colours, and nothing of what the text says.
// Limits, progress and cancellation apply here, once for all readers.
package input

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/swimlab/swimlab/internal/text/leftover"
)

// Source says how input is read. Its zero value has no limits and no standard input.
type Source struct {
	Limits Limits
	Stdin  io.Reader // what the name "-" reads
	// Progress, if set, hears how many bytes have been read, as they are stored.
	// The total is 0 where a pipe hides it.
	Progress func(done, total int64)
	// Skipped, if set, hears of each entry of a directory or archive that isn't visited, and why.
	Skipped func(name, reason string)
}

// File is one unpacked file. It can be read until the function that received it returns.
type File struct {
	// Name is the path, for messages. A member of an archive is "logs.zip/web-1/consul.log".
	Name string
	// Found is set if the user named only the folder or archive that holds the file.
	Found bool
	// Size is the number of bytes in Bytes, or 0 if that is not known before reading.
	Size int64
	// Bytes is the content, unpacked and not decoded. See [Text].
	Bytes *bufio.Reader
}

// Walk calls visit for each file that the names stand for, in their order. It enters folders,
// zip and tar archives, and unpacks gzip, bzip2, xz and zstd, all recognised by content.
// Inside folders and archives it skips hidden files. A spreadsheet is one file.
//
// Reading fails with the context's error once that ends, and with a [*LimitError] past a limit.
// The errors of Walk and of reading name the file.
func (s Source) Walk(ctx context.Context, names []string, visit func(File) error) error {
	w := &walker{Source: s, ctx: ctx, visit: visit}
	files, err := w.list(names)
	if err != nil {
		return err
	}
	for _, f := range files {
		if err := w.open(f); err != nil {
			return err
		}
	}
	return nil
}

// Unpack is [Source.Walk] for one stream of the given size; 0 is unknown.
func (s Source) Unpack(ctx context.Context, name string, in io.Reader, size int64, visit func(File) error) error {
	w := &walker{Source: s, ctx: ctx, visit: visit, total: size}
	if err := s.Limits.checkSize(name, size); err != nil {
		return err
	}
	return w.unpack(File{Name: name, Size: size}, &storedReader{w, name, in}, 0)
}

type walker struct {
	Source
	ctx                     context.Context
	visit                   func(File) error
	total, stored, unpacked int64
}

// path is a file on the disk, or a pipe.
type path struct {
	File
	pipe bool
}

// list finds all files first, so that their size is checked before any is read.
func (w *walker) list(names []string) (files []path, err error) {
	var sum int64
	pipes := false
	add := func(f path) error {
		files, sum, pipes = append(files, f), sum+f.Size, pipes || f.pipe
		return errors.Join(w.ctx.Err(), w.Limits.checkSize(f.Name, sum))
	}
	for _, name := range names {
		var info fs.FileInfo
		if name != "-" {
			if info, err = os.Stat(name); err != nil {
				return nil, fmt.Errorf("%s: %w", name, errors.Unwrap(err))
			}
		}
		switch {
		case info != nil && info.IsDir():
			before := len(files)
			if err = w.listFolder(name, add); err == nil && len(files) == before {
				err = fmt.Errorf("%s: the directory contains no files", name)
			}
		case info != nil && info.Mode().IsRegular():
			err = add(path{File: File{Name: name, Size: info.Size()}})
		default:
			err = add(path{File: File{Name: name}, pipe: true})
		}
		if err != nil {
			return nil, err
		}
	}
	if !pipes {
		w.total = sum
	}
	return files, nil
}

// listFolder follows links to files, as in /var/log/containers, and no links to folders.
func (w *walker) listFolder(folder string, add func(path) error) error {
	root := folder + string(filepath.Separator) // the folder itself may be a link
	return filepath.WalkDir(root, func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil || name == root:
			return err
		case entry.IsDir() && hidden(entry.Name()):
			w.skip(name, "hidden or a backup")
			return filepath.SkipDir
		case entry.IsDir():
			return nil
		}
		info, err := os.Stat(name)
		if err != nil {
			w.skip(name, errors.Unwrap(err).Error())
		} else if w.admit(name, entry.Name(), info.Mode().IsRegular()) {
			return add(path{File: File{Name: name, Found: true, Size: info.Size()}})
		}
		return nil
	})
}

// admit reports whether to visit an entry of a directory or archive, and tells Skipped if not.
func (w *walker) admit(fullName, entryName string, isRegular bool) bool {
	switch {
	case hidden(entryName):
		w.skip(fullName, "hidden or a backup")
	case !isRegular:
		w.skip(fullName, "not a regular file")
	default:
		return true
	}
	return false
}

func (w *walker) skip(name, reason string) {
	if w.Skipped != nil {
		w.Skipped(name, reason)
	}
}

// hidden recognises what systems and editors put beside the user's files.
func hidden(name string) bool {
	for part := range strings.SplitSeq(name, "/") {
		if part == "__MACOSX" || part == "Thumbs.db" || leftover.Is(part) && strings.Trim(part, ".") != "" {
			return true
		}
	}
	return false
}

func (w *walker) open(p path) error {
	if p.pipe {
		// A read from a pipe cannot be interrupted, so a goroutine does it.
		out, in := io.Pipe()
		defer out.Close()
		defer context.AfterFunc(w.ctx, func() { in.CloseWithError(w.ctx.Err()) })()
		go func() { in.CloseWithError(w.copyPipe(in, p.Name)) }()
		return w.unpack(p.File, &storedReader{w, p.Name, out}, 0)
	}
	f, err := os.Open(p.Name)
	if err != nil {
		return fmt.Errorf("%s: %w", p.Name, errors.Unwrap(err))
	}
	defer f.Close()
	return w.unpack(p.File, &storedReader{w, p.Name, f}, 0)
}

func (w *walker) copyPipe(to io.Writer, name string) error {
	from := w.Stdin
	if name != "-" {
		f, err := os.Open(name)
		if err != nil {
			return err
		}
		defer f.Close()
		from = f
	}
	if from == nil {
		return errors.New("there is no standard input")
	}
	_, err := io.Copy(to, from)
	return err
}

// storedReader counts bytes as they are stored.
type storedReader struct {
	*walker
	name string
	in   io.Reader
}

func (r *storedReader) Read(p []byte) (int, error) {
	if err := r.ctx.Err(); err != nil {
		return 0, err
	}
	n, err := r.in.Read(p)
	r.count(n)
	if err := r.Limits.checkSize(r.name, r.stored); err != nil {
		return 0, err
	}
	return n, named(r.name, "cannot be read", err)
}

func (w *walker) count(n int) {
	w.stored += int64(n)
	if w.Progress != nil {
		w.Progress(w.stored, w.total)
	}
}

// readError is an error that already names its file.
type readError struct{ error }

func (e readError) Unwrap() error { return e.error }

// named puts the file's name before an error that has none yet.
func named(name, what string, err error) error {
	var limit *LimitError
	var read readError
	if err == nil || err == io.EOF || errors.As(err, &limit) || errors.As(err, &read) ||
		errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) {
		return err
	}
	return readError{fmt.Errorf("%s: %s: %w", name, what, err)}
}
