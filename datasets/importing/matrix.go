package importing

import (
	"cmp"
	"container/heap"
	"fmt"
	"iter"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/trial/quantile"
)

// matrix combines the samples from all files into the result of the import.
func (g *gatherer) matrix() (*Import, error) {
	if err := g.checkUnits(); err != nil {
		return nil, err
	}
	g.nameHosts()
	g.renumber(onDiagonal, func(node int32) int32 {
		if same, is := g.same[node]; is {
			return same
		}
		return node
	})
	g.renumber("hosts that --not-node names", func(node int32) int32 { // a file's host has only now got its name
		if containsFold(g.o.NotNodes, g.nodes[node]) {
			return -1
		}
		return node
	})
	if len(g.nodes) == 0 && g.firstRefusal != nil {
		return nil, g.firstRefusal
	}
	if g.question != nil {
		g.question = fmt.Errorf("%w%s", g.question, g.lastDoubt)
	}
	if len(g.samples) == 0 {
		return nil, cmp.Or(g.question, g.errorf(0, "no RTT between two different nodes found; expected at least one%s", g.lastDoubt))
	}
	if err := cmp.Or(g.checkFilesOfPairs(), g.question); err != nil {
		return nil, err
	}
	g.warnOfUnusedFlags()
	g.warnOfIdleNames()
	g.warnOfUnmatchedSources()
	g.order()
	n := len(g.nodes)
	if n > maxNodes {
		return nil, g.errorf(0, "too many nodes (%d, and the limit is %d); use --where to import a subset", n, maxNodes)
	}
	loss := g.settleLosses(n)
	rtt := g.settle(n, loss)
	if g.links {
		g.connect(n, rtt, loss)
	}
	if g.err != nil {
		return nil, g.err
	}
	g.judge(rtt)
	nodes := make([]datasets.Node, n)
	for i, name := range g.nodes {
		nodes[i].Name = name
	}
	m, err := datasets.New(nodes, rtt, loss)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", g.file, err)
	}
	return &Import{Matrix: m, Estimated: g.estimated, Notes: g.notes, Warnings: g.warnings, LeftOut: g.leftOut, Numbers: g.sortedNumbers()}, nil
}

// renumber maps the nodes of all samples and losses to new numbers. It drops those that end up with node -1 or with the same node
// twice, and counts their times as unused under the label dropped.
func (g *gatherer) renumber(dropped string, number func(int32) int32) {
	numbers := make([]int32, len(g.nodes))
	for i := range numbers {
		numbers[i] = number(int32(i))
	}
	for i, s := range g.samples {
		g.samples[i].pair = pair{numbers[s.from], numbers[s.to]}
	}
	for i, s := range g.losses {
		g.losses[i].pair = pair{numbers[s.from], numbers[s.to]}
	}
	void := func(p pair) bool { return p.from < 0 || p.to < 0 || p.from == p.to }
	before := len(g.samples)
	g.samples = slices.DeleteFunc(g.samples, func(s sample) bool { return void(s.pair) })
	g.takeBack(before-len(g.samples), dropped)
	g.losses = slices.DeleteFunc(g.losses, func(s lossSample) bool { return void(s.pair) })
}

// linked reports for each node whether it's in the largest connected component of the measurements.
func (g *gatherer) linked() []bool {
	group := make([]int32, len(g.nodes)) // each node's parent in a union-find forest
	for i := range group {
		group[i] = int32(i)
	}
	first := func(i int32) int32 {
		for group[i] != i {
			group[i] = group[group[i]]
			i = group[i]
		}
		return i
	}
	for _, s := range g.samples {
		group[first(s.from)] = first(s.to)
	}
	size := make([]int, len(group))
	largest := int32(0)
	for i := range group {
		at := first(int32(i))
		if size[at]++; size[at] > size[largest] {
			largest = at
		}
	}
	in := make([]bool, len(group))
	for i := range in {
		in[i] = first(int32(i)) == largest
	}
	return in
}

// order gives the nodes their final numbers. It drops those that no measurement connects to the rest, and sorts the others by
// name unless an input matrix has set their order.
func (g *gatherer) order() {
	used := g.linked()
	var names, left []string
	for i, name := range g.nodes {
		if same, is := g.same[int32(i)]; used[i] {
			names = append(names, name)
		} else if (!is || same == int32(i)) && !containsFold(g.o.NotNodes, name) {
			left = append(left, name)
		}
	}
	if left != nil {
		g.warn("skipped nodes that no measurement connects to the rest: %s", listed(left))
	}
	if g.sorted {
		slices.SortFunc(names, byName)
	}
	places := map[int32]int32{}
	for at, name := range names {
		places[g.index[strings.ToLower(name)]] = int32(at) + 1
	}
	g.renumber("nodes that nothing links", func(node int32) int32 { return places[node] - 1 })
	g.nodes = names
}

// runs groups items by their pair of nodes (of n in all), using a stable counting sort. It yields each group in a reused slice.
func runs[T any](items []T, n int, pairOf func(T) pair) iter.Seq[[]T] {
	return func(yield func([]T) bool) {
		cell := func(item T) int { p := pairOf(item); return int(p.from)*n + int(p.to) }
		next := make([]uint32, n*n+1)
		for _, item := range items {
			next[cell(item)+1]++
		}
		for c := range n * n {
			next[c+1] += next[c]
		}
		order := make([]uint32, len(items))
		for i, item := range items {
			order[next[cell(item)]] = uint32(i)
			next[cell(item)]++
		}
		var run []T
		for k, i := range order {
			if run = append(run, items[i]); k+1 == len(order) || cell(items[order[k+1]]) != cell(items[i]) {
				if !yield(run) {
					return
				}
				run = run[:0]
			}
		}
	}
}

