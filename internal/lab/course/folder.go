package course

import (
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"runtime"
)

// Folder is where the repository has the lessons, starters and solutions.
const Folder = "experiments/course"

// ClosingPage follows the last lesson in a learner's directory.
const ClosingPage = "lessons/memberlist.md"

// Starter is the one file that a learner edits, and the command that runs it.
type Starter struct{ File, Command string }

// StarterOf returns the starter in a language.
func StarterOf(language string) (Starter, error) {
	switch {
	case language == "python" && runtime.GOOS == "windows":
		return Starter{"member.py", "python member.py"}, nil
	case language == "python":
		return Starter{"member.py", "python3 member.py"}, nil
	case language == "javascript":
		return Starter{"member.js", "node member.js"}, nil
	case language == "go":
		return Starter{"member.go", "go run member.go"}, nil
	}
	return Starter{}, fmt.Errorf("there is no starter for %q; choose python, javascript or go. "+
		"To use another language, choose any of them and change member-program in repro.yaml", language)
}

var relativeLink = regexp.MustCompile(`\]\(([^):#]+)(#[^)]*)?\)`)

// Files returns the files of a learner's folder, by their paths. source has swimlab's own files. Links to those
// that the folder does not get, such as the solutions, lead to their copy in the folder home.
func (s Starter) Files(source fs.FS, home string) (files map[string][]byte, err error) {
	files = map[string][]byte{
		"repro.yaml": fmt.Appendf(nil, "# The command that starts one member. It runs in this directory.\nmember-program: %s\n", s.Command),
		".gitignore": []byte(".repro/\nreport/\n"),
	}
	if path.Ext(s.File) == ".js" { // a package.json further up must not decide what kind of module it is
		files["package.json"] = []byte(`{"private": true, "type": "module"}` + "\n")
	}
	if files[s.File], err = fs.ReadFile(source, Folder+"/starters/"+s.File); err != nil {
		return nil, err
	}
	pages := listPages()
	for _, page := range pages {
		if files[page], err = fs.ReadFile(source, Folder+"/"+page); err != nil {
			return nil, err
		}
	}
	for _, page := range pages {
		files[page] = relativeLink.ReplaceAllFunc(files[page], func(link []byte) []byte {
			parts := relativeLink.FindSubmatch(link)
			target := path.Join(path.Dir(page), string(parts[1]))
			if files[target] != nil {
				return link
			}
			return fmt.Appendf(nil, "](<%s%s>)", path.Join(home, Folder, target), parts[2])
		})
	}
	return files, nil
}

func listPages() []string {
	pages := []string{"README.md", "PROTOCOL.md", ClosingPage}
	for _, stage := range Stages() {
		pages = append(pages, stage.Lesson())
	}
	return pages
}

// ListFilesIn returns the paths of the pages and starters that a learner's folder can get, or nil if dir isn't one.
func ListFilesIn(dir string) []string {
	if !IsDirectory(dir) {
		return nil
	}
	return append(listPages(), "member.py", "member.js", "member.go", "package.json")
}
