package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

const overlappingRollout = `{at: 3s, restart: {fraction: 1, every: 3s, down: 8s, leave: true, same_name: true, new_address: true}}`

// A member that joins through a fresh one never hears of its own departure, so it keeps its incarnation. Unmodified
// memberlist agrees in all trials of the first rollout.
func TestOverlappingRolloutAtNewAddressesConverges(t *testing.T) {
	const again = `{at: 60s, restart: {fraction: 1, overlap: true, every: 3s, down: 8s, leave: true, same_name: true, new_address: true}}`
	for _, preset := range []string{"deployed", "memberlist-2017", "recommended", "lan", "patient"} {
		for _, faults := range []string{overlappingRollout, overlappingRollout + ", " + again} {
			agreed := over(t, 10, "agreement", `{system: {protocol: swim, members: 12, preset: `+preset+`}, network: {latency: 300us}}`,
				`run: {duration: 200s}`, "faults: ["+faults+"]")
			assert.GreaterOrEqual(t, len(agreed), 9, "%s: %s", preset, faults)
		}
	}
}

// addressStage is a cluster that has removed member 3, and whose messages a test delivers itself.
type addressStage struct{ *chronicle }

func newAddressStage(t *testing.T, stop string) addressStage {
	k := play(t, specOf(t, 1, lan, deployed, `run: {duration: 30s}`, `faults: [{at: 5s, `+stop+`: {ids: [3]}}]`))
	require.False(t, k.node(0).Lookup(3).State.InGroup())
	return addressStage{k}
}

// writeAlive has a member write that member 3 is alive, and returns the message's slot.
func (k addressStage) writeAlive(from, incarnation uint32) uint32 {
	alive := swim.Update{Member: 3, Incarnation: incarnation, From: 3, State: swim.Alive}
	return k.hold(from, &swim.Message{Kind: swim.Gossip, Updates: []swim.Update{alive}}, noProbe)
}

// isListedAfter has member 0 read a message, and reports whether it then lists member 3.
func (k addressStage) isListedAfter(slot uint32) bool {
	k.handle(0, slot)
	return k.node(0).Lookup(3).State.InGroup()
}

func TestFreeNameTakesANewAddressWhateverItsIncarnation(t *testing.T) {
	k := newAddressStage(t, "leave")
	k.moveToNewAddress(3)
	assert.True(t, k.isListedAfter(k.writeAlive(3, 0)))
	assert.Equal(t, address(1), k.moved[3].held[0])
	assert.Positive(t, k.node(0).Queued(), "the news spreads")
}

func TestTakingANewAddressKeepsTheMembersNewsQueued(t *testing.T) {
	k := newAddressStage(t, "leave")
	k.moveToNewAddress(3)
	news := swim.Update{Member: 2, Incarnation: 9, From: 3, State: swim.Alive}
	k.handle(0, k.hold(1, &swim.Message{Kind: swim.Gossip, Updates: []swim.Update{news}}, noProbe))
	require.True(t, k.isListedAfter(k.writeAlive(3, 0)))
	assert.Equal(t, 2, k.node(0).Queued(), "that 2 and 3 are alive")
}

func TestNewsOfTheOldProcessDoesNotReviveAMember(t *testing.T) {
	k := newAddressStage(t, "leave")
	beforeTheMove := k.writeAlive(3, 0)
	k.moveToNewAddress(3)
	beforeItsSenderKnew := k.writeAlive(1, 0)
	k.handle(1, k.writeAlive(3, 0))
	assert.False(t, k.isListedAfter(beforeTheMove))
	assert.False(t, k.isListedAfter(beforeItsSenderKnew))

	require.True(t, k.isListedAfter(k.writeAlive(1, 0)), "member 1 now names the new address")
	left := swim.Message{Kind: swim.Gossip, Updates: []swim.Update{{Member: 3, From: 3, State: swim.Left}}}
	require.False(t, k.isListedAfter(k.hold(3, &left, noProbe)))
	assert.False(t, k.isListedAfter(k.writeAlive(2, 7)), "the old process had a higher incarnation")
	assert.False(t, k.isListedAfter(k.writeAlive(1, 0)), "the new process has left too")
}

