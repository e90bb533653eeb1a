package chaos

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// This file is what must hold whatever happens. Each rule reads the trial's log.

// rule is a sentence, and what watches over it.
type rule struct {
	says  string
	watch func(watcher)
}

var rules = []rule{
	{"nobody is declared faulty unless somebody's probe of it failed", func(g watcher) {
		accused := make([]uint32, len(g.Histories)) // 1 + its incarnation at the last failed probe
		g.Listen(func(e *scenario.Event) {
			switch e.Kind {
			case scenario.ProbeFailed:
				accused[e.Subject] = g.own[e.Subject] + 1
			case scenario.Faulty:
				needed := e.Incarnation + 1
				if g.final { // by the paper's order a Confirm ends the newest incarnation, too
					needed = 1
				}
				if accused[e.Subject] < needed {
					g.broken("%d declares %d faulty in incarnation %d", e.Observer, e.Subject, e.Incarnation)
				}
			}
		})
	}},
	{boundRule, watchBound},
	{gossipRule, watchGossipedVerdicts},
	{patienceRule, watchPatience},
	{connectionsRule, watchConnections},
	{marksRule, watchMarks},
	{"only its owner raises an incarnation", func(g watcher) {
		g.onUpdate(scenario.Written, func(m *scenario.Message, u swim.Update) {
			if u.Incarnation > g.own[u.Member] {
				g.broken("%d tells %v, and it has reached %d", m.From, u, g.own[u.Member])
			}
		})
	}},
	{"who hears that it is suspected refutes", func(g watcher) {
		heard := make([]uint32, len(g.Histories)) // 1 + the incarnation that is suspected
		g.onUpdate(scenario.Read, func(m *scenario.Message, u swim.Update) {
			if uint32(u.Member) == m.To && u.State == swim.Suspect {
				heard[m.To] = max(heard[m.To], u.Incarnation+1)
			}
		})
		g.Listen(func(e *scenario.Event) {
			if e.Kind == scenario.Started {
				heard[e.Subject] = 0
			}
		})
		g.atEnd(func(id uint32) {
			if g.own[id] < heard[id] {
				g.broken("%d is suspected in incarnation %d, and has reached %d", id, int(heard[id])-1, g.own[id])
			}
		})
	}},
	{"who joins is told of what it is suspected", func(g watcher) {
		g.OnMessage(scenario.Written, func(_ time.Duration, m *scenario.Message) {
			about := func(u swim.Update) bool { return uint32(u.Member) == m.To }
			if said(m).Kind == swim.Welcome && g.suspects[m.From][m.To] && !slices.ContainsFunc(said(m).Updates, about) {
				g.broken("%d suspects %d, and lets it in without a word", m.From, m.To)
			}
		})
	}},
	{"a refutation is sent as often as the protocol says", func(g watcher) {
		if g.config.Dissemination != swim.Infection {
			return
		}
		type refutation struct {
			incarnation uint32
			sent, limit int // times; the limit is that of the smallest group since
		}
		last := make([]refutation, len(g.Histories))
		g.Listen(func(e *scenario.Event) {
			if e.Kind == scenario.Refuted || e.Kind == scenario.Started {
				last[e.Subject] = refutation{incarnation: e.Incarnation, limit: math.MaxInt}
			}
			if e.Observer != scenario.Nobody {
				r := &last[e.Observer]
				r.limit = min(r.limit, g.config.RetransmitLimit(1+g.listed(e.Observer)))
			}
		})
		g.onUpdate(scenario.Written, func(m *scenario.Message, u swim.Update) {
			if r := &last[m.From]; uint32(u.Member) == m.From && u.Incarnation == r.incarnation && r.incarnation > 0 && !said(m).Stream {
				r.sent++
			}
		})
		g.atEnd(func(id uint32) {
			if r := last[id]; r.incarnation > 0 && r.incarnation == g.own[id] && !g.alone(id) && r.sent < r.limit {
				g.broken("%d has told %d times of incarnation %d", id, r.sent, r.incarnation)
			}
		})
	}},
	{"who runs probes somebody in every few periods", func(g watcher) {
		last := make([]time.Duration, len(g.Histories))
		g.OnMessage(scenario.Written, func(now time.Duration, m *scenario.Message) {
			if m.BeginsProbe {
				last[m.From] = now
			}
		})
		g.atEnd(func(id uint32) {
			if !g.alone(id) && g.End-last[id] > 10*g.Period {
				g.broken("%d has last done so at %v", id, last[id])
			}
		})
	}},
	{"who leaves is gone soon", func(g watcher) {
		g.atEnd(func(id uint32) {
			if h := g.Histories[id]; h.Leaving != scenario.Never && h.Leaving > h.Started {
				g.broken("%d was told to at %v", id, h.Leaving)
			}
		})
	}},
	{"in a calm network, all that has gone is off every list", func(g watcher) {
		g.atEnd(func(id uint32) {
			for other, on := range g.lists[id] {
				if on && !g.Histories[other].Running() {
					g.broken("%d lists %d", id, other)
				}
			}
		})
	}},
	{"in a calm network, those who know each other list each other, and agree", func(g watcher) {
		if g.config.ReconnectInterval == 0 {
			return // a cut may have divided the group for good
		}
		on := func(list, id int) bool { return list == id || g.lists[list][id] }
		g.atEnd(func(id uint32) {
			for other, known := range g.known[id] {
				if !known || !g.Histories[other].Running() {
					continue
				}
				if !g.lists[id][other] {
					g.broken("%d does not list %d", id, other)
				}
				for third := range g.lists {
					if on(int(id), third) != on(other, third) {
						g.broken("%d lists %d, and they differ on %d", id, other, third)
					}
				}
			}
		})
	}},
	{"in a calm network, every suspicion ends", func(g watcher) {
		g.atEnd(func(id uint32) {
			for other, is := range g.suspects[id] {
				if is {
					g.broken("%d suspects %d", id, other)
				}
			}
		})
	}},
	{"in a calm network, nothing more is told", func(g watcher) {
		quiet := func(now time.Duration) bool { return now > g.troubled+g.calm*3/4 }
		g.Listen(func(e *scenario.Event) {
			if quiet(e.At) && e.Kind != scenario.Excluded { // as one that goes on is told whenever it asks to join
				g.broken("%d: %v %d", e.Observer, e.Kind, e.Subject)
			}
		})
		g.OnMessage(scenario.Written, func(now time.Duration, m *scenario.Message) {
			switch kind := said(m).Kind; {
			case !quiet(now) || len(said(m).Updates) == 0 || g.alone(m.From): // who is alone keeps what it had to say
			case kind == swim.Join && !g.final: // by the paper's order, some are never let in
				g.broken("%d still asks to join", m.From)
			case kind != swim.Join && kind != swim.Welcome && !said(m).Stream:
				g.broken("%d tells %v", m.From, said(m).Updates)
			}
		})
	}},
	{"no message is longer than it may be", func(g watcher) {
		most := g.config.MaxUpdates
		if g.config.Sizer != nil {
			most = 64
		}
		g.OnMessage(scenario.Written, func(_ time.Duration, m *scenario.Message) {
			if n := len(said(m).Updates); n > len(g.Histories) || n > most && !said(m).Stream && said(m).Kind != swim.Welcome {
				g.broken("%d sends a %v with %d updates", m.From, said(m).Kind, n)
			}
		})
	}},
	{"time passes: nobody sends without end", func(g watcher) {
		sent, since := make([]int, len(g.Histories)), make([]time.Duration, len(g.Histories))
		g.OnMessage(scenario.Written, func(now time.Duration, m *scenario.Message) {
			if now >= since[m.From]+g.Period {
				since[m.From], sent[m.From] = now, 0
			}
			if sent[m.From]++; sent[m.From] > 2_000 {
				g.broken("%d sends %d messages in a period", m.From, sent[m.From])
			}
		})
	}},
}

