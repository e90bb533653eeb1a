package paper

import (
	"bytes"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/documents"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/figures"
	"github.com/swimlab/swimlab/internal/text/leftover"
)

// Verification compares what is committed with what the results give.
type Verification struct {
	// Same lists the files that are byte for byte what they should be. It includes the lockfile of another version
	// of swimlab if its numbers hold.
	Same []string `json:"same"`
	// Presentation lists the files that another version of swimlab worded or drew differently, with the same numbers.
	Presentation []string `json:"presentation,omitempty"`
	// Different says of each other file what is wrong with it.
	Different []FileProblem `json:"different"`
	// Skipped says of figures, tables, claims and values that could not be checked
	// here why not.
	Skipped []FileProblem `json:"skipped"`
	// SkippedInDocuments lists the files of skipped figures and tables that a document uses.
	SkippedInDocuments []string `json:"skipped_in_documents,omitempty"`
	// Cause names the other version of swimlab that computed numbers which have changed, and any key that restores them.
	Cause string `json:"cause,omitempty"`

	orphans int      // how many of Different are files that nothing generates
	notRun  []string // the experiments whose files a document uses, and which the lockfile lacks
}

// ListToRun returns the experiments to run so that paper/ is up to date, given those that were verified.
func (v *Verification) ListToRun(verified []string) []string {
	all := slices.Clone(verified)
	for _, id := range v.notRun {
		if !slices.Contains(all, id) {
			all = append(all, id)
		}
	}
	return all
}

// FileProblem is a file, or another checked thing, with what is to be said of it.
type FileProblem struct {
	Name    string `json:"name"`
	Problem string `json:"problem"`
}

// Published are those of the plans whose figures and verdicts paper/ has.
func Published(lock *lockfile.Lock, plans []*run.Plan) []*run.Plan {
	return slices.DeleteFunc(slices.Clone(plans), func(p *run.Plan) bool { return !isLocked(lock, p) || p.Definition.Superseded() })
}

const wrongChecksum = "does not match its checksum in the lockfile"

// Verify redraws everything that outcomes allow and compares it with the files in paper/ and README.md, and what only
// the report shows with the lock. It compares bytes if this version of swimlab wrote a file, and otherwise only
// numbers. It writes nothing.
func Verify(project *lab.Project, definitions []*define.Definition, outcomes []*figures.Outcome) (*Verification, error) {
	p, err := publish(project, definitions, outcomes, documents.FindAbsentOptional(os.DirFS(project.Root)))
	if err != nil {
		return nil, err
	}
	v := &Verification{Same: []string{}, Different: []FileProblem{}, Skipped: []FileProblem{}}
	changes, cause := p.compareUpgraded(project, outcomes)
	v.Different, v.Cause = append(v.Different, changes...), cause
	upgraded, owners := !p.before.IsWrittenBy("", project.Version), map[string]string{}
	for _, o := range outcomes {
		entry, _ := p.after.Experiment(o.Plan.Definition.ID)
		for _, a := range entry.Artifacts {
			owners[a.Path] = entry.ID
		}
		if p.before.IsOfOtherSwimlab(entry.ID, project.Version) {
			upgraded = true
		} else {
			v.Different = append(v.Different, p.compareNumbers(o)...)
		}
		v.skipNotRun(o)
	}
	if upgraded {
		v.compareContents(p, outcomes)
	}
	redrawn, resultsChanged := map[string]bool{}, len(v.Different) > 0
	for _, f := range slices.Concat(p.files, p.drawn) {
		redrawn[f.path] = true
		owner := owners[f.path]
		switch entry, _ := p.before.Experiment(owner); {
		case owner == "" && upgraded:
			err = v.compareSharedAcrossVersions(project.Root, p, f, resultsChanged)
		case p.before.IsOfOtherSwimlab(owner, project.Version):
			err = v.compareAcrossVersions(project.Root, p, f, entry.Artifact(f.path))
		case owner == "" || p.used[f.path]:
			err = v.compare(project.Root, f)
		default:
			v.compareChecksum(f, entry.Artifact(f.path).SHA256)
		}
		if err != nil {
			return nil, err
		}
	}
	for _, file := range slices.Sorted(maps.Keys(owners)) {
		if p.used[file] && (!redrawn[file] || slices.Contains(v.Skipped, FileProblem{file, notRecorded})) {
			v.SkippedInDocuments = append(v.SkippedInDocuments, file)
		}
	}
	for _, file := range p.orphans {
		if !p.used[file] {
			v.Skipped = append(v.Skipped, FileProblem{file, "no definition generates it any more, and no document uses it; delete it"})
		}
	}
	for _, file := range p.obsolete {
		v.differs(file, "is no longer generated")
	}
	v.skipOwnFiles(os.DirFS(project.Root), p)
	v.Same = slices.DeleteFunc(v.Same, v.isDifferent) // Rounding may hide a changed number.
	return v, v.checkUsed(project, definitions, p, redrawn)
}

// compareChecksum checks a figure or table that only the report shows.
func (v *Verification) compareChecksum(f artifact, sum string) {
	switch name := path.Base(f.path); sum {
	case sha(f.data):
		v.Same = append(v.Same, name)
	case "":
		v.differs(name, "is not in "+lockfile.Path)
	default:
		v.differs(name, "is in the report, and no longer matches its checksum in "+lockfile.Path)
	}
}

