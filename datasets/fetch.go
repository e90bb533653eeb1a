package datasets

import (
	"archive/tar"
	"bufio"
	"cmp"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/swimlab/swimlab/internal/text/atomicfile"
)

const (
	// fetchers is enough for hundreds of small files, and polite to the server.
	fetchers = 4
	// fewFiles are fetched singly. More come in one archive: GitHub limits anonymous requests.
	fewFiles = 3
	// largestFile bounds the bytes of one published file.
	largestFile = 64 << 20
)

// errBusy is part of the error about a server that wants no more requests for now.
var errBusy = errors.New("the rate limit was reached")

// Fetch downloads one of the datasets listed by [Fetchable] into the cache. [Store.Open] does this
// automatically, so call Fetch only to download in advance, or to use a context or [FetchOptions].
//
// Files come from a pinned commit of the publisher's repository, and are verified with SHA-256.
// Valid local copies are reused, so an interrupted fetch resumes with the missing files. The
// dataset becomes available only when it is complete. If files are missing and [EnvOffline]
// disables downloads, Fetch returns an error.
func (s *Store) Fetch(ctx context.Context, name string, o FetchOptions) error {
	set, err := s.Dataset(name)
	switch {
	case err != nil:
		return err
	case set.Kind != KindIncluded:
		return fmt.Errorf("dataset %s is %s and cannot be fetched; the downloadable datasets are %s", set.Name, set.Kind, strings.Join(Fetchable(), ", "))
	case set.Name != name:
		return fmt.Errorf("dataset %q cannot be fetched in part; fetch the whole dataset, %s", name, set.Name)
	case s.includedCache() == "":
		return errors.New("can't locate a cache directory for the download; set HOME or XDG_CACHE_HOME")
	}
	p, err := s.obtain(ctx, set, origins[name], o, true)
	return errors.Join(err, p.unwritten)
}

// gathering brings the published files of one set together.
type gathering struct {
	name        string
	folders     []string // of this machine, which may have files below raw/
	staging     string   // keeps downloaded files until the set is packed; may be empty
	archive     string   // the address of the origin's repository as a .tar.gz; may be empty
	files       string   // the address under which its single files are; may be empty
	options     FetchOptions
	mayDownload bool
	damaged     string // says which packed copy is of no use
}

// gather returns the files of an origin. They are held in memory, so that another program which
// fetches the same set may remove the staging folder at any time.
func (g gathering) gather(ctx context.Context, from origin) (rawFiles, error) {
	raw, files := rawFiles{}, from.files(g.name)
	var lacking []originFile
	for _, f := range files {
		data, err := g.readHere(f)
		if err == nil {
			raw[strings.TrimPrefix(f.path, "raw/")] = data
			continue
		}
		if _, changed := errors.AsType[*ChecksumError](err); changed {
			g.damaged = err.Error()
		}
		lacking = append(lacking, f)
	}
	if len(lacking) == 0 {
		return raw, nil
	}
	if reason := forbidden(); !g.mayDownload || reason != "" {
		return nil, notFetched(g.name, strings.Trim(g.damaged+"; "+reason, "; "))
	}
	if err := g.download(ctx, from, lacking, raw); err != nil {
		return nil, fmt.Errorf("dataset %s cannot be fetched: %w; run `repro datasets fetch %[1]s` to resume, or set %[3]s to a directory that contains a copy", g.name, err, EnvDir)
	}
	return raw, nil
}

// readHere reads a file from the first folder in which it is as it was published.
func (g gathering) readHere(f originFile) ([]byte, error) {
	wrong := os.ErrNotExist
	for _, folder := range append([]string{g.staging}, g.folders...) {
		name := filepath.Join(folder, filepath.FromSlash(f.path))
		if data, err := os.ReadFile(name); err == nil && folder != "" {
			if wrong = f.check(name, data); wrong == nil {
				return data, nil
			}
		}
	}
	return nil, wrong
}

func (f originFile) check(place string, data []byte) error {
	sum := sha256.Sum256(data)
	if got := hex.EncodeToString(sum[:]); got != f.sha256 {
		return &ChecksumError{place, got, f.sha256}
	}
	return nil
}

// addresses says where an origin's archive and its single files are. A mirror has one or the other.
func addresses(o Origin, mirror string) (archive, files string) {
	switch {
	case mirror == "":
		return o.Repository + "/archive/" + o.Commit + ".tar.gz", rawAddress(o)
	case strings.HasSuffix(mirror, ".tar.gz"):
		return mirror, ""
	}
	return "", mirror
}

