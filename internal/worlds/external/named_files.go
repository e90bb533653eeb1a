package external

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/worlds/process"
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

// WatchCommand returns a function that fails once a command's executable, or a script that it names, has changed.
// Other files that it names may be its output.
func WatchCommand(dir string, command ...string) func() error {
	executable, _ := exec.LookPath(command[0]) // Starting the command reports that it's missing.
	if filepath.Base(command[0]) != command[0] && !filepath.IsAbs(command[0]) {
		executable = filepath.Join(dir, command[0])
	}
	checks := []func() error{process.WatchFile(executable)}
	for _, f := range findNamedFiles(dir, command) {
		if slices.Contains(slices.Concat(sourceKinds, shellKinds), filepath.Ext(f.path)) {
			checks = append(checks, process.WatchFile(f.path))
		}
	}
	return func() (err error) {
		for _, check := range checks {
			err = cmp.Or(err, check())
		}
		return err
	}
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
