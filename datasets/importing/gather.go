package importing

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/trial/portable"
	"github.com/swimlab/swimlab/internal/trial/quantile"
)

// maxNodes bounds a set: its matrix has a cell for every two nodes.
const maxNodes = datasets.MaxSynthetic

// maxColumns leaves room for a name and some remarks beside a cell for each node.
const maxColumns = maxNodes + 16

type pair struct{ from, to int32 }

// sample is one measurement, in ns there and back.
type sample struct {
	pair
	rtt float64
}

// gatherer turns tables into samples, and samples into a matrix.
type gatherer struct {
	*job
	unit      time.Duration // that the user gave; 0 if none
	statistic func([]float64) float64

	index   map[string]int32 // by lower case
	nodes   []string
	hosts   []fileHost
	same    map[int32]int32 // the node that a file's host turned out to be
	sorted  bool            // by name: no table gives an order
	samples []sample
	losses  []lossSample
	skipped []string // files

	firstRefusal error // why the first file with other content was skipped

	bare     []float64 // numbers of which nobody knows the unit
	bareFile string

	links, bothWays, lossy bool
	estimated, measured    bool
	zeros, bounds          int
	stated                 bool // some number has its unit beside it
	unitApplies            bool // --unit scales some number, or agrees with it
	assumed, doubled       bool // that numbers are round trips; those that are one way
}

func newGatherer(ctx context.Context, o Options) (*gatherer, error) {
	g := &gatherer{job: newJob(ctx, o), index: map[string]int32{}, same: map[int32]int32{}, sorted: true, unit: units[strings.ToLower(o.Unit)]}
	if o.Unit != "" && g.unit == 0 {
		return nil, fmt.Errorf("--unit %s is not valid; expected ns, us, ms or s", short(o.Unit))
	}
	if o.Quantity != "" && o.Quantity != datasets.RTT && o.Quantity != datasets.OneWay {
		return nil, fmt.Errorf("--quantity %s is not valid; expected rtt (round-trip time) or one_way", short(string(o.Quantity)))
	}
	if err := cmp.Or(checkChoice("layout", o.Layout, "square named pairs series"), checkChoice("decimal", o.Decimal, "comma point"), checkChoice("loss", o.Loss, "percent share count none")); err != nil {
		return nil, err
	}
	for _, condition := range o.Where {
		if !strings.Contains(condition, "=") {
			return nil, fmt.Errorf("--where %s is not valid; expected a column and a value, such as protocol=icmp", short(condition))
		}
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
		return nil, fmt.Errorf("--repeated %s is not valid; expected median, mean, min, max or a percentile such as p95", short(o.Repeated))
	}
	return g, nil
}

func mean(values []float64) float64 { return portable.Sum(values) / float64(len(values)) }

// node is the number of a name. Hosts' names have no case, and accents have one form.
func (g *gatherer) node(name string) int32 {
	if at, known := g.index[strings.ToLower(name)]; known {
		return at
	}
	name = strings.Clone(printable(norm.NFC.String(name))) // it must not keep its table in memory
	key := strings.ToLower(name)
	at, known := g.index[key]
	if !known {
		at = int32(len(g.nodes))
		g.index[key], g.nodes = at, append(g.nodes, name)
	}
	if len(g.nodes) > 16*maxNodes && g.err == nil { // some may still be left out as not linked
		g.err = g.errorf(0, "too many nodes (more than %d, and the limit is %d); use --where to import a subset", 16*maxNodes, maxNodes)
	}
	return at
}

// reading is how the numbers of one column, or of a square table, are to be read.
type reading struct {
	style
	*table
	scale  time.Duration // of numbers that state no unit
	oneWay bool
}

// begin settles how the times of a table are written, once for all of them. The column is -1 for a square.
func (g *gatherer) begin(t *table, column int, cells iter.Seq[string]) (*reading, error) {
	r := &reading{table: t}
	var ambiguous string
	if r.style, ambiguous = styleOf(cells, g.o); ambiguous != "" {
		return nil, t.errorf(0, "can't tell whether %s has a thousands separator or a decimal separator; use --decimal comma or --decimal point", short(ambiguous))
	}
	if g.o.Decimal != "" && (t.rtt || t.pointed) {
		r.grouped = false // 1.234 is a decimal number there, however the user's tools display it
	}
	h, remarks := t.heading(""), t.remarks
	if column >= 0 {
		h = t.header(column)
	}
	// What is said nearest to the numbers holds.
	nearest := [][]string{nil, {t.title}, remarks, t.page}
	for c, unit := range t.units {
		if c == column || column < 0 {
			nearest[0] = append(nearest[0], "in "+strings.Trim(unit, "()[]"))
		}
	}
	if err := cmp.Or(g.findUnit(r, h, nearest), g.findQuantity(r, h, nearest)); err != nil {
		return nil, err
	}
	g.links, g.bothWays = g.links || t.links, g.bothWays || t.bothWays
	g.estimated, g.measured = g.estimated || t.estimated, g.measured || !t.estimated
	return r, nil
}

