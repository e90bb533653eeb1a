// Package paper writes and verifies paper/: the figures, tables and values that documents use, and the lockfile that
// records them.
//
// Writing and verifying share one function, which draws everything from the outcomes and the old lockfile (artifacts.go).
// [Update] then writes what differs, and [Verify] reports it, so the two can't disagree. Numbers are compared by a digest
// that ignores wording (digest.go, compare.go). [Diff] compares two lockfiles.
//
// Only the standard profile without changes is published, and a file that repro didn't write is never replaced or removed
// (own_files.go).
package paper
