package importing

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/datasets"
)

// lossColumns locates a list's columns about packet loss. A missing column is -1.
type lossColumns struct {
	*table
	loss, sent, received int
	unanswered           int     // the number of lost probes, if the loss column is a rate
	failures             int     // a column such as "failed" that counts probes, and is no status
	scale                string  // the unit of the loss column: percent, share (0 to 1), or count
	parts                float64 // what a share of 1 is written as, such as 1000 for per mille
	status               []status
}

// lossSample is the share of a pair's probes that got no answer.
type lossSample struct {
	pair
	share  float64
	sent   float64 // the number of probes; 0 or NaN if the row does not state it
	oneWay bool    // the share is that of messages in one direction
	probe  bool    // it is one failed probe; the pair's times are those that got an answer
}

// lossColumns finds the columns of lost, sent, and received probes, and the unit of the loss. value is the column of times.
func (t *table) lossColumns(value int) *lossColumns {
	find := func(wanted, unwanted sense) int {
		found := -1
		for c := range t.columns {
			h := t.header(c)
			fits := h.has(wanted) && !h.has(unwanted|foreign) && t.profile(c).numeric() && !t.profile(c).stamped() // sent, not bytes_sent
			if fits && (found < 0 || h.has(percent|share) && !t.header(found).has(percent|share)) {
				found = c
			}
		}
		return found
	}
	l := &lossColumns{t, find(loss|lost, 0), find(sent, loss|lost|latency|vague|unitWord), find(received, loss|lost|latency|vague|unitWord), -1, -1, t.o.Loss, 1, nil}
	if l.sent < 0 && l.received < 0 {
		l.findTotal(value)
	}
	if l.loss >= 0 && l.scale != "count" && (l.sent < 0) != (l.received < 0) {
		l.findUnanswered()
	}
	l.findFailures(value)
	switch {
	case l.scale == "none":
		l.loss, l.sent = -1, -1
	case l.loss >= 0 && l.scale == "":
		l.findScale(value)
	}
	if l.loss >= 0 && l.scale == "count" && l.sent < 0 && l.received < 0 {
		t.warn("packet loss was not imported, because %s counts lost probes and no column is named sent or received", t.name(l.loss))
		l.loss, t.appliedFlags["loss"] = -1, true
	}
	return l
}

// findTotal looks for a column such as "probes" or "ok", which is a number of sent or answered probes only beside a count of failures.
func (l *lossColumns) findTotal(value int) {
	sent, received, hasFailures := -1, -1, false
	for c := range l.columns {
		if c == value || !l.profile(c).integers() {
			continue
		}
		switch name := strings.Join(l.header(c).words, " "); {
		case name == "probes" || name == "pings" || name == "attempts":
			sent = c
		case (name == "ok" || name == "replies" || name == "successes") && !onlyTruths(l.distinct(c, 5)):
			received = c
		case failureCount.MatchString(name) || l.header(c).has(lost):
			hasFailures = true
		}
	}
	if hasFailures {
		l.sent, l.received = sent, received
	}
}

// findUnanswered looks for a count of lost probes beside the column with their rate.
func (l *lossColumns) findUnanswered() {
	for c := range l.columns {
		h := l.header(c)
		isCount := h.has(lost) || h.has(loss) && h.has(count)
		if c != l.loss && isCount && !h.has(percent|share|foreign) && l.profile(c).numeric() {
			l.unanswered = c
			return
		}
	}
}

// smallUnits match the units of loss below a percent, by how many of their parts make a whole.
var smallUnits = map[float64]*regexp.Regexp{
	1e3: regexp.MustCompile(`‰|(?:per|pro) ?(?:mille?|thousand|1000)\b`),
	1e4: regexp.MustCompile(`‱|\bbp\b|basis point`),
	1e6: regexp.MustCompile(`\bppm\b|per ?million`),
}

