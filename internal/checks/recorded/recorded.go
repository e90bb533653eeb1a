// Package recorded gives tests the datasets that others measured. Tests never download them.
package recorded

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/swimlab/swimlab/datasets"
)

// Folder has the sets, either as fetched or as their origins published them. Without one the test is skipped.
func Folder(t testing.TB) string {
	t.Helper()
	shared := os.Getenv("SWIMLAB_SHARED")
	if shared == "" {
		t.Skip("SWIMLAB_SHARED is not set: the recorded datasets are not here")
	}
	return filepath.Join(shared, "datasets")
}

// Originals is [Folder] for a test that needs the published files themselves, which fetching doesn't keep.
func Originals(t testing.TB) string {
	t.Helper()
	folder := Folder(t)
	if _, err := os.Stat(filepath.Join(folder, "aws2025", "raw")); err != nil {
		t.Skip("SWIMLAB_SHARED has no datasets/aws2025/raw")
	}
	return folder
}

// Store opens the sets of [Folder].
func Store(t testing.TB) *datasets.Store {
	t.Helper()
	return datasets.NewStore("", Folder(t)).WithoutFetching()
}
