package workspace

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
)

// isBelowGoWork reports whether a directory above dir has a go.work file, in which case Go refuses to build a
// module in dir that the file doesn't list. dir is absolute, and need not exist.
//
// Go searches the path that the shell used to enter dir, so this checks it with and without symbolic links.
func isBelowGoWork(dir string) bool {
	for at := dir; ; at = filepath.Dir(at) {
		if _, err := os.Stat(filepath.Join(at, "go.work")); err == nil {
			return true
		}
		if target, err := filepath.EvalSymlinks(at); err == nil && target != at && isBelowGoWork(target) {
			return true
		}
		if at == filepath.Dir(at) {
			return false
		}
	}
}

// goWorkFile returns a go.work that lists only the module next to it, so that Go ignores any go.work above it.
// Other workspaces don't get one, because it would disable commands such as `go mod vendor`.
func goWorkFile(goMod []byte) []byte {
	version := regexp.MustCompile(`(?m)^go \S+`).Find(goMod)
	return fmt.Appendf(nil, "// This file keeps the module out of the go.work in a parent directory.\n%s\n\nuse .\n", version)
}
