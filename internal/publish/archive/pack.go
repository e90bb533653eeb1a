package archive

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/documents"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/workspace"
	"github.com/swimlab/swimlab/internal/publish"
	"github.com/swimlab/swimlab/internal/publish/figures"
	"github.com/swimlab/swimlab/internal/publish/public"
	"github.com/swimlab/swimlab/internal/publish/report"
	"github.com/swimlab/swimlab/internal/text/provenance"
	"github.com/swimlab/swimlab/internal/worlds/process"
)

// Contents are experiments whose trials have run, and what a reviewer needs to run them again.
type Contents struct {
	Project  *lab.Project
	Plans    []*run.Plan
	Datasets *datasets.Store
	Program  Program
	Swimlab  string // see [Guide]
	Assets   string // the folder of the report's chart script
	// Repeat reruns a sample of a plan's trials, and fails if any result differs.
	Repeat func(p *run.Plan, sample int) error
	// Warnings returns the warnings that `repro run` would print for the plans.
	Warnings func(lab.Results) []string
}

// Pack writes the whole archive, and closes it. It leaves out the files that [Check] would complain of.
func (w *Writer) Pack(ctx context.Context, c Contents) error {
	w.results = c.Project.Results
	results, err := c.Project.Evaluate(c.Plans)
	claims := results.Claims()
	if err != nil {
		return err
	}
	guide := Guide{Commit: run.Commit(c.Project.Root), Program: c.Program, Swimlab: c.Swimlab}
	if guide.Experiments, err = c.described(claims); err != nil {
		return err
	}
	if guide.Go, err = w.AddProgram(ctx, c.Program); err != nil {
		return err
	}
	if err := errors.Join(w.AddFolder(ctx, ".", c.Project.Root), w.addResults(c, claims)); err != nil {
		return err
	}
	guide.OmitsCopy = w.vendoredCopy != ""
	if guide.Papers, err = w.addPapers(ctx, c); err != nil {
		return err
	}
	if guide.Edits, err = w.addEdits(ctx, c); err != nil {
		return err
	}
	if guide.Datasets, err = w.AddDatasets(ctx, c.Project.Root, c.Datasets, c.Plans); err != nil {
		return err
	}
	if err := w.planEvaluation(&guide, c); err != nil {
		return err
	}
	guide.Warnings = c.Warnings(results)
	_, missing := os.Stat(filepath.Join(c.Assets, report.ScriptName))
	guide.Script, guide.Title, guide.Disk = missing == nil, strings.Join(publish.Titles(c.Project, c.Plans), "; "), w.Size()
	text, err := guide.Text()
	if err != nil {
		return err
	}
	script, err := guide.Reproduce()
	if err != nil {
		return err
	}
	return errors.Join(w.Add(guideFile, text, 0o644), w.Add(scriptFile, script, 0o755), w.Close())
}

// addPapers packs the PDFs of the packed documents that use the experiments or are named paper. Git usually ignores
// them, but reviewers need them for comparison. It returns their paths.
func (w *Writer) addPapers(ctx context.Context, c Contents) (papers []string, err error) {
	var definitions []*define.Definition
	for _, p := range c.Plans {
		definitions = append(definitions, p.Definition)
	}
	const usual = "paper/paper.pdf"
	var pdfs []string
	if _, isPacked := w.had[usual]; isPacked {
		pdfs = append(pdfs, usual)
	}
	for _, d := range documents.Find(c.Project.Root) {
		_, isPacked := w.had[d.File]
		if isPacked && (d.PDF() == usual || len(d.FindExperiments(definitions)) > 0) && !slices.Contains(pdfs, d.PDF()) {
			pdfs = append(pdfs, d.PDF())
		}
	}
	for _, pdf := range pdfs {
		if err := w.AddFile(pdf, filepath.Join(c.Project.Root, filepath.FromSlash(pdf))); errors.Is(err, fs.ErrNotExist) {
			continue
		} else if err != nil {
			return nil, err
		}
		delete(w.left, pdf)
		w.named[pdf], papers = " (for reviewers to compare with)", append(papers, pdf)
	}
	if papers == nil && pdfs != nil {
		w.left[pdfs[len(pdfs)-1]] = "it doesn't exist; to give reviewers a PDF to compare with, build it and pack again"
	}
	isForeign := public.IsInOtherRepository(ctx, c.Project.Root, filepath.Join(c.Project.Root, "paper")) // `git add` wouldn't help.
	if _, isPacked := w.had[usual]; !isPacked && !isForeign && exists(c.Project.Root, usual) {
		w.left[usual] = "its source isn't packed; to give it to reviewers, run `git add -f " + usual + "`"
	}
	return papers, nil
}

