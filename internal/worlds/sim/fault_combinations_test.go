package sim

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// northAndSouth has members 0 to 5 in the north, and 6 to 11 in the south.
const northAndSouth = `
system: {protocol: swim, preset: lan}
network: {latency: 1ms, sites: [{name: north, members: 6}, {name: south, members: 6}]}
run: {duration: 120s}
measure: [processes_end]`

func TestFaultsChooseAmongTheCurrentMembers(t *testing.T) {
	const rollout = `{at: 5s, restart: {site: south, every: 10s, down: 5s, same_name: true}}`
	for name, c := range map[string]struct {
		faults  string
		running float64
		warning string
	}{
		"a site has its replacements": {`{at: 1s, churn: {rate: 0.5, down: 1s, for: 60s}}, {at: 90s, crash: {site: south}}`, 6, ""},
		"a site has its joiners":      {`{at: 1s, join: {members: 3}}, {at: 90s, crash: {site: north}}`, 6, ""},
		"a fraction leaves out those who left": {
			`{at: 1s, restart: {members: 12, leave: true, down: 4s, every: 5s}}, {at: 90s, crash: {fraction: 75%}}`, 3, ""},
		"a rollout skips a crashed member": {rollout + `, {at: 12s, crash: {ids: [10, 11]}}`, 10, "faults.0.restart skipped a member that had stopped"},
		"a rollout skips a leaver":         {rollout + `, {at: 54999ms, leave: {ids: [11]}}`, 11, "faults.0.restart skipped a member that had stopped"},
		"a site's crash ends its rollout":  {rollout + `, {at: 17s, crash: {site: south}}`, 6, "faults.0.restart skipped a member that had stopped"},
		"a crash during a graceful restart is final": {
			`{at: 5s, restart: {ids: [3], leave: true, down: 5s}}, {at: 5001ms, crash: {ids: [3]}}`, 11, "faults.0.restart skipped"},
		"a site's crash ends a rollout that another restart has passed": {
			rollout + `, {at: 12s, restart: {ids: [9], down: 1s, same_name: true}}, {at: 37s, crash: {site: south}}`, 6, "faults.0.restart skipped"},
		"a site returns after a leave": {
			`{at: 5s, restart: {ids: [7], down: 5s}}, {at: 7s, leave: {site: south}}, {at: 20s, restart: {site: south}}`, 12, "faults.0.restart skipped"},
		"a site returns beside its joiner": {
			`{at: 5s, crash: {site: north}}, {at: 10s, join: {members: 1}}, {at: 20s, restart: {site: north}}`, 13, ""},
		"a fraction leaves out those who have yet to join": {
			`{at: 5s, join: {members: 3, every: 50s}}, {at: 9s, crash: {fraction: 100%}}`, 2, ""},
		"a host gets only one process": {
			`{at: 1s, churn: {lifetime: 1s, down: 20s, for: 5s}}, {at: 10s, restart: {ids: [3], same_name: true}}, {at: 99s, crash: {members: 1}}`,
			11, "faults.0.churn skipped a replacement"},
		"churn revives a crashed site": {
			`{at: 1s, crash: {site: south}}, {at: 5s, churn: {lifetime: 10s, for: 15s}}`, 12, "faults.1.churn replaced a member that had stopped"},
	} {
		o := mustRun(t, specOf(t, 1, northAndSouth, "faults: ["+c.faults+"]"))
		assert.Empty(t, o.Unmet, name)
		assert.Equal(t, []float64{c.running}, o.Samples["processes_end"], name)
		assertWarning(t, c.warning, o.Warnings, name)
	}
}

func assertWarning(t *testing.T, want string, warnings []string, name string) {
	t.Helper()
	if want == "" {
		assert.Empty(t, warnings, name)
	} else if assert.Len(t, warnings, 1, name) {
		assert.Contains(t, warnings[0], want, name)
	}
}

func TestSurprisingFaultsWarn(t *testing.T) {
	for faults, want := range map[string]string{
		`{at: 5s, one_way: {from: {members: 7}, to: {members: 7}}}`:                                "faults.0.one_way drew the same member",
		`{at: 5s, one_way: {from: {members: 7}, to: {members: 7, overlap: true}}}`:                 "",
		`{at: 5s, rule: {from: {fraction: 100%}, delay: 1ms}}`:                                     "faults.0.rule selected every running member",
		`{at: 1s, crash: {site: north}}, {at: 5s, partition: {site: south}}`:                       "faults.1.partition selected every running member",
		`{at: 5s, clock: {members: 1, jump: 1s, for: 5s}}`:                                         "faults.0.clock.for has no effect",
		`{at: 1s, rule: {links: 20%, lose: 1%}}, {at: 5s, restart: {members: 1}}`:                  "faults.0.rule.links drew new links",
		`{at: 1s, rule: {links: 20%, lose: 1%}}, {at: 5s, restart: {members: 1, same_name: true}}`: "",
		`{at: 1s, rule: {links: 20%, lose: 1%, for: 1s}}, {at: 5s, restart: {members: 1}}`:         "",
		`{at: 1s, restart: {ids: [7], down: 9s}}, {at: 5s, pause: {site: south, for: 1s}}`:         "faults.1.pause missed a member of its site",
		`{at: 1s, churn: {lifetime: 1h}}`:                                                          "faults.0.churn replaced no member",
	} {
		assertWarning(t, want, mustRun(t, specOf(t, 1, northAndSouth, `run: {duration: 20s}`, "faults: ["+faults+"]")).Warnings, faults)
	}
}

