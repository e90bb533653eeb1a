package importing

import (
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/text/shellword"
)

// This file handles ambiguous names: "mad" could be Madrid or the median absolute deviation. A file's structure decides
// where it can, so a name that labels both a row and a column is a node. If the importer skips a name only because of its
// meaning, it records a doubt. Doubts become warnings, which the user settles with --node or --not-node.
// A name that labels both but holds summary statistics, such as "mean", isn't a node.

// meaningless replaces the heading of a name that is known to be a node, so that its words aren't interpreted.
var meaningless = parseHeading("x")

func containsFold(names []string, name string) bool {
	return slices.ContainsFunc(names, func(other string) bool { return strings.EqualFold(other, name) })
}

// doubtName records that a skipped key or column could be a node, unless --not-node says that it isn't.
// It copies the name so that the file's text can be freed.
func (j *job) doubtName(name string) {
	switch {
	case containsFold(j.settled, name):
		// It is already recorded.
	case containsFold(j.o.NotNodes, name):
		j.settled = append(j.settled, strings.Clone(name))
	case len(j.doubted) < maxNodes && !slices.Contains(j.doubted, name):
		j.doubted = append(j.doubted, strings.Clone(name))
	}
}

// doubtAmong records, for a later warning, the keys or column names that could be either a statistic or a node, such as "mad" in
// "ams,fra,mad". If minNodes is positive, at least that many of the names, and at least a third of them, must look like nodes.
func (j *job) doubtAmong(names []string, minNodes int) {
	var ambiguous []string
	nodes := 0
	for _, name := range names {
		h := j.heading(name)
		if h.couldBeNodeName() {
			nodes++
		}
		if (h.namesNumbers() || h.namesMeasurement()) && isOneWord(name, h) {
			ambiguous = append(ambiguous, name)
		}
	}
	mostlyMeasurements := len(ambiguous) > max(2, nodes) // "min,avg,max,n"
	tooFewNodes := nodes < minNodes || minNodes > 0 && 3*nodes < len(names)
	if mostlyMeasurements || tooFewNodes {
		return
	}
	for _, name := range ambiguous {
		if !strings.EqualFold(name, j.o.Value) {
			j.doubtName(name)
		}
	}
}

// couldBeNodeName reports whether a header or key could be one node's name, as "fra", "server", and "ping-eu" could, but not
// "hosts", "jitter", or "icmp_ms".
func (h *heading) couldBeNodeName() bool {
	hasMeasurementWord := h.has(^(side | noun | filler))
	if !hasMeasurementWord && !isPlural(h) {
		return true
	}
	return !h.isPlain() && !h.has(unitWord|sent|received|count|loss)
}

// isOneWord reports whether a name is written as one word. That includes "avgrtt", which its heading splits in two.
func isOneWord(name string, h *heading) bool {
	return len(h.words) == 1 || compounds[strings.ToLower(name)] != nil
}

// doubtColumns records, for a later warning, column names that were taken for measurements but could be nodes, such as "mad"
// (Madrid). It applies to a table that is read as a list, but could have one column per node.
func (t *table) doubtColumns() {
	if t.isDeclaredList() || len(t.columns) < 2 || t.hasLaterNameColumn() || t.hasNumberedEnds() {
		return
	}
	if t.hasShapeOfSeries() {
		for _, c := range t.listColumns() {
			if isOneWord(t.columns[c], t.header(c)) {
				t.doubtName(t.columns[c])
			}
		}
		return
	}
	// The more the first header looks like the corner of a matrix, the less evidence the others must give.
	switch corner, names := t.header(0), t.columns[1:]; {
	case t.columns[0] == "":
		t.doubtAmong(names, 0)
	case corner.has(source):
		t.doubtAmong(names, 1)
	case !corner.has(destination):
		t.doubtAmong(names, 2)
	}
}

// isDeclaredList reports whether the file's format or a flag already says what a list's columns are.
func (t *table) isDeclaredList() bool {
	return t.list || t.sparse || t.o.Layout != "" || t.o.To != "" || t.o.Value != ""
}

// hasLaterNameColumn reports whether a column after the first holds node names. Text beyond the third column may be a
// comment, so it counts only under a header such as "target".
func (t *table) hasLaterNameColumn() bool {
	for c := 1; c < len(t.columns); c++ {
		if t.profile(c).textual() && (c < 3 || t.header(c).namesNode()) {
			return true
		}
	}
	return false
}

// hasNumberedEnds recognizes a list of numbered nodes under a header such as "src,dst,rtt" or "time,src,dst,rtt".
func (t *table) hasNumberedEnds() bool {
	if !t.header(1).has(side) {
		return false
	}
	if t.header(0).has(side) && t.profile(0).numeric() {
		return true
	}
	beginsWithNode := t.hasRowNames() && !t.holdsInstants(0)
	return t.header(2).has(side) && len(t.columns) > 3 && !beginsWithNode
}

// warnOfWordAsNode warns that a name such as "dns" was read as a node, unless a flag has settled it.
func (j *job) warnOfWordAsNode(name string) {
	if !containsFold(j.o.Nodes, name) && !containsFold(j.o.NotNodes, name) {
		j.warn("%s was read as a node, but its name suggests that it isn't one (use --not-node %s to exclude it)", name, shellword.Quote(name))
	}
}

// findExcluded returns the name of the pair's source or destination if --not-node excludes it, and "" otherwise.
func (g *gatherer) findExcluded(p pair) string {
	for _, node := range [...]int32{p.from, p.to} {
		if containsFold(g.o.NotNodes, g.nodes[node]) {
			return g.nodes[node]
		}
	}
	return ""
}

// warnOfIdleNames warns about values of --node and --not-node that had no effect, which are probably misspelled.
func (g *gatherer) warnOfIdleNames() {
	for _, name := range g.o.Nodes {
		if !containsFold(g.nodes, name) {
			g.warn("--node %s has no effect: no node has that name (use --path or --layout to describe the file's structure)", shellword.Quote(name))
		}
	}
	for _, name := range g.o.NotNodes {
		if !containsFold(g.nodes, name) && !containsFold(g.settled, name) {
			g.warn("--not-node %s has no effect: no node has that name", shellword.Quote(name))
		}
	}
}

// reportDoubts tells the user which skipped names in the current file could be nodes, and then forgets them. It appends the hint
// to err, or issues a warning if err is nil.
func (j *job) reportDoubts(err error) error {
	names := j.doubted
	j.doubted = nil
	if names == nil {
		return err
	}
	advice := "--node " + shellword.Quote(listed(names[:1]))
	j.lastDoubt = fmt.Sprintf(" (%s may also be a node: %s)", listed(names), advice)
	if err != nil {
		return fmt.Errorf("%w%s", err, j.lastDoubt)
	}
	// Each warning lists at most 12 names, because listed would cut off the rest.
	for some := range slices.Chunk(names, 12) {
		j.warn("skipped names that don't look like nodes: %s (use %s to include them)", listed(some), advice)
	}
	return nil
}
