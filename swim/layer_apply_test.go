package swim_test

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/swim"
)

func paperPrecedence(c *swim.Config) { c.Precedence = swim.PaperPrecedence }

func TestApplySeesOnlyUpdatesThatWouldHaveAnEffect(t *testing.T) {
	l := newLayered(t, layerConfig(paperPrecedence), confirmable())
	var seen []swim.Change
	l.add("a", swim.Layer{Apply: recordChanges(&seen)})
	for _, step := range []struct {
		what   string
		update swim.Update
		isSeen bool
	}{
		{"nothing new", alive(1, 0), false},
		{"a new incarnation", alive(1, 1), true},
		{"a stale suspicion", suspect(1, 0), false},
		{"a suspicion", suspect(1, 1), true},
		{"the same suspicion", suspect(1, 1), false},
		{"a stale confirmation", from(2, suspect(1, 0)), false},
		{"a stale refutation", alive(1, 1), false},
		{"a confirmation", from(2, suspect(1, 1)), true},
		{"the last confirmation that counts", from(3, suspect(1, 1)), true},
		{"a confirmation too many", from(4, suspect(1, 1)), false},
		{"a death", faulty(1, 1), true},
		{"the member's own state", alive(0, 0), false},
		{"an update about nobody", alive(swim.Nobody, 1), false},
	} {
		seen = nil
		l.learn(step.update)
		if step.isSeen {
			assert.Equal(t, []swim.Change{{Update: step.update}}, seen, step.what)
		} else {
			assert.Empty(t, seen, step.what)
		}
	}
}

func TestApplySeesASuspicionOfItsMemberAndThenTheRefutation(t *testing.T) {
	l := newLayered(t, layerConfig())
	var seen []swim.Change
	l.add("a", swim.Layer{Apply: recordChanges(&seen)})
	l.learn(suspect(0, 0), faulty(0, 0)) // the second is stale by then
	assert.Equal(t, []swim.Change{{Update: suspect(0, 0)}, {Update: alive(0, 1), Local: true}}, seen)
	assert.Equal(t, []swim.Update{alive(0, 1)}, l.ping().Updates)

	seen = nil
	l.learn(alive(0, 5)) // from before a restart
	assert.Equal(t, []swim.Change{{Update: alive(0, 5)}, {Update: alive(0, 6), Local: true}}, seen)
}

func TestApplyCanKeepItsMemberFromBeingExcluded(t *testing.T) {
	l := newLayered(t, paper())
	layer := l.add("a", swim.Layer{Apply: func(swim.Change, nextChange) {}})
	l.learn(faulty(0, 0))
	assert.False(t, l.Stopped())
	layer.remove()
	l.learn(faulty(0, 0))
	assert.True(t, l.Stopped())
}

func TestApplySeesTheMembersOwnDecisions(t *testing.T) {
	l := newLayered(t, layerConfig(), probesFirstPeer())
	l.silent = true
	var seen []swim.Change
	l.add("a", swim.Layer{Apply: recordChanges(&seen)})
	l.wait(2*T + suspicionTime)
	require.NotEmpty(t, seen)
	assert.Equal(t, swim.Change{Update: from(0, suspect(1, 0)), Local: true}, seen[0])
	assert.Equal(t, swim.Change{Update: from(0, faulty(1, 0)), Local: true}, seen[len(seen)-1])
	assert.Equal(t, []swim.Update{from(0, faulty(1, 0))}, l.ping().Updates)
}

func TestApplyCanDropChangeOrWithholdAnUpdate(t *testing.T) {
	for name, c := range map[string]struct {
		hook     func(swim.Change, nextChange)
		state    swim.State
		gossiped []swim.Update
	}{
		"forward":  {func(c swim.Change, next nextChange) { next(c) }, swim.Faulty, []swim.Update{faulty(1, 0)}},
		"drop":     {func(swim.Change, nextChange) {}, swim.Alive, nil},
		"change":   {func(c swim.Change, next nextChange) { c.State = swim.Suspect; next(c) }, swim.Suspect, []swim.Update{suspect(1, 0)}},
		"withhold": {func(c swim.Change, next nextChange) { c.NoGossip = true; next(c) }, swim.Faulty, nil},
	} {
		l := newLayered(t, layerConfig())
		l.add("a", swim.Layer{Apply: recordChanges(new([]swim.Change))})
		l.add("b", swim.Layer{Apply: c.hook})
		l.learn(faulty(1, 0))
		assert.Equal(t, c.state, l.state(1), name)
		assert.Equal(t, c.gossiped, l.ping().Updates, name)
	}
}

