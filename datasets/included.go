package datasets

import (
	"cmp"
	"context"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"
)

// The sets are named, so that a user's own folder here is not built in.
//
//go:embed aws2025/dataset.yaml planetlab490/dataset.yaml seattle99/dataset.yaml wondernetwork242/dataset.yaml
//go:embed aws2025/SHA256SUMS planetlab490/SHA256SUMS seattle99/SHA256SUMS wondernetwork242/SHA256SUMS
//go:embed king1740/dataset.yaml synthetic-grid/dataset.yaml synthetic-internet/dataset.yaml
var includedFiles embed.FS

// EnvOffline is the environment variable that forbids downloads, unless it is empty or 0.
const EnvOffline = "REPRO_OFFLINE"

// MissingError says that a known set is not on this machine, and how to get it.
type MissingError struct {
	Name   string
	Reason string // why it is not fetched; may be empty
	How    string // the command that brings it
}

func (e *MissingError) Error() string {
	reason := ""
	if e.Reason != "" {
		reason = " (" + e.Reason + ")"
	}
	return fmt.Sprintf("dataset %s is not on this machine%s; get it with: %s, or set %s to a directory that contains it", e.Name, reason, e.How, EnvDir)
}

func notFetched(name, reason string) *MissingError {
	return &MissingError{name, reason, "repro datasets fetch " + name}
}

// ChecksumError says that a raw file is not the one that was published.
type ChecksumError struct {
	File      string
	Got, Want string // sha256, hex
}

func (e *ChecksumError) Error() string {
	return fmt.Sprintf("%s: sha256 is %s; expected %s (the file was modified or truncated)", e.File, e.Got, e.Want)
}

// WithoutFetching returns a store of the same sets that opens only what is on this machine.
// [Store.Fetch] still fetches.
func (s *Store) WithoutFetching() *Store {
	local := s.WithSupplier(s.supplier)
	local.neverFetches = true
	return local
}

// Computed returns a store that has the values of the synthetic sets alone, as a page in a browser does.
func Computed() *Store {
	s := NewStore("").WithoutFetching()
	s.bare = true
	return s
}

// forbidden says why nothing may be downloaded; "" if it may.
func forbidden() string {
	if value := os.Getenv(EnvOffline); value != "" && value != "0" {
		return EnvOffline + " forbids downloads"
	}
	return cannotDownload
}

// userCache is where this user's sets are written; "" without a home.
func userCache() string {
	cache, err := os.UserCacheDir()
	if err != nil {
		return ""
	}
	return filepath.Join(cache, "swimlab", "datasets")
}

// includedFolders are where an included set may lie. Its values are the same for everybody, so
// every store looks in the user's places, too.
func (s *Store) includedFolders(name string) (folders []string) {
	if s.bare {
		return nil
	}
	for _, dir := range slices.Concat(s.places(), filepath.SplitList(os.Getenv(EnvDir)), []string{userCache()}) {
		if folder := filepath.Join(dir, name); dir != "" && !slices.Contains(folders, folder) {
			folders = append(folders, folder)
		}
	}
	return folders
}

// includedCache is where included sets are packed to; "" if they stay in memory.
func (s *Store) includedCache() string { return cmp.Or(s.cache, userCache()) }

// checkIncluded says why an included set cannot be opened. It reads no file.
func (s *Store) checkIncluded(name string) error {
	sums := origins[name].files(name)
	for _, folder := range s.includedFolders(name) {
		lacks := func(file string) bool {
			_, err := os.Stat(filepath.Join(folder, filepath.FromSlash(file)))
			return err != nil
		}
		if !lacks(packedFile) || !slices.ContainsFunc(sums, func(f originFile) bool { return lacks(f.path) }) {
			return nil
		}
	}
	if reason := forbidden(); s.neverFetches || reason != "" {
		return notFetched(name, reason)
	}
	return nil
}

// loadIncluded reads all slices of an included set, and fetches it first if need be.
func (s *Store) loadIncluded(set Dataset) ([]*Matrix, error) {
	p, err := s.obtain(context.Background(), set, origins[set.Name], FetchOptions{BaseURL: s.mirror}, !s.neverFetches)
	if err != nil {
		return nil, err
	}
	nodes := numbered(set.Shape.Nodes)
	if p.nodes != nil {
		if nodes, _, err = readNodes(nodesFile, p.nodes); err != nil {
			return nil, err
		}
	}
	frames, err := unpack(p.values, set.Shape)
	return matrices(frames, nodes, nil), err
}

func matrices(frames [][]time.Duration, nodes []Node, loss []float32) []*Matrix {
	all := make([]*Matrix, len(frames))
	for t, rtt := range frames {
		all[t] = newMatrix(rtt, nodes)
		all[t].loss = loss
	}
	return all
}

// obtain returns an included set: packed as it lies on this machine, or else made of its origin's
// files and packed into the cache. It downloads those that are not here only if it may.
func (s *Store) obtain(ctx context.Context, set Dataset, from origin, o FetchOptions, mayDownload bool) (packedSet, error) {
	folders, damaged := s.includedFolders(set.Name), ""
	for _, folder := range folders {
		p, err := readPacked(folder, set.Shape)
		if err == nil && p.sum() == from.packedSum {
			return p, nil
		}
		if !errors.Is(err, fs.ErrNotExist) {
			damaged = filepath.Join(folder, packedFile) + " is damaged"
		}
	}
	job := gathering{name: set.Name, folders: folders, options: o, mayDownload: mayDownload, damaged: damaged}
	job.archive, job.files = addresses(set.Origin, o.BaseURL)
	cache := s.includedCache()
	if cache != "" && !s.bare {
		job.staging = filepath.Join(cache, ".fetch-"+set.Name)
	}
	raw, err := job.gather(ctx, from)
	if err != nil {
		return packedSet{}, err
	}
	p, err := from.pack(set, raw)
	if err != nil || job.staging == "" {
		return p, err
	}
	if p.unwritten = p.write(filepath.Join(cache, set.Name)); p.unwritten == nil {
		p.folder = filepath.Join(cache, set.Name)
		_ = os.RemoveAll(job.staging) // what stays costs room, and nothing else
	}
	return p, nil
}
