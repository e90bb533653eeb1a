package scenario

import (
	"fmt"
	"strings"
	"time"
)

// RuleFault is what the network does to messages from some members to others: always, as one of
// network.rules, or from an instant on, as a fault. Partitions, one-way cuts, losses and sites
// are short forms of it. In a definition:
//
//	{from: {members: 1}, both_ways: true, block: datagrams}    a firewall passes TCP only
//	{from: {site: a}, to: {site: b}, block: connections}       b lets nobody in, and gets out
//	{block: datagrams, larger_than: 1280}                      a smaller MTU on the way
//	{links: 20%, lose: 10%}                                    one link in five loses a tenth, one way
//	{from: {members: 2}, both_ways: true, delay: 300ms}        two members behind slow links
type RuleFault struct {
	// From and To are whose messages to whom. If one is missing, it is all members outside the
	// other; if both are, the rule is about everybody.
	From *Target `key:"from"`
	To   *Target `key:"to"`
	// BothWays has the rule hold for the way back, too.
	BothWays bool `key:"both_ways"`
	// Links is the share of the links between them that the rule is about, drawn once for each
	// member and each that it sends to; with BothWays for each pair. 0 is all.
	Links  Fraction `key:"links"`
	Effect `key:",squash"`
	For    time.Duration `key:"for"`
}

// Effect is what becomes of the messages that a rule is about.
type Effect struct {
	// Lose is the share of datagrams lost. Streams lose as many segments; see [Network.LossHarmsStreams].
	Lose Fraction `key:"lose"`
	// Block lets nothing through of [Datagrams], of [Connections], which are the streams that
	// From opens to To, or of [Everything]: then no stream works between the two, whoever opens it.
	Block string `key:"block"`
	// LargerThan has only datagrams of more bytes be lost or blocked.
	LargerThan int `key:"larger_than"`
	// Delay comes on top of the latency, on every way over the link.
	Delay Distribution `key:"delay"`
	// Duplicate, Reorder and ReorderDelay are those of [Network], on these links.
	Duplicate    Fraction     `key:"duplicate"`
	Reorder      Fraction     `key:"reorder"`
	ReorderDelay Distribution `key:"reorder_delay" when:"reorder"`
}

// What a rule can block.
const (
	Everything  = "everything"
	Datagrams   = "datagrams"
	Connections = "connections"
)

// Words say what the effect is.
func (e Effect) Words() string {
	var parts []string
	add := func(is bool, format string, args ...any) {
		if is {
			parts = append(parts, fmt.Sprintf(format, args...))
		}
	}
	of := ""
	if e.LargerThan > 0 {
		of = fmt.Sprintf(" of more than %d bytes", e.LargerThan)
	}
	add(e.Block != "", "blocks %s%s", e.Block, of)
	add(e.Lose > 0, "loses %.3g %% of the datagrams%s", 100*float64(e.Lose), of)
	add(!e.Delay.Zero(), "delays")
	add(e.Duplicate > 0, "duplicates")
	add(e.Reorder > 0, "reorders")
	if len(parts) == 0 {
		return "loses nothing"
	}
	return strings.Join(parts, ", ")
}

// Rule is a rule in force. It stays with the hosts of its members: see [Schedule.passRulesOn].
type Rule struct {
	From, To Set  // nil is everybody
	BothWays bool // it also applies from To to From, and a link is drawn with its way back
	// Links is the share of the links that it is about, 0 all of them, and Draw what decides which.
	Links Fraction
	Draw  uint64
	Effect
	Why string // fits behind "the message was"

	key string // in the definition, for warnings
}

// Set is a set of members, by number. nil has them all.
type Set []bool

func (s Set) has(id uint32) bool { return s == nil || s[id] }

// Applies says whether the rule is about messages from one member to another.
func (r *Rule) Applies(from, to uint32) bool {
	between := r.From.has(from) && r.To.has(to) || r.BothWays && r.From.has(to) && r.To.has(from)
	return between && (r.Links == 0 || r.drawn(from, to))
}

// drawn says whether a link is among those drawn. It is computed anew each time: a large group has
// more links than anybody wants to remember.
func (r *Rule) drawn(from, to uint32) bool {
	if r.BothWays && from > to {
		from, to = to, from
	}
	z := r.Draw + 0x9e3779b97f4a7c15*(uint64(from)<<32|uint64(to)) // splitmix64
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return float64((z^z>>31)>>11)/(1<<53) < float64(r.Links)
}

func (s Set) others() Set {
	others := make(Set, len(s))
	for id := range s {
		others[id] = !s[id]
	}
	return others
}