// skipNotRun lists what couldn't be evaluated. If trials are missing that no such item needs, it lists the experiment.
func (v *Verification) skipNotRun(o *figures.Outcome) {
	before := len(v.Skipped)
	for _, name := range slices.Sorted(maps.Keys(o.Missing)) {
		v.Skipped = append(v.Skipped, FileProblem{name, o.Missing[name]})
	}
	for _, c := range o.Claims {
		if c.Verdict == judge.NotRunVerdict {
			v.Skipped = append(v.Skipped, FileProblem{"claim " + c.ID, c.Reason})
		}
	}
	for _, c := range o.Numbers {
		if lacksTrials(c) {
			v.Skipped = append(v.Skipped, FileProblem{"value " + c.ID, c.Reason})
		}
	}
	if absent := o.Evidence().Need(o.Plan.All()); absent != nil && len(v.Skipped) == before {
		v.Skipped = append(v.Skipped, FileProblem{o.Plan.Definition.ID, absent.Error()})
	}
}

// skipOwnFiles lists the figures, tables and data that a document includes, but that the author or a script made.
func (v *Verification) skipOwnFiles(files fs.FS, p publication) {
	included, generated := documents.FindIncluded(files), checksums(p.after)
	for file := range p.used {
		if _, err := fs.Stat(files, file); err == nil && documents.IsInGeneratedDirectory(file) {
			included = append(included, file)
		}
	}
	for _, file := range slices.Compact(slices.Sorted(slices.Values(included))) {
		if generated[file] == "" && p.after.Files[file] == "" && file != lockfile.Path && !v.isDifferent(file) {
			v.Skipped = append(v.Skipped, FileProblem{file, "repro didn't generate it, so it may be out of date"})
		}
	}
}

func (v *Verification) isDifferent(name string) bool {
	return slices.ContainsFunc(v.Different, func(p FileProblem) bool { return p.Name == name })
}

// Conclusion explains the result if another version of swimlab wrote paper/. It may be empty.
func (v *Verification) Conclusion(command string) string {
	const other = "Another version of swimlab wrote paper/. "
	switch {
	case len(v.Different) > 0:
		return v.Cause
	case slices.ContainsFunc(v.Skipped, func(p FileProblem) bool { return p.Problem == notRecorded }):
		return other + "The numbers in its lockfile are unchanged, but the skipped items weren't checked. " +
			"To check them, run `" + command + " all` and review the changes to paper/."
	case len(v.Presentation) == 0:
		return ""
	case len(v.Skipped) > 0:
		return other + "The numbers that could be checked are unchanged."
	}
	return other + "The numbers are unchanged, and only the presentation differs. To update it, run `" + command + " all`."
}

func (v *Verification) differs(name, problem string) {
	if !v.isDifferent(name) {
		v.Different = append(v.Different, FileProblem{name, problem})
	}
}

func (v *Verification) compare(root string, f artifact) error {
	committed, err := ReadKept(root, f.path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		v.differs(f.path, "is missing")
	case err != nil:
		return err
	case !bytes.Equal(committed, f.data):
		v.differs(f.path, "differs from the regenerated file, first at line "+firstDifference(committed, f.data))
	default:
		v.Same = append(v.Same, f.path)
	}
	return nil
}

// checkUsed holds used files that could not be redrawn against their recorded checksum, and
// finds files that are not used, and used ones that nothing draws. A used file that is there and in
// no lock is a drawing of the author's own; a user's workspace may keep unused ones, too.
func (v *Verification) checkUsed(project *lab.Project, definitions []*define.Definition, p publication, redrawn map[string]bool) error {
	root, recorded := project.Root, checksums(p.after)
	for _, path := range slices.Sorted(maps.Keys(p.used)) {
		sum, known := recorded[path]
		_, absent := os.Stat(filepath.Join(root, filepath.FromSlash(path)))
		if slices.Contains(p.orphans, path) {
			v.orphans++
			v.differs(path, p.explainOrphan(path))
		} else if !known && absent != nil && !slices.Contains([]string{documents.ValuesTeX, scorecardFile, scorecardPicture}, path) {
			problem := notGenerated
			v.orphans++
			if name, has := strings.CutSuffix(artifactOf(path), "-table"); has && recorded["paper/tables/"+name+".typ"] != "" {
				problem += "; the -table suffix exists only in the report, so use tables/" + name
			}
			if owner, found := define.FindArtifact(definitions, path); found {
				if _, hasRun := p.after.Experiment(owner.ID); !hasRun {
					problem, v.notRun = "is used by a document, but "+owner.ID+" hasn't been run", append(v.notRun, owner.ID)
					v.orphans--
				}
			}
			v.differs(path, problem)
		} else if known && !redrawn[path] {
			data, err := ReadKept(root, path)
			if err != nil || sha(data) != sum {
				v.differs(path, wrongChecksum)
			}
		}
	}
	for _, folder := range []string{"paper/figures", "paper/tables"} {
		entries, err := os.ReadDir(filepath.Join(root, filepath.FromSlash(folder)))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		for _, entry := range entries {
			if path := folder + "/" + entry.Name(); !p.used[path] && !leftover.Is(entry.Name()) && project.Swimlab == "" {
				v.differs(path, "is not used by any paper or README; delete it (the report has every figure and table)")
			}
		}
	}
	return nil
}

func firstDifference(a, b []byte) string {
	line := 1
	for i := range min(len(a), len(b)) {
		if a[i] != b[i] {
			break
		}
		if a[i] == '\n' {
			line++
		}
	}
	return strconv.Itoa(line)
}
