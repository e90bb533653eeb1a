package cli

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/tune"
	"github.com/swimlab/swimlab/internal/lab/workspace"
)

// Where every setting in time is dangerous, tune says so, says whom it hits, and tells nobody to set
// any. Its lines fit a page.
func TestTuneWarnsOfWhatBreaksAGroup(t *testing.T) {
	now := tune.Outcome{Setting: tune.Setting{ProbeInterval: time.Second, ProbeTimeout: time.Second / 2, SuspicionMult: 4}, Crashes: 100, Late: 18.5, Slow: tune.False{Hour: 90}}
	fast := tune.Outcome{Setting: tune.Setting{ProbeInterval: time.Second / 2, ProbeTimeout: time.Second / 4, SuspicionMult: 3}, Crashes: 100, InTime: 99, Late: 7.9, Slow: tune.False{Hour: 19936}}
	a := &tune.Answer{Members: 3000, Slow: 60, Deadline: 8 * time.Second, Settings: []tune.Outcome{fast, now}, Now: now, Repaired: &fast, Counted: 1000, CountedSlow: 20}
	var out bytes.Buffer
	require.NoError(t, (&session{format: "text"}).printAdvice(&out, a, subject{preset: "lan"}))
	text := strings.Join(strings.Fields(out.String()), " ")
	assert.Contains(t, text, "Keep the current settings, although they take 18.5 s.")
	assert.Contains(t, text, "running members are declared dead 20,000 times per hour, nearly all of them the slow hosts")
	assert.Contains(t, text, "If you use those settings before the repair, running members")
	assert.Contains(t, text, "After the repair, with probe_interval 0.5 s, round-trip times")
	assert.NotContains(t, text, "retransmit_mult")
	assert.NotContains(t, text, "advised")
	assert.NotContains(t, text, "gossip_lan")
	assert.NotRegexp(t, `(?m)^.{101}`, out.String())

	a.Advice = &fast
	out.Reset()
	require.NoError(t, (&session{format: "text"}).printAdvice(&out, a, subject{preset: "lan"}))
	assert.Contains(t, out.String(), `probe_interval = "500ms"`)
	assert.NotRegexp(t, `(?m)^.{101}`, out.String())
	assert.Contains(t, out.String(), "Alertmanager's suspicion_mult is always 4. No setting that was tried")
}

func TestTuneSaysThatLossAloneEvictsMembers(t *testing.T) {
	now := tune.Outcome{Setting: tune.Setting{ProbeInterval: time.Second, SuspicionMult: 4}, Crashes: 100, Late: 10.5, Quiet: tune.False{Hour: 6}}
	fast := tune.Outcome{Setting: tune.Setting{ProbeInterval: time.Second, SuspicionMult: 3}, Crashes: 100, InTime: 100, Late: 8.9, Quiet: tune.False{Hour: 4}}
	a := &tune.Answer{Members: 40, Deadline: 10 * time.Second, Settings: []tune.Outcome{fast, now}, Now: now, LosesRefutations: true}
	text := strings.Join(append(advice(a), retransmitAdvice(a)...), " ")
	assert.Contains(t, text, "risks more evictions, even without slow hosts")
	assert.Contains(t, text, "evict healthy members (6 per hour)")
	assert.Contains(t, text, "rerun with --set retransmit_mult=6")
	assert.NotContains(t, text, "0 slow hosts")
}

func TestTuneNeverKeepsOrNamesAMultiplierOfTwo(t *testing.T) {
	now := tune.Outcome{Setting: tune.Setting{ProbeInterval: time.Second, SuspicionMult: 2}, Crashes: 100, InTime: 100, Late: 1.6}
	slower := tune.Outcome{Setting: tune.Setting{ProbeInterval: time.Second, SuspicionMult: 3}, Crashes: 100, Late: 2.1}
	text := strings.Join(advice(&tune.Answer{Deadline: 2 * time.Second, Settings: []tune.Outcome{now, slower}, Now: now}), " ")
	assert.Contains(t, text, "Raise suspicion_mult to at least 3")
	assert.Contains(t, text, "The fastest takes 2.1 s")
	assert.NotContains(t, text, "Keep")
}

func TestTuneWarnsWhenIndirectProbesFinishTooLate(t *testing.T) {
	a := &tune.Answer{Now: tune.Outcome{Setting: tune.Setting{ProbeInterval: time.Second, ProbeTimeout: time.Second / 2}}}
	a.RTT = 200 * time.Millisecond
	assert.Contains(t, describeRTTLimit(a), "must stay below 0.25 s")
	assert.NotContains(t, describeRTTLimit(a), "too late")
	var warning strings.Builder
	warnOfSlowNetwork(&warning, a)
	assert.Empty(t, warning.String())

	a.RTT = 300 * time.Millisecond
	warnOfSlowNetwork(&warning, a)
	assert.Contains(t, warning.String(), "too late")
	assert.Contains(t, describeRTTLimit(a), "probe_interval above 1.1 s.")
}

func TestTuneKeysItsTrialsByTheCodeThatALayerCalls(t *testing.T) {
	s := &session{program: &workspace.Program{CalledCode: "edited"}}
	assert.Equal(t, "edited", s.configureTuning().CalledCode)
}

func TestTuneAcceptsTheWANPresetAsASetting(t *testing.T) {
	g := subject{preset: "lan", members: 5, loss: "0%"}
	q, err := g.question(&session{overrides: []define.Override{define.WANPreset}}, time.Minute, "0%")
	require.NoError(t, err)
	assert.Equal(t, "wan", q.Spec.System["preset"])
}
