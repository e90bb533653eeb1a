package public

import (
	"io/fs"
	"path"
	"slices"
	"strings"
)

// listUnignored lists the files that no .gitignore excludes, for a directory that Git doesn't manage. It skips .git,
// node_modules and unreadable directories, and lists a nested repository as a single entry.
func listUnignored(here fs.FS) (files []string) {
	var rules []ignoreRule
	_ = fs.WalkDir(here, ".", func(file string, entry fs.DirEntry, err error) error { // The function returns no error.
		if err != nil {
			return nil
		}
		if file != "." {
			if entry.Name() == ".git" || entry.Name() == "node_modules" || isIgnored(rules, file, entry.IsDir()) {
				return skip(entry)
			}
			if _, noClone := fs.Stat(here, file+"/.git"); !entry.IsDir() || noClone == nil {
				files = append(files, file)
				return skip(entry)
			}
		}
		text, _ := fs.ReadFile(here, path.Join(file, ".gitignore")) // most folders have none
		rules = append(rules, parseIgnoreRules(file, string(text))...)
		return nil
	})
	return files
}

// skip returns the value that makes [fs.WalkDir] continue without descending into entry.
func skip(entry fs.DirEntry) error {
	if entry.IsDir() {
		return fs.SkipDir
	}
	return nil
}

// ignoreRule is a line of a .gitignore, as gitignore(5) describes it.
type ignoreRule struct {
	folder      string   // the directory of the .gitignore, with a final slash; empty for the root
	parts       []string // the pattern, split at its slashes
	negated     bool
	foldersOnly bool
}

func parseIgnoreRules(folder, text string) (rules []ignoreRule) {
	for line := range strings.Lines(strings.TrimPrefix(text, "\ufeff")) {
		line = strings.TrimRight(line, " \r\n")
		if line == "" || line[0] == '#' {
			continue
		}
		rule := ignoreRule{folder: strings.TrimPrefix(folder+"/", "./")}
		line, rule.negated = strings.CutPrefix(line, "!")
		line, rule.foldersOnly = strings.CutSuffix(line, "/")
		if !strings.Contains(line, "/") {
			line = "**/" + line
		}
		rule.parts = strings.Split(strings.ReplaceAll(strings.TrimPrefix(line, "/"), "[!", "[^"), "/")
		rules = append(rules, rule)
	}
	return rules
}

// isIgnored applies the last rule that matches a file.
func isIgnored(rules []ignoreRule, file string, isFolder bool) bool {
	for _, rule := range slices.Backward(rules) {
		below, within := strings.CutPrefix(file, rule.folder)
		if within && (isFolder || !rule.foldersOnly) && matchParts(rule.parts, strings.Split(below, "/")) {
			return !rule.negated
		}
	}
	return false
}

// matchParts reports whether a path matches a .gitignore pattern, with both
// split at their slashes. "**" matches any number of directories.
func matchParts(pattern, name []string) bool {
	switch {
	case len(pattern) == 0 || len(name) == 0:
		return len(pattern) == len(name)
	case pattern[0] == "**":
		return len(pattern) == 1 || matchParts(pattern[1:], name) || matchParts(pattern, name[1:])
	}
	matches, _ := path.Match(pattern[0], name[0]) // a malformed pattern matches nothing, as in Git
	return matches && matchParts(pattern[1:], name[1:])
}
