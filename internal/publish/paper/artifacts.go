package paper

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/documents"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/memo"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/publish/figures"
	"github.com/swimlab/swimlab/internal/text/number"
)

// artifact is one generated file.
type artifact struct {
	path string // from the repository's root, with slashes
	data []byte
}

// renderArtifacts renders those of an outcome's figures, pictures and tables that are whole, in the
// form that the papers read. The report has the other forms.
func renderArtifacts(o *figures.Outcome) ([]artifact, error) {
	var all []artifact
	for _, d := range o.Figures {
		svg, err := d.What.PaperSVG()
		if err != nil {
			return nil, err
		}
		all = append(all, artifact{"paper/figures/" + d.Name + ".svg", svg})
	}
	for _, d := range o.Pictures {
		all = append(all,
			artifact{"paper/figures/" + d.Name + ".svg", d.What.SVG},
			artifact{"paper/figures/" + d.Name + ".txt", []byte(strings.Join(d.What.Story, "\n") + "\n")})
	}
	for _, d := range o.Tables {
		if d.Partial {
			continue
		}
		typst, err := d.What.Typst()
		if err != nil {
			return nil, err
		}
		all = append(all, artifact{"paper/tables/" + d.Name + ".typ", []byte(typst)})
	}
	return all, nil
}

// publication is what outcomes of the standard profile make of the repository.
type publication struct {
	before, after *lockfile.Lock
	// files are those that the repository keeps, drawn those that only the report shows:
	// the lock has their checksums.
	files, drawn []artifact
	used         map[string]bool   // see [usedFiles]
	orphans      []string          // see [publication.recordOrphans]
	obsolete     []string          // likewise
	missing      map[string]string // see [figures.Outcome.Missing]
}

// publish draws everything. definitions are all current ones; experiments without an
// outcome keep what is recorded. See [usedFiles] for waived.
func publish(project *lab.Project, definitions []*define.Definition, outcomes []*figures.Outcome, waived map[string]string) (p publication, err error) {
	if p.used, err = usedFiles(project, os.DirFS(project.Root), definitions, waived); err != nil {
		return p, err
	}
	if p.before, err = project.Lock(); err != nil {
		return p, err
	}
	p.after = &lockfile.Lock{Format: p.before.Format, Swimlab: p.before.Swimlab, Experiments: slices.Clone(p.before.Experiments)}
	p.after.Upgrade(project.Version)
	p.missing = map[string]string{}
	var all []artifact
	for _, o := range outcomes {
		maps.Copy(p.missing, o.Missing)
		if o.Plan.Profile != define.Standard || o.Plan.Overridden || o.Plan.Definition.Superseded() {
			return p, fmt.Errorf("%s: only the standard profile without --set is published", o.Plan.Definition.Address())
		}
		drawn, err := renderArtifacts(o)
		if err != nil {
			return p, err
		}
		included, err := renderForLaTeX(o, p.used)
		if err != nil {
			return p, err
		}
		var locked []lockfile.Artifact
		digests := digestArtifacts(project, o)
		for _, a := range append(drawn, included...) {
			numbers := digests[strings.TrimSuffix(a.path, filepath.Ext(a.path))]
			locked = append(locked, lockfile.Artifact{Path: a.path, SHA256: sha(a.data), Numbers: numbers})
			all = append(all, a)
		}
		update(p.after, o, locked)
	}
	keepOnly(p.after, definitions)
	markPlotsUsed(p.used, project, p.after, definitions) // for plots that are new in this run
	for _, a := range all {
		if p.used[a.path] {
			p.files = append(p.files, a)
		} else {
			p.drawn = append(p.drawn, a)
		}
	}
	shared, err := sharedFiles(project, p.after, definitions, p.used)
	if err != nil {
		return p, err
	}
	p.recordOrphans(project.Root)
	text, err := p.after.Text()
	// The lockfile is written last, so every file that it records already exists.
	p.files = slices.Concat(p.files, shared, []artifact{{lockfile.Path, text}})
	return p, err
}

