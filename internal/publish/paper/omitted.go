package paper

import (
	"io/fs"
	"maps"
	"os"
	"path"
	"slices"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/documents"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
)

// ListGenerated returns the paths of the files that repro has generated for root's paper/, as far as the lockfile can be
// read. Some of them exist only in the report.
func ListGenerated(root string) (names []string) {
	if text, _ := ReadKept(root, documents.ValuesTeX); isGeneratedTeX(text) { // The lockfile omits it while no document uses it.
		names = append(names, documents.ValuesTeX)
	}
	lock, err := lockfile.Read(root)
	if err != nil {
		return names
	}
	return slices.AppendSeq(slices.AppendSeq(names, maps.Keys(lock.Files)), maps.Keys(checksums(lock)))
}

// FindOmitted returns the files of the workspace without which [Verify] would fail in a copy that has only the files of
// part. These are generated files, figures that a document includes, and the documents for whose sake a file is generated.
func FindOmitted(project *lab.Project, definitions []*define.Definition, part fs.FS) (omitted []string, err error) {
	lock, err := project.Lock()
	if err != nil {
		return nil, err
	}
	whole := os.DirFS(project.Root)
	has := func(files fs.FS, name string) bool { _, err := fs.Stat(files, name); return err == nil }
	isOmitted := func(name string) bool { return has(whole, name) && !has(part, name) }
	here, err := usedFiles(project, whole, definitions, documents.FindAbsentOptional(whole))
	if err != nil {
		return nil, err
	}
	there, err := usedFiles(project, part, definitions, documents.FindAbsentOptional(part))
	if err != nil {
		return nil, err
	}
	omitted = slices.Collect(maps.Keys(lock.Files))
	for file := range there {
		omitted = append(omitted, file)
		if !here[file] { // A document means a file of the author's, which the copy lacks; see [references.shadowed].
			omitted = append(omitted, documents.FindNamesakes(whole, file)...)
		}
	}
	recorded := checksums(lock)
	for file := range here {
		// The lockfile has LaTeX's files only while they are used, and a clone may keep no unused file at all.
		isForLaTeX := slices.Contains([]string{".pdf", ".tex"}, path.Ext(file)) && recorded[file]+lock.Files[file] != ""
		if !there[file] && (isForLaTeX || project.Swimlab == "" && documents.IsInGeneratedDirectory(file) && has(part, file)) {
			omitted = append(append(omitted, file), documents.FindUsers(whole, file)...)
		}
	}
	return slices.DeleteFunc(omitted, func(name string) bool { return !isOmitted(name) }), nil
}
