package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// back is when everybody has a member again that was restarted at 60 s under its name, and how often
// it was declared faulty.
func back(t *testing.T, restart string) (whole time.Duration, declared int) {
	k := newChronicle(t, specOf(t, 1, lan, deployed, `run: {duration: 400s}`, `faults: [{at: 60s, restart: {ids: [3], `+restart+`}}]`))
	var look func()
	look = func() {
		for id := range k.members {
			m := &k.members[id]
			if !m.up || m.swim().Lookup(3).State != swim.Alive || len(k.moved) > 0 && k.moved[3].held[uint32(id)] == 0 || m.swim().GroupSize() != 8 {
				whole = 0
				break
			} else if id == 7 && whole == 0 {
				whole = k.now
			}
		}
		k.at(k.now+100*time.Millisecond, look)
	}
	k.at(61*time.Second, look)
	require.NoError(t, k.run(t.Context()))
	return whole - 60*time.Second, len(k.saw(swim.DeclaredFaulty, 3))
}

// A supervisor starts an agent again at once: nobody declares it faulty. After half a minute
// everybody has, and takes it back within a second.
func TestAProcessIsStartedAgainUnderItsName(t *testing.T) {
	whole, declared := back(t, `down: 500ms, same_name: true`)
	assert.Zero(t, declared)
	assert.Less(t, whole, 2*time.Second)
	whole, declared = back(t, `same_name: true`)
	assert.Zero(t, declared)
	assert.Less(t, whole, 2*time.Second)
	whole, declared = back(t, `down: 30s, same_name: true`)
	assert.Equal(t, 7, declared)
	assert.Greater(t, whole, 30*time.Second)
	assert.Less(t, whole, 33*time.Second)
}

// At another address it is refused until it has been faulty for half a minute, and then somebody
// must tell: real agents take 34 and 52 s.
func TestAMemberIsBackAtAnotherAddress(t *testing.T) {
	whole, declared := back(t, `down: 3s, same_name: true, new_address: true`)
	assert.Equal(t, 7, declared)
	assert.Greater(t, whole, 34*time.Second)
	assert.Less(t, whole, 90*time.Second)
}

func TestAProcessThatKeepsItsIncarnationGoesOnFromThere(t *testing.T) {
	k := play(t, specOf(t, 1, lan, deployed, `run: {duration: 60s}`,
		`faults: [{at: 5s, pause: {ids: [3], for: 6s}}, {at: 30s, restart: {ids: [3], down: 1s, same_name: true, same_incarnation: true}}]`))
	assert.Greater(t, k.members[3].swim().Incarnation(), uint32(1))
	assert.Contains(t, k.faults[3], "31s: 3 restarts under the same name, and joins through")
}

// A machine that sleeps stops its members' clocks, too: on waking they go on where they were, and do
// not do at once what a process that was merely stopped has overdue.
func TestAMemberOnASleepingMachineGoesOnWhereItWas(t *testing.T) {
	for suspend, overdue := range map[string]bool{"true": false, "false": true} {
		k := newChronicle(t, specOf(t, 1, lan, `run: {duration: 9s}`, `faults: [{at: 3s, pause: {ids: [0], for: 4s, suspend: `+suspend+`}}]`))
		var first time.Duration
		k.log.OnMessage(scenario.Written, func(now time.Duration, m *scenario.Message) {
			if m.BeginsProbe && m.From == 0 && now > 3*time.Second && first == 0 {
				first = now
			}
		})
		require.NoError(t, k.run(t.Context()))
		assert.Equal(t, overdue, first == 7*time.Second, "suspend: %s: %v", suspend, first)
		assert.Less(t, first, 8*time.Second)
	}
}

// A clock that runs twice as fast has its member probe twice as often; one that jumps has it do at
// once what was due meanwhile.
func TestAClockGoesWrong(t *testing.T) {
	probes := func(fault string) (n int) {
		k := newChronicle(t, specOf(t, 1, lan, `run: {duration: 110s}`, `faults: [{at: 10s, clock: {ids: [0], `+fault+`}}]`))
		k.log.OnMessage(scenario.Written, func(now time.Duration, m *scenario.Message) {
			if m.BeginsProbe && m.From == 0 && now >= 10*time.Second {
				n++
			}
		})
		require.NoError(t, k.run(t.Context()))
		return n
	}
	assert.InDelta(t, 100, probes("speed: 1"), 1)
	assert.InDelta(t, 200, probes("speed: 2"), 1)
	assert.InDelta(t, 60, probes("speed: 0.2, for: 50s"), 1)
	assert.InDelta(t, 100, probes("jump: 30s"), 2)
}

// What is on its way to the old address, or answers the process that was there, does not reach the new one.
func TestAMovedMemberGetsNoMailOfTheOldAddress(t *testing.T) {
	for moves, gets := range map[string]bool{"true": false, "false": true} {
		k := newChronicle(t, specOf(t, 1, lan, deployed, `run: {duration: 14s}`,
			`faults: [{at: 1s, rule: {delay: 2s}}, {at: 10s, restart: {ids: [3], down: 100ms, same_name: true, new_address: `+moves+`}}]`))
		read := 0 // before an answer to its own join can be back
		k.log.OnMessage(scenario.Read, func(now time.Duration, m *scenario.Message) {
			if m.To == 3 && now > 10*time.Second {
				read++
			}
		})
		require.NoError(t, k.run(t.Context()))
		assert.Equal(t, gets, read > 0, "new_address: %s: %d messages", moves, read)
	}
}

func TestARestartWithoutACrashEndsARunningProcess(t *testing.T) {
	k := play(t, specOf(t, 1, lan, deployed, `run: {duration: 9s}`, `faults: [{at: 5s, restart: {ids: [3], same_name: true}}]`))
	require.Len(t, k.faults, 2)
	assert.Contains(t, k.faults[1], "5.001s: 3 restarts under the same name")
}
