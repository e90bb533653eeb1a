package sweep_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
)

// change is an extension of a built-in experiment, with values of --set that are separated by spaces.
type change struct{ base, text, sets string }

func (b builtIns) planChange(t *testing.T, c change) (*run.Plan, error) {
	d, err := define.ParseQuestion([]byte("extends: "+c.base+"\n"+c.text), b.lab.Root)
	if err != nil {
		return nil, err
	}
	return b.with(t, define.Smoke, strings.Fields(c.sets)...).Plan(d)
}

func (b builtIns) warnOf(t *testing.T, c change) string {
	p, err := b.planChange(t, c)
	require.NoError(t, err, c)
	return strings.Join(p.Warnings(), "\n")
}

func (b builtIns) errorOf(t *testing.T, c change) string {
	_, err := b.planChange(t, c)
	require.Error(t, err, c)
	return err.Error()
}

func TestSettingsSayWhereEachValueCameFrom(t *testing.T) {
	p, err := openBuiltIns(t).planChange(t, change{"lifeguard2018/threshold",
		"id: mine/x\nsystem: {members: 32, layers: [patience]}\nprofiles: {smoke: {set: {run.duration: 100s}}}",
		"ping_timeout=400ms system.layers.patience.for=9s trials=3"})
	require.NoError(t, err)
	list, got := p.ListSettings(), map[string]string{}
	for _, s := range slices.Concat(list.Shared, list.Own[1]) {
		got[s.Key] = fmt.Sprint(s.Value, " from ", s.Source)
	}
	assert.Subset(t, got, map[string]string{
		"system.phases":                "uniform from default",
		"system.suspicion_mult":        "5 from preset memberlist-2017",
		"system.keep_pace":             "true from " + p.Definition.Base().Pinned(),
		"system.members":               "32 from mine/x",
		"run.duration":                 "100s from profile smoke",
		"system.ping_timeout":          "400ms from --set",
		"system.layers.0.patience.for": "9s from --set",
		"trials":                       "3 from --set",
		"faults.0.slow.members":        "8 from axis members",
		"system.lifeguard.lha_probe":   "true from variant lha_probe",
	})
	assert.NotContains(t, got, "system.lifeguard.beta", "it has no effect without lha_suspicion")
}

func TestDifferencesAppearOncePerAxisValue(t *testing.T) {
	p, err := openBuiltIns(t).planChange(t, change{"swim2002/fig4", "", "network.loss=1%,2% system.members=8,9,10"})
	require.NoError(t, err)
	rows := strings.Join(p.SettingTables(p.ListSettings())[1].Texts(), "|")
	assert.Equal(t, 2, strings.Count(rows, "|network.loss|"))
	assert.Contains(t, rows, "|members=9|system.members|9|--set|")

	p, err = openBuiltIns(t).planChange(t, change{"lifeguard2018/threshold", "", ""})
	require.NoError(t, err)
	rows = strings.Join(p.SettingTables(p.ListSettings())[1].Texts(), "|")
	assert.Equal(t, 3, strings.Count(rows, "|system.lifeguard.buddy|"), "two of five variants set it")
	assert.Contains(t, rows, "|any other config|system.lifeguard.buddy|false|preset memberlist-2017")
	assert.Regexp(t, `any other config.*\|config=lha_suspicion or config=lifeguard\|system.lifeguard.beta\|6\|default`, rows)
}

func TestIdenticalVariantsAreNamed(t *testing.T) {
	const threshold, pair = "lifeguard2018/threshold", "sweep: {config: [{name: swim, extends: swim, label: Mine}, lifeguard]}\n"
	b := openBuiltIns(t)
	for c, want := range map[change]string{
		{threshold, pair + "system: {preset: lan}", ""}:                                                        "swim, lifeguard. For example, swim gets system.lifeguard.lha_probe: true from preset lan",
		{threshold, pair + "system: {lifeguard: true}", ""}:                                                    "swim, lifeguard. For example, swim gets system.lifeguard.lha_probe: true from question",
		{threshold, strings.Replace(pair, "]", "], system.preset: [deployed, wan]", 1), ""}:                    "identical settings in 2 of 4 configurations, so they run the same trials: swim, lifeguard.",
		{threshold, "", "suspicion=false"}:                                                                     "swim, lha_suspicion, buddy. With the other settings, system.lifeguard.lha_suspicion has no effect",
		{"swim2002/fig2", "sweep: {reap_after: [60s, 1m]}", ""}:                                                "values of the reap_after axis have identical settings",
		{"vivaldi2004/dimensions", "sweep: {space: [null, {name: a, set: {system.cc: 0.25}}, {name: b}]}", ""}: "a, b. For example, b gets system.cc",
	} {
		assert.Contains(t, b.warnOf(t, c), want)
	}
	assert.Empty(t, b.warnOf(t, change{threshold, "sweep: {system.lifeguard.beta: [2, 4]}", ""}), "a baseline may ignore an axis")
	assert.Contains(t, b.warnOf(t, change{threshold, "sweep: {config: [{name: mine, extends: lifeguard}]}", ""}), "trials: lifeguard, mine.")
}

