package heldout

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// publishedStalls is the seed of the evaluation of patience: the year of Falcon's paper.
const publishedStalls = 2011

var stallSeed = flag.Uint64("stall-seed", 0, "print the families of witness/patience for this seed")

// These faults last from start to stallsEnd, in seconds. Meanwhile stallCrashes members crash, the first by the definition's own fault.
const stallsEnd, stallCrashes = 195, 4

func untilStallsEnd(kind, format string, args ...any) []string {
	return []string{fmt.Sprintf("{at: %ds, %s: {%s, for: %ds}}", start, kind, fmt.Sprintf(format, args...), stallsEnd-start)}
}

// stalls has some processes stall again and again, and run for some seconds between.
func (d dice) stalls(least, most int) family {
	const keys = "members: %d, run: {exponential: %ds}, stall: {uniform: [%ds, %ds]}, per_message: 200us, backlog: 256"
	n, s := d.some(least, most), d.between(10, 25)
	faults := untilStallsEnd("cpu_exhaustion", keys, n, d.between(3, 20), s, 2*s)
	return family{label: fmt.Sprintf("%d stall for %d to %d s", n, s, 2*s), faults: faults}
}

func (f family) with(label, keys string) family {
	return family{f.label + ", " + label, f.faults, keys}
}

// stallKinds are in the order of the definition. The last six are those in which patience was expected to lose.
var stallKinds = []struct {
	name string
	draw func(dice) family
}{
	{"collecting", func(d dice) family { return d.stalls(5, 15) }},
	{"swapping", func(d dice) family {
		const keys = "members: %d, run: {exponential: %ds}, stall: {lognormal: [%ds, 0.7]}, per_message: %dms, backlog: 128"
		n, s, lossy := d.some(5, 15), d.between(12, 25), d.loss(1, 5)
		faults := untilStallsEnd("cpu_exhaustion", keys, n, d.between(3, 12), s, d.between(1, 3))
		return family{fmt.Sprintf("%d stall for about %d s, %s", n, s, lossy.label), faults, lossy.keys}
	}},
	{"blocked", func(d dice) family {
		n, s := d.some(5, 15), d.between(15, 50)
		const keys = "members: %d, blocked: %ds, normal: %dms, per_message: 80us, backlog: 250"
		faults := untilStallsEnd("slow", keys, n, s, d.spread(50, 5000))
		return family{label: fmt.Sprintf("%d blocked, %d s at a time", n, s), faults: faults}
	}},
	{"small", func(d dice) family { return d.stalls(20, 20) }},
	{"stalls_and_cut", func(d dice) family {
		f, n, s := d.stalls(5, 15), d.some(5, 15), d.between(30, 60)
		f.faults = append(f.faults, fmt.Sprintf("{at: %ds, partition: {members: %d, for: %ds}}", d.between(60, 120), n, s))
		return f.with(fmt.Sprintf("%d cut off", n), "")
	}},
	{"lossy_receivers", func(d dice) family {
		n, rate := d.some(5, 15), d.between(80, 95)
		faults := untilStallsEnd("rule", "to: {members: %d}, lose: %d%%", n, rate)
		return family{label: fmt.Sprintf("%d lose %d %% of what comes", n, rate), faults: faults}
	}},
	{"heavy_loss", func(d dice) family { return d.loss(35, 50) }},
	{"hung", func(dice) family {
		return family{label: "2 hang for good", faults: []string{"{at: 15s, slow: {members: 2, blocked: 400s, normal: 1s, for: 400s}}"}}
	}},
	{"proxy", func(d dice) family { return d.stalls(5, 15).with("behind proxies", "network.hosts.proxy: true") }},
	{"many_stalled", func(d dice) family { return d.stalls(35, 50) }},
	{"short_queue", func(d dice) family {
		places := d.between(8, 24)
		return d.stalls(5, 15).with(fmt.Sprintf("accept queue of %d", places), fmt.Sprintf("network.hosts.accept_queue: %d", places))
	}},
	{"frozen", func(d dice) family { return d.stalls(5, 15).with("whole machines", "network.hosts.stall: machine") }},
	{"most_crash", func(d dice) family {
		n := d.some(60, 80)
		f := family{label: fmt.Sprintf("%d crash at once", n), keys: "run.duration: 900s"}
		for i := range stallCrashes {
			f.faults = append(f.faults, fmt.Sprintf("{at: %ds, crash: {members: %d}}", start, (n+i)/stallCrashes))
		}
		return f
	}},
}

// stallFamilies are the levels of the axis of witness/patience.
func stallFamilies(seed uint64) string {
	var b strings.Builder
	for i, kind := range stallKinds {
		d := dice{Rand: rand.New(rand.NewPCG(seed, uint64(i)))}
		d.members = d.between(32, 48)
		if kind.name == "small" {
			d.members = 5
		}
		f := kind.draw(d)
		fmt.Fprintf(&b, "    - name: %s\n      label: \"%d members: %s\"\n      set:\n", kind.name, d.members, f.label)
		fmt.Fprintf(&b, "        system.members: %d\n", d.members)
		if f.keys != "" {
			fmt.Fprintf(&b, "        %s\n", f.keys)
		}
		const crash = "{at: {uniform: [20s, 180s]}, crash: {members: 1}}"
		first, faults := 1, append(slices.Repeat([]string{crash}, stallCrashes-1), f.faults...)
		switch kind.name {
		case "small": // it can spare one member only
			faults = f.faults
		case "most_crash":
			first, faults = 0, f.faults
		}
		for i, fault := range faults {
			fmt.Fprintf(&b, "        faults.%d: %s\n", first+i, fault)
		}
	}
	return b.String()
}

func TestPatienceHasTheFamiliesOfItsSeed(t *testing.T) {
	if *stallSeed != 0 {
		fmt.Print(stallFamilies(*stallSeed))
		return
	}
	text, err := os.ReadFile("../../../experiments/witness/patience.yaml")
	require.NoError(t, err)
	require.Contains(t, string(text), "  family:\n"+stallFamilies(publishedStalls)+"  config:\n")
}
