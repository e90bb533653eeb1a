package paper

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/publish/figures"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/table"
)

// compareNumbers lists the results of one experiment that differ between the old and the new lockfile. It ignores
// wording and drawing, and anything that the old lockfile doesn't record.
func (p publication) compareNumbers(o *figures.Outcome) (changes []FileProblem) {
	id := o.Plan.Definition.ID
	before, locked := p.before.Experiment(id)
	after, _ := p.after.Experiment(id)
	if !locked {
		return nil
	}
	if problem := before.CompareTrials(o.Evidence().Results); problem != "" {
		changes = append(changes, FileProblem{id, problem})
	}
	lost := p.findLostValues(o)
	values := slices.DeleteFunc(compareOutcomes(id, before.Values, after.Values), func(change FileProblem) bool {
		return slices.ContainsFunc(lost, func(value FileProblem) bool { return value.Name == change.Name })
	})
	changes = slices.Concat(changes, compareOutcomes(id, before.Claims, after.Claims), values, lost)
	for _, old := range before.Artifacts {
		if why := p.missing[artifactOf(old.Path)]; why != "" && p.used[old.Path] && slices.Contains(p.orphans, old.Path) {
			changes = append(changes, FileProblem{old.Path, "can't be drawn any more: " + why})
		}
	}
	for _, now := range after.Artifacts {
		switch old := before.Artifact(now.Path); {
		case old.Numbers != "" && old.Numbers != now.Numbers:
			changes = append(changes, FileProblem{p.displayName(now.Path), "has different numbers now"})
		case old.Numbers == "" && old.SHA256 != "" && old.SHA256 != now.SHA256 && isSplitByNewAxis(o, now.Path):
			changes = append(changes, FileProblem{p.displayName(now.Path), "pooled the values of an axis, and now shows each value separately"})
		}
	}
	return changes
}

// displayName returns the path of a figure or table, or just its file name if only the report shows it.
func (p publication) displayName(file string) string {
	if p.used[file] {
		return file
	}
	return path.Base(file)
}

// isSplitByNewAxis reports whether an inherited figure or table has panels or rows for an axis that its base lacks.
// All releases that recorded no digest of its numbers pooled that axis, so the numbers are known to differ.
func isSplitByNewAxis(o *figures.Outcome, file string) bool {
	if path.Dir(file) == "paper/figures" {
		return slices.ContainsFunc(o.Figures, func(f figures.Drawing[figure.Figure]) bool {
			return f.Name == artifactOf(file) && f.What.Panels != nil
		})
	}
	return slices.ContainsFunc(o.Tables, func(t figures.Drawing[table.Table]) bool {
		return t.Name == artifactOf(file) && slices.ContainsFunc(t.What.Columns, func(c table.Column) bool { return c.Trailing })
	})
}

func compareOutcomes(experiment string, before, after []lockfile.Outcome) (changes []FileProblem) {
	for _, old := range before {
		problem := "is in the lockfile, but is no longer defined"
		if at := slices.IndexFunc(after, func(o lockfile.Outcome) bool { return o.ID == old.ID }); at >= 0 {
			problem = describeChange(old, after[at])
		}
		if problem != "" {
			changes = append(changes, FileProblem{experiment + "." + old.ID, problem})
		}
	}
	return changes
}

// describeChange says how a value, its interval or its outcome has changed, or returns "" if none has.
func describeChange(old, now lockfile.Outcome) string {
	rounded := func(o lockfile.Outcome) string {
		return cmp.Or(o.Sign+Side{Measured: o.Measured, Low: o.Low, High: o.High}.Text(), "without a value")
	}
	exact := func(o lockfile.Outcome) string {
		if o.Low == nil {
			return formatExact(o.Measured)
		}
		return fmt.Sprintf("%s [%s, %s]", formatExact(o.Measured), formatExact(o.Low), formatExact(o.High))
	}
	was, is := rounded(old), rounded(now)
	switch {
	case old.Verdict != now.Verdict:
		was, is = was+" ("+old.Verdict.Words()+")", is+" ("+now.Verdict.Words()+")"
	case exact(old) != exact(now):
		if element := describeElementChange(numbersOf(old.Measured), numbersOf(now.Measured)); was == is && element != "" {
			return element
		}
		if was == is {
			was, is = exact(old), exact(now)
		}
	case formatExact(old.Published) != formatExact(now.Published):
		was, is = "compared with "+formatExact(old.Published), "compared with "+formatExact(now.Published)
	case old.Comparisons != nil && formatRatios(old) != formatRatios(now):
		was, is = formatRatios(old)+" times the published value", formatRatios(now)
	default:
		return ""
	}
	return "was " + was + ", and is now " + is
}

