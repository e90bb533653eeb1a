package paper

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/documents"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/publish/figures"
)

// paperWorkspace is the dice experiment with a paper that uses a figure and a table.
type paperWorkspace struct {
	t    *testing.T
	root string
}

const diceFile = "experiments/dice/wait.yaml"

// newPaperWorkspace returns a workspace that the version "old" has published.
func newPaperWorkspace(t *testing.T) paperWorkspace {
	w := paperWorkspace{t, toy.Repository(t, map[string]string{"dice/wait.yaml": toy.Definition})}
	writePaper(t, w.root, `#plot("dice-wait", []) #generated-table("dice-wait", [])`)
	w.write("paper/main.tex", `\input{tables/dice-wait}`)
	w.write("README.md", "# Dice\n"+claimsBegin+claimsEnd)
	w.publish("old")
	return w
}

func (w paperWorkspace) write(file, text string) {
	require.NoError(w.t, os.WriteFile(filepath.Join(w.root, file), []byte(text), 0o644))
}

// edit replaces the matches of a pattern in a file.
func (w paperWorkspace) edit(file, pattern, replacement string) (undo func()) {
	text, err := ReadKept(w.root, file)
	require.NoError(w.t, err)
	require.Regexp(w.t, pattern, string(text))
	w.write(file, regexp.MustCompile(pattern).ReplaceAllString(string(text), replacement))
	return func() { w.write(file, string(text)) }
}

func (w paperWorkspace) downgradeToFormat2() {
	w.edit(lockfile.Path, `(?m)^ +numbers: .*\n|^files:(?s:.*)`, "")
	w.edit(lockfile.Path, "format: 4", "format: 2")
}

func (w paperWorkspace) run(version string) (*labtest.Fixture, []*define.Definition, []*run.Plan) {
	l := labtest.New(w.t, w.root, nil)
	l.Version = version
	definitions, err := l.Discover()
	require.NoError(w.t, err)
	plans, err := run.Each(definitions, l.Plan)
	require.NoError(w.t, err)
	l.RunAll(w.t, plans...)
	return l, definitions, plans
}

// publish updates paper/ with the first experiment, and returns what a run says about the upgrade.
func (w paperWorkspace) publish(version string) string {
	l, definitions, plans := w.run(version)
	_, upgrade, err := Write(l.Project, definitions, plans[:1], figures.Evaluator(l.Project))
	l.Project = l.Reopen()
	require.NoError(w.t, err)
	return strings.Join(upgrade, "\n")
}

func (w paperWorkspace) verify(version string) *Verification {
	l, definitions, plans := w.run(version)
	outcomes, err := run.Each(plans, figures.Evaluator(l.Project))
	require.NoError(w.t, err)
	v, err := Verify(l.Project, definitions, outcomes)
	require.NoError(w.t, err)
	return v
}

func (w paperWorkspace) reword() {
	w.edit(diceFile, "fair dice", "dice with 0% bias")
	w.edit(diceFile, "More sides take longer", "Larger dice are slower")
}

func TestRewordingPassesOnlyAcrossVersions(t *testing.T) {
	w := newPaperWorkspace(t)
	w.reword()
	w.edit("README.md", "# Dice", "# 2 dice")
	assert.True(t, w.verify("old").isDifferent("paper/figures/dice-wait.svg"))

	v := w.verify("new")
	assert.Empty(t, v.Different)
	assert.Subset(t, v.Presentation, []string{"paper/figures/dice-wait.svg", "paper/tables/dice-wait.tex", "paper/claims.md", "paper/values.typ"})
	assert.Contains(t, v.Conclusion("repro"), "only the presentation differs")
	assert.Empty(t, w.publish("new"))
	assert.Empty(t, w.verify("new").Different)
}

func TestEditedNumberFailsInEveryGeneratedFile(t *testing.T) {
	w := newPaperWorkspace(t)
	files := []string{
		"README.md", "paper/claims.md", "paper/values.json", "paper/values.typ", documents.ValuesTeX,
		"paper/figures/dice-wait.svg", "paper/tables/dice-wait.typ", "paper/tables/dice-wait.tex",
	}
	for _, file := range files {
		w.edit(file, "[23]", "7")
	}
	w.edit(lockfile.Path, "is exactly 1", "is exactly 7")
	for _, version := range []string{"old", "new"} {
		v := w.verify(version)
		for _, file := range append(files, lockfile.Path) {
			assert.True(t, v.isDifferent(file), "%s in version %s", file, version)
		}
		assert.Empty(t, v.Cause, "the version isn't to blame")
	}
}

