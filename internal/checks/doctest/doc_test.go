// Package doctest holds the repository's pages to their word: links lead
// somewhere, what they name is there, and the worked example works.
package doctest

import (
	"fmt"
	"os"
	"sync"
	"testing"
)

// The tests run at the repository's root.
func TestMain(m *testing.M) {
	if err := os.Chdir("../../.."); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	os.Exit(m.Run())
}

// announceRoot repeats the change of folder while tests run. Go's cache of test results does not see
// TestMain's, so it would watch the wrong files, and report a pass after a page has changed.
var announceRoot = sync.OnceValue(func() error { return os.Chdir(".") })
