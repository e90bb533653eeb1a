package publish

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/memo"
	"github.com/swimlab/swimlab/internal/lab/notes"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/figures"
	"github.com/swimlab/swimlab/internal/publish/paper"
	"github.com/swimlab/swimlab/internal/publish/report"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/provenance"
)

// Site is a report whose pages have only what its overview shows.
type Site struct {
	report.Site
	// Progress, if set, is called before the first page is drawn and after each one, possibly from several goroutines.
	Progress func(drawn, total int)

	project *lab.Project
	plans   []*run.Plan // one for each page; nil for a page that is only listed
	commit  string
}

// SiteOf is the report of plans with their claims: an overview and one page an experiment, folder
// by folder.
func SiteOf(project *lab.Project, r run.Request, plans []*run.Plan, claims []judge.Claim) Site {
	return siteWith(project, r, entriesOf(project, plans), claims, claims)
}

// Write writes the report into dir. It evaluates the plans whose pages the earlier report lacks.
func (s Site) Write(dir string, o report.Options, evaluate func(*run.Plan) (*figures.Outcome, error)) error {
	draft, err := s.Begin(dir, o)
	if err != nil {
		return err
	}
	var drawn atomic.Int64
	advance := func(pages int64) {
		if s.Progress != nil {
			s.Progress(int(drawn.Add(pages)), len(draft.Lacking))
		}
	}
	advance(0)
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for _, place := range draft.Lacking {
		group.Go(func() error {
			defer advance(1)
			page, err := s.whole(place, evaluate)
			if err != nil {
				return err
			}
			return draft.Add(place, page)
		})
	}
	return draft.Finish(group.Wait())
}

// whole is a page with its figures, tables and notes.
func (s Site) whole(place int, evaluate func(*run.Plan) (*figures.Outcome, error)) (report.Page, error) {
	o, err := evaluate(s.plans[place])
	if err != nil {
		return report.Page{}, err
	}
	preview := previewOf(s.project, o)
	o = cmp.Or(preview, o)
	page := fillPage(o, s.Pages[place], s.commit)
	if preview != nil { // Only a run can tell how many trials were computed here, and how long they take.
		page.Origin, page.Change = provenance.JoinSentences(describePreview(o.Plan), describeWorlds(o.Plan.Worlds())), nil
	}
	if d := o.Plan.Definition; page.Change != nil && !isServed(s.project, d) {
		page.Change.Elsewhere = d.Argument()
	}
	page.Warnings = append(page.Warnings, notes.Texts(o.Notes)...)
	page.Origin = provenance.JoinSentences(page.Origin, notes.DescribeUnchecked(s.project.Runner, s.plans[place:place+1]))
	page.Provenance = append(page.Provenance, describeCommits(s.project, s.plans[place])...)
	return page, nil
}

// entry is an experiment in the report's index. Its page is only drawn if it has a plan.
type entry struct {
	definition *define.Definition
	plan       *run.Plan
	stamp      string // see [run.Runner.Stamp]; empty if it isn't known
	aside      bool   // see [report.Page.Aside]
	isStandard bool   // the index shows its results in the standard profile, whatever the run's profile is
}

func entriesOf(project *lab.Project, plans []*run.Plan) (entries []entry) {
	for _, p := range run.Experiments(plans) {
		entries = append(entries, entry{definition: p.Definition, plan: p, stamp: project.Runner.Stamp(p), isStandard: p.Overridden})
	}
	return entries
}

