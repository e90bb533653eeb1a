// Package swimlab holds the repository's own files. The laboratory is package
// [github.com/swimlab/swimlab/experiments]; the protocols are swim, lifeguard and vivaldi.
package swimlab

import "embed"

// Source is the repository: code, definitions, recordings, reference results, notes, and what
// paper/ has of the results. With it repro works outside a checkout. Go embeds no folder that
// is a module of its own, such as internal/peer.
//
//go:embed *.go *.md CITATION.cff LICENSE Makefile go.mod go.sum
//go:embed cmd datasets experiments internal lifeguard notebooks swim vivaldi
//go:embed paper/[^n]*
var Source embed.FS
