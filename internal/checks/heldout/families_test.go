// Package heldout draws the faults on which witnessed verdicts and patience are evaluated, and holds held-out.yaml and
// patience.yaml in experiments/witness to these draws. Nobody chose a number of those faults, only its range.
//
//	go test ./internal/checks/heldout -seed 7 -v     # prints other families, to paste into a definition
//	go test ./internal/checks/heldout -stall-seed 7 -v -run Patience
package heldout

import (
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// published is the seed of the evaluation: the year of Lifeguard's paper.
const published = 2018

var seed = flag.Uint64("seed", published, "the seed of the families; any other prints them")

// The faults last from start to end, in seconds, and one member crashes in each tenth of that time.
const start, end, crashes = 15, 135, 10

// dice draw one family, for a group of so many members.
type dice struct {
	*rand.Rand
	members int
}

func (d dice) between(least, most int) int { return least + d.IntN(most-least+1) }

// spread draws so that each order of magnitude is as likely as any other.
func (d dice) spread(least, most float64) int {
	return int(math.Round(least * math.Pow(most/least, d.Float64())))
}

// some is a number of members between two percentages of the group.
func (d dice) some(least, most int) int { return max(d.between(least, most)*d.members/100, 1) }

// family is what happens to a group beside its crashes.
type family struct {
	label  string
	faults []string
	keys   string // other keys that it sets
}

func during(kind, format string, args ...any) []string {
	return []string{fmt.Sprintf("{at: %ds, %s: {%s, for: %ds}}", start, kind, fmt.Sprintf(format, args...), end-start)}
}

func (d dice) blocked(least, most int) family {
	const costs = "per_message: 80us, per_update: 4us, per_send: 70us, send_first: true, streams_apart: true, backlog: 250"
	n, s := d.some(least, most), d.between(15, 50)
	return family{label: fmt.Sprintf("%d blocked, %d s at a time", n, s), faults: during("slow", "members: %d, blocked: %ds, normal: %dms, %s", n, s, d.spread(4, 500), costs)}
}

func (d dice) cut(least, most, shortest, longest int) family {
	n, s := d.some(least, most), d.between(shortest, longest)
	return family{label: fmt.Sprintf("%d cut off for %d s", n, s), faults: []string{fmt.Sprintf("{at: %ds, partition: {members: %d, for: %ds}}", start, n, s)}}
}

func (d dice) rule(label, format string, args ...any) family {
	n := d.some(5, 15)
	return family{label: fmt.Sprintf("%d %s", n, label), faults: during("rule", format, append([]any{n}, args...)...)}
}

func (d dice) loss(least, most int) family {
	rate := d.between(least, most)
	return family{label: fmt.Sprintf("%d %% loss", rate), keys: fmt.Sprintf("network.loss: %d%%", rate)}
}

// kinds are in the order of the definition. The last four are those in which the rule was expected to lose.
var kinds = []struct {
	name string
	draw func(dice) family
}{
	{"blocked", func(d dice) family { return d.blocked(10, 30) }},
	{"blocked_lossy", func(d dice) family {
		f, lossy := d.blocked(10, 30), d.loss(5, 15)
		return family{f.label + ", " + lossy.label, f.faults, lossy.keys}
	}},
	{"throttled", func(d dice) family {
		n, run, stall := d.some(10, 30), d.between(1, 5), d.between(300, 900)
		return family{label: fmt.Sprintf("%d run %d ms in %d", n, run, run+stall),
			faults: during("cpu_exhaustion", "members: %d, run: %dms, stall: %dms, per_message: %dus, backlog: 256", n, run, stall, d.between(500, 2000))}
	}},
	{"collecting", func(d dice) family {
		n, s := d.some(10, 30), d.between(10, 30)
		return family{label: fmt.Sprintf("%d stall for %d to %d s", n, s, 2*s),
			faults: during("cpu_exhaustion", "members: %d, run: {exponential: %dms}, stall: {uniform: [%ds, %ds]}, per_message: 300us, backlog: 256", n, d.spread(10, 1000), s, 2*s)}
	}},
	{"paused", func(d dice) family {
		f := family{label: "8 stopped once, 10 to 60 s"}
		for range 8 {
			f.faults = append(f.faults, fmt.Sprintf("{at: %ds, pause: {members: 1, for: %ds}}", d.between(start, end-60), d.between(10, 60)))
		}
		return f
	}},
	{"fast_clocks", func(d dice) family {
		n, speed := d.some(5, 15), d.between(4, 20)
		return family{label: fmt.Sprintf("%d clocks %d times too fast", n, speed), faults: during("clock", "members: %d, speed: %d", n, speed)}
	}},
	{"delayed", func(d dice) family {
		s := d.between(5, 25)
		return d.rule(fmt.Sprintf("send %d to %d s late", s, 2*s), "from: {members: %d}, delay: {uniform: [%ds, %ds]}", s, 2*s)
	}},
	{"lossy_senders", func(d dice) family {
		rate := d.between(70, 95)
		return d.rule(fmt.Sprintf("lose %d %% of what they send", rate), "from: {members: %d}, lose: %d%%", rate)
	}},
	{"one_way", func(d dice) family {
		if d.IntN(2) == 0 {
			return d.rule("hear nothing", "to: {members: %d}, block: everything")
		}
		return d.rule("are not heard", "from: {members: %d}, block: everything")
	}},
	{"firewall", func(d dice) family {
		return d.rule("have TCP only", "from: {members: %d}, both_ways: true, block: datagrams")
	}},
	{"rack", func(d dice) family { return d.cut(5, 20, 45, 90) }},
	{"rack_duplicates", func(d dice) family {
		f, rate := d.cut(5, 20, 45, 90), d.between(30, 90)
		return family{fmt.Sprintf("%s, %d %% duplicates", f.label, rate), f.faults, fmt.Sprintf("network.duplicate: %d%%", rate)}
	}},
	{"flapping", func(d dice) family {
		ids := d.Perm(d.members)[:d.some(5, 20)]
		slices.Sort(ids)
		f := family{label: fmt.Sprintf("%d cut off again and again", len(ids))}
		for at := start; at < end; at += d.between(1, 5) {
			s := min(d.between(20, 50), end-at)
			f.faults = append(f.faults, fmt.Sprintf("{at: %ds, partition: {ids: %s, for: %ds}}", at, strings.ReplaceAll(fmt.Sprint(ids), " ", ", "), s))
			at += s
		}
		return f
	}},
	{"lossy_links", func(d dice) family {
		links, rate := d.between(20, 50), d.between(60, 95)
		return family{label: fmt.Sprintf("%d %% of links lose %d %%", links, rate), faults: during("rule", "links: %d%%, lose: %d%%", links, rate)}
	}},
	{"heavy_loss", func(d dice) family { return d.loss(40, 55) }},
	{"long_cut", func(d dice) family { return d.cut(25, 40, 130, 180) }},
	{"most_blocked", func(d dice) family { return d.blocked(55, 65) }},
	{"most_crash", func(d dice) family {
		n := d.some(60, 90)
		f := family{label: fmt.Sprintf("%d crash at once", n), keys: "run.duration: 900s"}
		for i := range crashes {
			f.faults = append(f.faults, fmt.Sprintf("{at: %ds, crash: {members: %d}}", start, (n+i)/crashes))
		}
		return f
	}},
}

// families are the levels of a definition's axis. Each has its own random numbers.
func families(seed uint64) string {
	var b strings.Builder
	for i, kind := range kinds {
		d := dice{Rand: rand.New(rand.NewPCG(seed, uint64(i)))}
		d.members = d.between(48, 96)
		f := kind.draw(d)
		fmt.Fprintf(&b, "    - name: %s\n      label: \"%d members: %s\"\n      set:\n        system.members: %d\n", kind.name, d.members, f.label, d.members)
		if f.keys != "" {
			fmt.Fprintf(&b, "        %s\n", f.keys)
		}
		first := crashes // the definition's own faults are the crashes
		if kind.name == "most_crash" {
			first = 0
		}
		for i, fault := range f.faults {
			fmt.Fprintf(&b, "        faults.%d: %s\n", first+i, fault)
		}
	}
	return b.String()
}

func TestTheDefinitionHasTheFamiliesOfItsSeed(t *testing.T) {
	if *seed != published {
		fmt.Print(families(*seed))
		return
	}
	text, err := os.ReadFile("../../../experiments/witness/held-out.yaml")
	require.NoError(t, err)
	require.Contains(t, string(text), "  family:\n"+families(published)+"  config:\n")
}
