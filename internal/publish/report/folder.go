package report

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/gofrs/flock"

	"github.com/swimlab/swimlab/internal/lab/memo"
	"github.com/swimlab/swimlab/internal/text/atomicfile"
)

const (
	// markFile lies in each report, so that no other folder is taken for one. Its last line says
	// of each page what it was made of.
	markFile = ".swimlab-report"
	// listFile names the report's files, one a line. No other file is ever replaced or removed.
	listFile = ".swimlab-files"
	// buildPrefix begins the name of the folder, within the report, in which the next one is built.
	buildPrefix = ".swimlab-new-"
)

const mark = "swimlab writes this folder anew with each report.\n"

// pageMark is what a later report must know of a page to keep it.
type pageMark struct {
	MadeOf   string `json:"made_of"`
	Readings string `json:"readings,omitempty"`
	Figures  string `json:"figures,omitempty"` // their names, separated by spaces
	Changed  string `json:"changed,omitempty"` // see [Page.Changed]
	Profile  string `json:"profile,omitempty"`
	Sum      string `json:"sum"` // see [pageMark.sumWith]
}

// sumWith is a checksum of the mark's other fields and of the page's files, whose own checksums are given by name.
func (m pageMark) sumWith(files map[string]string) string {
	return memo.ContentSum(fmt.Appendln(nil, m.MadeOf, m.Readings, m.Figures, m.Changed+m.Profile, files))
}

// intactPages are those of the report in a place whose marks and files are as they were written.
func intactPages(place string) map[string]pageMark {
	marks, sums := readMarks(place), map[string]map[string]string{}
	for id := range marks {
		sums[id] = map[string]string{}
	}
	names, _ := ownFiles(place)
	for _, name := range names {
		ofPage := sums[path.Dir(name)]
		if ofPage == nil {
			ofPage = sums[strings.TrimSuffix(name, ".html")]
		}
		if ofPage != nil {
			ofPage[name] = memo.FileSum(filepath.Join(place, filepath.FromSlash(name)))
		}
	}
	maps.DeleteFunc(marks, func(id string, m pageMark) bool { return m.Sum != m.sumWith(sums[id]) })
	return marks
}

// folder is the place of a report, and the next report while it is built.
type folder struct {
	place   string
	earlier map[string]pageMark // the intact pages of the report that is there, by their IDs

	// These are set by begin.
	build   string
	created bool // the place did not exist
	lock    *flock.Flock
	own     []string            // the files of the report that is there
	listed  bool                // own is complete: the report has a listFile
	current map[string]pageMark // earlier, as another program may have left it since
	kept    *sync.Map           // the files that the next report takes over
}

// findFolder looks at the place of a report.
func findFolder(dir string) (f folder, err error) {
	if f.place, err = filepath.Abs(dir); err != nil {
		return f, err
	}
	f.earlier = intactPages(f.place)
	return f, replaceable(f.place)
}

func readMarks(place string) (pages map[string]pageMark) {
	text, _ := os.ReadFile(filepath.Join(place, markFile))
	_, last, _ := bytes.Cut(text, []byte("\n"))
	_ = json.Unmarshal(last, &pages) // of another version's report nothing is kept
	return pages
}

// ListFigures returns the names of the figures on a page of the report in dir.
func ListFigures(dir, id string) []string { return strings.Fields(readMarks(dir)[id].Figures) }

// IsIn says whether repro has written a report into a folder.
func IsIn(dir string) bool {
	_, unmarked := os.Stat(filepath.Join(dir, markFile))
	_, unlisted := os.Stat(filepath.Join(dir, listFile))
	return unmarked == nil || unlisted == nil
}

// harmlessFile matches hidden files, and what `repro notebooks` and the course's grader save in the report directory.
var harmlessFile = regexp.MustCompile(`^(\.|notebooks$|course-\d+-(promise-\d+|exam)\.)`)

