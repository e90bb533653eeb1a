// Package rfcrules checks every call of a swim.Node against the rules in RFC.md, on seeded random schedules.
//
// Each rule is a function in the file for its section of the RFC. The package uses only the public API. It leaves out
// layers, LastProbe, BlockSends, Sizer, CountDead, and the frequency of push/pull and reconnection.
package rfcrules
