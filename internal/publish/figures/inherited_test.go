package figures

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/text/table"
)

// runDice runs a definition of the toy world in a profile, with some values of --set.
func runDice(t *testing.T, text string, profile define.Profile, sets ...string) *Outcome {
	t.Helper()
	const start = "title: Dice\nworlds: [toy]\ntrials: {smoke: 1, standard: 2, full: 2}\nmeasure: [wait]\n"
	l := newLab(t, toy.Repository(t, map[string]string{"dice/x.yaml": start + text}), func(c *run.Config) {
		c.Profile = profile
		for _, set := range sets {
			o, err := define.ParseOverride(set)
			require.NoError(t, err)
			c.Overrides = append(c.Overrides, o)
		}
	})
	return runFirstDefinition(t, l)
}

func runFirstDefinition(t *testing.T, l *lab.Lab) *Outcome {
	t.Helper()
	definitions, err := l.Discover()
	require.NoError(t, err)
	p, err := l.Plan(definitions[0])
	require.NoError(t, err)
	results, err := l.Try(t.Context(), p)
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
		"sides=2,8":     "published mean; Pascal et al.; theory; goal",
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
		assert.Equal(t, set == "players=2", strings.Contains(f.Caption, `formulas for "theory" and "goal"`), f.Caption)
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
	o, err := MakeUpOutcome(l, p)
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

func TestTableFlagsAFormulaOnlyForAChangeThatItCannotFollow(t *testing.T) {
	followed, _ := makeUpTable(t, "joining/fan-out", "members=16", "gossip_nodes=5")
	assert.Empty(t, followed.Caveat)

	stale, _ := makeUpTable(t, "joining/fan-out", "members=16", "retransmit_mult=1")
	assert.Equal(t, `The formula for "Closed form" was written for the original setup, and may not apply to this one (system.retransmit_mult = 1).`, stale.Caveat)
	assert.Equal(t, followed.Columns, stale.Columns, "the CSV file keeps its columns")

	shortened, _ := makeUpTable(t, "agreement/startup", "size=100", "run.duration=100s")
	assert.Contains(t, shortened.Caveat, `"Simulator, mean"`, "its expression has the original 300 s built in")
	assert.NotContains(t, shortened.Caveat, "Fastest")
	assert.Contains(t, shortened.Notes[0], "Original note: ")
}

func TestHeadingThatMentionsAFormerValueIsFlagged(t *testing.T) {
	changed, warnings := makeUpTable(t, "currey2019/graceful", "faults.0.slow.members=10")
	assert.Contains(t, changed.Caveat, `"Three slow" may describe the original setup, but this one has faults.0.slow.members = 10 instead of 3.`)
	assert.Contains(t, warnings, `Warning: the label "Three slow"`)
	assert.NotContains(t, changed.Title, "three slow")

	unaffected, warnings := makeUpTable(t, "currey2019/graceful", "members=20")
	assert.Empty(t, unaffected.Caveat+warnings)
	assert.Contains(t, unaffected.Title, "three slow")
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

func TestOutdatedLabelsAreMarkedInFiguresAndNotedInTables(t *testing.T) {
	const text = `title: Links
system: {protocol: swim, members: 4}
network: {latency: 1ms}
run: {duration: 5s}
trials: 2
sweep:
  ping_req_members: [1, 2]
  config: [{name: fast, label: 1 ms links}, {name: lossy, label: 2% loss, set: {network.loss: 2%}}]
measure: [sent_mean]
figures:
  - {name: lines, x: ping_req_members, y: sent_mean, y_axis: {label: Load among 4 members}}
  - {name: bars, x: config, y: sent_mean}
  - {name: panels, x: ping_req_members, y: sent_mean, panels: {by: config}}
tables:
  - {name: shown, rows: [config], columns: [{label: Load, value: mean(sent_mean)}]}
  - {name: other, rows: [config], where: {config: lossy}, columns: [{label: Load, value: mean(sent_mean)}]}`
	const note = `The label "1 ms links" may describe the original setup, but this one has network.latency = 20ms instead of 1ms.`
	original, changed := simulate(t, text), simulate(t, text, "network.latency=20ms", "members=6")
	assert.NotContains(t, fmt.Sprint(PlainFigures(original.Figures), PlainTables(original.Tables)), "original setup")

	lines, bars, panels := changed.Figures[0].What, changed.Figures[1].What, changed.Figures[2].What
	assert.Equal(t, "1 ms links (original setup)", lines.Series[0].Name)
	assert.Equal(t, "2% loss", lines.Series[1].Name)
	assert.Equal(t, "Load among 4 members (original setup)", lines.Y.Label)
	assert.Contains(t, lines.Caption, note)
	assert.Equal(t, "1 ms links (original setup)", bars.X.Ticks[0].Label)
	assert.Equal(t, "1 ms links (original setup)", panels.Panels[0].Title)

	assert.Equal(t, note, changed.Tables[0].What.Caveat)
	assert.Equal(t, original.Tables[0].What.Columns, changed.Tables[0].What.Columns)
	assert.Empty(t, changed.Tables[1].What.Caveat)
}