// siteWith is [SiteOf] with a scorecard of other claims than the pages have: those of the experiments
// as they are written.
func siteWith(project *lab.Project, r run.Request, entries []entry, claims, asWritten []judge.Claim) Site {
	commit := run.Commit(project.Root)
	s := report.Site{
		Title:      "swimlab: what was published, and what we measured",
		Intro:      []string{"Each experiment reproduces a published figure, table or formula, or answers a question of our own."},
		Key:        "Brackets show 95% confidence intervals. A claim is inconclusive if other seeds could change its outcome. " + paper.HowKnown,
		Provenance: []provenance.Field{{Name: "profile", Value: string(r.Profile)}, {Name: "commit", Value: commit}},
	}
	slices.SortStableFunc(entries, func(x, y entry) int {
		a, b := x.definition, y.definition
		return cmp.Or(compareFolders(folderOf(a), folderOf(b)), strings.Compare(a.ID, b.ID), b.Version-a.Version)
	})
	var definitions []*define.Definition
	var plans []*run.Plan
	for _, e := range entries {
		definitions, plans = append(definitions, e.definition), append(plans, e.plan)
	}
	if s.Scorecard = paper.ScorecardOf(project, define.Standard, definitions, asWritten); len(s.Scorecard) == 0 {
		s.Intro = append(s.Intro, paper.ByOrigin(claims, ""))
	}
	for _, e := range entries {
		d, p := e.definition, e.plan
		page := report.Page{Paper: FolderTitle(project, d), Aside: e.aside, ListOnly: p == nil}
		page.ID, page.Title, page.Question = PageID(d), d.Title, provenance.OneLine(d.Question)
		if p != nil && p.Overridden {
			page.Changed = r.DescribeChanges()
		} else {
			page.Answers = s.Scorecard.OfExperiments(d.Address())
		}
		for _, c := range claims {
			if c.Experiment == d.Address() {
				page.Claims = append(page.Claims, c)
			}
		}
		isOwnOutcome := func(c judge.Claim) bool { return c.Experiment == d.Address() && c.Verdict != judge.NotRunVerdict }
		showsStandard := (e.isStandard || r.Profile == define.Standard) && slices.ContainsFunc(asWritten, isOwnOutcome)
		page.Plots = plotsOf(project, d, showsStandard)
		if len(d.Worlds) > 0 && d.Worlds[0] != "simulation" {
			page.DataSource = nameWorlds(d.Worlds[:1])
		}
		if p != nil {
			page.Readings = strings.Join(notes.Texts(notes.OfReadings(project.Runner, p)), " ")
		}
		if project.Program != "" && e.stamp != "" {
			answers, _ := json.Marshal(page.Answers) // as `repro scorecard --format json` does
			page.MadeOf = fmt.Sprintln(e.stamp, page.Paper, string(answers), OriginOfOtherParts(page.Answers), figures.StampQuotes(project, d, r.Profile))
			for _, line := range page.Answers {
				page.MadeOf += fmt.Sprint(line.Grids(), memo.ContentSum(page.Plots[line.Item].Committed))
			}
			for _, c := range page.Claims {
				for _, control := range c.Controls {
					page.MadeOf += control.String()
				}
				page.MadeOf += fmt.Sprint(" ", c.ID, c.Locked, c.Verdict, c.Published, c.Measured, c.Low, c.High, c.Reason)
			}
		}
		s.Pages = append(s.Pages, page)
	}
	return Site{Site: s, project: project, plans: plans, commit: commit}
}

// PageID is the address of an experiment's page in the report, without .html, and the folder of its files.
func PageID(d *define.Definition) string { return strings.ReplaceAll(d.Address(), "@", "-v") }

// CheckFileNames returns an error if the path of a definition can't be used to name its page and figures.
func CheckFileNames(definitions ...*define.Definition) error {
	for _, d := range definitions {
		if provenance.CheckID(PageID(d)) == nil {
			continue
		}
		part := "file"
		if provenance.CheckID(folderOf(d)) != nil {
			part = "directory"
		}
		return fmt.Errorf(`%s: %q is not a valid experiment ID; rename the %s, using lowercase letters and digits with "-" or "_" between them`,
			d.File(), d.ID, part)
	}
	return nil
}

// folderOf is the folder of experiments that the definition stands in: swim2002.
func folderOf(d *define.Definition) string {
	folder, _, _ := strings.Cut(d.ID, "/")
	return folder
}

// compareFolders puts papers in the order of their years, and folders whose names
// end in none behind them.
func compareFolders(a, b string) int {
	return cmp.Or(cmp.Compare(folderYear(a), folderYear(b)), strings.Compare(a, b))
}

func folderYear(folder string) int {
	const digits = 4
	if len(folder) > digits {
		if year, err := strconv.Atoi(folder[len(folder)-digits:]); err == nil && year > 0 {
			return year
		}
	}
	return math.MaxInt
}

// folderTitle is the first heading of a folder's README, and else the folder's name.
func folderTitle(root, folder string) string {
	text, err := os.ReadFile(filepath.Join(root, "experiments", folder, "README.md"))
	if err != nil {
		return folder
	}
	for line := range strings.Lines(string(text)) {
		if title, heading := strings.CutPrefix(line, "# "); heading {
			return strings.TrimSpace(title)
		}
	}
	return folder
}

