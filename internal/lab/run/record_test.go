package run

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/toy"
)

const tape = "experiments/dice/recorded/wait.table.jsonl"

// sideLab is a lab over the definition in both worlds, and its plan.
func sideLab(t *testing.T, root string, w toy.Taped, change func(*options)) (finder, *Plan) {
	t.Helper()
	l, p, err := trySideLab(t, root, w, change)
	require.NoError(t, err)
	return l, p
}

func trySideLab(t *testing.T, root string, w toy.Taped, change func(*options)) (finder, *Plan, error) {
	t.Helper()
	l := newLab(t, root, func(c *options) {
		c.Worlds = append(c.Worlds, w)
		if change != nil {
			change(c)
		}
	})
	definitions, err := l.Discover()
	require.NoError(t, err)
	p, err := l.Plan(definitions[0])
	return l, p, err
}

func recording(c *options) { c.Rerecord = true }

// recordedRepository is a repository whose recording has been made.
func recordedRepository(t *testing.T) (root string, w toy.Taped) {
	t.Helper()
	root, w = toy.Repository(t, map[string]string{"dice/wait.yaml": toy.SideBySide}), toy.NewTaped()
	l, p := sideLab(t, root, w, recording)
	require.NoError(t, l.Record(context.Background(), []*Plan{p}, false, &toy.Progress{}))
	require.NoError(t, l.EndRecording([]*Plan{p}))
	return root, w
}

func TestRecordingAgainReplacesARecording(t *testing.T) {
	root, w := recordedRepository(t)
	before, err := os.ReadFile(filepath.Join(root, tape))
	require.NoError(t, err)
	l, p := sideLab(t, root, w, recording)

	w.Failing.Store(w.Trials.Load() + 100)
	assert.ErrorContains(t, l.Record(context.Background(), []*Plan{p}, false, &toy.Progress{}), "the table fell over")
	now, err := os.ReadFile(filepath.Join(root, tape))
	require.NoError(t, err)
	assert.Equal(t, string(before), string(now), "a recording that fails leaves the old one")

	run := w.Trials.Load()
	require.NoError(t, l.Record(context.Background(), []*Plan{p}, false, &toy.Progress{}))
	assert.Less(t, w.Trials.Load()-run, int64(6*40), "it went on where it had stopped")
	now, err = os.ReadFile(filepath.Join(root, tape))
	require.NoError(t, err)
	assert.NotEqual(t, string(before), string(now))
	require.NoError(t, l.EndRecording([]*Plan{p}))
	run = w.Trials.Load()
	require.NoError(t, l.Record(context.Background(), []*Plan{p}, false, &toy.Progress{}))
	assert.EqualValues(t, 6*40, w.Trials.Load()-run, "what is complete is measured anew")
}

func TestAnInterruptedRecordingStartsAgainAfterAnEditToTheProgram(t *testing.T) {
	root, w := toy.Repository(t, map[string]string{"dice/wait.yaml": toy.SideBySide}), toy.NewTaped()
	recordWith := func(program string) error {
		l, p := sideLab(t, root, w, func(c *options) { c.Rerecord, c.Program = true, program })
		return l.Record(t.Context(), []*Plan{p}, false, &toy.Progress{})
	}
	w.Failing.Store(100)
	require.ErrorContains(t, recordWith("one"), "the table fell over")
	before := w.Trials.Load()
	require.NoError(t, recordWith("another"))
	assert.EqualValues(t, 6*40, w.Trials.Load()-before)
}

// What a recording was made of and what the definition says must be the same.
func TestARecordingOfSomethingElseIsRefusedByName(t *testing.T) {
	root, w := recordedRepository(t)
	for _, c := range []struct{ replace, with, message string }{
		{"players: 4", "players: 5", tape + ": world=table sides=2 variant=fair was recorded with system.players 4, but the definition sets it to 5; run `repro run dice/wait --rerecord` to replace the recording"},
		{"players: 4", "players: 4, slow: 0s", "was recorded with no system.slow, but the definition sets it to 0s"},
		{"  sides: [2, 4, 6]\n  variant", "  sides: [2, 4, 6, 8]\n  variant", tape + ": world=table sides=8 variant=fair is not in the recording"},
		{"standard: 40", "standard: 41", tape + ": world=table sides=2 variant=fair has 40 trials, but the definition requires 41"},
		{"measure: [wait, sixes, total]", "measure: [wait, total]", "was recorded with measure.1 sixes, but the definition sets it to total"},
	} {
		require.Contains(t, toy.SideBySide, c.replace)
		changed := strings.Replace(toy.SideBySide, c.replace, c.with, 1)
		require.NoError(t, os.WriteFile(filepath.Join(root, "experiments/dice/wait.yaml"), []byte(changed), 0o644))
		_, _, err := trySideLab(t, root, w, nil)
		assert.ErrorContains(t, err, c.message)
		_, _, err = trySideLab(t, root, w, recording)
		assert.NoError(t, err, "measuring again is the way out")
	}
}

