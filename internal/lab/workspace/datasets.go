package workspace

import (
	"io/fs"
	"os"
	"path/filepath"

	"github.com/swimlab/swimlab/datasets"
)

// DatasetFolder is where an archive from `repro pack` has its datasets.
const DatasetFolder = "imported"

// OpenDatasets is [datasets.Default] with the workspace's [DatasetFolder], if that holds any dataset. It is searched first,
// so that a reviewer's own dataset of the same name doesn't change an archive's results.
func (w Workspace) OpenDatasets() (*datasets.Store, error) {
	store, err := datasets.Default()
	if err != nil || !w.HasDatasets() {
		return store, err
	}
	folders := []string{filepath.Join(w.Dir, DatasetFolder)}
	for _, folder := range filepath.SplitList(os.Getenv(datasets.EnvDir)) {
		if folder != "" {
			folders = append(folders, folder)
		}
	}
	cache, err := os.UserCacheDir()
	if err != nil { // The store can still read.
		return datasets.NewStore("", folders...), nil
	}
	return datasets.NewStore(filepath.Join(cache, "swimlab", "datasets"), folders...), nil
}

// HasDatasets reports whether the workspace's [DatasetFolder] holds any dataset.
func (w Workspace) HasDatasets() bool {
	for _, file := range []string{"dataset.yaml", "rtts.gz", "raw"} {
		if found, _ := fs.Glob(os.DirFS(w.Dir), DatasetFolder+"/*/"+file); len(found) > 0 { // the pattern is valid
			return true
		}
	}
	return false
}
