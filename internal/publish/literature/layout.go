package literature

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"

	"gonum.org/v1/gonum/graph"
	"gonum.org/v1/gonum/graph/layout"
	"gonum.org/v1/gonum/graph/simple"
	"gonum.org/v1/gonum/graph/topo"
)

// The map's sizes, in pixels: a year is narrower than a name, so that names take lanes.
const (
	mapWidth   = 1260
	mapLeft    = 130
	mapRight   = 150
	laneHeight = 26
	gap        = 16  // between a name and the next dot
	letter     = 6.6 // mean width of a letter
)

// node is a paper's place on the map.
type node struct {
	*Paper
	X, Y int
}

// right is where its name ends.
func (n node) right() int { return n.X + 14 + int(letter*float64(len([]rune(n.Short)))) }

// band is a topic's row.
type band struct {
	Name        string
	Top, Height int
}

type tick struct{ X, Year int }

type edge struct {
	From, To       string
	X1, Y1, X2, Y2 int
}

// Path is the edge for SVG. Within one lane it is an arc, or it would seem to join the papers between.
func (e edge) Path() string {
	if e.Y1 == e.Y2 {
		return fmt.Sprintf("M%d %dC%[1]d %[4]d %[3]d %[4]d %[3]d %[2]d", e.X1, e.Y1, e.X2, e.Y1-laneHeight*3/4)
	}
	return fmt.Sprintf("M%d %dL%d %d", e.X1, e.Y1, e.X2, e.Y2)
}

// drawing is one arrangement of all papers.
type drawing struct {
	ID, Name string // in the address, and after "Papers"
	Nodes    []node
	Bands    []band
	Ticks    []tick
	Height   int
}

// Edges are the citations.
func (d drawing) Edges() (edges []edge) {
	for _, from := range d.Nodes {
		for _, to := range d.Nodes {
			if slices.Contains(from.Cites, to.Key) {
				edges = append(edges, edge{from.Key, to.Key, from.X, from.Y, to.X, to.Y})
			}
		}
	}
	return edges
}

// byYear places papers by year from left to right and by topic from top to bottom; what
// would cover another name goes one lane down.
func (l *Library) byYear() drawing {
	first, last := l.Papers[0].Year, l.Papers[len(l.Papers)-1].Year
	// A year without papers is narrower: most are of the same ten years.
	const full, empty = 10, 2
	years := make([]int, last-first+1)
	for i := 1; i < len(years); i++ {
		width := empty
		if slices.ContainsFunc(l.Papers, func(p Paper) bool { return p.Year == first+i }) {
			width = full
		}
		years[i] = years[i-1] + width
	}
	x := func(year int) int {
		return mapLeft + years[year-first]*(mapWidth-mapLeft-mapRight)/max(years[last-first], 1)
	}
	var nodes []node
	var bands []band
	var ticks []tick
	height := 30
	for _, topic := range Topics {
		var ends []int // where the last name of each lane ends
		top := height
		for i := range l.Papers {
			p := &l.Papers[i]
			if p.Topic != topic {
				continue
			}
			lane := slices.IndexFunc(ends, func(end int) bool { return end < x(p.Year)-gap })
			if lane < 0 {
				ends = append(ends, 0)
				lane = len(ends) - 1
			}
			n := node{p, x(p.Year), top + 8 + lane*laneHeight + laneHeight/2}
			nodes = append(nodes, n)
			ends[lane] = n.right()
		}
		if len(ends) == 0 {
			continue
		}
		bands = append(bands, band{topic, top, 16 + len(ends)*laneHeight})
		height += 16 + len(ends)*laneHeight
	}
	for year := (first + 4) / 5 * 5; year <= last; year += 5 {
		if len(ticks) == 0 || x(year)-ticks[len(ticks)-1].X > 40 { // or the numbers would touch
			ticks = append(ticks, tick{x(year), year})
		}
	}
	return drawing{"years", "by topic and year (not to scale)", nodes, bands, ticks, height + 6}
}

// byCitation places papers near those that they cite, as springs would (Eades, 1984). Papers
// that no chain of citations connects with most others stand in rows below.
func (l *Library) byCitation() drawing {
	const lanes, margin = 22, 30
	connected := l.connected()
	g := citations(connected)
	springs := layout.EadesR2{Updates: 400, Repulsion: 1, Rate: 0.02, Src: rand.NewPCG(1, 1)}
	settled := layout.NewOptimizerR2(g, springs.Update)
	for settled.Update() {
	}
	var xs, ys []float64
	for i := range connected {
		at := settled.Coord2(int64(i))
		xs, ys = append(xs, at.X), append(ys, at.Y)
	}
	d := drawing{ID: "citations", Name: "by who cites whom"}
	for i, p := range connected {
		d.place(node{p, margin + scaled(xs, i, mapWidth-mapRight-margin), laneHeight * (1 + scaled(ys, i, lanes))})
	}
	top := d.Height
	x, y := margin, top+2*laneHeight
	for i := range l.Papers {
		if p := &l.Papers[i]; !slices.Contains(connected, p) {
			if (node{p, x, y}).right() > mapWidth {
				x, y = margin, y+laneHeight
			}
			d.place(node{p, x, y})
			x = node{p, x, y}.right() + margin
		}
	}
	if d.Height > top {
		d.Bands = []band{{"our notes record no citation between these and the papers above", top, d.Height - top}}
	}
	return d
}

// citations is the graph of papers, numbered as they are given. It is a matrix because gonum's other
// graphs list their nodes in another order each time, and so would the springs.
func citations(papers []*Paper) *simple.UndirectedMatrix {
	g := simple.NewUndirectedMatrix(len(papers), 0, 0, 0)
	for from, p := range papers {
		for to, other := range papers {
			if from != to && slices.Contains(p.Cites, other.Key) {
				g.SetEdge(simple.Edge{F: simple.Node(from), T: simple.Node(to)})
			}
		}
	}
	return g
}

// connected is the largest set of papers that citations connect. Springs would push the others far away.
func (l *Library) connected() (papers []*Paper) {
	var all []*Paper
	for i := range l.Papers {
		all = append(all, &l.Papers[i])
	}
	for _, n := range slices.MaxFunc(topo.ConnectedComponents(citations(all)), func(a, b []graph.Node) int { return len(a) - len(b) }) {
		papers = append(papers, all[n.ID()])
	}
	return papers
}

// scaled is the i-th value on a scale from 0, for the smallest, to most.
func scaled(values []float64, i, most int) int {
	low, high := slices.Min(values), slices.Max(values)
	return int(math.Round((values[i] - low) / cmp.Or(high-low, 1) * float64(most)))
}

// place adds a paper in the nearest lane in which its name covers no other.
func (d *drawing) place(n node) {
	covers := func(other node) bool { return other.Y == n.Y && other.X-gap <= n.right() && n.X-gap <= other.right() }
	for step, sign := laneHeight, 1; n.Y < laneHeight || slices.ContainsFunc(d.Nodes, covers); step, sign = step+laneHeight, -sign {
		n.Y += sign * step
	}
	d.Nodes, d.Height = append(d.Nodes, n), max(d.Height, n.Y+laneHeight)
}