func TestADamagedRecordingIsRefusedByItsLine(t *testing.T) {
	root, w := recordedRepository(t)
	path := filepath.Join(root, tape)
	whole, err := os.ReadFile(path)
	require.NoError(t, err)
	for _, c := range []struct{ replace, with, message string }{
		{`{"trial":2,"samples":{"sixes":[`, `{"trial":2,"samples":{"sixes":[7`, tape + ":4: the line is truncated, modified or out of order"},
		{`# {"cell":`, `# {"cells":`, tape + ":2: json: unknown field"},
		{`"date":`, `"dated":`, tape + ":1: json: unknown field"},
	} {
		require.Contains(t, string(whole), c.replace)
		require.NoError(t, os.WriteFile(path, []byte(strings.Replace(string(whole), c.replace, c.with, 1)), 0o644))
		_, _, err := trySideLab(t, root, w, nil)
		assert.ErrorContains(t, err, c.message)
	}
}

// A smaller profile takes of the recording what it needs, and what differs there
// is not recorded, which is no mistake.
func TestASmokeRunTakesWhatIsRecorded(t *testing.T) {
	root, w := recordedRepository(t)
	_, p := sideLab(t, root, w, func(c *options) { c.Profile = define.Smoke })
	for _, c := range p.Cells {
		assert.Equal(t, c.IsRecorded(), c.Code == "", "run.throws is another in the profile smoke")
	}
	definition := strings.Replace(toy.SideBySide, ", set: {run.throws: 5}", "", 1)
	require.NoError(t, os.WriteFile(filepath.Join(root, "experiments/dice/wait.yaml"), []byte(definition), 0o644))
	l, p := sideLab(t, root, w, func(c *options) { c.Profile = define.Smoke })
	runAll(t, l, p)
	r, err := l.Load(p)
	require.NoError(t, err)
	assert.NoError(t, r.Need(p.All()))
}

func TestARecordingIsOfTheDefinitionAsItStands(t *testing.T) {
	root, w := toy.Repository(t, map[string]string{"dice/wait.yaml": toy.SideBySide}), toy.NewTaped()
	for message, change := range map[string]func(*options){
		"use the standard or full profile, without --set":                func(c *options) { c.Overrides = []define.Override{{Key: "trials", Value: "2"}} },
		"dice/wait: a recording must use the unmodified definition":      func(c *options) { c.Profile = define.Smoke },
		"its trials in toy are deterministic; run it without --rerecord": func(c *options) { c.World = "toy" },
	} {
		l, p := sideLab(t, root, w, func(c *options) { c.Rerecord = true; change(c) })
		assert.ErrorContains(t, l.Record(context.Background(), []*Plan{p}, false, &toy.Progress{}), message)
	}
	assert.Zero(t, w.Trials.Load())
}

// Choosing such a world is consent to run it; the results stay out of paper/.
func TestTheWorldThatWasChosenRuns(t *testing.T) {
	root, w := toy.Repository(t, map[string]string{"dice/wait.yaml": toy.SideBySide}), toy.NewTaped()
	table := func(c *options) { c.World = "table"; c.Overrides = []define.Override{{Key: "trials", Value: "3"}} }
	l, p := sideLab(t, root, w, table)
	assert.Len(t, p.Cells, 6, "the other world's cells are left out")
	assert.True(t, p.Overridden)
	runAll(t, l, p)
	assert.EqualValues(t, 6*3, w.Trials.Load())
	assert.Equal(t, Origins{Computed: 6 * 3}, p.Origins())
	r, err := l.Load(p)
	require.NoError(t, err)
	assert.NoError(t, r.Need(p.All()))
	runAll(t, l, p)
	assert.EqualValues(t, 6*3, w.Trials.Load(), "once")

	_, _, err = trySideLab(t, root, w, func(c *options) { c.World = "tables" })
	assert.ErrorContains(t, err, "--world tables: dice/wait does not list this world (did you mean table?); expected one of toy, table")
	_, _, err = trySideLab(t, root, w, func(c *options) { c.Overrides = []define.Override{{Key: "system.world", Value: "x"}} })
	assert.ErrorContains(t, err, "system.world: unknown key")
}

