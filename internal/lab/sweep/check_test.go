package sweep_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// verdict is a definition with values of --set, and a part of its error, or "" if it must be accepted.
type verdict struct{ text, sets, rejection string }

func checkVerdicts(t *testing.T, verdicts []verdict) {
	t.Helper()
	for _, v := range verdicts {
		if _, err := planWithFlags(t, v.sets, v.text); v.rejection == "" {
			assert.NoError(t, err, v)
		} else {
			assert.ErrorContains(t, err, v.rejection, v)
		}
	}
}

func TestASweptValueMustRunWhereItIsTheLabel(t *testing.T) {
	const crash, never = swimCluster + "faults: [{at: 9s, crash: {fraction: 30%}}]\n", "would never run faults.0.crash.fraction: 20%"
	crossed := func(set string) string {
		return crash + strings.Replace(variantOf(set), "{", "{faults.0.crash.fraction: [20%, 50%], ", 1)
	}
	switched := func(set string) string {
		return swimCluster + strings.Replace(variantOf(set), "{", "{lifeguard: [false, true], ", 1)
	}
	lossy := swimCluster + variantOf("network.loss: 9%")
	checkVerdicts(t, []verdict{
		{crossed("faults.0: {at: 9s, leave: {fraction: 30%}}"), "", "sweep.v.1.set.faults.0: the configuration fraction=20% v=mine " + never},
		{crossed("faults: [{at: 9s, crash: {fraction: 50%}}]"), "", never},
		{crossed("faults.0.crash: {members: 1}"), "", never},
		{crossed("faults.0.crash: null, faults.0.leave.fraction: 30%"), "", never},
		{crash + strings.Replace(variantOf("faults.0: {at: 9s, leave: {fraction: 30%}}"), "{", "{size: [{name: few, set: {faults.0.crash.fraction: 20%}}], ", 1), "", never},
		{switched("system.lifeguard: false"), "", "would never run system.lifeguard: true"},
		{lossy, "network.loss=1%,2%", "select other values of the v axis"},

		{crash + strings.Replace(variantOf("faults.0.crash.fraction: 30%"), "{", "{size: [{name: few, set: {faults.0.crash.fraction: 20%}}], ", 1), "", ""},
		{crossed("faults: null"), "", ""},
		{crossed("faults.0.at: 20s"), "", ""},
		{crossed("faults.1: {at: 20s, leave: {members: 1}}"), "", ""},
		{switched("system.lifeguard.buddy: true"), "", ""},
		{lossy, "network.loss=1%", ""},
		{lossy, "network.loss=1%,2% v=plain", ""},
	})
}

func TestACodecThatLiftsALimitNeedsCountOnly(t *testing.T) {
	const codec, asks = "wire: {codec: memberlist}", "set system.wire.count_only to true"
	paper := strings.Replace(swimCluster, "preset: lan, ", "", 1)
	checkVerdicts(t, []verdict{
		{withSystem(paper, codec), "", asks},
		{paper + variantOf("system.wire.codec: memberlist"), "", asks},
		{paper + "profiles: {full: {set: {system.wire.codec: memberlist}}}", "", asks},
		{paper, "system.wire.codec=memberlist", asks},
		{withSystem(swimCluster, codec) + variantOf("system.preset: paper"), "", asks},
		{withSystem(swimCluster, "max_updates: 2") + variantOf("system.wire.codec: memberlist"), "", asks},

		{withSystem(swimCluster, codec), "", ""},
		{withSystem(paper, codec+", dissemination: multicast"), "", ""},
		{paper, "system.wire.codec=memberlist system.wire.count_only=false", ""},
		{withSystem(paper, "wire: {count_only: true}") + variantOf("system.wire.codec: memberlist"), "", ""},
		{withSystem(swimCluster, codec) + variantOf("system.preset: paper, system.wire.count_only: true"), "", ""},
	})
	p, err := planInSimulator(t, withSystem(paper, "wire: {count_only: false}")+variantOf("system.wire.codec: memberlist"))
	require.NoError(t, err)
	assert.Nil(t, p.Cells[0].Spec.System["wire"], "the baseline keeps its ID")
	assert.Equal(t, section{"codec": "memberlist"}, p.Cells[1].Spec.System["wire"])
	assert.Empty(t, p.Warnings())
}

