// Package leftover recognizes the files that editors and macOS leave next to a user's own.
package leftover

import (
	"path"
	"strings"
)

// Is reports whether a path with slashes names a hidden file, a backup, or an autosave, such as .DS_Store, a~, or #a#.
func Is(file string) bool {
	name := path.Base(file)
	isAutosave := strings.HasPrefix(name, "#") && strings.HasSuffix(name, "#")
	isFinderIcon := name == "Icon\r"
	return isAutosave || isFinderIcon || strings.HasPrefix(name, ".") || strings.HasSuffix(name, "~")
}
