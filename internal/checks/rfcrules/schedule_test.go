package rfcrules

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/swimlab/swimlab/lifeguard"
	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/profile"
)

var (
	firstSeed = flag.Uint64("first", 0, "seed of the first schedule")
	schedules = flag.Uint64("schedules", 600, "number of schedules")
)

func TestNodesFollowTheRFC(t *testing.T) {
	for seed := *firstSeed; seed < *firstSeed+*schedules; seed++ {
		if v := play(seed); v != nil {
			t.Fatalf("broken rule: %s, in RFC.md's section %q (replay with -first %d -schedules 1)\n%s", v.rule, v.section, seed, v.story)
		}
	}
}

func oneOf[T any](rng *rand.Rand, of ...T) T { return of[rng.IntN(len(of))] }

// drawSettings returns a preset, usually with shorter long timers, and sometimes with switches flipped.
func drawSettings(rng *rand.Rand) (string, swim.Config, lifeguard.Config) {
	memberlist, paper, deployed := swim.Deployed(), lifeguard.Paper(), lifeguard.Deployed()
	memberlist.ReapAfterPass, memberlist.NoGossipToLeft, memberlist.ShortRelay = true, true, true
	with := func(c swim.Config, l lifeguard.Config) profile.Profile {
		return profile.Profile{Protocol: c, Lifeguard: l}
	}
	name := oneOf(rng, "lan", "lan", "lan", "wan", "local", "paper", "paper", "deployed", "memberlist", "memberlist-2017", "recommended", "unhurried")
	p := map[string]profile.Profile{"lan": profile.LAN(), "wan": profile.WAN(), "local": profile.Local(),
		"paper": with(swim.Paper(), paper), "recommended": with(swim.Recommended(), paper), "unhurried": with(swim.Unhurried(), paper),
		"deployed": with(swim.Deployed(), deployed), "memberlist": with(memberlist, deployed), "memberlist-2017": with(swim.Deployed2017(), deployed)}[name]
	c, l := p.Protocol, p.Lifeguard
	c.CountDead = false // its n can't be seen from outside
	if T := c.ProtocolPeriod; rng.IntN(4) > 0 {
		c.GossipToTheDead, c.PushPullInterval = min(c.GossipToTheDead, 3*T), min(c.PushPullInterval, 7*T)
		c.ReconnectInterval, c.ReapAfter, l.Beta = min(c.ReconnectInterval, 4*T), min(c.ReapAfter, 30*T), 2
		name += ", short timers"
	}
	if rng.IntN(3) == 0 {
		for _, b := range []*bool{&l.LHAProbe, &l.LHASuspicion, &l.Buddy, &l.OwnPingsOnly, &l.KeepTimeout, &c.Suspicion, &c.PingerClears,
			&c.Balanced, &c.AccusePinged, &c.StreamFallback, &c.KeepPace, &c.AnswerFirst, &c.PushPullConfirms, &c.Log10} {
			*b = *b != (rng.IntN(4) == 0)
		}
		c.PingReqMembers, c.MaxUpdates, c.Selection = rng.IntN(4), 1+rng.IntN(6), oneOf(rng, swim.RoundRobin, swim.RandomTarget)
		if c.GossipInterval == 0 {
			c.Dissemination = oneOf(rng, swim.Infection, swim.Multicast, swim.NoDissemination)
		}
		name += ", switches flipped"
	}
	return name, c, l
}

type flight struct {
	at       time.Duration
	from, to swim.ID
	message  swim.Message
}

// schedule is a small cluster on a bad network, whose members join, leave, crash, restart, and stall at random.
type schedule struct {
	rng   *rand.Rand
	cfg   swim.Config
	guard lifeguard.Config

	loss, duplicates float64
	delay            time.Duration // the longest latency
	calm             time.Duration // the longest time between two faults

	now, nextFault time.Duration
	members        []*member // nil for one that isn't running
	flying         []flight

	pausedUntil    [maxMembers]time.Duration // the member does nothing
	deafUntil      [maxMembers]time.Duration // its timers run, but it reads no messages
	partitionUntil time.Duration
	side           uint32 // of the partition, a bit for each member
}

