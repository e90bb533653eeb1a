package lab

import (
	"slices"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/notes"
	"github.com/swimlab/swimlab/internal/lab/run"
)

// Result is what follows from one experiment's trials without drawing anything.
type Result struct {
	// Plan is nil unless the caller had one.
	Plan *run.Plan `json:"-"`
	// Claims have the outcomes of their controls.
	Claims []judge.Claim
	// Notes include those of the setup only if there is a Plan.
	Notes         []notes.Note
	Size          run.Size
	MemberCommand string // see [run.Results.MemberCommand]
	// Inputs are what it follows from. They are empty if all claims come from the lockfile.
	Inputs run.Inputs
}

// Results has one result for each experiment. Controls have none of their own.
type Results []Result

// Claims returns the claims of all the results.
func (results Results) Claims() (claims []judge.Claim) {
	for _, r := range results {
		claims = append(claims, r.Claims...)
	}
	return claims
}

// NotesByPlan returns a copy of each result's notes, for [notes.Summarize].
func (results Results) NotesByPlan() map[*run.Plan][]notes.Note {
	byPlan := map[*run.Plan][]notes.Note{}
	for _, r := range results {
		byPlan[r.Plan] = slices.Clone(r.Notes)
	}
	return byPlan
}

// Basis says where a result's claims may come from. None of them runs a trial.
type Basis int

const (
	// OnlyTrials evaluates the trials that are cached, stored or recorded. A claim that lacks some hasn't run.
	OnlyTrials Basis = iota
	// TrialsOrLockfile gives such a claim the lockfile's outcome, if that is of the same request and the same claim.
	TrialsOrLockfile
	// MemoOrLockfile is like TrialsOrLockfile, but never plans or evaluates. It uses an earlier evaluation if its inputs
	// are unchanged.
	MemoOrLockfile
)

// Evaluate returns the results of plans from their trials.
func (project *Project) Evaluate(plans []*run.Plan) (Results, error) {
	return run.Each(run.Experiments(plans), func(p *run.Plan) (Result, error) {
		return evaluation{project, p.Request, OnlyTrials, plans, nil}.resultOf(p.Definition)
	})
}

// Recall returns the results of definitions for a caller that has no plans.
func (project *Project) Recall(definitions []*define.Definition, r run.Request, basis Basis) (results Results, err error) {
	e := evaluation{project, r, basis, nil, &lockfile.Lock{}}
	if r.Profile == define.Standard && !r.Changed() {
		if e.lock, err = project.compareLock(definitions); err != nil {
			return nil, err
		}
	}
	isControl := func(d *define.Definition) bool { return slices.Contains(definitions, d.ControlOf()) }
	return run.Each(slices.DeleteFunc(slices.Clone(definitions), isControl), e.resultOf)
}

// evaluation is one call of [Project.Evaluate] or [Project.Recall].
type evaluation struct {
	*Project
	request run.Request
	basis   Basis
	plans   []*run.Plan
	lock    *lockfile.Lock // empty if its outcomes don't apply to the request
}

// resultOf is the one place that decides whether a claim comes from trials, from a memo of them, or from the lockfile.
// Planning has decided where the trials come from; see [run.Source].
func (e evaluation) resultOf(d *define.Definition) (Result, error) {
	if e.basis == TrialsOrLockfile && !e.Runner.HasResults() && e.lockAnswers(e.lock, d) {
		return Result{Claims: e.lock.Claims([]*define.Definition{d})}, nil
	}
	result, err := e.withoutControls(d)
	isChanged := e.request.Changed()
	if result.Plan != nil { // It knows that --world may name the world that the experiment has anyway.
		isChanged = result.Plan.Overridden
	}
	if err != nil || isChanged { // A control belongs to the experiment as it is written.
		return result, err
	}
	for _, control := range d.ControlDefinitions() {
		ofControl, err := e.withoutControls(control)
		if err != nil {
			return result, err
		}
		judge.Attach(result.Claims, control, ofControl.Claims)
	}
	if e.basis != OnlyTrials {
		e.lock.Fill(d, result.Claims)
	}
	return result, nil
}

func (e evaluation) withoutControls(d *define.Definition) (Result, error) {
	if at := slices.IndexFunc(e.plans, func(p *run.Plan) bool { return p.Definition.Address() == d.Address() }); at >= 0 {
		return e.Judge(e.plans[at], nil)
	}
	if result, isCurrent := e.recall(d, e.request); isCurrent {
		return result, nil
	}
	if e.basis == MemoOrLockfile {
		return Result{Claims: judge.Unjudged(d)}, nil
	}
	p, err := e.Runner.Lookup(d, e.request)
	if err != nil {
		return Result{}, err
	}
	return e.judgeOnce(p, nil)
}

// Judge returns one plan's result, without its controls. evidence saves loading the trials again, and may be nil.
func (project *Project) Judge(p *run.Plan, evidence *judge.Evidence) (Result, error) {
	result, err := project.judgeOnce(p, evidence)
	result.Plan, result.Notes = p, append(result.Notes, notes.OfPlan(project.Runner, p)...)
	return result, err
}

func (project *Project) judge(p *run.Plan, evidence *judge.Evidence) (result Result, err error) {
	if evidence == nil {
		r, err := project.Runner.Load(p)
		if err != nil {
			return result, err
		}
		evidence = judge.EvidenceOf(r)
	}
	if result.Claims, err = evidence.Judge(); err != nil {
		return result, err
	}
	if project.Runner.ReadsUnchecked(p) {
		for i, c := range result.Claims {
			result.Claims[i].Unchecked = c.Verdict != judge.NotRunVerdict
		}
	}
	result.Notes, result.MemberCommand = notes.OfResults(project.Runner, evidence, result.Claims), evidence.MemberCommand
	result.Size, err = project.Runner.SizeOf(p)
	return result, err
}

// Size is [run.Runner.SizeOf] for a caller that has no plan. It makes one only if no memo has the answer.
func (project *Project) Size(d *define.Definition, r run.Request) (run.Size, error) {
	if result, isCurrent := project.recall(d, r); isCurrent {
		return result.Size, nil
	}
	p, err := project.Runner.Lookup(d, r)
	if err != nil {
		return run.Size{}, err
	}
	return project.Runner.SizeOf(p)
}
