package rules

import (
	"cmp"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// script is a trial of four members, and one that may join, in which the test supplies every event. Times are in seconds.
type script struct {
	log   *scenario.Log
	check scenario.RecoveryCheck
	calls []call
	now   time.Duration
}

type call struct {
	at time.Duration
	do func()
}

func newScript() *script {
	s := &script{log: scenario.NewLog(4, 5), check: scenario.RecoveryCheck{
		Rules: scenario.RecoveryRules, After: time.Minute, MaxMessages: 3, QuietMessages: 1,
	}}
	s.log.Period = time.Second
	return s
}

func (s *script) at(t time.Duration, do func()) { s.calls = append(s.calls, call{t, do}) }

func (s *script) add(at int, e scenario.Event) *script {
	e.At = time.Duration(at) * time.Second
	s.at(e.At, func() { s.log.Add(e) })
	return s
}

// say has some members, by default 0, 2 and 3, conclude something about a member.
func (s *script) say(at int, kind scenario.Kind, about uint32, by ...uint32) *script {
	if by == nil {
		by = []uint32{0, 2, 3}
	}
	for _, id := range by {
		s.add(at, scenario.Event{Kind: kind, Observer: id, Subject: about})
	}
	return s
}

func (s *script) inject(at int, kind scenario.Kind, id uint32, f *scenario.Fault) *script {
	cause := &scenario.Cause{Fault: f, Replaces: scenario.Nobody}
	if f.Restart != nil {
		cause.Replaces = id
	}
	return s.add(at, scenario.Event{Kind: kind, Observer: scenario.Nobody, Subject: id, Cause: cause})
}

func (s *script) crash(at int) *script {
	return s.inject(at, scenario.Crashed, 1, &scenario.Fault{Crash: &scenario.Target{}})
}

func (s *script) join(at int) *script {
	return s.inject(at, scenario.Started, 4, &scenario.Fault{Join: &scenario.JoinFault{}})
}

func (s *script) pause(at, lasts int) *script {
	f := &scenario.Fault{Pause: &scenario.PauseFault{}}
	f.Pause.For = time.Duration(lasts) * time.Second
	return s.inject(at, scenario.FaultBegan, 1, f).inject(at+lasts, scenario.FaultEnded, 1, f)
}

// flap has member 0 remove member 1, and list it again a second later.
func (s *script) flap(at int) *script {
	return s.say(at, scenario.Faulty, 1, 0).say(at+1, scenario.Joined, 1, 0)
}

// revive is the reverse of flap.
func (s *script) revive(at int) *script {
	return s.say(at, scenario.Joined, 1, 0).say(at+1, scenario.Faulty, 1, 0)
}

func (s *script) sendToMember1(perSecond time.Duration) *script {
	var send func()
	send = func() {
		s.log.Pass(s.now, scenario.Written, &scenario.Message{To: 1})
		s.at(s.now+time.Second/perSecond, send)
	}
	s.at(0, send)
	return s
}

func (s *script) only(rules ...string) *script {
	s.check.Rules = rules
	return s
}

func (s *script) watch() *script {
	s.check.Watch = 2 * time.Minute
	return s
}

func (s *script) run() *Watcher {
	stopped := false
	w := Watch(s.log, s.check, s.at, func() { stopped = true })
	for !stopped && s.now < 5*time.Minute {
		slices.SortStableFunc(s.calls, func(a, b call) int { return cmp.Compare(a.at, b.at) })
		next := s.calls[0]
		s.now, s.calls = next.at, s.calls[1:]
		next.do()
	}
	return w
}

func TestRules(t *testing.T) {
	removed := func() *script { return newScript().crash(10).say(20, scenario.Faulty, 1) }
	leaving := func() *script {
		return newScript().inject(10, scenario.Leaving, 1, &scenario.Fault{Leave: &scenario.Target{}}).say(11, scenario.Stopped, 1, 1)
	}
	cut := func(to ...int) *script {
		f := &scenario.Fault{OneWay: &scenario.OneWayFault{To: scenario.Target{IDs: to}, For: 5 * time.Second}}
		return newScript().inject(10, scenario.FaultBegan, 0, f).say(11, scenario.Suspected, 1).say(12, scenario.Cleared, 1)
	}
	restart := &scenario.Fault{Restart: &scenario.RestartFault{}}
	quit := scenario.Event{Kind: scenario.Crashed, Subject: 1, Words: scenario.CrashedByLayer}
	for _, c := range []struct {
		name, broken string
		*script
	}{
		{"a crash is detected", "", removed()},
		{"one member misses a crash", "removes", newScript().crash(10).say(20, scenario.Faulty, 1, 0, 2)},
		{"a suspicion never ends", "settles", newScript().say(10, scenario.Suspected, 1, 0)},
		{"one list lacks a member", "agrees", newScript().say(10, scenario.Faulty, 1, 0).only("agrees")},
		{"a member never returns", "heals", newScript().say(10, scenario.Faulty, 1).only("heals", "removes", "joins")},
		{"a member quits", "runs", newScript().add(10, quit).only()},
		{"a member quits when declared dead", "", newScript().flap(5).add(10, quit).only()},
		{"a member quits because of a fault", "", newScript().pause(5, 4).add(10, quit).only()},
		{"a join fails", "joins", newScript().join(10).only("joins")},
		{"a join succeeds", "", newScript().join(10).say(11, scenario.Joined, 4, 0).only("joins")},
		{"a join fails during a fault", "", newScript().pause(5, 20).join(10).only("joins")},
		{"a join fails just before a crash", "", newScript().join(10).crash(11).only("joins")},
		{"a join fails after a recovery", "joins", removed().join(50).only("joins")},
		{"a restart fails", "rejoins", newScript().inject(10, scenario.Crashed, 1, restart).inject(40, scenario.Started, 1, restart).only("rejoins")},
		{"a short pause causes a removal", "spares", newScript().pause(10, 1).flap(40)},
		{"a long pause causes a removal", "", newScript().pause(10, 2).flap(40)},
		{"two short pauses cause a removal", "", newScript().pause(10, 1).pause(12, 1).flap(40)},
		{"one cut link causes a suspicion", "relays", cut(1)},
		{"two cut links cause a suspicion", "", cut(1, 2)},
		{"a dead member returns", "buries", removed().revive(21)},
		{"a refutation may have been under way", "", removed().pause(3, 5).flap(5).revive(21)},
		{"a late return goes unseen", "", removed().say(140, scenario.Joined, 1).only("removes")},
		{"a late return is watched", "removes", removed().say(140, scenario.Joined, 1).only("removes").watch()},
		{"a dead member keeps returning", "settles", removed().revive(80).revive(120).revive(160).only("settles").watch()},
		{"a leave is announced", "", leaving().say(12, scenario.Left, 1)},
		{"a leave times out", "spreads", leaving().say(20, scenario.Faulty, 1)},
		{"traffic stays very high", "calms", removed().sendToMember1(10)},
		{"traffic stays a little high", "quiets", newScript().sendToMember1(5)},
		{"a member keeps reconnecting", "", removed().sendToMember1(5)},
	} {
		broken := ""
		for _, v := range c.run().Broken() {
			broken += v.Rule
		}
		assert.Equal(t, c.broken, broken, c.name)
	}
}

func TestUnselectedRuleIsOnlyDoubted(t *testing.T) {
	s := newScript().pause(10, 1).flap(40).only("removes")
	w := s.run()
	assert.Empty(t, w.Broken())
	assert.Equal(t, map[string]bool{"spares": true}, w.Doubted)
	assert.True(t, w.Exercised["heals"])
	assert.False(t, w.Exercised["removes"])
	assert.Equal(t, 75*time.Second, s.now)
}

func TestMemberMayStopOnEitherSideOfPartition(t *testing.T) {
	for _, side := range [][]uint32{{1}, {0, 2, 3}, nil} {
		s, partition := newScript().only("runs"), &scenario.Fault{Partition: &scenario.TimedTarget{}}
		for _, id := range side {
			s.inject(10, scenario.FaultBegan, id, partition)
		}
		s.add(13, scenario.Event{Kind: scenario.Stopped, Observer: 1, Subject: 1})
		assert.Equal(t, side == nil, len(s.run().Broken()) > 0, "partition of %v", side)
	}
}
