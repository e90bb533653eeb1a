package sweep_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

// builtIns plans the project's own experiments, and changes to them.
type builtIns struct {
	lab         *labtest.Fixture
	definitions []*define.Definition
}

func openBuiltIns(t *testing.T) builtIns {
	if testing.Short() {
		t.Skip("plans the built-in experiments")
	}
	const root = "../../.."
	store, err := datasets.Default()
	require.NoError(t, err)
	store = store.WithoutFetching()
	l := labtest.Open(labtest.Options{
		Config:  run.Config{Root: root, Results: t.TempDir(), Datasets: store, Worlds: worlds.All(root, func(name string) (trial.RTTs, error) { return store.Open(name) })},
		Request: run.Request{NoReference: true},
	})
	if discovered == nil {
		definitions, err := l.Discover()
		require.NoError(t, err)
		discovered = slices.DeleteFunc(definitions, func(d *define.Definition) bool { return d.Control() != nil })
	}
	return builtIns{l, discovered}
}

// discovered keeps the built-in definitions for later tests.
var discovered []*define.Definition

func (b builtIns) with(t *testing.T, profile define.Profile, sets ...string) *labtest.Fixture {
	c := labtest.Options{Config: b.lab.Config, Request: b.lab.Request}
	c.Profile = profile
	for _, text := range sets {
		o, err := define.ParseOverride(text)
		require.NoError(t, err)
		c.Overrides = append(c.Overrides, o)
	}
	return labtest.Open(c)
}

// extend merges some YAML texts into one definition, as a user who edits a file would.
func (b builtIns) extend(t *testing.T, base string, texts ...string) (*define.Definition, error) {
	merged := map[string]any{"extends": base}
	for _, text := range texts {
		var more map[string]any
		require.NoError(t, yaml.Unmarshal([]byte(text), &more), text)
		mergeSections(merged, more)
	}
	text, err := yaml.Marshal(merged)
	require.NoError(t, err)
	return define.ParseQuestion(text, b.lab.Root)
}

func mergeSections(into, more map[string]any) {
	for key, value := range more {
		old, wasSection := into[key].(map[string]any)
		if section, isSection := value.(map[string]any); wasSection && isSection {
			mergeSections(old, section)
		} else {
			into[key] = value
		}
	}
}

func TestBuiltInExperimentsHaveNoWarnings(t *testing.T) {
	b := openBuiltIns(t)
	for _, profile := range define.Profiles {
		for _, d := range b.definitions {
			plan := b.with(t, profile).Outline
			if d.Base() != nil { // Only an extension is warned about unread keys, which an outline doesn't know.
				plan = b.with(t, profile).Lookup
			}
			p, err := plan(d)
			require.NoError(t, err)
			assert.Empty(t, p.Warnings(), "%s, %s", d.Address(), profile)
		}
	}
}

func countCellsWith(p *run.Plan, path, value string) (n int) {
	for _, c := range p.Cells {
		if fmt.Sprint(c.Spec.Given(path)) == value {
			n++
		}
	}
	return n
}

// checkOverride compares a plan's warnings and title with its cells, and reports whether all of them have the value.
func checkOverride(t *testing.T, p *run.Plan, base *define.Definition, path, value string) bool {
	about := fmt.Sprintln(base.ID, p.Profile, path)
	used, warnings := countCellsWith(p, path, value), strings.Join(p.Warnings(), "\n")
	scope := fmt.Sprintf("%d of %d configuration", used, len(p.Cells))
	if used == len(p.Cells) {
		assert.NotContains(t, warnings, " is used in ", about)
		return true
	}
	assert.Contains(t, warnings, path+" is used in "+scope, about)
	for _, difference := range p.DifferencesFrom(base) {
		if difference.Key == path && slices.Equal(difference.Now, []string{value}) {
			listed := countListed(p.ListSettings(), path, value)
			assert.Positive(t, listed, about)
			assert.Contains(t, difference.Scope, fmt.Sprintf("%d of %d configuration", listed, len(p.Cells)), about)
		}
	}
	return false
}

var quotedAdvice = regexp.MustCompile("`([^`]+)`")

// followAdvice applies the first warning's first remedy until no warning is left.
func (b builtIns) followAdvice(t *testing.T, plan func(*labtest.Fixture, *define.Definition) (*run.Plan, error),
	profile define.Profile, base string, texts, sets []string) *run.Plan {
	for step := 0; ; step++ {
		about := fmt.Sprintln(base, profile, texts, sets)
		d, err := b.extend(t, base, texts...)
		require.NoError(t, err, about)
		p, err := plan(b.with(t, profile, sets...), d)
		require.NoError(t, err, about)
		warnings := slices.DeleteFunc(p.Warnings(), func(w string) bool { return strings.Contains(w, "identical settings") }) // They offer no remedy.
		if len(warnings) == 0 || strings.HasSuffix(warnings[0], "such an entry for each variant.") {                          // too many labels to list
			return p
		}
		require.Less(t, step, 3, "%s%s", about, warnings)
		sets = slices.DeleteFunc(sets, func(set string) bool {
			key, _, _ := strings.Cut(set, "=")
			return strings.Contains(warnings[0], "(and drop --set "+key+")")
		})
		remedy, _, _ := strings.Cut(warnings[0], ". To run your own")
		if !quotedAdvice.MatchString(remedy) {
			remedy = warnings[0]
		}
		for _, quoted := range quotedAdvice.FindAllStringSubmatch(remedy, -1) {
			if set, isFlag := strings.CutPrefix(quoted[1], "--set "); isFlag {
				key, _, _ := strings.Cut(set, "=")
				sets = append(slices.DeleteFunc(sets, func(old string) bool { return strings.HasPrefix(old, key+"=") }), set)
			} else {
				texts = append(texts, quoted[1])
			}
		}
	}
}