// settle returns the n-by-n matrix of RTTs, combining each pair's samples with the --repeated statistic. If no pair was measured
// in both directions, it copies each RTT and loss to the reverse direction, except in a directed graph or if that direction
// lost all its probes.
func (g *gatherer) settle(n int, loss []float32) []time.Duration {
	rtt := make([]time.Duration, n*n)
	repeated, measured, both := 0, 0, false
	var times []float64
	for run := range runs(g.samples, n, func(s sample) pair { return s.pair }) {
		times = times[:0]
		for _, s := range run {
			times = append(times, s.rtt)
		}
		measured++
		repeated += min(len(times)-1, 1)
		from, to := int(run[0].from), int(run[0].to)
		rtt[from*n+to] = time.Duration(math.Round(g.statistic(times)))
		both = both || rtt[to*n+from] > 0
	}
	g.samples = nil
	if repeated > 0 {
		g.note("%d of %d pairs were measured several times; each has the %s (--repeated takes another)", repeated, measured, cmp.Or(g.o.Repeated, map[bool]string{true: "min", false: "median"}[g.links]))
	}
	if both || g.links && !g.bothWays {
		return rtt
	}
	if !g.bothWays && measured > 1 {
		g.note("each pair stands once and holds for both directions")
	}
	for i := range n {
		for j := range n {
			if there, back := i*n+j, j*n+i; rtt[there] == 0 && rtt[back] > 0 && (loss == nil || loss[there] < 1) {
				if rtt[there] = rtt[back]; loss != nil {
					loss[there] = loss[back]
				}
			}
		}
	}
	return rtt
}

// path is a route of one or more links to a node. arrives is the probability that a packet gets through.
type path struct {
	to      int32
	rtt     time.Duration
	arrives float64
}

// paths is a heap, the shortest first.
type paths []path

func (p paths) Len() int           { return len(p) }
func (p paths) Less(i, j int) bool { return p[i].rtt < p[j].rtt }
func (p paths) Swap(i, j int)      { p[i], p[j] = p[j], p[i] }
func (p *paths) Push(x any)        { *p = append(*p, x.(path)) }
func (p *paths) Pop() any {
	last := (*p)[len(*p)-1]
	*p = (*p)[:len(*p)-1]
	return last
}

// connect gives pairs without a link of their own the shortest path over others (Dijkstra's
// algorithm), and the loss that adds up on it. A link keeps its time, even if a detour is quicker.
func (g *gatherer) connect(n int, rtt []time.Duration, loss []float32) {
	links := make([][]path, n)
	for cell, t := range rtt {
		if link := (path{int32(cell % n), t, 1}); t > 0 {
			if loss != nil {
				link.arrives = float64(1 - loss[cell])
			}
			links[cell/n] = append(links[cell/n], link)
		}
	}
	found, best := 0, make([]time.Duration, n)
	for from := 0; from < n && g.err == nil; from++ {
		g.err = g.ctx.Err()
		g.tell("shortest paths from node %d of %d", from+1, n)
		clear(best)
		for open := (paths{{int32(from), 0, 1}}); len(open) > 0 && len(links[from]) < n-1; {
			p := heap.Pop(&open).(path)
			if p.rtt > best[p.to] {
				continue
			}
			if cell := from*n + int(p.to); rtt[cell] == 0 && p.rtt > 0 {
				if rtt[cell], found = p.rtt, found+1; loss != nil {
					loss[cell] = float32(1 - p.arrives)
				}
			}
			for _, link := range links[p.to] {
				if t := p.rtt + link.rtt; int(link.to) != from && (best[link.to] == 0 || t < best[link.to]) {
					best[link.to] = t
					heap.Push(&open, path{link.to, t, float64(p.arrives * link.arrives)})
				}
			}
		}
	}
	if found > 0 {
		g.note("%d of %d ordered pairs have no link of their own; they take the shortest path over others", found, n*(n-1))
	}
}

// shortestUsual is the least median round trip that draws no doubt about its unit.
const shortestUsual = 10 * time.Microsecond

// judge adds the notes and warnings about the import as a whole, such as a median RTT that suggests the wrong unit.
func (g *gatherer) judge(rtt []time.Duration) {
	if g.assumed {
		g.note("times are taken there and back (--quantity one_way if they are one way)")
	}
	if g.doubled {
		g.note("times are one way and were doubled")
	}
	if g.zeros > 0 {
		g.note("%d zeros between different nodes are taken as not measured", g.zeros)
	}
	if g.bounds > 0 {
		g.warn("%d times are upper bounds, such as <1, and were imported as half of the bound", g.bounds)
	}
	if g.estimated && g.measured {
		g.warn("estimates from coordinates are mixed with measured times")
	}
	if g.skipped != nil {
		g.warn("skipped files that contain no RTTs: %s", listed(g.skipped))
	}
	all := slices.DeleteFunc(slices.Clone(rtt), func(t time.Duration) bool { return t == 0 })
	if middle := quantile.Median(all); middle < shortestUsual || middle > time.Second {
		g.warn("the median RTT is %v, which is unusual; check the unit (--unit ns, us, ms or s)", middle)
	} else if middle < time.Millisecond {
		g.note("the median round trip is %v, as within a data center and not across the Internet", middle)
	}
}
