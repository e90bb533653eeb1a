package faults

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/events"
)

// datasetDelay is half of the RTT from one node of the dataset to another. No two pairs have the same.
func datasetDelay(from, to int) time.Duration {
	if from == to {
		return 500 * time.Microsecond // half of the default rtt_within_site
	}
	return time.Duration(1+3*from+to) * time.Millisecond
}

// openDataset returns a dataset with a node for each site.
func openDataset(string) (trial.RTTs, error) {
	n := len(siteNames)
	nodes, rtts := make([]datasets.Node, n), make([]time.Duration, n*n)
	for from := range n {
		nodes[from].Name = siteNames[from]
		for to := range n {
			if from != to {
				rtts[from*n+to] = 2 * datasetDelay(from, to)
			}
		}
	}
	return datasets.New(nodes, rtts, nil)
}

// longestDelay exceeds the delay of any datagram. Messages that leave later than this before the end aren't counted.
const longestDelay = time.Second

// A message is a message_send row, together with what became of it.
type message struct {
	*row
	from, to *process
	leaves   time.Duration // later than the row if the sender is stalled
	isLost   bool          // on the network
	arrivals []time.Duration
	queued   int
	outcomes rows
}

func (m *message) String() string {
	return fmt.Sprintf("%s %d from %d to %d, which leaves at %v,", m.Message, m.MessageID, m.Sender, m.Receiver, m.leaves)
}

var (
	requests = []string{"tcp_ping", "push_pull", "join"}
	replies  = []string{"tcp_ack", "push_pull_reply", "welcome"}
)

func (a *audit) usesTCP(m *message) bool {
	return a.protocol == "swim" && !strings.HasPrefix(a.system, withoutTCP) && (slices.Contains(requests, m.Message) || slices.Contains(replies, m.Message))
}

func (a *audit) collectMessages() (messages []*message) {
	byID, held, isStalled := map[int]*message{}, map[*process][]*message{}, map[*process]bool{}
	for _, r := range a.rows {
		switch p := r.process; {
		case r.Kind == "pause" || r.Kind == "block":
			isStalled[p] = true
		case r.Kind == "resume":
			for _, m := range held[p] {
				m.leaves = r.at
			}
			held[p], isStalled[p] = nil, false
		case r.Kind == "message_send" && r.Receiver != events.None:
			m := &message{row: r, from: p, to: a.latest(r.Receiver, r.moment), leaves: r.at}
			if isStalled[p] {
				m.leaves, held[p] = never, append(held[p], m)
			}
			byID[r.MessageID], messages = m, append(messages, m)
		case byID[r.MessageID] != nil:
			m := byID[r.MessageID]
			receiver := a.latest(m.Receiver, r.moment)
			m.record(r, isStalled[receiver] && receiver.runsAt(r.moment) && !a.usesTCP(m))
		}
	}
	return messages
}

// record adds a row about a message. A copy that is queued has a second row, when it's read or dropped. A drop at a
// stalled receiver isn't such a row, but a copy that found the backlog full.
func (m *message) record(r *row, isReceiverStalled bool) {
	m.outcomes = append(m.outcomes, r)
	switch {
	case r.Kind == "message_drop" && r.at <= m.leaves:
		m.isLost = true
	case r.Kind == "message_queue":
		m.queued++
		m.arrivals = append(m.arrivals, r.at)
	case m.queued > 0 && !isReceiverStalled:
		m.queued--
	default:
		m.arrivals = append(m.arrivals, r.at)
	}
}

// A forecast is what the network and the rules do to one message.
type forecast struct {
	isBlocked       bool
	mayTimeOut      bool    // a TCP message whose segments or handshake can be lost
	survive, single float64 // the chances that it isn't lost, and that it isn't duplicated
	delay           time.Duration
	reorderings     []effects
	sources         map[string]int // how many rules, or the network, contribute to each effect
}

func (a *audit) forecast(m *message, rules []*placedRule) forecast {
	f := forecast{survive: 1, single: 1, sources: map[string]int{}}
	if a.usesTCP(m) {
		opener, acceptor := m.from, m.to
		if slices.Contains(replies, m.Message) {
			opener, acceptor = acceptor, opener
		}
		f.mayTimeOut = a.network.effects.lose > 0
		for _, r := range rules {
			f.mayTimeOut = f.mayTimeOut || r.lose > 0 && r.largerThan == 0 && (r.covers(m.from, m.to) || r.covers(m.to, m.from))
			blocksOpener := r.covers(opener, acceptor) && (r.block == "everything" || r.block == "connections")
			f.isBlocked = f.isBlocked || blocksOpener || r.block == "everything" && r.covers(acceptor, opener)
			if r.covers(m.from, m.to) {
				f.delay += r.delay
			}
		}
		return f
	}
	f.add(a.network.effects, m)
	for _, r := range rules {
		if r.covers(m.from, m.to) {
			f.add(r.effects, m)
		}
	}
	return f
}

