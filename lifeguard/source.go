package lifeguard

import "embed"

// Source is this package's source code. A program that does not ask for it does not carry it.
//
//go:embed [^._]*.go [a-z]*/[^._]*.go
var Source embed.FS