// findScale decides whether the loss column holds percentages, fractions, or counts. If that isn't stated, it ignores the column
// in favor of counts in other columns. It asks if the values fit several units.
func (l *lossColumns) findScale(value int) {
	h, unitColumn := l.header(l.loss), l.unitColumn()
	largest, signed, whole := 0.0, false, true
	exceedsSent, allOf100 := false, true
	onlyShareFits := true // 0.2 of 10 probes is two of them, and 0.2% is less than one.
	for i := range l.rows {
		digits, sign := strings.CutSuffix(l.cell(i, l.loss), "%")
		n, _ := style{comma: true}.number(strings.TrimSpace(digits))
		largest, signed = max(largest, n.value), signed || sign || l.heading(l.cell(i, unitColumn)).has(percent)
		whole = whole && (n.gap || n.value == math.Trunc(n.value)) // pandas writes the count 1 as 1.0
		if sent, known := l.timeAt(i, l.sent); n.value > 0 {
			exceedsSent, allOf100 = exceedsSent || known && n.value > sent, allOf100 && sent == 100
			onlyShareFits = onlyShareFits && known && n.value*sent < 50 && math.Abs(math.Remainder(n.value*sent, 1)) < 1e-6
		}
	}
	hasTotal, isCount := l.sent >= 0 || l.received >= 0, h.has(count) || slices.Contains(h.words, "packets")
	timedAtOne, _ := l.timesOfOnes(l.loss, value) // A pair that lost everything has no time.
	for parts, unit := range smallUnits {
		if !signed && unit.MatchString(l.name(l.loss)+" "+strings.Join(h.words, " ")) {
			l.parts = max(l.parts, parts)
		}
	}
	switch name := l.name(l.loss); {
	case l.parts > 1:
		l.scale = "share"
	case h.has(percent) || signed:
		l.scale = "percent"
	case largest == 0, largest <= 1 && (h.has(share) || l.links):
		l.scale = "share"
	case l.sent >= 0 && l.received >= 0:
		l.loss = -1
	case whole && (isCount || h.has(lost) && hasTotal):
		l.scale = "count"
	case l.unanswered >= 0:
		l.loss, l.unanswered, l.scale = l.unanswered, -1, "count"
	case largest < 1 && onlyShareFits, largest == 1 && !timedAtOne:
		l.scale = "share"
	case largest < 1:
		l.scale = "share"
		l.ask("%g under %s could mean %.4g%% or %[1]g%%; use --loss share or --loss percent", largest, name, 100*largest)
	case whole && !hasTotal && largest == 1:
		l.scale = "count"
		l.ask("1 under %s has several meanings; use --loss percent for 1%%, or --loss share for a failed measurement; %s", name, withoutTotal)
	case whole && h.has(lost):
		l.scale = "count"
		l.ask("%s could be a percentage or a number of probes; use --loss percent for a percentage; %s", name, withoutTotal)
	case whole && hasTotal && !exceedsSent && !allOf100:
		l.scale = "percent"
		l.ask("%s could be a percentage or a number of probes; use --loss percent or --loss count", name)
	default:
		l.scale = "percent"
		l.note("%s was read as a percentage", name)
	}
}

// withoutTotal is the remedy for a column that may count lost probes, in a table that doesn't say how many were sent.
const withoutTotal = "if it counts probes, give the column of totals the name sent, or use --loss none to import only the RTTs"

// has reports whether row i has a loss, or both a sent and a received count.
func (l *lossColumns) has(i int) bool {
	return l.gives(i, l.loss) || l.gives(i, l.sent) && l.gives(i, l.received)
}

func (l *lossColumns) gives(i, c int) bool { return !datasets.IsGap(l.cell(i, c)) }

// isLost reports whether all of row i's probes failed. Any time in that row is then a timeout, not an RTT.
func (l *lossColumns) isLost(i int) bool {
	if l.has(i) {
		lost, _, _ := l.share(i)
		return lost == 1 && !l.links
	}
	return slices.ContainsFunc(l.status, func(s status) bool { return s.failed[l.cell(i, s.column)] })
}

// share returns the fraction of row i's probes that were lost and the number sent (each NaN if it's missing), and the fraction's column.
func (l *lossColumns) share(i int) (lost, sent float64, column int) {
	read := func(c int) float64 { // NaN for a missing value, and -1 for text
		n, ok := style{comma: c == l.loss}.number(strings.TrimSpace(strings.TrimSuffix(l.cell(i, c), "%")))
		switch {
		case n.gap:
			return math.NaN()
		case !ok:
			return -1
		}
		return n.value
	}
	column = l.loss
	switch {
	case !l.gives(i, l.loss):
		column = l.received
		lost = max(1-read(l.received)/read(l.sent), 0) // duplicates count as received
	case l.scale == "count" && l.sent >= 0:
		lost = read(l.loss) / read(l.sent)
	case l.scale == "count":
		lost = read(l.loss) / (read(l.loss) + read(l.received))
	case l.scale == "percent":
		lost = read(l.loss) / 100
	default:
		lost = read(l.loss) / l.parts
	}
	// A stated rate may be rounded, as in "120 packets transmitted, 119 received, 0% packet loss". A tool's counts always hold.
	sent, received := read(l.sent), read(l.received)
	switch unanswered := read(l.unanswered); {
	case l.unanswered >= 0 && unanswered >= 0 && l.received < 0:
		received = sent - unanswered
	case l.unanswered >= 0 && unanswered >= 0 && l.sent < 0:
		sent = received + unanswered
	case l.scale == "count" && l.sent < 0:
		sent = received + read(l.loss)
	}
	if l.scale != "count" && sent > 0 && received >= 0 {
		if counted := max(1-received/sent, 0); l.rtt || isRounded(lost, counted) {
			lost = counted
		}
	}
	return lost, sent, column
}