func TestEveryOverrideIsUsedRejectedOrWarnedAbout(t *testing.T) {
	b, outcomes := openBuiltIns(t), map[string]int{}
	for _, base := range lab.Current(b.definitions) {
		changes := "system.members=37 network.loss=7% network.latency=3ms run.duration=7777s system.suspicion_mult=7 system.preset=wan"
		if base.System["protocol"] == "vivaldi" {
			changes = "system.dimensions=7 system.cc=0.37 network.noise=0.37 system.neighbours=7"
		}
		profiles := []define.Profile{define.Smoke, define.Standard}
		if base.Axes.Exceed(500) { // The largest sweeps would take most of the time.
			profiles = profiles[:1]
		}
		t.Run(base.ID, func(t *testing.T) {
			for change := range strings.FieldsSeq(changes) {
				path, value, _ := strings.Cut(change, "=")
				try := func(route string, d *define.Definition, profile define.Profile, texts, sets []string) {
					switch p, err := b.with(t, profile, sets...).Outline(d); {
					case err != nil:
						assert.ErrorContains(t, err, path)
						outcomes[route+" rejected"]++
					case checkOverride(t, p, base, path, value):
						outcomes[route+" used"]++
					default:
						outcomes[route+" warned"]++
						fixed := b.followAdvice(t, (*labtest.Fixture).Outline, profile, base.ID, texts, sets)
						assert.Equal(t, len(fixed.Cells), countCellsWith(fixed, path, value), change)
					}
				}
				text := strings.Replace(path, ".", ": {", 1) + ": " + value + "}"
				extension, err := b.extend(t, base.ID, text)
				for _, profile := range profiles {
					try("--set", base, profile, nil, []string{change})
					if err == nil {
						try("extends", extension, profile, []string{text}, nil)
					} else {
						assert.ErrorContains(t, err, path)
						outcomes["extends rejected"]++
					}
				}
			}
		})
	}
	t.Log(outcomes)
	assert.Positive(t, outcomes["--set warned"])
	assert.Positive(t, outcomes["extends warned"])
}

// Unlike the sweep above, this test has the simulator check the configurations that the advice leads to.
func TestFollowingAWarningGivesAValidExperiment(t *testing.T) {
	const slow = "{at: 15s, slow: {members: 8, blocked: 60s, normal: 1s, for: 1ms}}"
	b := openBuiltIns(t)
	for _, c := range []struct{ base, text, sets, warning, ran string }{
		{"ideas/detectors", "system: {members: 37}", "", "the family axis overrides it", "system.members=37"},
		{"vivaldi2004/dimensions", "system: {dimensions: 8}", "", "used in 0 of 2", "system.dimensions=8"},
		{"vivaldi2004/dimensions", "sweep: {dimensions: [8]}", "", `label stands for: "2D", "2D + height"`, "system.dimensions=8"},
		{"vivaldi2004/dimensions", "run: {rounds: 7}", "", "smoke profile overrides it", "run.rounds=7"},
		{"vivaldi2004/time-step", "", "system.cc=0.05", "--set system.cc is used in", "system.cc=0.05"},
		{"lifeguard2018/tuning-latency", "system: {suspicion_mult: 7}", "", "the setting axis overrides it", "system.suspicion_mult=7"},
		{"swim2002/fig3a", "sweep: {members: [11]}", "", "smoke profile overrides your sweep", "system.members=11"},
		{"lifeguard2018/threshold", "faults: [" + slow + "]", "", "the blocked axis overrides it", "faults.0.slow.blocked=60s"},
		{"lifeguard2018/threshold", "", "faults.0=" + slow, "the blocked axis overrides it", "faults.0.slow.blocked=60s"},
		{"swim2002/fig4", "", "suspicion_mult=7", "no effect when system.suspicion is false", "system.suspicion=true"},
	} {
		t.Run(c.warning, func(t *testing.T) {
			sets := slices.DeleteFunc([]string{c.sets}, func(set string) bool { return set == "" })
			d, err := b.extend(t, c.base, c.text)
			require.NoError(t, err)
			p, err := b.with(t, define.Smoke, sets...).Plan(d)
			require.NoError(t, err)
			assert.Contains(t, strings.Join(p.Warnings(), "\n"), c.warning)

			fixed := b.followAdvice(t, (*labtest.Fixture).Plan, define.Smoke, c.base, []string{c.text}, sets)
			path, value, _ := strings.Cut(c.ran, "=")
			assert.Equal(t, len(fixed.Cells), countCellsWith(fixed, path, value))
		})
	}
}

