// Package shellword quotes the arguments of the commands that messages suggest.
package shellword

import (
	"runtime"
	"strings"

	"al.essio.dev/pkg/shellescape"
)

// Quote quotes a word for this operating system's usual shell, if it needs that.
func Quote(word string) string { return quoteFor(runtime.GOOS, word) }

func quoteFor(goos, word string) string {
	quoted := shellescape.Quote(word)
	if goos == "windows" && quoted != word { // cmd.exe has no single quotes.
		return `"` + strings.ReplaceAll(word, `"`, `\"`) + `"`
	}
	return quoted
}