// FolderTitle is the title of the directory that a definition is in. It quotes no private README.
func FolderTitle(project *lab.Project, d *define.Definition) string {
	if project.IsPrivate != nil && project.IsPrivate("experiments/"+folderOf(d)+"/README.md") {
		return folderOf(d)
	}
	return folderTitle(project.Runner.RootOf(d), folderOf(d))
}

// Titles are those of the folders that plans stand in.
func Titles(project *lab.Project, plans []*run.Plan) []string {
	var titles []string
	for _, p := range plans {
		titles = append(titles, FolderTitle(project, p.Definition))
	}
	slices.Sort(titles)
	return slices.Compact(titles)
}

// fillPage adds to a page what the overview does not need.
func fillPage(o *figures.Outcome, page report.Page, commit string) report.Page {
	d, p := o.Plan.Definition, o.Plan
	page.Method, page.Warnings, page.Definition = paragraphs(d.Method), pageWarnings(o), d.Text()
	page.Missing = listMissing(o)
	page.Setup, page.Settings = Setup(p), p.SettingTables(p.ListSettings())
	page.Values = TabulateValues(o)
	page.Provenance = []provenance.Field{
		{Name: "source", Value: d.Source.String()}, {Name: "definition", Value: fmt.Sprintf("%s, version %d", d.File(), d.Version)},
		{Name: "profile", Value: string(p.Profile)}, {Name: "backend", Value: strings.Join(p.Worlds(), ", ")},
		{Name: "configurations", Value: strconv.Itoa(len(p.Cells))}, {Name: "trials per configuration", Value: strconv.Itoa(p.Trials)},
		{Name: "results", Value: o.Evidence().Digest(p.All())}, {Name: "commit", Value: commit},
	}
	cannotRun := func(i int) bool { return p.Cells[i].Source == run.Unavailable || p.Cells[i].Source == run.Unrecorded }
	if o.Evidence().Need(slices.DeleteFunc(p.All(), cannotRun)) == nil {
		page.Origin = provenance.JoinSentences(notes.OriginOfTrials([]*run.Plan{p}), OriginOfOtherParts(page.Answers))
	}
	page.Origin = provenance.JoinSentences(page.Origin, describeWorlds(p.Worlds()))
	drawn := map[string]bool{}
	for _, f := range o.Figures {
		drawn[f.Name] = true
		page.Figures = append(page.Figures, f.What)
		if warning := f.What.PDFWarning(); warning != "" {
			page.Warnings = append(page.Warnings, "Note that "+warning+".")
		}
	}
	page.Change = suggestChange(o)
	for _, d := range o.Pictures {
		drawn[d.Name] = true
		page.Pictures = append(page.Pictures, report.Picture{
			ID: d.Name, Title: d.What.Title, Caption: d.What.Caption, SVG: d.What.SVG, Story: d.What.Story, Provenance: d.What.Provenance,
		})
	}
	for _, t := range o.Tables {
		if drawn[t.Name] { // in paper/ they lie in different folders, here in one
			t.What.ID += "-table"
		}
		page.Tables = append(page.Tables, t.What)
	}
	return page
}

// pageWarnings say what a reader must know before looking at anything.
func pageWarnings(o *figures.Outcome) []string {
	var warnings []string
	if !o.Plan.Profile.Binding() {
		warnings = append(warnings, fmt.Sprintf("This is a %s run with %s per configuration. It only checks that the experiment runs, so don't rely on its numbers.", o.Plan.Profile, number.Counted(o.Plan.Trials, "trial")))
	}
	for _, set := range o.Plan.Changes {
		warnings = append(warnings, fmt.Sprintf("Requested for this run: %s=%s.", set.Key, set.Value))
	}
	return slices.Concat(warnings, o.Plan.Warnings(), figures.Warnings(o.Plan))
}

// paragraphs splits a text at its empty lines and folds each part.
func paragraphs(text string) []string {
	var parts []string
	for _, p := range strings.Split(text, "\n\n") {
		if p = provenance.OneLine(p); p != "" {
			parts = append(parts, p)
		}
	}
	return parts
}