func TestOwnVariantWarnsOnlyAboutWhatItInherits(t *testing.T) {
	b := openBuiltIns(t)
	warningsWith := func(variant string) string {
		d, err := b.extend(t, "vivaldi2004/dimensions", "system: {dimensions: 8}\nsweep: {space: [null, "+variant+"]}")
		require.NoError(t, err)
		p, err := b.with(t, define.Smoke).Outline(d)
		require.NoError(t, err)
		return strings.Join(p.Warnings(), "\n")
	}
	assert.Contains(t, warningsWith("{name: mine, extends: 3d}"), "add `system.dimensions: 8` to the set of mine")
	assert.Empty(t, warningsWith("{name: mine, extends: 3d, set: {system.dimensions: 8}}"))
	assert.Empty(t, warningsWith("{name: mine, set: {system.dimensions: 4}}"))
}

func TestPercentageEqualsItsFraction(t *testing.T) {
	b := openBuiltIns(t)
	d, err := b.extend(t, "swim2002/fig2", "sweep: {own: [{name: plain}, {name: lossy, set: {network.loss: 0.07}}]}")
	require.NoError(t, err)
	for loss, isOverridden := range map[string]bool{"7%": false, "8%": true} {
		p, err := b.with(t, define.Smoke, "network.loss="+loss).Outline(d)
		require.NoError(t, err)
		assert.Equal(t, isOverridden, strings.Contains(fmt.Sprint(p.Warnings()), "is used in"), loss)
	}
}

func TestRejectedValueComesWithItsRemedy(t *testing.T) {
	b := openBuiltIns(t)
	for _, c := range []struct{ base, text, sets, remedy string }{
		{"swim2002/fig4", "", "suspicion=true variant=basic", "--set variant=suspicion"},
		{"vivaldi2004/dimensions", "", "system.dimensions=17", "set: {system.dimensions: 17}"},
		{"swim2002/fig4", "", "system.wire.codec=memberlist max_updates=2", "count_only to true"},
		{"swim2002/fig4", "network: {dataset: synthetic-internet}", "", "`latency: null`"},
		{"swim2002/fig4", "system: {suspicion: null}", "", "use null in that variant's set"},
	} {
		d, err := b.extend(t, c.base, c.text)
		if err == nil {
			_, err = b.with(t, define.Smoke, strings.Fields(c.sets)...).Plan(d)
		}
		assert.ErrorContains(t, err, c.remedy)
	}
}

func TestColumnNamesResolveToKeysThatTheDefinitionOmits(t *testing.T) {
	b := openBuiltIns(t)
	d, err := b.extend(t, "vivaldi2004/time-step")
	require.NoError(t, err)
	p, err := b.with(t, define.Smoke, "update_rule=energy", "tau=8ms", "update_window=16", "height=false").Outline(d)
	require.NoError(t, err)
	for _, path := range []string{"system.update_rule", "system.tau", "system.update_window", "system.height"} {
		assert.NotNil(t, p.Cells[0].Spec.Given(path), path)
	}
	assert.Contains(t, fmt.Sprint(p.ReplayNotes()), "tau holds system.tau")
	_, err = b.with(t, define.Smoke, "taux=8ms").Outline(d)
	assert.ErrorContains(t, err, "no such axis")
}

func TestAmbiguousNameComesWithTheFullPaths(t *testing.T) {
	b := openBuiltIns(t)
	d, err := b.extend(t, "swim2002/fig4", "faults: [{at: 1s, pause: {members: 1, for: 1s}}, {at: 3s, pause: {members: 1, for: 1s}}]")
	require.NoError(t, err)
	p, err := b.with(t, define.Smoke, "members=5").Outline(d)
	require.NoError(t, err)
	assert.Regexp(t, `sets system.members\..* faults.0.pause.members, faults.1.pause.members`, fmt.Sprint(p.Warnings()))
	_, err = b.with(t, define.Smoke, "for=2s").Outline(d)
	assert.ErrorContains(t, err, "faults.0.pause.for, faults.1.pause.for")
}

func TestNoReferenceAcceptsWhatRunsFromStoredResults(t *testing.T) {
	b := openBuiltIns(t)
	plan := func(text string) error {
		d, err := b.extend(t, "lifeguard2018/interval", "sweep: {config: [swim]}", text)
		require.NoError(t, err)
		_, err = b.with(t, define.Smoke).Plan(d)
		return err
	}
	require.NoError(t, plan("title: Only SWIM"))
	assert.ErrorContains(t, plan("system: {members: 127}"), "has no effect", "it is also rejected without the flag")
}
