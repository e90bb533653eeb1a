package external

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// namedFile is an existing file or directory that a command mentions.
type namedFile struct {
	path      string
	isDir     bool
	isProgram bool // rather than its input
}

// IsUntracked reports whether a command runs a program that none of its words names, as in `docker run image`.
func IsUntracked(dir string, command ...string) bool {
	return len(command) > 1 && !slices.ContainsFunc(findNamedFiles(dir, command), func(f namedFile) bool { return f.isProgram })
}

var (
	redirection = regexp.MustCompile(`>\s*[^\s;&|]+`)
	innerWord   = regexp.MustCompile(`"[^"]*"|'[^']*'|[^\s"'=,:;&|<()@]+`)
)

// findNamedFiles finds the files in a command that is started in dir. A file may be a whole argument, a part of one
// (--config=FILE, sh -c "python3 FILE"), or a Python module (-m NAME). Log files and redirected output don't count.
func findNamedFiles(dir string, command []string) (files []namedFile) {
	hasProgram := false
	add := func(name string, allowDir, mayBeProgram bool) bool {
		path, kind := name, filepath.Ext(name)
		if !filepath.IsAbs(name) {
			path = filepath.Join(dir, name)
		}
		info, err := os.Stat(path)
		if err != nil || name == "" || kind == ".log" || info.IsDir() && !allowDir {
			return false
		}
		isProgram := mayBeProgram && !hasProgram || slices.Contains(sourceKinds, kind) || slices.Contains(shellKinds, kind)
		files, hasProgram = append(files, namedFile{path, info.IsDir(), isProgram}), hasProgram || isProgram
		return true
	}
	add(command[0], false, !filepath.IsAbs(command[0])) // /usr/bin/docker says no more than docker
	previous := ""
	for _, argument := range command[1:] {
		_, value, _ := strings.Cut(argument, "=")
		if add(argument, true, true) || add(value, false, false) {
			previous = argument
			continue
		}
		for _, word := range innerWord.FindAllString(redirection.ReplaceAllString(argument, ""), -1) {
			word = strings.Trim(word, `"'`)
			if module, _, _ := strings.Cut(word, "."); !add(word, false, false) && previous == "-m" {
				add(module+".py", false, true)
				add(module, true, true)
			}
			previous = word
		}
	}
	return files
}
