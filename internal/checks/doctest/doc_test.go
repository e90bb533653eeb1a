// Package doctest holds the repository's pages to their word: links lead
// somewhere, what they name is there, and the worked example works.
package doctest

import (
	"fmt"
	"os"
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