// isRounded reports whether a stated fraction can be the exact one, cut to a whole percent or to a tenth of one.
func isRounded(stated, exact float64) bool {
	step := 0.001
	if math.Abs(math.Remainder(stated, 0.01)) < 1e-9 {
		step = 0.01
	}
	return math.Abs(exact-stated) < step-1e-9
}

// takeLoss records row i's packet loss for a pair, if the row has one. It returns an error if the loss is out of range.
func (g *gatherer) takeLoss(r *reading, l *lossColumns, i int, p pair) error {
	if !l.has(i) {
		return nil
	}
	lost, sent, column := l.share(i)
	if math.IsNaN(lost) || math.IsInf(lost, 0) {
		return nil
	}
	if lost < 0 || lost > 1 {
		return l.errorf(l.line(i), "%s: %s is out of range for a %s of lost probes; correct it, or use --loss percent, share, count or none", l.name(column), short(l.cell(i, column)), cmp.Or(l.scale, "count"))
	}
	l.useCells(i, column, l.sent, l.unanswered)
	if l.scale != "count" || l.sent < 0 {
		l.useCells(i, l.received)
	}
	g.lossy = g.lossy || column == l.loss || lost > 0
	g.addLoss(r, lossSample{pair: p, share: lost, sent: sent})
	return nil
}

// takeFailure notes one probe that got no answer.
func (g *gatherer) takeFailure(r *reading, p pair) {
	if g.o.Loss != "none" {
		g.lossy = true
		g.addLoss(r, lossSample{pair: p, share: 1, sent: 1, probe: true})
	}
}

// addLoss records a packet loss sample, and a copy for the reverse direction if the table's rows apply to both.
func (g *gatherer) addLoss(r *reading, s lossSample) {
	s.oneWay = r.oneWay
	if g.losses = append(g.losses, s); r.bothWays {
		s.pair = pair{s.to, s.from}
		g.losses = append(g.losses, s)
	}
}

// takeLossRows records the losses in the rows that selectMetric split off from a long-format table.
func (g *gatherer) takeLossRows(r *reading, e *ends, t *table) error {
	l := t.lossColumns(-1)
	var err error
	for i := 0; i < len(t.rows) && err == nil; i++ {
		if p, named := g.pairOf(e, t, i); named {
			err = g.takeLoss(r, l, i, p)
		}
	}
	return err
}

// settleLosses returns the n-by-n matrix of one-way loss rates, or nil without loss data. It converts round-trip loss by assuming
// that both directions lose equally. A pair's rows are weighted by their number of probes, if all of them give it.
func (g *gatherer) settleLosses(n int) []float32 {
	if !g.lossy {
		return nil
	}
	all, answered := make([]float32, n*n), make([]int32, n*n)
	for _, s := range g.samples {
		answered[int(s.from)*n+int(s.to)]++
	}
	for run := range runs(g.losses, n, func(s lossSample) pair { return s.pair }) {
		cell, sum, probes := int(run[0].from)*n+int(run[0].to), 0.0, 0.0
		uncounted := slices.ContainsFunc(run, func(s lossSample) bool { return math.IsNaN(s.sent) || s.sent <= 0 })
		for _, s := range run {
			if uncounted {
				s.sent = 1
			}
			sum, probes = sum+float64(s.share*s.sent), probes+s.sent
		}
		if !slices.ContainsFunc(run, func(s lossSample) bool { return !s.probe }) {
			probes += float64(answered[cell])
		}
		lost := sum / probes
		if !run[0].oneWay {
			lost = 1 - math.Sqrt(1-lost)
		}
		all[cell] = float32(lost)
	}
	return all
}