// Write brings paper/ and the tally in README.md up to date with plans of the
// standard profile. It removes recorded files of figures and tables that no document uses
// any more. What is as repro left it is not evaluated again. It returns the files
// that it changed, and the lines of [Updated.Notes].
func Write(project *lab.Project, definitions []*define.Definition, plans []*run.Plan, evaluate func(*run.Plan) (*figures.Outcome, error)) (changed Changes, notes []string, err error) {
	state, err := stateOf(project, definitions)
	if err != nil {
		return changed, nil, err
	}
	stale := slices.DeleteFunc(slices.Clone(plans), func(p *run.Plan) bool { return state.remembers(p) })
	if len(stale) == 0 && state.remembers(nil) {
		return changed, nil, nil
	}
	outcomes, err := run.Each(stale, evaluate)
	if err != nil {
		return changed, nil, err
	}
	p, err := publish(project, definitions, outcomes, nil)
	if err == nil {
		err = p.checkReplaceable(project)
	}
	if err != nil {
		return changed, nil, err
	}
	notes = append(p.describeUpgrade(project, outcomes), p.warnOfOrphans()...)
	for _, o := range outcomes {
		for _, value := range p.findLostValues(o) {
			notes = append(notes, "warning: "+value.Name+" "+value.Problem)
		}
	}
	for _, f := range p.files {
		path := filepath.Join(project.Root, filepath.FromSlash(f.path))
		if before, err := ReadKept(project.Root, f.path); err == nil && bytes.Equal(before, f.data) {
			continue
		}
		if err := run.WriteFile(path, withLineEndsOf(path, f.data)); err != nil {
			return changed, nil, err
		}
		changed.Written = append(changed.Written, f.path)
	}
	for _, o := range outcomes {
		project.RememberCells(o.Evidence().Results)
	}
	before := checksums(p.before)
	for _, path := range p.obsolete {
		before[path] = p.before.Files[path]
	}
	for _, path := range slices.Sorted(maps.Keys(before)) {
		if !p.used[path] && removeGenerated(project.Root, path, before[path]) {
			changed.Removed = append(changed.Removed, path)
		}
	}
	state.lock, err = project.Reopen().Lock() // as the next run will read it
	if err != nil {
		return changed, notes, nil // that run says what is wrong with it, and has no memo
	}
	if p.orphans == nil { // Otherwise, the next run must look at them again.
		plans = append(plans, nil)
	}
	for _, p := range plans {
		name, stamp := state.of(p)
		memo.Put(project.Runner.Memos(), name, stamp, true)
	}
	return changed, notes, nil
}

// state is what the repository keeps of experiments, as it now is.
type state struct {
	project     *lab.Project
	lock        *lockfile.Lock
	used        map[string]bool
	definitions []*define.Definition
}

func stateOf(project *lab.Project, definitions []*define.Definition) (s state, err error) {
	s = state{project: project, definitions: definitions}
	if s.used, err = usedFiles(project, os.DirFS(project.Root), definitions, nil); err == nil {
		s.lock, err = project.Lock()
	}
	return s, err
}

// of names the part of a plan, or without one what all share, with a digest of what it is
// made of and of its files.
func (s state) of(p *run.Plan) (name, stamp string) {
	h := sha256.New()
	file := func(path string) {
		data, _ := ReadKept(s.project.Root, path)
		fmt.Fprintln(h, path, memo.ContentSum(data))
	}
	for _, path := range slices.Sorted(maps.Keys(s.used)) { // LaTeX's are in the lock only while they are used
		if ext := filepath.Ext(path); ext == ".pdf" || ext == ".tex" {
			fmt.Fprintln(h, path)
		}
	}
	if p == nil {
		file(documents.ValuesTeX)
		fmt.Fprintln(h, s.project.Version, s.used)
		for _, d := range s.definitions {
			fmt.Fprintln(h, d.ID, d.Text())
		}
		for _, path := range []string{lockfile.Path, "paper/values.json", "paper/values.typ", "paper/claims.md", scorecardFile, scorecardPicture, "README.md"} {
			file(path)
		}
		return "paper/all", string(h.Sum(nil))
	}
	entry, _ := s.lock.Experiment(p.Definition.ID)
	text, _ := json.Marshal(entry)
	fmt.Fprintln(h, s.project.Version, s.lock.Swimlab, s.project.Runner.Stamp(p), string(text), figures.StampQuotes(s.project, p.Definition, p.Profile))
	for _, a := range entry.Artifacts {
		if fmt.Fprintln(h, s.used[a.Path]); s.used[a.Path] {
			file(a.Path)
		}
	}
	return p.Request.MemoName("paper", p.Definition.ID), string(h.Sum(nil))
}