// Owns reports whether repro wrote a file in a report's directory, as opposed to a user who saved it there.
func Owns(dir, name string) bool {
	names, _ := ownFiles(dir)
	isNotebook := path.Dir(name) == "notebooks" && path.Ext(name) == ".html"
	return slices.Contains(names, name) || isNotebook || strings.HasPrefix(name, "course-") && harmlessFile.MatchString(name)
}

// replaceable refuses a folder that holds files and no report.
func replaceable(place string) error {
	entries, err := os.ReadDir(place)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil || IsIn(place) {
		return err
	}
	if slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return !harmlessFile.MatchString(e.Name()) }) {
		return errors.New("the directory holds other files and no earlier report; choose a new or empty directory")
	}
	return nil
}

// ownFiles lists the files that repro wrote into a report. Reports of earlier releases have no
// list; their files are those that their pages link to.
func ownFiles(place string) (names []string, listed bool) {
	if text, err := os.ReadFile(filepath.Join(place, listFile)); err == nil {
		names = strings.FieldsFunc(string(text), func(r rune) bool { return r == '\n' || r == '\r' })
		return slices.DeleteFunc(names, func(name string) bool { return !fs.ValidPath(name) }), true
	}
	if _, err := os.Stat(filepath.Join(place, markFile)); err != nil {
		return nil, true
	}
	names = []string{"index.html", "literature.html", "style.css", "charts.js", "change.js", "site.js", "assets/" + ScriptName}
	there := os.DirFS(place)
	for id := range readMarks(place) {
		page, _ := fs.ReadFile(there, id+".html")
		entries, _ := fs.ReadDir(there, id)
		for _, entry := range entries {
			if bytes.Contains(page, []byte("/"+entry.Name()+`"`)) {
				names = append(names, id+"/"+entry.Name())
			}
		}
		names = append(names, id+".html")
	}
	return slices.DeleteFunc(names, func(name string) bool {
		_, err := fs.Stat(there, name)
		return err != nil
	}), false
}

// begin makes the folder in which the next report is built. Until install or abandon, other
// programs wait, if the file system has locks.
func (f *folder) begin() (err error) {
	_, absent := os.Stat(f.place)
	if err := os.MkdirAll(f.place, 0o777); err != nil {
		return err
	}
	f.created, f.kept, f.lock = absent != nil, &sync.Map{}, flock.New(f.place, flock.SetFlag(os.O_RDONLY))
	if f.lock.Lock() == nil { // then whoever began another build was killed
		leftovers, _ := fs.Glob(os.DirFS(f.place), buildPrefix+"*")
		for _, name := range leftovers {
			_ = os.RemoveAll(f.path(name)) // what stays costs room, and nothing else
		}
	}
	f.own, f.listed = ownFiles(f.place)
	f.current = readMarks(f.place)
	if f.build, err = os.MkdirTemp(f.place, buildPrefix); err != nil {
		return errors.Join(err, f.abandon())
	}
	return nil
}

func (f folder) path(name string) string { return filepath.Join(f.place, filepath.FromSlash(name)) }

// keep takes over a page and its files from the report that is there.
func (f folder) keep(id string) error {
	if f.current[id] != f.earlier[id] {
		return errors.New("another program has drawn the page since")
	}
	return f.keepFiles(id)
}

// keepFiles is [folder.keep] for a page that doesn't have to be up to date.
func (f folder) keepFiles(id string) error {
	names := []string{id + ".html"}
	for _, name := range f.own {
		if path.Dir(name) == id {
			names = append(names, name)
		}
	}
	for _, name := range names {
		if _, err := os.Stat(f.path(name)); err != nil {
			return err
		}
	}
	for _, name := range names {
		f.kept.Store(name, true)
	}
	return nil
}

func (f folder) write(files []file) error {
	for _, one := range files {
		name := filepath.Join(f.build, filepath.FromSlash(one.name))
		err := os.MkdirAll(filepath.Dir(name), 0o777)
		if err == nil {
			err = os.WriteFile(name, one.content, 0o666)
		}
		if err != nil {
			return fmt.Errorf("report: cannot write %s: %w", one.name, cause(err))
		}
	}
	return nil
}