func TestDelayedUpdateDoesNotCountTowardWhatIsNew(t *testing.T) {
	l := newLayered(t, layerConfig())
	l.learn(faulty(1, 0))
	var layer addedLayer
	var seen []swim.Change
	layer = l.add("a", swim.Layer{Apply: delay[swim.Change](&layer, rtt)})
	l.add("b", swim.Layer{Apply: recordChanges(&seen)})
	l.learn(alive(1, 1), alive(1, 1), faulty(1, 0))
	assert.Equal(t, []swim.Change{{Update: alive(1, 1)}, {Update: alive(1, 1)}}, seen)
	assert.Equal(t, swim.Faulty, l.state(1))
	l.wait(rtt)
	assert.Equal(t, swim.Alive, l.state(1))
}

func TestDroppedDeclarationRestartsTheSuspicionTimeout(t *testing.T) {
	l := newLayered(t, layerConfig(selfOnly))
	l.learn(suspect(1, 0))
	declarations := 0
	l.add("a", swim.Layer{Apply: func(c swim.Change, next nextChange) {
		if declarations++; declarations == 3 {
			next(c)
		}
	}})
	l.wait(3*suspicionTime - 1)
	assert.Equal(t, 2, declarations)
	assert.Equal(t, swim.Suspect, l.state(1))
	l.wait(1)
	assert.Equal(t, swim.Faulty, l.state(1))
	assert.Empty(t, l.Inconsistency(l.now))
}

func TestSuspicionRestartsWhenAStalledMemberDropsItsDeclaration(t *testing.T) {
	l := newLayered(t, layerConfig(selfOnly))
	l.learn(suspect(1, 0))
	l.wait(2 * T)
	l.learn(suspect(2, 0))
	l.add("a", swim.Layer{Apply: func(swim.Change, nextChange) {}})
	l.now = suspicionTime + T // a period after the first timeout
	l.wait(0)
	var deadlines []string
	for _, s := range shell.TimersOf(l.Node).Suspicions {
		deadlines = append(deadlines, words(s.Member, s.Deadline))
	}
	assert.Equal(t, []string{"2 7s", "1 11s"}, deadlines)
}

func TestDeclarationThatBecomesANewSuspicionHasOneTimeout(t *testing.T) {
	l := newLayered(t, layerConfig(selfOnly, paperPrecedence))
	l.learn(suspect(1, 0))
	l.add("a", swim.Layer{Apply: func(c swim.Change, next nextChange) { c.Update = suspect(1, 1); next(c) }})
	l.wait(suspicionTime)
	assert.Len(t, shell.TimersOf(l.Node).Suspicions, 1)
}

func TestAckThatClearsASuspicionBypassesApply(t *testing.T) {
	l := newLayered(t, layerConfig(), probesFirstPeer())
	l.learn(suspect(1, 0))
	var packets []swim.Packet
	var changes []swim.Change
	l.add("a", swim.Layer{Receive: recordPackets(&packets), Apply: recordChanges(&changes)})
	l.wait(T)
	assert.Equal(t, swim.Alive, l.state(1))
	assert.Len(t, packets, 1)
	assert.Empty(t, changes)
	assert.Equal(t, []swim.Update{from(0, alive(1, 0))}, l.ping().Updates)
}

func TestDelayedAnnouncementIsGossipedUnlessALaterOneIsQueued(t *testing.T) {
	for name, c := range map[string]struct {
		meanwhile func(*layered)
		want      swim.Update
	}{
		"nothing":            {func(*layered) {}, alive(0, 1)},
		"a new incarnation":  {func(l *layered) { l.BumpIncarnation(l.now, &l.out) }, alive(0, 2)},
		"the member's leave": {(*layered).leave, left(0, 1)},
	} {
		l := newLayered(t, layerConfig())
		var layer addedLayer
		layer = l.add("a", swim.Layer{Apply: func(c swim.Change, next nextChange) {
			if c.Update == alive(0, 1) {
				layer.AfterFunc(rtt, func() { next(c) })
			} else {
				next(c)
			}
		}})
		l.learn(suspect(0, 0))
		assert.Empty(t, l.ping().Updates, name)
		c.meanwhile(l)
		l.wait(rtt)
		assert.Equal(t, []swim.Update{c.want}, l.ping().Updates, name)
	}
}

func TestAnnouncementOfLeavingCannotBeDelayed(t *testing.T) {
	l := newLayered(t, layerConfig())
	var layer addedLayer
	var seen []swim.Change
	layer = l.add("a", swim.Layer{Apply: delay[swim.Change](&layer, T)})
	l.add("b", swim.Layer{Apply: recordChanges(&seen)})
	l.leave()
	assert.Equal(t, []swim.Change{{Update: left(0, 0), Local: true}}, seen)
	assert.Equal(t, []swim.Update{left(0, 0)}, l.ping().Updates)
}

