package importing

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/trial/quantile"
)

// maxNodes bounds a set: its matrix has a cell for every two nodes.
const maxNodes = datasets.MaxSynthetic

// sample is one measurement.
type sample struct {
	from, to int32
	loss     float32 // share of messages lost one way; below 0 where nothing is said
	rtt      float64 // ns there and back; 0 where only loss is known
}

// gatherer turns tables into samples, and samples into a matrix.
type gatherer struct {
	o         Options
	unit      time.Duration // that the user gave; 0 if none
	statistic func([]float64) float64
	file      string

	index   map[string]int32
	nodes   []string
	sorted  bool // by name: no table gives an order
	samples []sample
	bare    []float64 // numbers of which nobody knows the unit

	links, bothWays, estimated bool
	zeros                      int
	stated                     bool // some number has its unit beside it
	assumed, doubled           bool // that numbers are round trips; those that are one way
	notes, warnings            []string
}

func newGatherer(o Options) (*gatherer, error) {
	g := &gatherer{o: o, index: map[string]int32{}, sorted: true, unit: units[strings.ToLower(o.Unit)]}
	if o.Unit != "" && g.unit == 0 {
		return nil, fmt.Errorf("--unit %s is not valid; want us, ms or s", short(o.Unit))
	}
	if o.Quantity != "" && o.Quantity != datasets.RTT && o.Quantity != datasets.OneWay {
		return nil, fmt.Errorf("--quantity %s is not valid; want rtt (there and back) or one_way", short(string(o.Quantity)))
	}
	percentile, err := strconv.ParseFloat(strings.TrimPrefix(o.Repeated, "p"), 64)
	switch {
	case o.Repeated == "" || o.Repeated == "median":
		g.statistic = quantile.Median[float64]
	case o.Repeated == "min":
		g.statistic = slices.Min[[]float64]
	case o.Repeated == "max":
		g.statistic = slices.Max[[]float64]
	case o.Repeated == "mean":
		g.statistic = mean
	case o.Repeated[0] == 'p' && err == nil && percentile > 0 && percentile < 100:
		g.statistic = func(v []float64) float64 {
			slices.Sort(v)
			return quantile.Of(v, percentile/100)
		}
	default:
		return nil, fmt.Errorf("--repeated %s is not valid; want median, mean, min, max or a percentile such as p95", short(o.Repeated))
	}
	return g, nil
}

func mean(values []float64) float64 {
	sum := 0.0
	for _, v := range values {
		sum += v
	}
	return sum / float64(len(values))
}

func (g *gatherer) note(format string, args ...any) {
	if text := fmt.Sprintf(format, args...); !slices.Contains(g.notes, text) {
		g.notes = append(g.notes, text)
	}
}

// node is the number of a name.
func (g *gatherer) node(name string) int32 {
	if strings.ContainsFunc(name, func(r rune) bool { return !unicode.IsPrint(r) }) { // it will be shown on terminals
		name = strings.Join(strings.FieldsFunc(name, func(r rune) bool { return !unicode.IsPrint(r) }), " ")
	}
	key := strings.ToLower(name) // hosts' names have no case
	at, known := g.index[key]
	if !known {
		at = int32(len(g.nodes))
		g.index[key] = at
		g.nodes = append(g.nodes, name)
	}
	return at
}

// reading is how the numbers of one column, or of a square table, are to be read.
type reading struct {
	style
	table
	what   string
	unit   time.Duration
	oneWay bool
}

// begin settles how the numbers of a table are written, once for all of them.
func (g *gatherer) begin(t table, column string, cells func(yield func(string) bool)) (r reading, err error) {
	r = reading{table: t, what: column}
	var ambiguous string
	if r.style, ambiguous = styleOf(cells, g.o.Missing); ambiguous != "" {
		return r, fmt.Errorf("%s: %s may be a thousand and more, or have a decimal comma; want numbers without thousands separators", g.file, short(ambiguous))
	}
	said, quantity := t.said(column)
	if g.unit != 0 && said != 0 && g.unit != said {
		g.warnings = append(g.warnings, fmt.Sprintf("%s says %s; the numbers are taken in %s, as --unit says", g.file, unitName(said), unitName(g.unit)))
	}
	r.unit = cmp.Or(g.unit, said)
	quantity = cmp.Or(g.o.Quantity, quantity)
	g.assumed = g.assumed || quantity == ""
	r.oneWay = quantity == datasets.OneWay
	g.doubled = g.doubled || r.oneWay
	return r, nil
}