// install moves the built files to their places, and removes those of the earlier report that the
// new one does not have. If it is interrupted, the next report draws every page again.
func (f folder) install() error {
	built, err := f.built()
	if err != nil {
		return err
	}
	next := maps.Clone(built)
	for name := range f.kept.Range {
		next[name.(string)] = true
	}
	if err := f.record(markFile, mark); err != nil {
		return err
	}
	if err := f.recordList(slices.AppendSeq(slices.Clone(f.own), maps.Keys(next))); err != nil {
		return err
	}
	for name := range built {
		if err := f.moveIn(name); err != nil {
			return err
		}
	}
	for _, name := range f.own {
		if !next[name] {
			f.remove(name)
		}
	}
	if err := errors.Join(f.recordList(slices.Collect(maps.Keys(next))), f.moveIn(markFile)); err != nil {
		return err
	}
	return f.abandon()
}

// built lists the files that were written, but for the mark. It refuses one whose place a file of
// the user's has taken.
func (f folder) built() (map[string]bool, error) {
	names := map[string]bool{}
	return names, fs.WalkDir(os.DirFS(f.build), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || name == markFile {
			return err
		}
		_, free := os.Lstat(f.path(name))
		isForeign := free == nil && f.listed && !slices.Contains(f.own, name)
		if isForeign && memo.FileSum(f.path(name)) != memo.FileSum(filepath.Join(f.build, name)) {
			return fmt.Errorf("the report needs the name %s, but a file that repro didn't write already has it; rename that file", name)
		}
		names[name] = true
		return nil
	})
}

func (f folder) record(name, text string) error {
	return atomicfile.Write(f.path(name), []byte(text))
}

func (f folder) recordList(names []string) error {
	slices.Sort(names)
	return f.record(listFile, strings.Join(slices.Compact(names), "\n")+"\n")
}

func (f folder) moveIn(name string) error {
	if err := os.MkdirAll(filepath.Dir(f.path(name)), 0o777); err != nil {
		return err
	}
	return os.Rename(filepath.Join(f.build, filepath.FromSlash(name)), f.path(name))
}

// remove removes a file, and the folders that are empty without it.
func (f folder) remove(name string) {
	for name != "." && os.Remove(f.path(name)) == nil {
		name = path.Dir(name)
		if info, err := os.Lstat(f.path(name)); err != nil || !info.IsDir() {
			return
		}
	}
}

// abandon undoes what begin did.
func (f folder) abandon() error {
	err := os.RemoveAll(f.build)
	if f.created {
		_ = os.Remove(f.place) // only if it is still empty
	}
	return errors.Join(err, f.lock.Unlock())
}

// Copy makes the folder to a copy of the report in from, with the files of over in addition or in
// place of the report's own. Files that a user saved into from stay behind, and those in to stay.
// The papers' PDFs stay behind too, because only the caller knows whether they are public.
func Copy(from, to string, over map[string][]byte) error {
	var files []file
	names, _ := ownFiles(from)
	for _, name := range slices.DeleteFunc(names, func(name string) bool { return name == "paper.pdf" || name == "whitepaper.pdf" }) {
		content, err := fs.ReadFile(os.DirFS(from), name)
		if err == nil {
			files = append(files, file{name, content})
		} else if !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	files = append(files, file{markFile, []byte(mark)})
	for name, content := range over {
		files = append(files, file{name, content})
	}
	f := folder{place: to}
	if err := f.begin(); err != nil {
		return err
	}
	f.own = append(f.own, "index.html") // a site of an earlier release may have it, and no report
	err := f.write(files)
	if err == nil {
		err = f.install()
	}
	if err != nil {
		return errors.Join(fmt.Errorf("%s: %w", to, err), f.abandon())
	}
	return nil
}
