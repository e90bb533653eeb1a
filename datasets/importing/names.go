package importing

import (
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/text/shellword"
)

// This file handles ambiguous names: "mad" could be Madrid or the median absolute deviation. A file's structure decides
// where it can, so a name that labels both a row and a column is a node. If the importer skips a name only because of its
// meaning, it records a doubt. The user must settle a likely host name with --node or --not-node, and other doubts become notes.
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

// doubtAmong records the keys or column names that could be either a statistic or a node, such as "mad" in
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

// doubtColumns records column names that were taken for measurements but could be nodes, such as "mad"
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

// askIfNode makes the user say whether a name such as "dns" is a node, unless a flag has settled it.
func (j *job) askIfNode(name string) {
	if containsFold(j.o.NotNodes, name) {
		j.doubtName(name)
	} else if !containsFold(j.o.Nodes, name) && len(j.unsure) < maxNodes && !slices.Contains(j.unsure, name) {
		j.unsure = append(j.unsure, strings.Clone(name))
	}
}

// hostWords are the words in the vocabulary that people also use for hosts and places.
var hostWords = wordSet("mad lon lat med dev dns sd gb us ns")

// isLikelyHost reports whether a skipped name is as likely a node as not. That's true of "mad" and "ms-east", but not of "mean",
// "icmp_rtt" or "nightlyResults".
func (j *job) isLikelyHost(name string) bool {
	h := j.heading(name)
	return hostWords[strings.ToLower(name)] || !h.pure() && h.senses != 0 && !h.has(latency|filler) && strings.ContainsAny(name, "-.")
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

// reportDoubts tells the user which names in the current file could be nodes, and then forgets them. It appends a hint to err. If
// err is nil, it asks about the likely hosts, and adds a note about the other names.
func (j *job) reportDoubts(err error) error {
	defer func() { j.doubted, j.unsure = nil, nil }()
	if j.doubted != nil {
		j.lastDoubt = fmt.Sprintf(" (%s may also be a node: --node %s)", listed(j.doubted), shellword.Quote(listed(j.doubted[:1])))
		if err != nil {
			return fmt.Errorf("%w%s", err, j.lastDoubt)
		}
	}
	for _, name := range j.doubted {
		if j.isLikelyHost(name) {
			j.askIfNode(name)
		}
	}
	if j.unsure != nil {
		names := shellword.Quote(strings.Join(j.unsure, ","))
		j.question, j.lastDoubt = nil, "" // Other questions may only follow from a wrong choice of nodes.
		j.ask("can't tell from the name whether %s is a node; use --node %s for nodes, and --not-node %[2]s otherwise", listed(j.unsure), names)
	}
	for some := range slices.Chunk(j.doubted, 12) { // listed would cut off the rest
		j.note("not read as nodes: %s (--node takes them)", listed(some))
	}
	return err
}
