package sweep_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// describeWANPool returns each configuration's preset, probe interval, suspicion multiplier, fanout, and sync interval.
func describeWANPool(t *testing.T, text, sets string) (cells []string) {
	t.Helper()
	b, texts := openBuiltIns(t), strings.Fields(sets)
	d, err := define.ParseQuestion([]byte("title: T\nrun: {duration: 9s}\ntrials: 2\nmeasure: [flaps]\n"+text), b.lab.Root)
	require.NoError(t, err)
	l := b.with(t, define.Standard, texts...)
	l.Request.Overrides, err = define.InGossipPool(texts, l.Request.Overrides)
	require.NoError(t, err)
	p, err := l.Plan(d)
	require.NoError(t, err)
	assert.Empty(t, p.Warnings(), text)
	for _, c := range p.Cells {
		var s scenario.System
		require.NoError(t, s.Read(c.Spec.System))
		cells = append(cells, fmt.Sprint(s.Preset, " ", s.ProtocolPeriod, s.SuspicionMult, s.GossipNodes, s.PushPullInterval))
	}
	return cells
}

func TestWANKeySelectsOnlyTheTimersOfTheMemberlistPreset(t *testing.T) {
	const library, design = "system: {protocol: swim, members: 5, preset: memberlist", "system: {protocol: swim, members: 5, preset: lan"
	const key = "gossip_wan.probe_interval=6s"
	for _, c := range []struct {
		text, sets string
		want       []string
	}{
		{library + "}", key, []string{"memberlist 6s 6 3 1m0s"}},
		{library + "}", "gossip_wan.gossip_nodes=5", []string{"memberlist 5s 6 5 1m0s"}},
		{library + "}", key + " SuspicionMult=8", []string{"memberlist 6s 8 3 1m0s"}},
		{library + "}", "gossip_lan.probe_interval=6s", []string{"memberlist 6s 4 3 30s"}},
		{library + ", suspicion_mult: 5, gossip_nodes: 4}", key, []string{"memberlist 6s 5 4 1m0s"}},
		{library + ", gossip_interval: 0s}", key, []string{"memberlist 6s 6 3 1m0s"}},
		{library + "}\nsweep: {suspicion_mult: [3, 4]}", key, []string{"memberlist 6s 3 3 1m0s", "memberlist 6s 4 3 1m0s"}},
		{
			library + "}\nsweep: {sync: [{name: usual}, {name: rare, set: {system.push_pull_interval: 2m}}]}", key,
			[]string{"memberlist 6s 6 3 1m0s", "memberlist 6s 6 3 2m0s"},
		},
		{
			library + "}\nsweep: {v: [{name: a}, {name: b, set: {system.preset: lan}}]}", key,
			[]string{"memberlist 6s 6 3 1m0s", "lan 6s 6 3 1m0s"},
		},
		{design + "}", key + " preset=memberlist", []string{"memberlist 6s 6 3 1m0s"}},
		{design + "}\nsweep: {preset: [lan, memberlist]}", key, []string{"lan 6s 6 3 1m0s", "memberlist 6s 6 3 1m0s"}},
		{design + "}", "gossip_wan.beta=4", []string{"wan 5s 6 3 1m0s"}},
		{design + "}", key + " preset=paper,memberlist", []string{"paper 6s 6 0 0s", "memberlist 6s 6 3 1m0s"}},
		{
			library + "}\nsweep: {v: [{name: a}, {name: b, set: {system.preset: lan, system.protocol_period: 2s}}]}", "gossip_wan.retransmit_mult=5",
			[]string{"memberlist 5s 6 3 1m0s", "lan 2s 6 3 1m0s"},
		},
		{design + ", gossip_nodes: 4}", key, []string{"wan 6s 6 3 1m0s"}},
		{design + "}", key + " preset=lan,memberlist", []string{"lan 6s 6 3 1m0s", "memberlist 6s 6 3 1m0s"}},
	} {
		assert.Equal(t, c.want, describeWANPool(t, c.text, c.sets), "%s with %s", c.text, c.sets)
	}
}