func (f *forecast) add(e effects, m *message) {
	if e.largerThan == 0 || m.Bytes > e.largerThan {
		f.isBlocked = f.isBlocked || e.block == "everything" || e.block == "datagrams"
		f.survive *= 1 - e.lose.fraction()
		f.sources["lost"] += min(1, int(e.lose))
	}
	f.single *= 1 - e.duplicate.fraction()
	f.sources["duplicated"] += min(1, int(e.duplicate))
	if f.delay += e.delay; e.reorder > 0 {
		f.reorderings = append(f.reorderings, e)
	}
}

// A link is a pair of members, for a rule with the links key.
type link struct{ from, to int }

// A courier checks the messages of one trial, and remembers the random choices that they reveal.
type courier struct {
	*audit
	links map[link]bool
	nodes map[*host]int // of the dataset
}

func (a *audit) checkMessages() {
	rules := a.placeRules()
	for _, r := range rules {
		a.promiseRuleWarnings(r)
	}
	c := courier{a, map[link]bool{}, map[*host]int{}}
	for _, h := range a.hosts {
		if a.network.sites != nil {
			c.nodes[h] = slices.Index(siteNames, h.site)
		}
	}
	for _, m := range a.collectMessages() {
		isEdge := func(r *placedRule) bool { return m.leaves == r.during.least || m.leaves == r.during.most }
		if m.leaves >= min(a.horizon, a.end-longestDelay) || m.leaves >= m.process.stopTime() && m.leaves > m.at || slices.ContainsFunc(rules, isEdge) {
			continue
		}
		if problem := c.check(m, filter(rules, func(r *placedRule) bool { return r.isInForce(m.leaves) })); problem != "" {
			a.failf("messages", "%v %s", m, problem)
			return
		}
	}
}

func (c courier) check(m *message, rules []*placedRule) (problem string) {
	if problem := c.checkReading(m); problem != "" {
		return problem
	}
	isReachable := m.to.runsAt(c.momentOf(0, m.leaves+longestDelay)) && !c.hasMoved(m.to)
	isRead := func(r *row) bool { return r.Kind != "message_drop" && c.latest(m.Receiver, r.moment).runsAt(r.moment) }
	if m.to == nil || !isReachable && !slices.ContainsFunc(m.outcomes, isRead) {
		return "" // it's lost whether or not a rule applies
	}
	f := c.forecast(m, rules)
	if i := slices.IndexFunc(rules, func(r *placedRule) bool { return r.links > 0 && r.covers(m.from, m.to) }); i >= 0 {
		return c.checkLink(m, rules[i], f, c.forecast(m, slices.Delete(slices.Clone(rules), i, i+1)), isReachable)
	}
	if problem := c.compare(m, f); problem != "" || !isReachable {
		return problem
	}
	if f.single == 0 && len(m.arrivals) == 1 {
		return "isn't duplicated, although a rule duplicates every datagram"
	}
	c.count(m, f)
	return ""
}

func (a *audit) hasMoved(p *process) bool {
	return slices.ContainsFunc(p.host.processes, func(q *process) bool {
		return q.member == p.member && q.start.FaultIndex >= 0 && a.faults[q.start.FaultIndex].newAddress
	})
}

// checkReading checks that a running member reads what arrives, except while it's stalled or its backlog is full.
func (c courier) checkReading(m *message) (problem string) {
	for _, r := range m.outcomes {
		p := c.latest(m.Receiver, r.moment)
		stalling := c.faultsIn(p, stallingKinds...)
		hasBacklog := slices.ContainsFunc(stalling, func(f *injection) bool { return f.backlog > 0 && span{f.start, f.end}.contains(r.at) })
		switch {
		case r.at >= c.horizon || r.Kind == "message_drop" && c.usesTCP(m): // the connection may have timed out
		case r.Message == "tcp_ack" && strings.Contains(c.system, "deployed") && !isInside(c.expectedStalls(p, "pause", "cpu_exhaustion"), r.at):
			// With await_fallback, a slow member can read it while it's blocked.
		case r.Kind == "message_receive" && len(stalling) > 0 && isInside(p.stalls(), r.at) && p.runsAt(r.moment):
			return "is read during a stall"
		case r.Kind == "message_receive" && p.stop != nil && p.stop.moment < r.moment && isCrash(p.stop):
			return "is read by a crashed member"
		case r.Kind == "message_queue" && !slices.ContainsFunc(p.stalls(), func(s span) bool { return s.contains(r.at) }):
			return "is queued, although the receiver isn't stalled"
		case r.Kind == "message_drop" && r.at > m.leaves && p == m.to && p.runsAt(r.moment+1) && p.stopTime() > r.at && !c.hasMoved(p) && !hasBacklog:
			return "is dropped on arrival, although the receiver is running: " + r.Text
		}
	}
	return ""
}

