package faults

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// A definition is one trial of a membership protocol. Its String method returns the YAML.
type definition struct {
	seed     int
	protocol string
	system   string // the other keys of the system section
	members  int
	network  network
	faults   []fault
	duration time.Duration
}

type network struct {
	sites                         []int // the number of members at each of siteNames
	dataset                       bool
	latency, jitter, betweenSites time.Duration
	effects                       // only loss, duplication, and reordering
	rules                         []rule
}

var siteNames = []string{"north", "south", "west"}

// A percent is a fraction that is written as a percentage.
type percent int

func (p percent) String() string    { return fmt.Sprintf("%d%%", int(p)) }
func (p percent) fraction() float64 { return float64(p) / 100 }

// A span is a range of times. In a definition, it's a constant if its ends are equal, and otherwise a distribution.
type span struct{ least, most time.Duration }

func exactly(d time.Duration) span           { return span{d, d} }
func (s span) isConstant() bool              { return s.least == s.most }
func (s span) contains(d time.Duration) bool { return s.least <= d && d <= s.most }
func (s span) plus(other span) span          { return span{s.least + other.least, s.most + other.most} }

func (s span) String() string { return fmt.Sprintf("[%v, %v]", s.least, s.most) }

func (s span) yaml() string {
	if s.isConstant() {
		return s.least.String()
	}
	return fmt.Sprintf("{uniform: %v}", s)
}

// A selector holds the keys that choose targets.
type selector struct {
	members  int
	fraction percent
	ids      []int
	site     string
	overlap  bool
}

func (s selector) isRandom() bool  { return s.members > 0 || s.fraction > 0 }
func (s selector) isOmitted() bool { return s.key() == "" }

func (s selector) key() string {
	switch {
	case s.members > 0:
		return "members"
	case s.fraction > 0:
		return "fraction"
	case s.ids != nil:
		return "ids"
	case s.site != "":
		return "site"
	}
	return ""
}

func (s selector) String() string {
	return keys("members", s.members, "fraction", s.fraction, "ids", list(s.ids), "site", s.site, "overlap", s.overlap)
}

// effects are what a rule or the network does to a message.
type effects struct {
	block                    string
	lose, duplicate, reorder percent
	delay, reorderDelay      time.Duration
	largerThan               int
}

type rule struct {
	from, to selector
	bothWays bool
	links    percent
	effects
}

func (r rule) String() string {
	return keys("from", braces(r.from.String()), "to", braces(r.to.String()), "both_ways", r.bothWays, "links", r.links,
		"block", r.block, "lose", r.lose, "larger_than", r.largerThan, "delay", r.delay, "duplicate", r.duplicate,
		"reorder", r.reorder, "reorder_delay", r.reorderDelay)
}

// A fault has the keys of every kind of fault. Those that its kind doesn't take are zero.
type fault struct {
	kind        string
	at, lasts   span
	who         selector
	down, every time.Duration

	sameName, newAddress, leave bool // restart

	via         string // join
	giveUpAfter time.Duration

	departures float64 // churn, per second
	lifetime   span
	leaves     percent

	stall, run           time.Duration // slow and cpu_exhaustion
	wholeBlocks, suspend bool
	backlog              int

	speed float64 // clock
	jump  time.Duration

	tag     int // behave
	healthy bool

	rule      rule // rule and one_way
	lossRate  percent
	direction string
}

func (f fault) String() string {
	stall, run, layers := "stall", "run", ""
	if f.kind == "slow" {
		stall, run = "blocked", "normal"
	}
	if f.tag > 0 {
		layers = fmt.Sprintf("layers: [{tag: {value: %d}}], healthy: %v", f.tag, f.healthy)
	}
	options := keys("", f.who.String(), "", f.rule.String(), "down", f.down, "every", f.every,
		"same_name", f.sameName, "new_address", f.newAddress, "leave", f.leave, "via", f.via, "give_up_after", f.giveUpAfter,
		"rate", f.departures, "lifetime", f.lifetime.yaml(), "leaves", f.leaves, stall, f.stall, run, f.run,
		"whole_blocks", f.wholeBlocks, "suspend", f.suspend, "backlog", f.backlog,
		"speed", f.speed, "jump", f.jump, "", layers,
		"rate", f.lossRate, "direction", f.direction, "for", f.lasts.yaml())
	return fmt.Sprintf("{at: %v, %s: {%s}}", f.at.yaml(), f.kind, options)
}

func (n network) String() string {
	var sites, rules []string
	for i, members := range n.sites {
		sites = append(sites, braces(keys("name", siteNames[i], "members", members)))
	}
	for _, r := range n.rules {
		rules = append(rules, braces(r.String()))
	}
	dataset := ""
	if n.dataset {
		dataset = "compass"
	}
	return keys("sites", list(sites), "dataset", dataset, "latency", n.latency, "jitter", span{0, n.jitter}.yaml(),
		"between_sites", n.betweenSites, "loss", n.lose, "duplicate", n.duplicate, "reorder", n.reorder,
		"reorder_delay", n.reorderDelay, "rules", list(rules))
}

func (d definition) String() string {
	members, faults := d.members, ""
	if d.network.sites != nil {
		members = 0
	}
	for _, f := range d.faults {
		faults += fmt.Sprintf("\n  %v,", f)
	}
	return fmt.Sprintf("system: {%s}\nnetwork: {%v}\nrun: {duration: %v}\nmeasure: [processes_end]\nfaults: [%s\n]\n",
		keys("protocol", d.protocol, "members", members, "", d.system), d.network, d.duration, faults)
}

func (d definition) has(kind string) bool {
	return slices.ContainsFunc(d.faults, func(f fault) bool { return f.kind == kind })
}

// keys formats pairs of a key and its value as YAML, and omits zero values. A value without a key is inserted as it is.
func keys(pairs ...any) string {
	var parts []string
	for pair := range slices.Chunk(pairs, 2) {
		switch value := fmt.Sprint(pair[1]); {
		case slices.Contains([]string{"", "0", "0s", "0%", "false"}, value):
		case pair[0] == "":
			parts = append(parts, value)
		default:
			parts = append(parts, fmt.Sprintf("%s: %s", pair[0], value))
		}
	}
	return strings.Join(parts, ", ")
}

func braces(keys string) string {
	if keys == "" {
		return ""
	}
	return "{" + keys + "}"
}

func list[T any](items []T) string {
	if len(items) == 0 {
		return ""
	}
	var parts []string
	for _, item := range items {
		parts = append(parts, fmt.Sprint(item))
	}
	return "[" + strings.Join(parts, ", ") + "]"
}