func TestAFilterNeedsAPercentile(t *testing.T) {
	verdicts := []verdict{
		{coordinates + "sweep: {filter_window: [0, 4]}", "", "set system.filter_percentile to 50"},
		{coordinates, "filter_window=4", "set system.filter_percentile to 50"},
		{withSystem(swimCluster, "coordinates: {filter_window: 2}"), "", "set system.coordinates.filter_percentile to 50"},
		{withSystem(coordinates, "filter_percentile: 0") + "sweep: {filter_window: [0, 4]}", "", ""},
	}
	for _, keys := range []string{"filter_window: 0", "filter_window: 1", "filter_window: 4, filter_percentile: 50", "preset: serf, filter_window: 4"} {
		verdicts = append(verdicts, verdict{text: withSystem(coordinates, keys)}, verdict{text: withSystem(swimCluster, "coordinates: {"+keys+"}") + "network: {latency: 1ms}"})
	}
	checkVerdicts(t, verdicts)
}

func TestAValueMustHaveAnEffectInSomeConfiguration(t *testing.T) {
	const noShare = "has no effect, because no node is malicious"
	unshared := withSystem(coordinates, "attack: {kind: disorder}")
	framed := func(network string) string {
		return strings.NewReplacer("network: {", "network: {"+network+", ", "samples: 10", "samples_per_frame: 8").Replace(coordinates)
	}
	attacked := withSystem(coordinates, "attack: {kind: lure, share: 0.2}")
	checkVerdicts(t, []verdict{
		{unshared + variantOf("system.attack: null"), "", noShare},
		{unshared + variantOf("system.attack.kind: none"), "", noShare},
		{unshared + variantOf("system.attack.kind: lure, system.attack.share: 0.2"), "", "disorder " + noShare},
		{coordinates, "system.attack.kind=lure", noShare},
		{coordinates, `system.attack={"kind":"lure"}`, noShare},
		{attacked + "sweep: {run.attack_after: [8, 9]}", "", "9 has no effect, because no round begins after it"},
		{withSystem(coordinates, "attack: {kind: lure, share: 0.2, delay: 1s}"), "", "system.attack.delay: this key has no effect"},
		{framed("frames: 1") + "sweep: {network.churn: [0, 0.1]}", "", "0.1 has no effect"},
		{framed("frames: 2, asymmetric: mean"), "", "mean has no effect"},

		{unshared + variantOf("system.attack.share: 0.2"), "", ""},
		{unshared + variantOf("system.attack.share: 0.2"), "v=plain", ""},
		{withSystem(coordinates, "attack: {kind: disorder, share: 0}"), "", ""},
		{framed("churn: 0.1") + "sweep: {network.frames: [1, 4]}", "", ""},
		{framed("churn: 0.1") + "sweep: {network.frames: [1, 4]}", "frames=1", ""},
	})
}

func TestANewPresetNeedsNewLabelsForTheVariantsThatItChanges(t *testing.T) {
	const lan = "system: {preset: lan}\n"
	base := strings.Replace(swimCluster, "lan", "deployed", 1) + variantOf("system.lifeguard: true")
	_, err := planInSimulator(t, base, lan)
	const relabel = "sweep: {v: [{name: plain, extends: plain, label: changed plain}]}"
	require.ErrorContains(t, err, "`"+relabel+"`")
	p, err := planInSimulator(t, base, lan+relabel)
	require.NoError(t, err)
	assert.Equal(t, section{"protocol": "swim", "preset": "lan", "members": 8}, p.Cells[0].Spec.System, "the trials keep their IDs")

	for _, text := range []string{"system: {preset: lan, lifeguard: false}", "system: {preset: memberlist-2017}", lan + "sweep: {v: [mine]}"} {
		_, err = planInSimulator(t, base, text)
		assert.NoError(t, err, text)
	}
}

func TestARecordedWorldRejectsUnsupportedKeysWithoutRunning(t *testing.T) {
	const unsupported = "not supported in world "
	cluster := strings.NewReplacer("lan", "memberlist", "messages_sent", "false_positives").Replace(swimCluster)
	var verdicts []verdict
	for _, world := range []string{"memberlist", "memberlist-processes", "memberlist-mixed", "loopback"} {
		text := "worlds: [" + world + "]\n" + cluster
		if world == "loopback" {
			text = strings.Replace(text, "memberlist", "lan", 1)
		}
		verdicts = append(verdicts, verdict{text, "", ""}, verdict{text, "members=9", ""},
			verdict{text, "system.fixed_retransmit_limit=3", unsupported + world},
			verdict{withSystem(text, "fixed_retransmit_limit: 3"), "", unsupported + world},
			verdict{text, "network.bandwidth=much", "network.bandwidth"})
	}
	both := "worlds: [simulation, memberlist]\nsweep: {world: [simulation, memberlist]}\n" + cluster
	checkVerdicts(t, append(verdicts,
		verdict{both, "system.fixed_retransmit_limit=3", ""}, verdict{withSystem(both, "fixed_retransmit_limit: 3"), "", unsupported}))
}