func TestAWorldOfTheSweepMustBeListed(t *testing.T) {
	definition := strings.Replace(toy.SideBySide, "worlds: [toy, table]", "worlds: [toy]", 1)
	_, _, err := trySideLab(t, toy.Repository(t, map[string]string{"dice/wait.yaml": definition}), toy.NewTaped(), nil)
	assert.ErrorContains(t, err, `experiments/dice/wait.yaml:13: sweep.world: world: "table" is not valid; expected one of the definition's worlds: toy`)
}

// A bundle may set the world with what only that world needs.
func TestABundleMaySetTheWorld(t *testing.T) {
	definition := strings.NewReplacer(
		"{name: fair, label: fair dice, style: swim, set: {system.loaded: false}}", "{name: fair, label: fair dice, style: swim, set: {world: table, system.loaded: false}}",
		"worlds: [toy]", "worlds: [toy, table]").Replace(toy.Definition)
	_, p := sideLab(t, toy.Repository(t, map[string]string{"dice/wait.yaml": definition}), toy.NewTaped(), nil)
	assert.Equal(t, "table", p.Cells[0].World.Name())
	assert.Equal(t, "toy", p.Cells[1].World.Name())
	assert.Equal(t, []string{"table", "toy"}, p.Worlds())
}

func TestATrialThatNeedsTheMachineHasIt(t *testing.T) {
	for _, alone := range []bool{true, false} {
		w := toy.NewTaped()
		w.Solitary = alone
		definition := strings.Replace(toy.SideBySide, "players: 4", "players: 4, slow: 2ms", 1)
		l, p := sideLab(t, toy.Repository(t, map[string]string{"dice/wait.yaml": definition}), w, func(c *options) { c.Rerecord = true; c.Workers = 4 })
		p.Trials = 2
		require.NoError(t, l.Record(context.Background(), []*Plan{p}, false, &toy.Progress{}))
		assert.Equal(t, alone, w.Beside.Load() == 1)
	}
}

func TestTrialsThatAreGoneMakeNoRecording(t *testing.T) {
	root, w := toy.Repository(t, map[string]string{"dice/wait.yaml": toy.SideBySide}), toy.NewTaped()
	l, p := sideLab(t, root, w, recording)
	_, err := l.recording(p, nil, w, "")
	assert.ErrorContains(t, err, "trial 1 of world=table sides=2 variant=fair was removed")
}

func TestAnExperimentAndItsControlShareOneRecording(t *testing.T) {
	const control = "controls: [{name: alone, change: one player, set: {system.players: 1}, trials: 3, fails: longer}]\n"
	root, w := toy.Repository(t, map[string]string{"dice/wait.yaml": toy.SideBySide + control}), toy.NewTaped()
	planBoth := func(change func(*options)) (finder, []*Plan) {
		l, p := sideLab(t, root, w, change)
		ofControl, err := l.Plan(p.Definition.ControlDefinitions()[0])
		require.NoError(t, err)
		return l, []*Plan{p, ofControl}
	}
	l, plans := planBoth(recording)
	assert.ErrorContains(t, l.Record(t.Context(), plans[1:], false, &toy.Progress{}), "a control can only be recorded together with its experiment")
	require.NoError(t, l.Record(t.Context(), plans, false, &toy.Progress{}))
	assert.EqualValues(t, 6*40+6*3, w.Trials.Load(), "the control's intact half is the experiment's own trials")

	_, plans = planBoth(nil)
	for _, p := range plans {
		for _, c := range p.Cells {
			assert.Equal(t, c.IsRecorded(), c.Source == Recorded, p.Name(c))
		}
	}
}