func TestAdviceUndoesAPresetThatChangesTheVariants(t *testing.T) {
	const threshold = "lifeguard2018/threshold"
	b := openBuiltIns(t)
	assert.Contains(t, b.errorOf(t, change{threshold, "system: {preset: lan}", ""}), "also write `system: {lifeguard: false}`")
	assert.Contains(t, b.errorOf(t, change{threshold, "", "preset=wan"}), "also pass `--set system.lifeguard=false`")
	for _, c := range []change{{threshold, "system: {preset: lan, lifeguard: false}", ""}, {threshold, "", "preset=wan system.lifeguard=false"}} {
		repaired := b.warnOf(t, c)
		assert.Contains(t, repaired, "system.lifeguard is used in 1 of 5")
		assert.NotContains(t, repaired, "Warning")
	}
	assert.NotContains(t, b.warnOf(t, change{threshold, "system: {lifeguard: false}\nsweep: {system.preset: [lan, memberlist-2017]}", ""}), "Warning")
	assert.Contains(t, b.warnOf(t, change{threshold, "system: {preset: lan, lifeguard: false}", "config=lifeguard"}), "Warning", "it is used nowhere")
	assert.Regexp(t, "^Warning.*pass `--set config=swim`.$", b.warnOf(t, change{threshold, "system: {preset: deployed, lifeguard: false}", ""}),
		"deployed has no Lifeguard to undo")
}

func TestTrialsAndDurationNameTheirSource(t *testing.T) {
	p, err := openBuiltIns(t).planChange(t, change{"lifeguard2018/interval", "id: mine/x\ntrials: {smoke: 2}", ""})
	require.NoError(t, err)
	shared := fmt.Sprint(p.ListSettings().Shared)
	assert.Contains(t, shared, "{trials 2 mine/x}")
	assert.Regexp(t, `\{run.duration \S+ the faults\}`, shared)

	p, err = openBuiltIns(t).planChange(t, change{"lifeguard2018/interval", "", ""})
	require.NoError(t, err)
	assert.Contains(t, fmt.Sprint(p.ListSettings().Shared), "{trials 1 lifeguard2018/interval@")
}

func TestKeyOfTheSameNameIsNotSuggestedInPlaceOfATypo(t *testing.T) {
	b := openBuiltIns(t)
	for text, want := range map[string]string{
		"table: []":                              "did you mean tables?",
		"measures: [removal]":                    "did you mean measure?",
		"network: {rules: [{loss: 0.1}]}":        "did you mean lose?",
		"system: {lifeguard: {suspicion: true}}": "suspicion: unknown key; expected",
	} {
		_, err := b.planChange(t, change{"swim2002/fig4", text, ""})
		assert.ErrorContains(t, err, want)
	}
}

func TestControlsMayMakeVariantsIdentical(t *testing.T) {
	b := openBuiltIns(t)
	d, err := b.extend(t, "lifeguard2018/threshold", `
claims: [{id: c, statement: s, location: l, known: expected, published: 1, measured: mean(anomaly_detected), kind: at_most}]
controls: [{name: all, change: Lifeguard everywhere, set: {system.lifeguard: true}, trials: 1, fails: [c]}]`)
	require.NoError(t, err)
	p, err := b.with(t, define.Smoke).Plan(d.ControlDefinitions()[0])
	require.NoError(t, err)
	assert.Empty(t, p.Warnings())
	assert.Contains(t, fmt.Sprint(p.ListSettings().Own[1]), "{system.lifeguard.buddy true control all}")
}

func TestPresetContradictsALabelThatRunsAlone(t *testing.T) {
	b := openBuiltIns(t)
	assert.Contains(t, b.errorOf(t, change{"lifeguard2018/threshold", "", "preset=lan config=swim"}), `system.preset changes what an inherited label stands for: "SWIM"`)
	assert.Empty(t, b.warnOf(t, change{"lifeguard2018/threshold", "", "preset=deployed config=swim"}))
}

func TestLifeguardShorthandEqualsItsLongForm(t *testing.T) {
	const threshold, off = "lifeguard2018/threshold", "{lha_probe: false, lha_suspicion: false, buddy: false}"
	b := openBuiltIns(t)
	long, err := b.planChange(t, change{threshold, "system: {lifeguard: " + off + "}", ""})
	require.NoError(t, err)
	for _, c := range []change{
		{threshold, "system: {lifeguard: false}", ""},
		{threshold, "", "lifeguard=false"},
		{threshold, "sweep: {config: [null, {name: any}], lifeguard: [false, true]}", ""},
		{threshold, "system: {lifeguard: false}\nsweep: {config: [swim]}", ""},
		{threshold, "sweep: {config: [null, {name: off, extends: lifeguard, set: {system.lifeguard: false}}]}", ""},
	} {
		p, err := b.planChange(t, c)
		require.NoError(t, err, c)
		assert.Equal(t, long.Cells[0].Key, p.Cells[0].Key, c)
	}
	assert.Empty(t, b.warnOf(t, change{"swim2002/fig4", "system: {lifeguard: false}", ""}), "some variants have no suspicion")
}