func (g *gatherer) findUnit(r *reading, h *heading, nearest [][]string) error {
	if r.scale = r.unit; r.unit != 0 {
		if g.unit != 0 && g.unit != r.unit {
			g.warn("--unit %s does not apply to %s, whose format fixes the unit", unitName(g.unit), r.form)
		}
		return nil
	}
	said := h.unit
	for _, remarks := range nearest {
		if said != 0 {
			break
		}
		switch stated := statedUnits(remarks); {
		case len(stated) == 1:
			said = stated[0]
		case len(stated) > 1 && g.unit == 0:
			return r.errorf(0, "the file's comments mention both %s and %s; choose the unit with --unit", unitName(stated[0]), unitName(stated[1]))
		}
	}
	if g.unit != 0 && said != 0 && g.unit != said {
		g.warn("%s gives its unit as %s, but --unit overrides it with %s", g.file, unitName(said), unitName(g.unit))
	}
	r.scale = cmp.Or(g.unit, said)
	return nil
}

func (g *gatherer) findQuantity(r *reading, h *heading, nearest [][]string) error {
	if r.rtt {
		if g.o.Quantity == datasets.OneWay {
			g.warn("--quantity one_way does not apply to %s, which always reports round-trip times", r.form)
		}
		return nil
	}
	quantity := cmp.Or(g.o.Quantity, h.quantity)
	if title := r.heading(r.title); title.pure() {
		quantity = cmp.Or(quantity, title.quantity)
	}
	for _, remarks := range nearest {
		if quantity != "" {
			break
		}
		switch stated := statedQuantities(remarks); len(stated) {
		case 1:
			quantity = stated[0]
		case 2:
			return r.errorf(0, "the file's comments mention both round-trip and one-way times; use --quantity rtt or --quantity one_way")
		}
	}
	r.oneWay = quantity == datasets.OneWay || quantity == "" && r.delays
	g.assumed = g.assumed || quantity == "" && !r.delays
	g.doubled = g.doubled || r.oneWay
	return nil
}

// take notes one cell of a table, whose row may state its unit. It reports whether the cell is a time.
func (g *gatherer) take(r *reading, row, column int, p pair, unit time.Duration) (bool, error) {
	cell := r.cell(row, column)
	if name := g.findExcluded(p); name != "" {
		r.markCell(row, column, name)
		return false, nil
	}
	if p.from == p.to {
		r.markCell(row, column, onDiagonal)
		return false, nil // the diagonal may hold anything
	}
	n, ok := r.number(cell)
	switch {
	case ok && n.gap:
		r.markCell(row, column, asGaps)
		return false, nil
	case ok && n.value == 0:
		g.zeros++
		r.markCell(row, column, asGaps)
		return false, nil
	case !ok:
		return false, r.errorf(r.line(row), "from %s to %s: %s is not a time; use a positive number, or mark a missing value with - or an empty cell", short(g.nodes[p.from]), short(g.nodes[p.to]), short(cell))
	case n.value < 0:
		return false, r.errorf(r.line(row), "from %s to %s: %s is negative; correct it, or use --missing %g if it marks a missing value", short(g.nodes[p.from]), short(g.nodes[p.to]), short(cell), n.value)
	case n.below:
		g.bounds++
	}
	r.useCells(row, column)
	if at := int(r.rows[row].first) + column; at < len(r.offsets) {
		g.timeValues.insert(int(r.offsets[at]))
	}
	if own := cmp.Or(n.unit, unit); own == 0 || own == g.unit {
		g.unitApplies = true
	}
	g.stated = g.stated || n.unit != 0
	if unit = cmp.Or(n.unit, unit, r.scale); unit == 0 {
		g.bare, g.bareFile = append(g.bare, n.value), cmp.Or(g.bareFile, g.file)
		return true, nil
	}
	rtt := float64(n.value * float64(unit))
	if r.oneWay {
		rtt *= 2
	}
	if rtt > float64(datasets.LongestRTT) || rtt < 1 {
		return false, r.errorf(r.line(row), "from %s to %s: %s gives an RTT of %s, outside the range 1ns to %v; check that the unit is %s, or use --missing if it marks a missing value",
			short(g.nodes[p.from]), short(g.nodes[p.to]), short(cell), time.Duration(min(rtt, math.MaxInt64/2)), datasets.LongestRTT, unitName(unit))
	}
	g.samples = append(g.samples, sample{p, math.Round(rtt)})
	if r.bothWays {
		g.samples = append(g.samples, sample{pair{p.to, p.from}, math.Round(rtt)})
	}
	return true, nil
}

// checkUnits asks for the unit of numbers that have none.
func (g *gatherer) checkUnits() error {
	switch {
	case len(g.bare) > 0 && g.stated:
		return fmt.Errorf("%s: some times have a unit and others, such as %.6g, have none; set their unit with --unit ns, us, ms or s", g.bareFile, g.bare[0])
	case len(g.bare) > 0:
		return fmt.Errorf("%s: no unit is stated, and the median is %.6g; use --unit ns, us, ms or s", g.bareFile, quantile.Median(g.bare))
	}
	return nil
}