// group is a trial as the rules see it: its log, and what follows from that.
type group struct {
	*scenario.Log
	system   *scenario.System
	hosts    scenario.Hosts
	config   swim.Config
	final    bool            // nothing overrides a Confirm
	lists    [][]bool        // lists[i][j]: i has j on its list
	known    [][]bool        // known[i][j]: i has had j on its list, or was to join through it, at the address that j has now, and hasn't seen it leave since
	moved    []time.Duration // when each was last started at another address; 0: never
	suspects [][]bool        // suspects[i][j]: i suspects j
	own      []uint32        // incarnations, as far as their owners have raised them
	troubled time.Duration   // when the schedule last did something
	calm     time.Duration   // for which it must be left alone after that
	ends     []func(uint32)
	first    *violation
	stop     func() // ends the trial
}

// watcher is the group for one rule.
type watcher struct {
	*group
	rule string
}

// watch has all rules watch over a trial that is yet to run.
func watch(l *scenario.Log, s *scenario.Scenario, stop func()) *group {
	system := &s.System
	founders, config := system.Members, system.Config()
	g := &group{Log: l, system: system, hosts: s.Network.Hosts, config: config, final: config.Precedence == swim.PaperPrecedence, own: make([]uint32, len(l.Histories)), moved: make([]time.Duration, len(l.Histories)), calm: calm(len(l.Histories)), stop: stop}
	for i := range l.Histories {
		list := make([]bool, len(l.Histories))
		for j := range founders {
			list[j] = i < founders && i != j
		}
		g.lists, g.known, g.suspects = append(g.lists, list), append(g.known, slices.Clone(list)), append(g.suspects, make([]bool, len(list)))
	}
	l.Listen(func(e *scenario.Event) {
		switch by, of := e.Observer, e.Subject; e.Kind {
		case scenario.Started: // perhaps again
			clear(g.lists[of])
			clear(g.known[of])
			clear(g.suspects[of])
			if strings.Contains(e.Words, "new address") { // where nobody finds it
				g.moved[of] = e.At
				for id := range g.known {
					g.known[id][of] = false
				}
			}
		case scenario.Joined:
			g.lists[by][of] = true
			g.known[by][of] = g.known[by][of] || g.moved[of] == 0 // others may have told of the old address
		case scenario.Suspected:
			g.suspects[by][of] = true
		case scenario.Cleared:
			g.suspects[by][of] = false
		case scenario.Faulty:
			g.lists[by][of], g.suspects[by][of] = false, false
		case scenario.Left: // nobody reconnects to a member that has left, so it must come back through its own contact
			g.lists[by][of], g.suspects[by][of], g.known[by][of] = false, false, false
		case scenario.Refuted:
			g.own[of] = max(g.own[of], e.Incarnation)
		}
		if e.Observer == scenario.Nobody {
			g.troubled = e.At
		}
	})
	g.onUpdate(scenario.Written, func(m *scenario.Message, u swim.Update) {
		if uint32(u.Member) == m.From {
			g.own[m.From] = max(g.own[m.From], u.Incarnation)
		}
	})
	g.OnMessage(scenario.Read, func(_ time.Duration, m *scenario.Message) {
		// What the former process wrote may be read long after it has gone.
		if at := g.moved[m.From]; at > 0 && m.Written >= at && g.lists[m.To][m.From] {
			g.known[m.To][m.From] = true
		}
	})
	g.OnMessage(scenario.Written, func(now time.Duration, m *scenario.Message) {
		if said(m).Kind == swim.Join && now == g.Histories[m.From].Started {
			g.known[m.From][m.To] = true
		}
	})
	for _, r := range rules {
		if strings.HasPrefix(r.says, *only) {
			r.watch(watcher{g, r.says})
		}
	}
	return g
}