// compare describes how a message's fate contradicts a forecast, or returns "".
func (c courier) compare(m *message, f forecast) (problem string) {
	switch {
	case m.isLost && !f.isBlocked && !f.mayTimeOut && f.survive == 1:
		return "is lost, although no rule drops it"
	case m.isLost:
		return ""
	case f.isBlocked || f.survive == 0:
		return "isn't lost, although a rule drops it"
	case c.usesTCP(m) && len(m.arrivals) == 0 && (m.leaves > c.end-3*longestDelay || f.mayTimeOut && m.leaves > c.end-20*time.Second):
		return "" // opening a connection takes several trips, and each may be retransmitted for 10 s
	case len(m.arrivals) == 0 || len(m.arrivals) > 2 || len(m.arrivals) == 2 && f.single == 1:
		return fmt.Sprintf("arrives %d times", len(m.arrivals))
	}
	for _, at := range m.arrivals {
		if c.usesTCP(m) && at-m.leaves > f.delay {
			continue
		}
		if _, ok := c.explainDelay(m, f, at-m.leaves); !ok {
			return fmt.Sprintf("takes %v, although the rules add %v", at-m.leaves, f.delay)
		}
	}
	return ""
}

// explainDelay returns which of the forecast's reorderings, one per bit, result in a delay. Without sites, it also
// learns on which nodes of the dataset the two hosts are.
func (c courier) explainDelay(m *message, f forecast, delay time.Duration) (applied int, ok bool) {
	for applied := range 1 << len(f.reorderings) {
		rest := delay - f.delay
		for i, e := range f.reorderings {
			rest -= time.Duration(applied>>i&1) * e.reorderDelay
		}
		if c.isPlainDelay(m, rest) {
			return applied, true
		}
	}
	return 0, false
}

func (c courier) isPlainDelay(m *message, delay time.Duration) bool {
	n := c.network
	matches := func(base time.Duration) bool { return span{base, base + n.jitter}.contains(delay) }
	if !n.dataset && m.from.host.site != m.to.host.site {
		return matches(n.latency + n.betweenSites)
	}
	if !n.dataset {
		return matches(n.latency)
	}
	mayBeOn := func(h *host, node int) bool { known, ok := c.nodes[h]; return !ok || known == node }
	for from := range siteNames {
		for to := range siteNames {
			if mayBeOn(m.from.host, from) && mayBeOn(m.to.host, to) && matches(datasetDelay(from, to)) {
				if from != to {
					c.nodes[m.from.host], c.nodes[m.to.host] = from, to
				}
				return true
			}
		}
	}
	return false
}

// checkLink checks that a rule with the links key treats all the datagrams of one link alike.
func (c courier) checkLink(m *message, r *placedRule, with, without forecast, isReachable bool) (problem string) {
	ifChosen, otherwise := c.compare(m, with), c.compare(m, without)
	if ifChosen != "" && otherwise != "" {
		return otherwise
	}
	// A link counts only if either answer would have shown. Otherwise, those that the rule spares would be overcounted.
	if c.usesTCP(m) || ifChosen == otherwise || !isReachable || r.block != "" && without.survive < 1 {
		return ""
	}
	l, isChosen := link{m.Sender, m.Receiver}, ifChosen == ""
	if r.bothWays {
		l = link{min(l.from, l.to), max(l.from, l.to)}
	}
	if wasChosen, ok := c.links[l]; !ok {
		c.links[l] = isChosen
		c.tallies.addChance("chosen links", r.links.fraction(), isChosen)
	} else if wasChosen != isChosen {
		return "isn't treated like the earlier datagrams of its link"
	}
	return ""
}

// count adds a message to the tallies of loss, duplication, and reordering.
func (c courier) count(m *message, f forecast) {
	transport := "datagram"
	if c.usesTCP(m) {
		transport = "connection"
	}
	if f.isBlocked {
		c.cover("blocked", transport)
		return
	}
	add := func(effect string, sources int, chance float64, happened bool) {
		if sources > 0 {
			c.tallies.addChance(fmt.Sprintf("datagrams %s by %s", effect, []string{"one cause", "several causes"}[min(sources, 2)-1]), chance, happened)
		}
	}
	if add("lost", f.sources["lost"], 1-f.survive, m.isLost); m.isLost || len(m.arrivals) == 0 {
		return
	}
	if f.delay > 0 {
		c.cover("delayed", transport)
	}
	if c.network.dataset && m.from.start.Replaces != events.None {
		c.cover("replacement on a dataset")
	}
	add("duplicated", f.sources["duplicated"], 1-f.single, len(m.arrivals) == 2)
	if len(f.reorderings) > 0 && len(m.arrivals) == 1 {
		applied, _ := c.explainDelay(m, f, m.arrivals[0]-m.leaves)
		for i, e := range f.reorderings {
			add("reordered", len(f.reorderings), e.reorder.fraction(), applied>>i&1 == 1)
		}
	}
}
