package publish

import (
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/provenance"
)

// This file tells readers which results this machine computed, and which it only read: stored results, recordings, and the
// committed values of experiments that haven't run on it.

// describeCommits returns the provenance fields of an experiment's report page: the commits that produced its stored results
// and recordings, and its member program, if any.
func describeCommits(project *lab.Project, p *run.Plan) (fields []provenance.Field) {
	for _, f := range p.References() {
		value := fmt.Sprintf("%s: seeds 1 to %d, written on %s, last computed in full at commit %s",
			f.Path, f.Seeds, f.Date, project.Runner.LastComputation(f).Commit)
		fields = append(fields, provenance.Field{Name: "reference", Value: value})
	}
	for _, r := range p.Recordings() {
		value := fmt.Sprintf("%s: %s, at commit %s", r.World, r, run.ShortenCommit(r.Commit))
		fields = append(fields, provenance.Field{Name: "recorded", Value: value})
	}
	if command := project.Runner.MemberCommand(p); command != "" {
		fields = append(fields, provenance.Field{Name: "member program", Value: command})
	}
	return fields
}

// OriginOfCard says where the results of `repro scorecard` come from: this machine, stored results or recordings, or the
// lockfile. It lists experiments instead of counting trials, which would require planning each experiment.
func OriginOfCard(project *lab.Project, r run.Request, definitions []*define.Definition, card scorecard.Card) string {
	committed, judged := card.ExperimentsByOrigin()
	var computed, read, sentences []string
	for _, d := range definitions {
		switch {
		case !slices.Contains(judged, d.Address()):
		case readsTrials(project, d, r):
			read = append(read, d.Address())
		default:
			computed = append(computed, d.Address())
		}
	}
	if computed != nil {
		sentences = append(sentences, "This machine computed all trials of "+number.InShort(computed)+".")
	}
	if read != nil {
		sentences = append(sentences, "Some or all trials of "+number.InShort(read)+" are read from stored results or recordings.")
	}
	return provenance.JoinSentences(append(sentences, describeCommitted(len(committed), len(judged) > 0))...)
}

// readsTrials reports whether an experiment uses stored results or
// recordings, rather than computing every trial on this machine.
func readsTrials(project *lab.Project, d *define.Definition, r run.Request) bool {
	if r.ReadsReference(d) {
		return true
	}
	if !project.Runner.MayBeRecorded(d) {
		return false
	}
	p, err := project.Runner.Lookup(d, r) // the definition may list a recorded world without using it
	return err == nil && p.Origins().Recorded > 0
}

// OriginOfOtherParts returns a sentence that names the card's experiments whose values come from the lockfile, or "" if
// there are none. A run needs it if it computed only some of the experiments behind a published result.
func OriginOfOtherParts(card scorecard.Card) string {
	if committed, _ := card.ExperimentsByOrigin(); len(committed) > 0 {
		return "The values from " + number.InShort(committed) + " are committed results, not computed on this machine."
	}
	return ""
}

// originOfReport says which of the report's outcomes are committed results, and whether any are unchecked.
func originOfReport(claims []judge.Claim) string {
	committed, unchecked, anyRun := map[string]bool{}, []string{}, false
	for _, c := range claims {
		if c.Unchecked && !slices.Contains(unchecked, c.Experiment) {
			unchecked = append(unchecked, c.Experiment)
		}
		if c.IsCommitted() {
			committed[c.Experiment] = true
		} else if c.Verdict != judge.NotRunVerdict {
			anyRun = true
		}
	}
	origin := describeCommitted(len(committed), anyRun)
	if slices.Sort(unchecked); len(unchecked) > 0 {
		origin += " The stored results of " + number.InShort(unchecked) + " are unchecked, because the code has changed since their last full check."
	}
	return strings.TrimSpace(origin)
}

// describeCommitted returns a notice that the results of this many experiments come from the repository instead of a local
// run, or "" for 0. With anyRun, it also says that the other results are from a local run.
func describeCommitted(experiments int, anyRun bool) string {
	switch {
	case experiments == 0:
		return ""
	case anyRun:
		return fmt.Sprintf("Showing the results of the experiments that you ran, and the committed results of %s. "+
			"To compute those on this machine too, run `repro all`.", number.Counted(experiments, "other experiment"))
	}
	return fmt.Sprintf("Showing the committed results of %s. To compute them on this machine, run `repro all`.",
		number.Counted(experiments, "experiment"))
}