func TestEnvApplyPassesOnlyThroughEarlierLayers(t *testing.T) {
	l := newLayered(t, layerConfig())
	var earlier, others []swim.Change
	l.add("first", swim.Layer{})
	l.add("a", swim.Layer{Apply: recordChanges(&earlier)})
	layer := l.add("b", swim.Layer{Apply: recordChanges(&others)})
	l.add("c", swim.Layer{Apply: recordChanges(&others)})
	layer.do(func() {
		layer.Apply(swim.Change{Update: suspect(1, 0)})
		layer.Apply(swim.Change{Update: alive(0, 40)})
	})
	assert.Equal(t, []swim.Change{{Update: from(0, suspect(1, 0)), Local: true}, {Update: alive(0, 1), Local: true}}, earlier)
	assert.Empty(t, others)
	assert.Equal(t, swim.Suspect, l.state(1))
	assert.Equal(t, uint32(1), l.Incarnation())
	assert.ElementsMatch(t, []swim.Update{from(0, suspect(1, 0)), alive(0, 1)}, l.ping().Updates)
}

func TestEnvApplyGossipsNeitherStaleNorWithheldChanges(t *testing.T) {
	l := newLayered(t, layerConfig())
	layer := l.add("a", swim.Layer{})
	layer.do(func() {
		layer.Apply(swim.Change{Update: alive(1, 2), NoGossip: true})
		layer.Apply(swim.Change{Update: suspect(1, 1)})
	})
	assert.Equal(t, swim.Entry{Incarnation: 2, State: swim.Alive}, l.Lookup(1))
	assert.Empty(t, l.ping().Updates)
}

func TestNackRepeatsNoDeathThatALayerWithheld(t *testing.T) {
	for _, withheld := range []bool{false, true} {
		rule := &swim.LastProbe{RepeatVerdicts: true, Demand: noWitnesses}
		cfg := layerConfig(func(c *swim.Config) { c.FixedRetransmitLimit, c.GossipToTheDead = 1, 30*T })
		l := newLayered(t, cfg, swim.Policy{NackAfter: rtt, LastProbe: rule})
		l.silent = true
		layer := l.add("a", swim.Layer{})
		layer.do(func() { layer.Apply(swim.Change{Update: faulty(1, 0), NoGossip: withheld}) })
		l.ping() // empties the gossip queue
		l.hear(9, swim.Message{Kind: swim.PingReq, Target: 1, Nack: true})
		nacks := ofKind(l.wait(rtt), swim.Nack)
		require.Len(t, nacks, 1)
		assert.Equal(t, withheld, len(nacks[0].Message.Updates) == 0)
	}
}

func TestLayersChangesAreMulticastAsTheMembersOwn(t *testing.T) {
	l := newLayered(t, layerConfig(func(c *swim.Config) { c.Dissemination = swim.Multicast }))
	layer := l.add("a", swim.Layer{})
	layer.do(func() {
		layer.Apply(swim.Change{Update: suspect(1, 0)})
		layer.Apply(swim.Change{Update: alive(0, 0)})
	})
	l.leave()
	require.Len(t, l.sent, 3)
	for _, s := range l.sent {
		assert.Equal(t, swim.Nobody, s.To)
	}
}

func TestEnvApplyCannotRaiseAFinalIncarnation(t *testing.T) {
	for name, prepare := range map[string]func(*layered){
		"leaving": (*layered).leave,
		"highest": func(l *layered) { l.Restore(math.MaxUint32) },
	} {
		l := newLayered(t, layerConfig())
		prepare(l)
		var seen []swim.Change
		l.add("a", swim.Layer{Apply: recordChanges(&seen)})
		layer, before := l.add("b", swim.Layer{}), l.Incarnation()
		layer.do(func() { layer.Apply(swim.Change{Update: alive(0, 0)}) })
		assert.Equal(t, before, l.Incarnation(), name)
		assert.Empty(t, seen, name)
	}
}

func TestDecisionThatALayerTurnsAgainstItsMemberIsIgnored(t *testing.T) {
	l := newLayered(t, layerConfig())
	l.add("a", swim.Layer{Apply: func(c swim.Change, next nextChange) { c.Update = alive(0, 1); next(c) }})
	layer := l.add("b", swim.Layer{})
	layer.do(func() { layer.Apply(swim.Change{Update: suspect(1, 0)}) })
	assert.Empty(t, l.events)
	assert.Empty(t, l.ping().Updates)
}

func TestProposedUpdatePassesThroughTheLayersOnce(t *testing.T) {
	l := newLayered(t, layerConfig())
	var seen []swim.Change
	l.add("a", swim.Layer{Apply: recordChanges(&seen)})
	l.stack.Propose(alive(1, 1), "", func(u swim.Update) {
		l.Handle(l.now, 9, &swim.Message{Kind: swim.Gossip, Updates: []swim.Update{alive(2, 1), u}}, &l.out)
	})
	assert.Equal(t, []swim.Change{{Update: alive(1, 1)}, {Update: alive(2, 1)}}, seen)
	assert.Equal(t, uint32(1), l.Lookup(1).Incarnation)
}