func TestOnlyTheExperimentNeedsAWorldToRecord(t *testing.T) {
	const control = "controls: [{name: alone, change: one player, set: {system.players: 1}, %s trials: 3, fails: longer}]\n"
	for name, c := range map[string]struct {
		definition, sweep string
		measured          int
		problem           string
	}{
		"a control in the repeatable world": {definition: toy.SideBySide, sweep: "sweep: {world: [toy]},", measured: 6 * 40},
		"a control in the recorded world":   {definition: toy.SideBySide, sweep: "sweep: {world: [table]},", measured: 6*40 + 6*3},
		"no recorded world at all":          {definition: toy.Definition, problem: "dice/wait: nothing to record"},
		"a recorded world that isn't first": {
			definition: strings.Replace(toy.Definition, "worlds: [toy]", "worlds: [toy, table]", 1),
			problem:    "or add --world with another of its worlds (toy, table)",
		},
	} {
		t.Run(name, func(t *testing.T) {
			root, w := toy.Repository(t, map[string]string{"dice/wait.yaml": c.definition + fmt.Sprintf(control, c.sweep)}), toy.NewTaped()
			l, p := sideLab(t, root, w, recording)
			ofControl, err := l.Plan(p.Definition.ControlDefinitions()[0])
			require.NoError(t, err)
			err = l.Record(t.Context(), []*Plan{p, ofControl}, false, &toy.Progress{})
			assert.EqualValues(t, c.measured, w.Trials.Load())
			if c.problem != "" {
				assert.ErrorContains(t, err, c.problem)
				return
			}
			require.NoError(t, err)
			_, p = sideLab(t, root, w, nil)
			assert.Empty(t, p.Unrecorded())
		})
	}
}

func TestRecordingOneWorldDropsNoTrialOfAControl(t *testing.T) {
	for control, isRejected := range map[string]bool{
		"trials: 3":                        true,
		"trials: 3, sweep: {world: [toy]}": false,
		"trials: 3, where: {world: toy}":   false, // Its recorded trials are the experiment's own.
		"trials: 41, where: {world: toy}":  true,
	} {
		definition := toy.SideBySide + "controls: [{name: alone, change: one player, set: {system.players: 1}, fails: longer, " + control + "}]\n"
		root, w := toy.Repository(t, map[string]string{"dice/wait.yaml": definition}), toy.NewTaped()
		l, p := sideLab(t, root, w, func(c *options) { c.Rerecord, c.World = true, w.Name() })
		err := l.Record(t.Context(), []*Plan{p}, false, &toy.Progress{})
		if isRejected {
			assert.ErrorContains(t, err, "dice/wait~alone: --world would leave this control's trials out", control)
			assert.NoFileExists(t, filepath.Join(root, tape))
			continue
		}
		require.NoError(t, err, control)
		l, p = sideLab(t, root, w, nil)
		ofControl, err := l.Plan(p.Definition.ControlDefinitions()[0])
		require.NoError(t, err, control)
		assert.Empty(t, ofControl.Unrecorded(), control)
	}
}

func TestAWorldThatOnlyTheFlagReachesIsRecordedWithoutControls(t *testing.T) {
	definition := strings.Replace(toy.Definition, "worlds: [toy]", "worlds: [toy, table]", 1) +
		"controls: [{name: alone, change: one player, set: {system.players: 1}, trials: 3, fails: longer}]\n"
	root, w := toy.Repository(t, map[string]string{"dice/wait.yaml": definition}), toy.NewTaped()
	l, p := sideLab(t, root, w, func(c *options) { c.Rerecord, c.World = true, w.Name() })
	require.NoError(t, l.Record(t.Context(), []*Plan{p}, false, &toy.Progress{}))

	longer := strings.Replace(definition, "standard: 40", "standard: 41", 1)
	require.NoError(t, os.WriteFile(filepath.Join(root, "experiments/dice/wait.yaml"), []byte(longer), 0o644))
	_, _, err := trySideLab(t, root, w, func(c *options) { c.World = w.Name() })
	assert.ErrorContains(t, err, "run `repro run dice/wait --rerecord --world table` to replace")
}

func TestAControlThatIsNotRecordedNamesItsExperiment(t *testing.T) {
	root, w := recordedRepository(t)
	const control = "controls: [{name: alone, change: one player, set: {system.players: 1}, trials: 3, fails: longer}]\n"
	require.NoError(t, os.WriteFile(filepath.Join(root, "experiments/dice/wait.yaml"), []byte(toy.SideBySide+control), 0o644))
	l, p := sideLab(t, root, w, nil)
	_, err := l.Plan(p.Definition.ControlDefinitions()[0])
	assert.ErrorContains(t, err, "run `repro run dice/wait --rerecord` to replace")
}

func TestAnExtensionNeedNotFitTheRecordingOfItsBase(t *testing.T) {
	root, w := recordedRepository(t)
	l, _ := sideLab(t, root, w, nil)
	const file = "experiments/dice/more.yaml"
	require.NoError(t, os.WriteFile(filepath.Join(root, file), []byte("extends: dice/wait@1\nrun: {throws: 5}\n"), 0o644))
	d, err := define.Read(root, file)
	require.NoError(t, err)
	p, err := l.Plan(d)
	require.NoError(t, err)
	assert.Equal(t, []string{"table"}, p.Unrecorded())
	assert.Empty(t, p.Recordings())
}