// take notes one number of a table.
func (g *gatherer) take(r *reading, row int, from, to int32, cell string, loss float32) error {
	n, ok := r.number(cell)
	if from == to {
		return nil // the diagonal may hold anything
	}
	rtt := 0.0
	switch {
	case ok && n.gap:
	case ok && n.value == 0:
		g.zeros++
	case !ok || n.value < 0:
		return fmt.Errorf("%s: from %s to %s: %s; want a positive time, or a gap such as - (--missing names other marks)",
			r.at(g.file, row), short(g.nodes[from]), short(g.nodes[to]), short(cell))
	default:
		unit := cmp.Or(n.unit, r.unit)
		g.stated = g.stated || n.unit != 0
		if unit == 0 {
			g.bare = append(g.bare, n.value)
			return nil
		}
		rtt = float64(n.value * float64(unit))
		if r.oneWay {
			rtt *= 2
		}
		if rtt > float64(datasets.LongestRTT) || rtt < 1 {
			return fmt.Errorf("%s: from %s to %s: %s is %s there and back; want 1ns to %v: is the unit really %s?",
				r.at(g.file, row), short(g.nodes[from]), short(g.nodes[to]), short(cell), time.Duration(min(rtt, math.MaxInt64/2)), datasets.LongestRTT, unitName(unit))
		}
	}
	if rtt > 0 || loss >= 0 {
		g.samples = append(g.samples, sample{from, to, loss, math.Round(rtt)})
	}
	return nil
}

// matrix settles what was gathered.
func (g *gatherer) matrix() (*Import, error) {
	switch {
	case len(g.bare) > 0 && g.stated:
		return nil, fmt.Errorf("%s: some times have a unit and others, such as %.6g, have none; want --unit ms, us or s for those", g.file, g.bare[0])
	case len(g.bare) > 0:
		middle := quantile.Median(g.bare)
		return nil, fmt.Errorf("%s: no unit is stated, and the median is %.6g; want --unit ms, us or s%s", g.file, middle, likely(middle))
	case !slices.ContainsFunc(g.samples, func(s sample) bool { return s.rtt > 0 }):
		return nil, fmt.Errorf("%s: has no round trip between two nodes; want at least one", g.file)
	}
	g.order()
	n := len(g.nodes)
	if n > maxNodes {
		return nil, fmt.Errorf("%s: has %d nodes; want at most %d, as a set has a cell for every two", g.file, n, maxNodes)
	}
	rtt := make([]time.Duration, n*n)
	loss := make([]float32, n*n)
	lossy := g.settle(rtt, loss)
	if g.links {
		g.connect(rtt, loss)
	}
	if !lossy {
		loss = nil
	}
	nodes := make([]datasets.Node, n)
	for i, name := range g.nodes {
		nodes[i].Name = name
	}
	m, err := datasets.New(nodes, rtt, loss)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", g.file, err)
	}
	g.judge(m)
	return &Import{Matrix: m, Estimated: g.estimated, Notes: g.notes, Warnings: g.warnings}, nil
}

// likely says in which unit a median would be one of the Internet.
func likely(median float64) string {
	for _, unit := range []time.Duration{time.Millisecond, time.Microsecond, time.Second} {
		if ms := median * float64(unit) / float64(time.Millisecond); ms >= 5 && ms <= 500 {
			return fmt.Sprintf(" (between Internet hosts, %s would be usual)", unitName(unit))
		}
	}
	return ""
}