func TestChangedFormulaFailsAndIsListedAfterAnUpgrade(t *testing.T) {
	w := newPaperWorkspace(t)
	w.edit(diceFile, `value: mean\(wait\)`, "value: median(wait)")
	w.edit(diceFile, `longest, value: max\(wait\)`, "longest, value: min(wait)")
	const moved = `dice/wait.longest was \d+.*, and is now 1`
	for _, version := range []string{"old", "new"} {
		v := w.verify(version)
		assert.Contains(t, v.Different, FileProblem{"paper/tables/dice-wait.typ", "has different numbers now"})
		assert.Regexp(t, moved, fmt.Sprint(v.Different))
		assert.Contains(t, v.Same, "paper/figures/dice-wait.svg")
	}
	assert.Regexp(t, "(?s)"+moved+`.*dice-wait.typ has different numbers.*Another version of swimlab \(old\)`, w.publish("new"))
	w.edit(diceFile, `value: min\(wait\)`, "value: max(wait)")
	assert.Empty(t, w.publish("new"), "an edit within one version is no upgrade")
}

func TestOldLockfileSaysWhatItCannotCheck(t *testing.T) {
	w := newPaperWorkspace(t)
	w.downgradeToFormat2()
	w.reword()
	v := w.verify("new")
	assert.Empty(t, v.Different)
	assert.Subset(t, v.Skipped, []FileProblem{{"paper/figures/dice-wait.svg", notRecorded}, {"paper/claims.md", notRecorded}})
	assert.NotContains(t, v.Conclusion("repro"), "presentation")

	for _, file := range []string{"paper/values.json", "paper/values.typ", documents.ValuesTeX, "paper/figures/dice-wait.svg"} {
		undo := w.edit(file, "40", "41")
		assert.True(t, w.verify("new").isDifferent(file), file)
		undo()
	}
	w.edit(lockfile.Path, `results: \S+`, "results: other")
	assert.Contains(t, w.verify("new").Different, FileProblem{"dice/wait", "has different trial results now (toy)"})
}

func TestPartlyUpgradedLockfileIsCheckedPerExperiment(t *testing.T) {
	w := newPaperWorkspace(t)
	w.downgradeToFormat2()
	w.edit(lockfile.Path, "swimlab: old\n", "") // A clone names no version.
	w.edit(diceFile, "label: throws", "label: rolls")
	const other = "experiments/dice/first.yaml"
	w.write(other, strings.ReplaceAll(toy.Definition, "dice/wait", "dice/first"))
	w.publish("")
	assert.Empty(t, w.verify("").Different)
	w.edit(other, "fair dice", "plain dice")
	assert.True(t, w.verify("").isDifferent("dice-first-wait.svg"))
}

func TestTableThatAnOldReleasePooledFails(t *testing.T) {
	w := newPaperWorkspace(t)
	w.write("experiments/dice/crowd.yaml", "{extends: dice/wait, version: 1, title: Crowd, sweep: {players: [1, 2]}}")
	w.publish("old")
	w.downgradeToFormat2()
	w.edit(lockfile.Path, `(dice-crowd-wait.typ\s+sha256: )\S+`, "${1}pooled")
	v := w.verify("new")
	assert.True(t, v.isDifferent("dice-crowd-wait.typ"))
	assert.Contains(t, v.Cause, "CHANGELOG.md")
}

func TestChangeThatRoundingHidesIsShownInFull(t *testing.T) {
	assert.Equal(t, "was 2, and is now ≥ 3", describeChange(lockfile.Outcome{Measured: 2.0}, lockfile.Outcome{Measured: 3.0, Sign: "≥ "}))
	assert.Equal(t, "was 2, and is now without a value", describeChange(lockfile.Outcome{Measured: 2.0}, lockfile.Outcome{}))
	assert.Equal(t, "was 1.0000001, and is now 1.0000002", describeChange(lockfile.Outcome{Measured: 1.0000001}, lockfile.Outcome{Measured: 1.0000002}))
	assert.Equal(t, "was 3, and is now 3.5 (first difference: value 3 of 5)",
		describeChange(lockfile.Outcome{Measured: []float64{1, 2, 3, 4, 5}}, lockfile.Outcome{Measured: []float64{1, 2, 3.5, 4, 5}}))
	assert.Equal(t, "was 1 (reproduced), and is now 1 (not reproduced)",
		describeChange(lockfile.Outcome{Measured: 1.0, Verdict: judge.Reproduced}, lockfile.Outcome{Measured: 1.0, Verdict: judge.NotReproduced}))
}

func TestChangedIntervalOfARatioIsAChangedNumber(t *testing.T) {
	outcome := func(high float64) lockfile.Outcome {
		return lockfile.Outcome{Measured: 4.0, Published: 2.0, Comparisons: []judge.Comparison{{Ratio: []float64{2, 1.5, high}}}}
	}
	assert.Equal(t, "was 2.00 [1.50, 2.50] times the published value, and is now 2.00 [1.50, 3.00]", describeChange(outcome(2.5), outcome(3)))
	assert.Empty(t, describeChange(outcome(3), outcome(3)))
}
