// Package recorded gives tests the datasets that others measured. Tests never download them.
package recorded

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/swimlab/swimlab/datasets"
)

// Folder has the sets as their origins published them. Without one the test is skipped.
func Folder(t testing.TB) string {
	t.Helper()
	shared := os.Getenv("SWIMLAB_SHARED")
	if shared == "" {
		t.Skip("SWIMLAB_SHARED is not set: the recorded datasets are not here")
	}
	return filepath.Join(shared, "datasets")
}

// Store opens the sets of [Folder].
func Store(t testing.TB) *datasets.Store {
	t.Helper()
	return datasets.NewStore("", Folder(t)).WithoutFetching()
}
