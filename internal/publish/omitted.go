package publish

import (
	"io/fs"
	"maps"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
)

// ListGenerated returns the paths of the files that repro has generated for root's paper/, as far as the lockfile can be
// read. Some of them exist only in the report.
func ListGenerated(root string) (names []string) {
	if text, _ := readKept(root, valuesTeX); isGeneratedTeX(text) { // The lockfile omits it while no document uses it.
		names = append(names, valuesTeX)
	}
	lock, err := lockfile.Read(root)
	if err != nil {
		return names
	}
	return slices.AppendSeq(slices.AppendSeq(names, maps.Keys(lock.Files)), maps.Keys(checksums(lock)))
}

// FindOmitted returns the files of the workspace without which [Verify] would fail in a copy that has only the files of
// part. These are generated files, figures that a document includes, and the documents for whose sake a file is generated.
func FindOmitted(l *lab.Lab, definitions []*define.Definition, part fs.FS) (omitted []string, err error) {
	lock, err := l.Lock()
	if err != nil {
		return nil, err
	}
	whole := os.DirFS(l.Root)
	has := func(files fs.FS, name string) bool { _, err := fs.Stat(files, name); return err == nil }
	isOmitted := func(name string) bool { return has(whole, name) && !has(part, name) }
	here, err := usedFiles(l, whole, definitions, findAbsentOptional(whole))
	if err != nil {
		return nil, err
	}
	there, err := usedFiles(l, part, definitions, findAbsentOptional(part))
	if err != nil {
		return nil, err
	}
	omitted = slices.Collect(maps.Keys(lock.Files))
	for file := range there {
		omitted = append(omitted, file)
		if !here[file] { // A document means a file of the author's, which the copy lacks; see [references.shadowed].
			omitted = append(omitted, findNamesakes(whole, file)...)
		}
	}
	recorded := checksums(lock)
	for file := range here {
		// The lockfile has LaTeX's files only while they are used, and a clone may keep no unused file at all.
		isForLaTeX := slices.Contains([]string{".pdf", ".tex"}, path.Ext(file)) && recorded[file]+lock.Files[file] != ""
		if !there[file] && (isForLaTeX || l.Swimlab == "" && isInGeneratedDirectory(file) && has(part, file)) {
			omitted = append(append(omitted, file), findUsers(whole, file)...)
		}
	}
	return slices.DeleteFunc(omitted, func(name string) bool { return !isOmitted(name) }), nil
}

// findNamesakes returns the files in paper/ whose names differ from a file's at most in their extensions.
func findNamesakes(files fs.FS, file string) (namesakes []string) {
	pattern := "paper"
	for range maxSourceDepth {
		matches, _ := fs.Glob(files, pattern+"/"+stemOf(file)+".*") // A malformed pattern matches nothing.
		namesakes, pattern = append(namesakes, matches...), pattern+"/[^.]*"
	}
	return namesakes
}

// findUsers returns the documents, in any directory, that use a generated file.
func findUsers(files fs.FS, file string) (documents []string) {
	for _, s := range readSources(files, ".") {
		if _, noReport := fs.Stat(files, strings.Split(s.file, "/")[0]+"/.swimlab-report"); noReport == nil || isInGeneratedDirectory(s.file) {
			continue
		}
		generated, _ := s.listGenerated(files)
		if slices.Contains(generated, file) || len(findMentioned(s.file, s.text, []string{file})) > 0 {
			documents = append(documents, s.file)
		}
	}
	return documents
}