func countFaults(k *chronicle, words string) int {
	return len(slices.DeleteFunc(slices.Clone(k.faults), func(line string) bool { return !strings.Contains(line, words) }))
}

func TestChurnReachesNewMembers(t *testing.T) {
	// Each of 12 restarted and 4 joined members departs at 60 s or 70 s.
	k := play(t, specOf(t, 1, northAndSouth, `faults: [{at: 1s, restart: {members: 12, every: 2s, down: 1s}}, {at: 50s, join: {members: 4}},
		{at: 40s, churn: {lifetime: 20s, leaves: 100%, for: 35s}}]`))
	assert.Equal(t, 16, countFaults(k, "leaves"))
	assert.Contains(t, k.faults, "1m10s: 24 leaves")

	k = play(t, specOf(t, 1, northAndSouth, `faults: [{at: 1s, join: {members: 2}}, {at: 5s, churn: {rate: 2, down: 1s, for: 60s}}]`))
	assert.False(t, k.log.Histories[12].Running() || k.log.Histories[13].Running())
	assert.Len(t, k.log.Running(), 14)
}

func TestARestartOfTheFirstSiteTakesItsJoiners(t *testing.T) {
	k := play(t, specOf(t, 1, northAndSouth, `faults: [{at: 1s, join: {members: 2}}, {at: 9s, restart: {site: north, down: 1s, every: 5s}}]`))
	assert.Equal(t, 8, countFaults(k, "restarted"))
	assert.Len(t, k.log.Running(), 14)
}

func TestAPartitionCoversMembersThatArriveAtItsSite(t *testing.T) {
	for name, arrival := range map[string]string{
		"under its name": `{at: 1s, restart: {ids: [3], down: 9s, same_name: true}}`,
		"under another":  `{at: 1s, restart: {ids: [3], down: 9s}}`,
		"after a crash":  `{at: 1s, crash: {ids: [3]}}, {at: 9s, restart: {ids: [3]}}`,
		"by joining":     `{at: 9s, join: {members: 1}}`,
	} {
		k := newChronicle(t, specOf(t, 1, northAndSouth, `faults: [{at: 5s, partition: {site: north}}, `+arrival+`]`))
		crossed := 0
		k.log.OnMessage(scenario.Read, func(now time.Duration, m *scenario.Message) {
			if now > 6*time.Second && k.links.siteOf(m.From) != k.links.siteOf(m.To) {
				crossed++
			}
		})
		require.NoError(t, k.run(t.Context()))
		assert.Zero(t, crossed, name)
		for _, id := range k.log.Running() {
			if k.links.siteOf(id) == 0 {
				assert.Empty(t, k.links.Stream(0, id), name)
			}
		}
	}
}

func TestSlownessEndsWithItsProcess(t *testing.T) {
	k := newChronicle(t, specOf(t, 1, northAndSouth, `faults: [{at: 1s, slow: {ids: [3, 4], blocked: 2s, normal: 1s, for: 60s}},
		{at: 20s, restart: {ids: [3], down: 1s, same_name: true}}]`))
	lastBlocked := map[uint32]time.Duration{}
	k.log.Listen(func(e *scenario.Event) {
		if e.Kind == scenario.Blocked {
			lastBlocked[e.Subject] = e.At
		}
	})
	require.NoError(t, k.run(t.Context()))
	assert.Equal(t, map[uint32]time.Duration{3: 19 * time.Second, 4: 58 * time.Second}, lastBlocked)
}

func TestBothWaysAppliesOnceWithinASide(t *testing.T) {
	k := newChronicle(t, specOf(t, 1, northAndSouth, `network: {rules: [{from: {site: south}, to: {site: south}, both_ways: true, delay: 100ms}]}`))
	assert.Equal(t, 101*time.Millisecond, k.links.Travel(6, 7))
	assert.Equal(t, time.Millisecond, k.links.Travel(0, 7))
}

func TestARulesDuplicatesAddToTheNetworks(t *testing.T) {
	k := newChronicle(t, specOf(t, 1, northAndSouth, `network: {duplicate: 30%, rules: [{duplicate: 20%}]}`))
	copies := 0
	for range 10_000 {
		if _, again, _ := k.links.Datagram(0, 1, 0); again != scenario.Never {
			copies++
		}
	}
	assert.InDelta(t, 4400, copies, 200)
}

func TestTooMuchChurnNamesTheLimitThatItHit(t *testing.T) {
	check := func(sections ...string) error {
		return NewWorld(nil).Check(specOf(t, 1, append([]string{northAndSouth}, sections...)...))
	}
	assert.ErrorContains(t, check(`faults: [{at: 1s, churn: {rate: 100}}]`), "at most 5000 per trial")
	assert.ErrorContains(t, check(`faults: [{at: 1s, churn: {rate: 10}}]`, `system: {wire: {codec: memberlist, contents: serf}}`),
		"at most 1000 when system.wire.contents is set")
}