func (s state) remembers(p *run.Plan) bool {
	name, stamp := s.of(p)
	_, found := memo.Peek[bool](s.project.Runner.Memos(), name, stamp)
	return found
}

func sha(data []byte) string {
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:])
}

// sharedFiles are those that follow from the lock as a whole. It records their checksums in the lock.
func sharedFiles(project *lab.Project, lock *lockfile.Lock, definitions []*define.Definition, used map[string]bool) ([]artifact, error) {
	claims, values := recorded(lock, definitions)
	values = append(values, totals(claims, len(lock.Experiments))...)
	values = append(values, trialCounts(lock)...)
	card := scorecard.Of(definitions, withLibraryClaims(project, define.Standard, definitions, lock.Claims(scorecard.Scored(definitions))))
	values = append(values, backgroundValues(card, lock, claims)...)
	asJSON, err := valuesJSON(values)
	if err != nil {
		return nil, err
	}
	files := []artifact{
		{path: "paper/values.json", data: asJSON},
		{path: "paper/values.typ", data: valuesTypst(values)},
	}
	if used[documents.ValuesTeX] {
		files = append(files, artifact{path: documents.ValuesTeX, data: valuesLaTeX(values)})
	}
	ofCard, err := scorecardFiles(card)
	if err != nil {
		return nil, err
	}
	files = append(files, ofCard...)
	everyClaim, err := claimsFile(claims, card)
	if err != nil {
		return nil, err
	}
	files = append(files, artifact{path: "paper/claims.md", data: everyClaim})
	readme, ok, err := readme(project.Root, claims, card)
	if err != nil {
		return nil, err
	}
	if ok {
		files = append(files, artifact{path: "README.md", data: bytes.ReplaceAll(readme, crlf, lf)})
	}
	lock.Files = map[string]string{}
	for _, f := range files {
		lock.Files[f.path] = sumShared(f.path, f.data)
	}
	// A document outside paper/, or of another kind, may read a leftover file. The lockfile omits it, so that it can be deleted.
	if text, _ := fs.ReadFile(os.DirFS(project.Root), documents.ValuesTeX); !used[documents.ValuesTeX] && isGeneratedTeX(text) {
		files = append(files, artifact{path: documents.ValuesTeX, data: valuesLaTeX(values)})
	}
	return files, nil
}

// usedFiles are the figures and tables that the repository keeps. See [documents.AddUsed] for waived.
func usedFiles(project *lab.Project, files fs.FS, definitions []*define.Definition, waived map[string]string) (map[string]bool, error) {
	lock, err := project.Lock()
	if err != nil {
		return nil, err
	}
	used := map[string]bool{}
	markPlotsUsed(used, project, lock, definitions)
	if documents.IsUnpackedArchive(files, ".") && documents.Find(project.Root) == nil { // The authors kept their documents private.
		for _, file := range slices.AppendSeq(slices.Collect(maps.Keys(lock.Files)), maps.Keys(checksums(lock))) {
			if _, err := fs.Stat(files, file); err == nil {
				used[file] = true
			}
		}
	}
	return used, documents.AddUsed(used, files, definitions, waived)
}

// Changes are the files that [Write] changed.
type Changes struct{ Written, Removed []string }

// Describe names a few of the files that were written, and all that were removed.
func (c Changes) Describe() (lines []string) {
	if c.Written != nil {
		lines = append(lines, "changed in the repository: "+number.InShort(c.Written))
	}
	for _, file := range c.Removed {
		lines = append(lines, "removed because no document uses it: "+file)
	}
	return lines
}
