package figures

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/text/table"
)

// runDice runs a definition of the toy world in a profile, with some values of --set.
func runDice(t *testing.T, text string, profile define.Profile, sets ...string) *Outcome {
	t.Helper()
	const start = "title: Dice\nworlds: [toy]\ntrials: {smoke: 1, standard: 2, full: 2}\nmeasure: [wait]\n"
	l := newLab(t, toy.Repository(t, map[string]string{"dice/x.yaml": start + text}), func(c *labtest.Options) {
		c.Profile = profile
		for _, set := range sets {
			o, err := define.ParseOverride(set)
			require.NoError(t, err)
			c.Overrides = append(c.Overrides, o)
		}
	})
	return runFirstDefinition(t, l)
}

func runFirstDefinition(t *testing.T, l *labtest.Fixture) *Outcome {
	t.Helper()
	definitions, err := l.Discover()
	require.NoError(t, err)
	p, err := l.Plan(definitions[0])
	require.NoError(t, err)
	results, err := l.Runner.Try(t.Context(), p)
	require.NoError(t, err)
	o, err := OutcomeOf(results)
	require.NoError(t, err)
	return o
}

func seriesWithRole(f figure.Figure, role figure.Role) (found []figure.Series) {
	for _, s := range f.Series {
		if s.Role == role {
			found = append(found, s)
		}
	}
	return found
}

func TestChangedSetupDropsPublishedLinesAndFlagsFormulas(t *testing.T) {
	const text = `system: {protocol: dice, players: 3}
run: {throws: 20}
sweep: {sides: [2, 4]}
figures:
  - name: f
    x: sides
    y: wait
    reference: [{label: published mean, y: "3"}, {label: Pascal et al., y: "3.1"}, {label: theory, y: x}, {label: goal, y: "5"}]
`
	for set, want := range map[string]string{
		"trials=3":      "published mean; Pascal et al.; theory; goal",
		"sides=2":       "published mean; Pascal et al.; theory; goal",
		"sides=2,8":     "published mean (original setup); Pascal et al. (original setup); theory (original setup); goal (original setup)",
		"run.throws=20": "published mean; Pascal et al.; theory; goal",
		"players=2":     "theory (original setup); goal (original setup)",
	} {
		f := runDice(t, text, define.Standard, set).Figures[0].What
		var names []string
		for _, s := range seriesWithRole(f, figure.Analytic) {
			names = append(names, s.Name)
		}
		assert.Equal(t, want, strings.Join(names, "; "), set)
		assert.Equal(t, set == "players=2", strings.Contains(f.Caption, "published values are left out"), f.Caption)
	}
}

// makeUpTable returns the first table of a built-in experiment, and its warnings.
func makeUpTable(t *testing.T, id string, sets ...string) (table.Table, string) {
	t.Helper()
	d, err := define.Read(checkout, "experiments/"+id+".yaml")
	require.NoError(t, err)
	l := newBuiltInLab(t, sets...)
	p, err := l.Plan(d)
	require.NoError(t, err)
	o, err := MakeUpOutcome(l.Project, p)
	require.NoError(t, err)
	return o.Tables[0].What, strings.Join(Warnings(p), "\n")
}

func TestPublishedLineIsLeftOutForANewCategory(t *testing.T) {
	const text = `title: Presets
system: {protocol: swim, members: 4}
network: {latency: 1ms}
run: {duration: 5s}
trials: 2
sweep: {system.preset: [paper, lan]}
measure: [sent_mean]
figures: [{name: f, x: preset, y: sent_mean, reference: [{label: published mean, y: "2"}]}]`
	for set, isKept := range map[string]bool{"preset=lan": true, "preset=lan,wan": false} {
		f := simulate(t, text, set).Figures[0].What
		assert.Equal(t, isKept, len(seriesWithRole(f, figure.Analytic)) == 1, set)
	}
}

func TestSetAddsANoteToATableAndWarnsOnce(t *testing.T) {
	original, warnings := makeUpTable(t, "currey2019/graceful", "trials=3")
	assert.Empty(t, warnings)
	assert.NotContains(t, strings.Join(original.Notes, " "), "original setup")

	changed, warnings := makeUpTable(t, "currey2019/graceful", "faults.0.slow.members=10", "members=20")
	assert.Contains(t, changed.Notes[0], "written for the original setup")
	assert.Empty(t, changed.Caveat, "a caveat would be printed in an author's paper")
	assert.Contains(t, changed.Caption, "faults.0.slow.members = 10 instead of 3")
	assert.Equal(t, 1, strings.Count(warnings, "inherited labels, captions, formulas, and claims may no longer apply"))
	assert.Equal(t, original.Columns, changed.Columns, "the CSV file keeps its columns")
}

func TestPublishedPointsFollowTheirConfigurationInEveryProfile(t *testing.T) {
	const text = `system: {protocol: dice}
run: {throws: 20}
sweep: {die: [{name: a, set: {system.sides: 2}}, {name: b, set: {system.sides: 4}}, {name: c, set: {system.sides: 6}}]}
profiles: {smoke: {sweep: {die: [a]}}, standard: {sweep: {die: [b, c]}}, full: {sweep: {die: [c, a, b]}}}
figures: [{name: f, x: die, y: wait, published: [{label: then, known: read, points: [[0, 4], [1, 6]]}]}]
`
	for _, c := range []struct {
		profile   define.Profile
		set, want string
	}{
		{define.Standard, "", "[0 1] [4 6]"},
		{define.Full, "", "[2 0] [4 6]"},
		{define.Smoke, "", ""},
		{define.Smoke, "die=a,c", "[1] [6]"},
		{define.Full, "die=b", "[0] [4]"},
		{define.Standard, "die=c", "[0] [6]"},
	} {
		f, got := runDice(t, text, c.profile, strings.Fields(c.set)...).Figures[0].What, ""
		for _, s := range seriesWithRole(f, figure.Published) {
			got += fmt.Sprint(s.X, s.Y)
		}
		assert.Equal(t, c.want, got, c)
	}
}
