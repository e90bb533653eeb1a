// Package keyref generates docs/keys.md, the reference for the keys of an experiment definition.
//
// Keys, types, and defaults come from the structs that definitions are decoded into. Meanings come from
// descriptions.txt, which explains its own format. After you change either, run:
//
//	REWRITE=1 go test ./internal/checks/keyref
package keyref
