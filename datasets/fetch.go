package datasets

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
)

// fetchers is enough for hundreds of small files, and polite to the origin.
const fetchers = 4

// Fetch brings an included set from its origin, at the pinned commit, and packs it into the
// cache. Every file is checked by sha256, and files that are on this machine are not downloaded.
// The set is there whole or not at all; a fetch that was cut short goes on where it stopped.
func (s *Store) Fetch(ctx context.Context, name string, o FetchOptions) error {
	set, err := s.Dataset(name)
	switch {
	case err != nil:
		return err
	case set.Kind != KindIncluded:
		return fmt.Errorf("dataset %s is %s and cannot be fetched; want one of %s", set.Name, set.Kind, strings.Join(Fetchable(), ", "))
	case set.Name != name:
		return fmt.Errorf("dataset %q cannot be fetched in part; want %s", name, set.Name)
	case s.includedCache() == "":
		return errors.New("no cache directory is known to fetch to; want HOME or XDG_CACHE_HOME to be set")
	}
	p, err := s.obtain(ctx, set, origins[name], o, true)
	return errors.Join(err, p.unwritten)
}

// gathering brings the published files of one set together.
type gathering struct {
	name        string
	folders     []string // of this machine, which may have files below raw/
	staging     string   // keeps downloaded files until the set is packed; may be empty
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
		return nil, fmt.Errorf("dataset %s cannot be fetched: %w; `repro datasets fetch %[1]s` goes on from there, and a directory in %[3]s serves in place of the network", g.name, err, EnvDir)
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

// download adds the lacking files to raw, several at a time. The first failure stops it.
func (g gathering) download(ctx context.Context, from origin, lacking []originFile, raw rawFiles) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var mu sync.Mutex
	total := len(raw) + len(lacking)
	tell := func() {
		if g.options.Progress != nil {
			g.options.Progress(len(raw), total)
		}
	}
	tell()
	work := make(chan originFile, len(lacking))
	for _, f := range lacking {
		work <- f
	}
	close(work)
	var wg sync.WaitGroup
	for range fetchers {
		wg.Go(func() {
			for f := range work {
				name := strings.TrimPrefix(f.path, "raw/")
				address := strings.TrimSuffix(g.options.BaseURL, "/") + (&url.URL{Path: "/" + from.remote(name)}).EscapedPath()
				data, err := g.options.get(ctx, address, f)
				if err != nil {
					cancel(err)
					return
				}
				if g.staging != "" {
					_ = writeWhole(filepath.Join(g.staging, filepath.FromSlash(f.path)), data) // it serves only to resume
				}
				mu.Lock()
				raw[name] = data
				tell()
				mu.Unlock()
			}
		})
	}
	wg.Wait()
	return context.Cause(ctx)
}

// writeWhole writes a file that is either absent or whole, and makes its folder.
func writeWhole(name string, data []byte) error {
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		return err
	}
	f, err := os.CreateTemp(filepath.Dir(name), ".partial-*")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	_, err = f.Write(data)
	if err := errors.Join(err, f.Chmod(0o644), f.Close()); err != nil {
		return err
	}
	return os.Rename(f.Name(), name)
}