// listed is how many others a member lists.
func (g *group) listed(by uint32) (n int) {
	for _, on := range g.lists[by] {
		if on {
			n++
		}
	}
	return n
}

// alone says whether a member lists nobody who runs.
func (g *group) alone(id uint32) bool {
	for other, on := range g.lists[id] {
		if on && g.Histories[other].Running() {
			return false
		}
	}
	return true
}

// said is a message as SWIM has it.
func said(m *scenario.Message) *swim.Message { return m.Content.(*swim.Message) }

// onUpdate has f called for every update that a message carries at a station.
func (g *group) onUpdate(at scenario.Station, f func(*scenario.Message, swim.Update)) {
	g.OnMessage(at, func(_ time.Duration, m *scenario.Message) {
		for _, u := range said(m).Updates {
			f(m, u)
		}
	})
}

// atEnd has f called for every member that runs when the group has been left alone for long
// enough.
func (g *group) atEnd(f func(id uint32)) { g.ends = append(g.ends, f) }

// judge says which rule was broken, if any.
func (g *group) judge() error {
	if g.first == nil && g.End < g.troubled+g.calm {
		return fmt.Errorf("the last fault is over at %v; want a run.duration of %v, to see what becomes of the group", g.troubled, g.troubled+g.calm)
	}
	for _, f := range g.ends {
		for _, id := range g.Running() {
			f(id)
		}
	}
	if g.first == nil {
		return nil
	}
	return g.first
}

// broken notes the first rule that is, and ends the trial.
func (w watcher) broken(how string, args ...any) {
	if w.first == nil {
		w.first = &violation{rule: w.rule, how: fmt.Sprintf(how, args...)}
		w.stop()
	}
}