func TestDeadMembersNameIsFreeOnlyAfterTheReclaimTime(t *testing.T) {
	k := newAddressStage(t, "crash")
	k.faultySince = map[[2]uint32]time.Duration{{0, 3}: k.now}
	k.moveToNewAddress(3)
	assert.False(t, k.isListedAfter(k.writeAlive(3, 5)))
	k.now += k.scenario.System.ReclaimTime()
	assert.True(t, k.isListedAfter(k.writeAlive(3, 0)))
}

// memberlist answers a join before it merges, so the member is listed at once and still refutes its departure.
func TestContactListsAMovedMemberAndTellsItOfItsDeparture(t *testing.T) {
	k := newChronicle(t, specOf(t, 1, lan, deployed, `run: {duration: 12s}`,
		`faults: [{at: 5s, restart: {ids: [3], down: 5s, leave: true, same_name: true, new_address: true}}]`))
	var concluded []scenario.Kind
	k.log.Listen(func(e *scenario.Event) {
		if e.Subject == 3 && (e.Kind == scenario.Joined || e.Kind == scenario.Refuted) {
			concluded = append(concluded, e.Kind)
		}
	})
	require.NoError(t, k.run(t.Context()))
	require.Greater(t, len(concluded), 2)
	assert.Equal(t, []scenario.Kind{scenario.Joined, scenario.Refuted}, concluded[:2])
}

func TestNameIsClaimedOnlyWhenLayersPassThePacketOn(t *testing.T) {
	addLayer(t, "holds", func(env *swim.Env) swim.Layer {
		return swim.Layer{Receive: func(p swim.Packet, next func(swim.Packet)) {
			if p.Peer == 3 {
				env.AfterFunc(time.Millisecond, func() { next(p) })
			} else {
				next(p)
			}
		}}
	})
	k := newAddressStage(t, "leave")
	k.layered = true
	k.addLayers(0, []scenario.Layer{{Name: "holds"}})
	k.moveToNewAddress(3)

	k.handle(0, k.writeAlive(3, 0))
	assert.Equal(t, swim.Left, k.node(0).Lookup(3).State)
	assert.Zero(t, k.moved[3].held[0])

	k.handle(0, k.writeAlive(1, 0)) // This news of the old process reuses the claim's slot.
	assert.Equal(t, swim.Left, k.node(0).Lookup(3).State)

	k.scenario.Run.Duration += 2 * time.Millisecond
	require.NoError(t, k.run(t.Context()))
	assert.Equal(t, swim.Alive, k.node(0).Lookup(3).State)
	assert.Equal(t, address(1), k.moved[3].held[0])
}

func TestLayerThatDoesNothingChangesNoRollout(t *testing.T) {
	addLayer(t, "nothing", passAll)
	const rollout = `
system: {protocol: swim, preset: lan, members: 12}
network: {latency: 300us}
faults: [` + overlappingRollout + `]
run: {duration: 60s}
measure: [agreement, absence_s, messages_sent]`
	for seed := range uint64(3) {
		assert.Equal(t, mustRun(t, specOf(t, seed, rollout)).Samples, mustRun(t, specOf(t, seed, rollout, `system: {layers: [nothing]}`)).Samples)
	}
}

func TestUpdatesAreCopiedOnlyIfAnAddressIsRejected(t *testing.T) {
	k := newAddressStage(t, "crash")
	k.faultySince = map[[2]uint32]time.Duration{{0, 3}: k.now}
	k.moveToNewAddress(3)
	updates := []swim.Update{{Member: 1, State: swim.Alive}, {Member: 3, State: swim.Alive}, {Member: 2, State: swim.Alive}}
	m := &swim.Message{Kind: swim.Gossip, Updates: updates}
	assert.Zero(t, testing.AllocsPerRun(10, func() { k.readAddresses(0, 1, m, []address{0, 0, 0}) }))

	k.readAddresses(0, 1, m, []address{0, 1, 0})
	assert.Equal(t, []swim.Update{updates[0], updates[2]}, m.Updates)
	assert.Equal(t, swim.ID(3), updates[1].Member, "other readers still get the whole message")
}