func TestPercentagesGiveTheSameValuesAsFractions(t *testing.T) {
	const text = `title: Loss
system: {protocol: swim, members: 8}
run: {duration: 30s}
sweep: {network.loss: %s}
trials: 2
measure: [false_suspicions]
`
	l := openBuiltIns(t).with(t, define.Standard)
	evaluate := func(axis string) (values []any) {
		d, err := define.ParseQuestion(fmt.Appendf(nil, text, axis))
		require.NoError(t, err)
		p, err := l.Plan(d)
		require.NoError(t, err)
		results, err := l.Runner.Try(t.Context(), p)
		require.NoError(t, err)
		for _, source := range []string{
			`slope(false_suspicions, "loss")`, "mean(where(false_suspicions, {loss: 50%}))", "mean(where(false_suspicions, {loss: 0.5}))", "max(loss) + 1%",
		} {
			x, err := judge.Compile(source, d.Names())
			require.NoError(t, err)
			value, err := judge.EvidenceOf(results).Evaluate(p.All(), nil).Run(x)
			require.NoError(t, err)
			require.Positive(t, value, source)
			values = append(values, value)
		}
		return values
	}
	assert.Equal(t, evaluate("[0, 0.125, 0.5]"), evaluate("[0%, 12.5%, 50%]"))
}

func TestErrorNamesItsCause(t *testing.T) {
	const threshold, inherited = "lifeguard2018/threshold", "axis, which is inherited from lifeguard2018/threshold, sets faults.0.slow."
	b := openBuiltIns(t)
	for c, want := range map[change]string{
		{threshold, "faults: [{at: 15s, pause: {members: 4, for: 30s}}]", ""}:         inherited,
		{threshold, "system: {members: 4}", ""}:                                       inherited,
		{threshold, "faults: null", ""}:                                               inherited,
		{"swim2002/fig3a", "faults: [{at: 20s, crash: {members: 20}}]", ""}:           "members axis, which is inherited",
		{"swim2002/fig2", "", "gossip_interval=1s"}:                                   "--set system.gossip_interval=1s: ",
		{"swim2002/fig2", "", "gossip_interval=3s"}:                                   "system.gossip_nodes: 0 is not valid",
		{"swim2002/fig2", "", "precedence=deployed"}:                                  "system.stop_when_excluded: this key has no effect with system.precedence",
		{threshold, "system: {lifeguard: off}", ""}:                                   "system.lifeguard: off is not valid; expected true, false, or a mapping",
		{"swim2002/fig2", "system: {lifeguard: off}", ""}:                             "system.lifeguard: off is not valid; expected true, false, or a mapping",
		{threshold, "sweep: {loss: [0, 0.1]}", ""}:                                    "did you mean network.loss?",
		{threshold, "system: {duration: 9s}", ""}:                                     "did you mean run.duration?",
		{threshold, "system: {beta: 2}", ""}:                                          "did you mean system.lifeguard.beta?",
		{threshold, "system: {lifeguard: {alpha: 2}}", ""}:                            "did you mean system.suspicion_mult?",
		{threshold, "system: {probe_interval: 1s}", ""}:                               "did you mean system.protocol_period?",
		{threshold, "system: {preset: lifeguard}", ""}:                                "`lifeguard: true`",
		{threshold, "system: {protocol: lifeguard}", ""}:                              "`lifeguard: true`",
		{threshold, "lifeguard: false", ""}:                                           "did you mean system.lifeguard?",
		{threshold, "sweep: {variant: [swim]}", ""}:                                   "config), or one of",
		{threshold, "sweep: {blocked: [8s]}", ""}:                                     "write them under faults.0.slow.blocked",
		{"swim2002/fig2", "", "seed=7"}:                                               "a path such as run.seed_offset",
		{"swim2002/fig2", "", "ping_timout=1s"}:                                       "a path such as system.ping_timeout",
		{"vivaldi2004/time-step", "", "zzz=1"}:                                        "a path such as system.protocol",
		{"swim2002/fig3a", "sweep: {own: [{name: a, set: {system.members: 4}}]}", ""}: "members axis is inherited from swim2002/fig3a",
	} {
		_, err := b.planChange(t, c)
		assert.ErrorContains(t, err, want, c)
	}
	_, err := b.planChange(t, change{"swim2002/fig3a", "run: {warmup: 9000s}", ""})
	require.ErrorContains(t, err, "run.warmup")
	assert.NotContains(t, err.Error(), "axis", "the axis only supplies the number of members")
}