// fileAddress escapes plus signs, too, which some servers read as spaces.
func fileAddress(base, remote string) string {
	return strings.TrimSuffix(base, "/") + strings.ReplaceAll((&url.URL{Path: "/" + remote}).EscapedPath(), "+", "%2B")
}

// download adds the lacking files to raw: many from the archive, and singly what that did not give.
func (g gathering) download(ctx context.Context, from origin, lacking []originFile, raw rawFiles) error {
	d := &downloading{gathering: g, raw: raw, total: len(raw) + len(lacking), lacking: map[string]originFile{}}
	for _, f := range lacking {
		d.lacking[from.remote(strings.TrimPrefix(f.path, "raw/"))] = f
	}
	d.tell()
	if g.archive != "" && (len(lacking) > fewFiles || g.files == "") {
		if err := d.fromArchive(ctx); g.files == "" || errors.Is(err, errBusy) || ctx.Err() != nil {
			return err
		}
	}
	return d.singly(ctx)
}

// downloading is the state of one download.
type downloading struct {
	gathering
	total int

	mu      sync.Mutex
	raw     rawFiles
	lacking map[string]originFile // by their paths in the origin's repository
}

func (d *downloading) tell() {
	if d.options.Progress != nil {
		d.options.Progress(len(d.raw), d.total)
	}
}

// take reads a file, and keeps it if it is the published one. place names it in errors.
func (d *downloading) take(remote string, f originFile, place string, r io.Reader) error {
	data, err := io.ReadAll(io.LimitReader(r, largestFile))
	if err != nil {
		return fmt.Errorf("%s: %w", place, err)
	}
	if err := f.check(place, data); err != nil {
		return err
	}
	if d.staging != "" {
		_ = writeWhole(filepath.Join(d.staging, filepath.FromSlash(f.path)), data) // it serves only to resume
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.raw[strings.TrimPrefix(f.path, "raw/")] = data
	delete(d.lacking, remote)
	d.tell()
	return nil
}

// fromArchive takes the lacking files out of the archive as it arrives, and stops at the last of them.
func (d *downloading) fromArchive(ctx context.Context) error {
	var wrong error // a file that differs: downloading the same archive again would not mend it
	err := d.options.get(ctx, d.archive, func(body io.Reader) error {
		unzipped, err := gunzipIfCompressed(body)
		if err != nil {
			return fmt.Errorf("%s: %w", d.archive, err)
		}
		for entries := tar.NewReader(unzipped); len(d.lacking) > 0; {
			entry, err := entries.Next()
			if err == io.EOF {
				break
			} else if err != nil {
				return fmt.Errorf("%s: %w", d.archive, err)
			}
			_, remote, _ := strings.Cut(entry.Name, "/") // the first folder is named after the commit
			if f, wanted := d.lacking[remote]; wanted {
				err := d.take(remote, f, d.archive+": "+remote, entries)
				if _, differs := errors.AsType[*ChecksumError](err); differs {
					wrong = err
				} else if err != nil {
					return err
				}
			}
		}
		return nil
	})
	if err != nil || len(d.lacking) == 0 {
		return err
	}
	return cmp.Or(wrong, fmt.Errorf("%s does not contain FOLDER/%s", d.archive, slices.Min(slices.Collect(maps.Keys(d.lacking)))))
}

// gunzipIfCompressed passes on an archive that is uncompressed already. The client uncompresses
// a .tar.gz that a server sends with Content-Encoding: gzip.
func gunzipIfCompressed(body io.Reader) (io.Reader, error) {
	const magicAt, magic = 257, "ustar" // in the header of a tar archive
	buffered := bufio.NewReader(body)
	start, err := buffered.Peek(magicAt + len(magic))
	switch {
	case err == nil && string(start[magicAt:]) == magic:
		return buffered, nil
	case err != nil && err != io.EOF:
		return nil, err
	}
	return gzip.NewReader(buffered)
}

// singly downloads the lacking files, several at a time. The first failure stops it.
func (d *downloading) singly(ctx context.Context) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(fetchers)
	lacking := maps.Clone(d.lacking)
	for _, remote := range slices.Sorted(maps.Keys(lacking)) {
		address := fileAddress(d.files, remote)
		group.Go(func() error {
			return d.options.get(ctx, address, func(body io.Reader) error { return d.take(remote, lacking[remote], address, body) })
		})
	}
	return group.Wait()
}

// writeWhole writes a file that is either absent or whole, and makes its folder.
func writeWhole(name string, data []byte) error {
	if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
		return err
	}
	return atomicfile.Write(name, data)
}
