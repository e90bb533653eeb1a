// Package experiments is the laboratory as a library.
package experiments

import (
	"github.com/swimlab/swimlab"
	"github.com/swimlab/swimlab/internal/cli"
)

// Main is repro: it runs the command in the program's arguments, and exits.
func Main() { cli.Main(swimlab.Source) }
