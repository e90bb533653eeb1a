// Package grade tells a learner how a stage of the course went, in words and pictures.
package grade

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/course"
	"github.com/swimlab/swimlab/internal/lab/search"
	"github.com/swimlab/swimlab/internal/text/table"
)

// lineWidth is where a report wraps its prose.
const lineWidth = 85

// Reporter grades stages, and draws what went wrong.
type Reporter struct {
	course.Grader
	Pictures string              // the directory for pictures of failed checks
	Flags    string              // the flags that make `repro trace` run the same member program
	Quote    func(string) string // quotes a path for the shell
	Progress io.Writer           // receives a notice before the final exam, which takes a while
}

// Report is the outcome of a stage.
type Report struct {
	Stage    string    `json:"stage"`
	Passed   bool      `json:"passed"`
	Promises []Promise `json:"promises"`
	Skipped  bool      `json:"skipped,omitempty"`

	stage *course.Stage
}

// Promise is the outcome of one of a stage's checks. Yours is the learner's value, and Ours is swimlab's, which is set only
// if the stage passed. The fields from Seed on describe the trial behind a failure or behind Advice.
type Promise struct {
	Statement string `json:"promise"`
	Kept      bool   `json:"kept"`
	Yours     string `json:"yours"`
	Ours      string `json:"ours,omitempty"`
	Advice    string `json:"advice,omitempty"`
	Seed      int    `json:"seed,omitempty"`
	Scenario  string `json:"scenario,omitempty"`
	Seen      string `json:"seen,omitempty"`
	Cause     string `json:"cause,omitempty"`
	Picture   string `json:"picture,omitempty"`
	Replay    string `json:"replay,omitempty"`
	Hint      string `json:"hint,omitempty"`
}

// Report grades a stage. It draws a picture for each failed check, and removes any old picture of a check that now passes.
// With maySkip, an optional stage that the learner hasn't attempted is skipped instead of failed.
func (r Reporter) Report(ctx context.Context, stage *course.Stage, maySkip bool) (Report, error) {
	results, err := r.Grade(ctx, stage)
	if scene, is := errors.AsType[course.SceneError](err); is {
		err = fmt.Errorf("%w\n  Replay: %s", err, r.replayCommand(stage, scene.Seed))
	}
	if err != nil {
		return Report{}, err
	}
	if maySkip && stage.Optional && results[0].Unattempted {
		return Report{Stage: stage.Address(), Promises: []Promise{}, Skipped: true, stage: stage}, nil
	}
	report := Report{Stage: stage.Address(), Passed: !slices.ContainsFunc(results, course.Result.Broken), stage: stage}
	for i, result := range results {
		p := Promise{Statement: result.Statement(), Kept: !result.Broken(), Yours: result.Format(result.Value)}
		picture := filepath.Join(r.Pictures, fmt.Sprintf("course-%d-promise-%d.svg", stage.Number, i+1))
		if p.Kept {
			_ = os.Remove(picture) // mostly there is none
		} else {
			evidence := result.Evidence()
			if err := Draw(evidence, picture); err != nil {
				return report, err
			}
			p.Seed, p.Picture, p.Hint = result.Seed, picture, cmp.Or(evidence.Hint, result.Hint)
			p.Scenario, p.Cause = stage.Scene(result.Seed).Story, evidence.Cause
			p.Seen = strings.Join(append([]string{evidence.Sentence}, result.Remarks...), ". ") + "."
			p.Replay = fmt.Sprintf("%s --member %d", r.replayCommand(stage, result.Seed), evidence.Member)
		}
		report.Promises = append(report.Promises, p)
	}
	if !report.Passed {
		return report, nil
	}
	if stage.Exam > 0 {
		exam, err := r.reportExam(ctx, stage)
		report.Promises, report.Passed = append(report.Promises, exam), exam.Kept
		if !report.Passed || err != nil {
			return report, err
		}
	}
	ours, err := r.GradeOurs(ctx, stage)
	for i, result := range ours {
		report.Promises[i].Ours = result.Format(result.Value)
	}
	return report, err
}

func (r Reporter) replayCommand(stage *course.Stage, seed int) string {
	return fmt.Sprintf("repro trace %s%s --seed %d --messages", stage.Address(), r.Flags, seed)
}

// String is the report for a terminal.
func (r Report) String() string {
	if r.Skipped {
		return fmt.Sprintf("%s: skipped, because it is optional and your member gives no estimates. To grade it, run `repro run %[1]s`.\n", r.Stage)
	}
	var out strings.Builder
	width, oursHeading := 0, ""
	for _, p := range r.Promises {
		width = max(width, len(p.Statement))
	}
	if r.Passed {
		oursHeading = "swimlab"
	}
	writeRow := func(text, yours, ours string) {
		fmt.Fprintln(&out, strings.TrimRight(fmt.Sprintf("%-*s %11s %9s", width+6, text, yours, ours), " "))
	}
	writeRow(r.Stage+": "+r.stage.Title, "yours", oursHeading)
	for _, p := range r.Promises {
		if p.Kept {
			writeRow("ok    "+p.Statement, p.Yours, p.Ours)
		} else {
			writeRow("FAIL  "+p.Statement, p.Yours, "")
		}
		p.writeDetails(&out)
	}
	return out.String()
}

// writeDetails prints the labeled lines below a check in a learner's report,
// such as the failing scenario, a replay command and a hint. It skips empty
// ones.
func (p Promise) writeDetails(out io.Writer) {
	write := func(label, text string) {
		if text != "" {
			fmt.Fprintf(out, "      %-8s %s\n", label+":", strings.ReplaceAll(text, "\n", "\n               "))
		}
	}
	write("Advice", table.WrapWords(p.Advice, lineWidth))
	if p.Seed > 0 {
		write(fmt.Sprint("Seed ", p.Seed), table.WrapWords(p.Scenario, lineWidth))
	} else {
		write("History", table.WrapWords(p.Scenario, lineWidth))
	}
	write("Seen", table.WrapWords(p.Seen, lineWidth))
	write("Cause", table.WrapWords(p.Cause, lineWidth))
	write("Picture", p.Picture)
	write("Replay", p.Replay)
	write("Hint", table.WrapWords(p.Hint, lineWidth))
}

// NextStep tells a learner where to go after passing a stage.
func NextStep(passed *course.Stage) string {
	later := course.Stages()[passed.Number:]
	if len(later) == 0 {
		return table.WrapWords(fmt.Sprintf("Passed. That was the last stage. Your member recovered from a fixed sample of failures in clusters of 2 to %d members. "+
			"That doesn't prove it correct: the exam can miss rare races, moderately slow detection, and bugs that need a larger cluster.\n"+
			"Read %s to see how your member compares with a production library.", search.MaxMembers, course.ClosingPage), lineWidth)
	}
	next := fmt.Sprintf("Passed. Next, read %s and run `repro run %s`.", later[0].Lesson(), later[0].Address())
	if later[0].Optional {
		next += fmt.Sprintf(" That stage is optional, so you can also skip to %s.", later[1].Lesson())
	}
	return next
}
