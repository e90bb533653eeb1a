package table

import (
	"strings"
	"unicode"
)

// Printable is text of strangers', without what could steer a terminal.
func Printable(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsPrint(r) {
			return r
		}
		return '\uFFFD'
	}, s)
}