// addEdits finds the authors' edits to the copy of swimlab that the program uses, and packs them as swimlab.diff.
func (w *Writer) addEdits(ctx context.Context, c Contents) (Edits, error) {
	dir, err := c.Program.FindSwimlab(ctx)
	if err != nil {
		return Edits{}, err
	}
	edits, err := findEdits(ctx, c.Project.Root, cmp.Or(dir, filepath.Join(c.Project.Root, workspace.SourceFolder)))
	if err != nil || edits.Diff == nil {
		return edits, err
	}
	return edits, w.Add(diffFile, edits.Diff, 0o644)
}

// addResults packs a newly generated report and the cached trials.
func (w *Writer) addResults(c Contents, claims []judge.Claim) error {
	scratch, err := os.MkdirTemp("", "repro-pack-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	site := publish.SiteOf(c.Project, run.Standard, c.Plans, claims)
	if err := site.Write(filepath.Join(scratch, reportDir), report.Options{AssetsDir: c.Assets}, figures.Evaluator(c.Project)); err != nil {
		return err
	}
	for _, p := range c.Plans {
		for _, file := range c.Project.Runner.Files(p) {
			name := path.Join(run.DefaultResults, filepath.Base(filepath.Dir(file)), filepath.Base(file))
			if err := w.AddFile(name, file); err != nil && !errors.Is(err, fs.ErrNotExist) {
				return err
			}
		}
	}
	return w.addTree("", scratch, nil)
}

// described lists the experiments and their claims for ARTIFACT.md. It reruns a few trials of each, to check that the
// results are repeatable and to estimate the CPU time of a full run.
func (of Contents) described(claims []judge.Claim) ([]Experiment, error) {
	const sample = 16
	var all []Experiment
	number, counted := 0, map[run.Key]int{}
	for _, p := range of.Plans {
		began, used := time.Now(), process.Used().CPU
		if err := of.Repeat(p, sample); err != nil {
			return nil, err
		}
		e := Experiment{Address: p.Definition.Address(), Question: provenance.OneLine(p.Definition.Question), Trials: len(p.Cells) * p.Trials}
		// Elapsed time includes waiting for a busy machine, so it's only for systems that don't report CPU time.
		took := cmp.Or(process.Used().CPU-used, time.Since(began)*time.Duration(min(of.Project.Workers, sample)))
		perTrial := took / time.Duration(min(sample, max(e.Trials, 1)))
		own := countNewTrials(p, map[run.Key]int{})
		e.Processor, e.Shared = perTrial*time.Duration(own), perTrial*time.Duration(own-countNewTrials(p, counted))
		for _, c := range claims {
			if c.Experiment == e.Address {
				number++
				published, measured := c.Texts()
				e.Claims = append(e.Claims, Claim{
					Number: number, Statement: c.Statement, Location: cmp.Or(c.Location, "the authors' hypothesis"), Published: published, Measured: measured, Verdict: c.OutcomeWords(), holds: c.Verdict == judge.Reproduced,
				})
			}
		}
		all = append(all, e)
	}
	return all, nil
}

// countNewTrials counts the plan's distinct trials that aren't in counted yet, and adds them. counted has the number of
// trials of each configuration.
func countNewTrials(p *run.Plan, counted map[run.Key]int) (n int) {
	for _, c := range p.Cells {
		n += max(p.Trials-counted[c.Key], 0)
		counted[c.Key] = max(counted[c.Key], p.Trials)
	}
	return n
}
