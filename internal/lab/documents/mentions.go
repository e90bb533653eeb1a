package documents

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
)

// documentKinds are the extensions of files that can include a figure or a table.
var documentKinds = []string{".tex", ".ltx", ".sty", ".cls", ".lyx", ".typ", ".md", ".qmd", ".rmd", ".rnw", ".rst", ".adoc", ".org", ".ipynb"}

var (
	nameInDocument = regexp.MustCompile(`[a-z0-9][a-z0-9_-]*(?:\.[0-9][a-z0-9_-]*)*`)
	// nameFromMacro is the beginning of a name that a macro completes: tables/mine-#1, figures/\name.
	nameFromMacro = regexp.MustCompile(`\b((?:figures|tables)/[a-z0-9._-]*)(?:#[1-9]|\\[a-zA-Z])`)
	// These two find the same much faster, because each begins with a fixed word.
	figureFromMacro = regexp.MustCompile(`figures/[a-z0-9._-]*(?:#[1-9]|\\[a-zA-Z])`)
	tableFromMacro  = regexp.MustCompile(`tables/[a-z0-9._-]*(?:#[1-9]|\\[a-zA-Z])`)
)

// addMentioned marks a figure or table in paper/ as used if any document in files mentions its name. The match is loose on
// purpose: a document may include the file through a macro, and keeping an unused file is safer than deleting a needed one.
func addMentioned(files fs.FS, inPaper []*sourceFile, used map[string]bool) error {
	others := slices.DeleteFunc(listFiguresAndTables(files), func(file string) bool { return used[file] })
	if len(others) == 0 {
		return nil
	}
	for _, s := range inPaper {
		if IsInGeneratedDirectory(s.file) {
			continue
		}
		for _, file := range findMentioned(s.file, s.text, others) {
			used[file] = true
		}
	}
	return fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return nil // an unreadable directory, such as lost+found
		}
		if entry.IsDir() && (name == "paper" || isGenerated(files, name, entry)) {
			return fs.SkipDir
		}
		if entry.IsDir() || !slices.Contains(documentKinds, strings.ToLower(path.Ext(name))) {
			return nil
		}
		data, err := fs.ReadFile(files, name)
		if err != nil {
			return nil // a dangling link, as editors leave them
		}
		for _, file := range findMentioned(name, string(data), others) {
			used[file] = true
		}
		return nil
	})
}

func listFiguresAndTables(files fs.FS) []string {
	figures, _ := fs.Glob(files, "paper/figures/[^.]*") // the patterns are valid
	tables, _ := fs.Glob(files, "paper/tables/[^.]*")
	return slices.Concat(figures, tables)
}

// findMentioned returns the figures and tables among files that a document includes or mentions.
func findMentioned(document, text string, files []string) []string {
	if strings.EqualFold(path.Ext(document), ".tex") {
		text = texComment.ReplaceAllString(text, "$1")
	}
	// The patterns below are slow, and most documents have no word that any of them could match.
	isMentioned := func(file string) bool { return strings.Contains(text, stemOf(file)) }
	if !slices.ContainsFunc(files, isMentioned) && !figureFromMacro.MatchString(text) && !tableFromMacro.MatchString(text) {
		return nil
	}
	included, text := takeInclusions(text)
	names, beginnings := nameInDocument.FindAllString(text, -1), nameFromMacro.FindAllStringSubmatch(text, -1)
	return slices.DeleteFunc(slices.Clone(files), func(file string) bool {
		completed := slices.ContainsFunc(beginnings, func(m []string) bool { return strings.HasPrefix(file, "paper/"+m[1]) })
		return !completed && !included[file] && !slices.Contains(names, stemOf(file))
	})
}

// ListDirectories returns those of paper/figures and paper/tables that hold a file that the document uses.
func (d Document) ListDirectories() (directories []string) {
	files := listFiguresAndTables(os.DirFS(d.root))
	for _, part := range d.parts {
		for _, file := range findMentioned(part.file, part.text, files) {
			directories = append(directories, path.Dir(file))
		}
	}
	slices.Sort(directories)
	return slices.Compact(directories)
}

// takeInclusions returns the files that text includes explicitly, as with \includegraphics or plot(), and the text without
// those commands. Removing them keeps a figure's name from also counting as a mention of the table with the same name.
func takeInclusions(text string) (files map[string]bool, rest string) {
	files = map[string]bool{}
	for _, m := range usage.FindAllStringSubmatch(text, -1) {
		files["paper/figures/"+m[1]+".svg"], files["paper/tables/"+m[2]+".typ"], files["paper/"+m[3]] = true, true, true
	}
	for _, m := range texFigure.FindAllStringSubmatch(text, -1) {
		name := "paper/figures/" + path.Base(strings.TrimSpace(m[1]))
		files[name], files[name+".pdf"] = true, true
	}
	for _, m := range texTable.FindAllStringSubmatch(text, -1) {
		files["paper/tables/"+strings.TrimSuffix(m[1], ".tex")+".tex"] = true
	}
	for _, known := range []*regexp.Regexp{texFigure, texTable, usage} {
		text = known.ReplaceAllString(text, " ")
	}
	return files, text
}

// isGenerated reports whether the search for documents should skip a directory, because it is generated, hidden,
// vendored, test data, or an unpacked archive.
func isGenerated(files fs.FS, name string, entry fs.DirEntry) bool {
	_, noReport := fs.Stat(files, path.Join(name, ".swimlab-report"))
	return name != "." && (noReport == nil || IsUnpackedArchive(files, name) || entry.Name()[0] == '.' ||
		slices.Contains([]string{"node_modules", "vendor", "testdata"}, entry.Name()))
}

// IsUnpackedArchive reports whether a directory holds an extracted archive of `repro pack`.
func IsUnpackedArchive(files fs.FS, dir string) bool {
	script, _ := fs.ReadFile(files, path.Join(dir, "reproduce.sh"))
	has := func(name string) bool { _, err := fs.Stat(files, path.Join(dir, name)); return err == nil }
	return strings.Contains(string(script), "./repro verify") && has("SHA256SUMS") && has("ARTIFACT.md")
}