// play runs one schedule of 60 periods, and returns the first violation.
func play(seed uint64) (v *violation) {
	rng := rand.New(rand.NewPCG(seed, 0))
	name, cfg, guard := drawSettings(rng)
	T, size := cfg.ProtocolPeriod, oneOf(rng, 3, 4, 4, 5, 6, 8, maxMembers)
	founders := 1 + rng.IntN(size)
	s := &schedule{
		rng: rng, cfg: cfg, guard: guard, members: make([]*member, size),
		loss: oneOf(rng, 0, 0, 0.05, 0.3), duplicates: oneOf(rng, 0, 0, 0.1),
		delay: oneOf(rng, T/100, T/20, T/2, 2*T), calm: oneOf(rng, 2*T, 8*T),
	}
	defer func() {
		if r := recover(); r != nil {
			if v, _ = r.(*violation); v == nil {
				panic(r)
			}
			v.story = fmt.Sprintf("%s; %d members, loss %v, duplicates %v, delay up to %v\n%s", name, size, s.loss, s.duplicates, s.delay, v.story)
		}
	}()
	for id := range swim.ID(founders) {
		s.members[id] = newMember(id, founders, &s.cfg, guard, rng.Uint64())
		s.members[id].start(s.upTo(T))
	}
	for s.now < 60*T {
		if s.now == s.nextFault {
			s.injectFault()
			s.nextFault += s.step() + s.upTo(s.calm)
		}
		s.now = s.runTimers(s.deliverMessages())
	}
	return nil
}

// step is the resolution of all random times. It is coarse, so that events often coincide.
func (s *schedule) step() time.Duration { return s.cfg.ProtocolPeriod / 200 }

func (s *schedule) upTo(d time.Duration) time.Duration {
	return time.Duration(s.rng.Int64N(int64(d/s.step())+1)) * s.step()
}

func (s *schedule) injectFault() {
	T, id, other := s.cfg.ProtocolPeriod, swim.ID(s.rng.IntN(len(s.members))), swim.ID(s.rng.IntN(len(s.members)))
	switch m, fault := s.members[id], s.rng.IntN(10); {
	case (m == nil || m.stopped || fault == 0) && other != id: // a join, or a restart without state
		s.members[id] = newMember(id, 0, &s.cfg, s.guard, s.rng.Uint64())
		s.post(id, s.members[id].join(s.now, other))
	case m == nil:
	case m.joining && fault > 6 && other != id: // the application tries another seed
		s.post(id, m.join(s.now, other))
	case fault == 1:
		s.members[id] = nil
	case fault == 2:
		s.post(id, m.leave(s.now))
	case fault < 5:
		s.pausedUntil[id] = s.now + s.upTo(oneOf(s.rng, T, 12*T))
	case fault < 7:
		s.deafUntil[id] = s.now + s.upTo(oneOf(s.rng, T, 12*T))
	case s.now >= s.partitionUntil:
		s.side, s.partitionUntil = s.rng.Uint32(), s.now+s.upTo(oneOf(s.rng, 3*T, 40*T))
	}
}

// post gives messages to the network, which may lose, delay, or duplicate them.
func (s *schedule) post(from swim.ID, sends []swim.Send) {
	for _, send := range sends {
		for to := range swim.ID(len(s.members)) {
			isReceiver := send.To == to || send.To == swim.Nobody && to != from
			isCutOff := s.now < s.partitionUntil && s.side>>from&1 != s.side>>to&1
			for again := isReceiver && !isCutOff; again; again = !send.Message.Stream && s.rng.Float64() < s.duplicates {
				if s.rng.Float64() >= s.loss {
					s.flying = append(s.flying, flight{s.now + s.step() + s.upTo(s.delay), from, to, send.Message})
				}
			}
		}
	}
}

// deliverMessages hands over the messages that are due, and returns who received any.
func (s *schedule) deliverMessages() (woken [maxMembers]bool) {
	for i := 0; i < len(s.flying); i++ {
		f := &s.flying[i]
		if f.at = max(f.at, s.pausedUntil[f.to], s.deafUntil[f.to]); f.at > s.now {
			continue
		}
		due := *f
		s.flying, i = slices.Delete(s.flying, i, i+1), i-1
		if m := s.members[due.to]; m != nil {
			woken[due.to] = true
			s.post(due.to, m.handle(s.now, due.from, due.message))
		}
	}
	return woken
}

// runTimers ticks the members that were woken or are due, and returns when anything happens next.
func (s *schedule) runTimers(woken [maxMembers]bool) (next time.Duration) {
	next = s.nextFault
	for id, m := range s.members {
		if m == nil {
			continue
		}
		if s.pausedUntil[id] <= s.now && (woken[id] || m.node.Deadline() <= s.now) {
			s.post(m.id, m.tick(s.now))
		}
		next = min(next, max(m.node.Deadline(), s.pausedUntil[id]))
	}
	for i := range s.flying {
		next = min(next, s.flying[i].at)
	}
	return next
}