// describeElementChange names the first changed element of a list, whose short form shows only its ends.
func describeElementChange(old, now []float64) string {
	if len(old) < 2 || len(old) != len(now) {
		return ""
	}
	for i := range old {
		if was, is := formatExact(old[i]), formatExact(now[i]); was != is {
			return fmt.Sprintf("was %s, and is now %s (first difference: value %d of %d)", was, is, i+1, len(old))
		}
	}
	return "has the same values, but different confidence intervals"
}

// formatRatios returns the ratios to the published values with their intervals, which claims.md and the scorecard show.
func formatRatios(o lockfile.Outcome) string {
	var ratios []string
	for _, c := range o.Comparisons {
		ratios = append(ratios, c.RatioText())
	}
	return strings.Join(ratios, ", ")
}

// formatExact uses the precision of [digestNumbers].
func formatExact(value any) string {
	if numbers := numbersOf(value); numbers != nil {
		return strings.Trim(fmt.Sprintf("%.12g", numbers), "[]")
	}
	return fmt.Sprint(value)
}

// compareUpgraded returns the changed numbers of the experiments that another version of swimlab published, and a
// paragraph on what may have changed them.
func (p publication) compareUpgraded(project *lab.Project, outcomes []*figures.Outcome) (changes []FileProblem, cause string) {
	var writers, edited []string
	regraded := p.compareGrades(project)
	for _, o := range outcomes {
		id := o.Plan.Definition.ID
		if !p.before.IsOfOtherSwimlab(id, project.Version) {
			continue
		}
		found := append(p.compareNumbers(o), regraded[id]...)
		delete(regraded, id)
		if len(found) == 0 {
			continue
		}
		changes, writers = append(changes, found...), append(writers, p.before.Writer(id))
		if !project.HasSameInputs(p.before, o.Plan) {
			edited = append(edited, id)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(regraded)) { // A run of any experiment rewrites the whole scorecard.
		changes, writers = append(changes, regraded[id]...), append(writers, p.before.Writer(id))
	}
	if changes == nil {
		return nil, ""
	}
	sentences := []string{"Another version of swimlab (" + cmp.Or(writers[0], "a clone") + ") computed the old numbers."}
	if edited != nil {
		sentences = append(sentences, "The parameters, claims, datasets or code of "+number.InShort(edited)+" have also changed since then.")
	}
	return changes, strings.Join(append(sentences, run.CorrectionAdvice), " ")
}

// describeUpgrade returns the lines that end a run in which a new version of swimlab changed numbers in paper/.
func (p publication) describeUpgrade(project *lab.Project, outcomes []*figures.Outcome) []string {
	changes, cause := p.compareUpgraded(project, outcomes)
	if changes == nil {
		return nil
	}
	lines := []string{"These results in paper/ changed after the upgrade:"}
	for _, c := range changes {
		lines = append(lines, "- "+c.Name+" "+c.Problem)
	}
	for _, o := range outcomes {
		before, _ := p.before.Experiment(o.Plan.Definition.ID)
		after, _ := p.after.Experiment(before.ID)
		for _, old := range before.Artifacts {
			isListed := slices.ContainsFunc(changes, func(c FileProblem) bool { return c.Name == old.Path })
			if old.Numbers == "" && p.used[old.Path] && old.SHA256 != after.Artifact(old.Path).SHA256 && !isListed {
				lines = append(lines, "- "+old.Path+" may have different numbers (the old lockfile doesn't record them)")
			}
		}
	}
	return append(lines, cause)
}

// AdviseRestoring adds to the cause the keys that give the lockfile's results again, for each experiment whose trials another
// version of swimlab computed differently. It runs those trials with the keys.
func (v *Verification) AdviseRestoring(ctx context.Context, project *lab.Project, outcomes []*figures.Outcome) error {
	lock, err := project.Lock()
	if err != nil {
		return err
	}
	for _, o := range outcomes {
		id, now := o.Plan.Definition.ID, o.Evidence().Results
		entry, _ := lock.Experiment(id)
		isLocked := func(r *run.Results) bool { return entry.CompareTrials(r) == "" }
		if entry.Groups != nil && lock.IsOfOtherSwimlab(id, project.Version) && !isLocked(now) {
			v.Cause = strings.TrimSpace(v.Cause + " " + project.Runner.AdviseRestoring(ctx, now, lock.Writer(id), isLocked))
		}
	}
	return ctx.Err()
}
