package grade

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/course"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/search"
)

// reportExam runs a stage's final exam. If that fails, it saves a diagram and an experiment definition that replays the failure.
// For advice, it saves only the definition.
func (r Reporter) reportExam(ctx context.Context, stage *course.Stage) (Promise, error) {
	histories := r.ExamHistories(stage)
	fmt.Fprintf(r.Progress, "The scenarios of %s passed. Running the final exam (%d random histories, plus some targeted ones)...\n", stage.Address(), histories)
	found, advice, err := r.RunExam(ctx, stage)
	if err != nil {
		return Promise{}, fmt.Errorf("%s, final exam: %w", stage.Address(), err)
	}
	p := Promise{Statement: fmt.Sprintf("Final exam: the cluster recovers from %d random histories", histories)}
	name := filepath.Join(r.Pictures, fmt.Sprintf("course-%d-exam", stage.Number))
	picture, definition := name+".svg", name+".yaml"
	if found == nil {
		_, _ = os.Remove(picture), os.Remove(definition) // they only exist after an earlier failure
		p.Kept, p.Yours, p.Ours = true, "yes", "-"
		if advice == nil {
			return p, nil
		}
		p.Advice = fmt.Sprintf("News spreads slowly in this history with %s. That doesn't fail the exam, but may be a bug.", advice.Recurrence)
		return r.addFinding(p, advice, definition)
	}
	p.Yours, p.Picture = "no", picture
	if p, err = r.addFinding(p, found, definition); err != nil {
		return p, err
	}
	return p, Draw(course.Evidence{Diagram: found.Diagram}, picture)
}

// addFinding describes a finding in p, and saves its experiment definition under the given name.
func (r Reporter) addFinding(p Promise, found *search.Finding, definition string) (Promise, error) {
	p.Scenario = fmt.Sprintf("The cluster starts with %d members.", found.Members)
	for _, fault := range found.Faults {
		p.Scenario += "\n" + fault + "."
	}
	p.Seen = fmt.Sprintf("%s. This breaks the rule %q.", found.Symptom, found.Rule)
	p.Cause, p.Hint = strings.Join(found.Details, "\n"), course.ExamHints[found.Rule]
	p.Replay = fmt.Sprintf("repro trace %s%s --messages", r.Quote(definition), r.Flags)
	return p, run.WriteFile(definition, found.Definition())
}