// linked marks the largest group of nodes that measurements link, if only by way of others.
func (g *gatherer) linked() []bool {
	group := make([]int32, len(g.nodes)) // a node of the same group, and of its first node itself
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
		if s.rtt > 0 {
			group[first(s.from)] = first(s.to)
		}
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

// order puts the nodes of lists in the order of their names, and leaves out those that
// nobody measured, which no experiment could use.
func (g *gatherer) order() {
	used := g.linked()
	var names, left []string
	for i, name := range g.nodes {
		if used[i] {
			names = append(names, name)
		} else {
			left = append(left, name)
		}
	}
	if left != nil {
		g.warnings = append(g.warnings, "left out, as nothing links them with the others: "+listed(left))
	}
	if g.sorted {
		slices.SortFunc(names, byName)
	}
	place := make([]int32, len(g.nodes))
	for at, name := range names {
		place[g.index[strings.ToLower(name)]] = int32(at)
	}
	g.nodes = names
	kept := g.samples[:0]
	for _, s := range g.samples {
		if used[s.from] && used[s.to] {
			kept = append(kept, sample{place[s.from], place[s.to], s.loss, s.rtt})
		}
	}
	g.samples = kept
}

// settle gives each pair the statistic of its samples, and says whether loss is known.
func (g *gatherer) settle(rtt []time.Duration, loss []float32) (lossy bool) {
	n := len(g.nodes)
	slices.SortStableFunc(g.samples, func(a, b sample) int { return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to)) })
	repeated, measured, both := 0, 0, false
	var times, losses []float64
	for first := 0; first < len(g.samples); {
		s := g.samples[first]
		times, losses = times[:0], losses[:0]
		next := first
		for ; next < len(g.samples) && g.samples[next].from == s.from && g.samples[next].to == s.to; next++ {
			if v := g.samples[next].rtt; v > 0 {
				times = append(times, v)
			}
			if v := g.samples[next].loss; v >= 0 {
				losses = append(losses, float64(v))
			}
		}
		cell, back := int(s.from)*n+int(s.to), int(s.to)*n+int(s.from)
		if len(times) > 0 {
			measured++
			repeated += min(len(times)-1, 1)
			rtt[cell] = time.Duration(math.Round(g.statistic(times)))
			both = both || rtt[back] > 0
		}
		if len(losses) > 0 {
			lossy = true
			loss[cell] = float32(mean(losses))
		}
		first = next
	}
	if repeated > 0 {
		g.note("%d of %d pairs were measured several times; each has the %s (--repeated takes another)", repeated, measured, cmp.Or(g.o.Repeated, "median"))
	}
	if !both && (g.bothWays || !g.links) {
		if !g.bothWays && measured > 1 {
			g.note("each pair stands once and holds for both directions")
		}
		for i := range n {
			for j := range n {
				if there, back := i*n+j, j*n+i; rtt[there] == 0 && rtt[back] > 0 {
					rtt[there], loss[there] = rtt[back], loss[back]
				}
			}
		}
	}
	return lossy
}

// connect gives pairs without a link of their own the shortest way over others (Floyd and
// Warshall's algorithm), and the loss that adds up on it.
func (g *gatherer) connect(rtt []time.Duration, loss []float32) {
	n, found := len(g.nodes), 0
	for k := range n {
		for i := range n {
			first := rtt[i*n+k]
			if first == 0 || i == k {
				continue
			}
			for j := range n {
				second, cell := rtt[k*n+j], i*n+j
				if second == 0 || i == j || rtt[cell] > 0 && rtt[cell] <= first+second {
					continue
				}
				if rtt[cell] == 0 {
					found++
				}
				rtt[cell] = first + second
				arrives := float64(1-loss[i*n+k]) * float64(1-loss[k*n+j])
				loss[cell] = float32(1 - arrives)
			}
		}
	}
	if found > 0 {
		g.note("%d of %d ordered pairs have no link of their own; they take the shortest path over others", found, n*(n-1))
	}
}

// judge adds what a reader must know of the whole.
func (g *gatherer) judge(m *datasets.Matrix) {
	if g.assumed {
		g.note("times are taken there and back (--quantity one_way if they are one way)")
	}
	if g.doubled {
		g.note("times are one way and were doubled")
	}
	if g.zeros > 0 {
		g.note("%d zeros between different nodes are taken as not measured", g.zeros)
	}
	var all []time.Duration
	for i := range m.Len() {
		for j := range m.Len() {
			if rtt, ok := m.RTT(i, j); ok {
				all = append(all, rtt)
			}
		}
	}
	if middle := quantile.Median(all); middle < time.Millisecond || middle > time.Second {
		g.warnings = append(g.warnings, fmt.Sprintf("the median round trip is %v, which is not the Internet's; is the unit right? (--unit us, ms or s)", middle))
	}
}
