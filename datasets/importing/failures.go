package importing

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/swimlab/swimlab/datasets"
)

var (
	// These words in the name of a Boolean column decide whether true or false marks a failed probe.
	successWords = wordSet("success successful succeeded ok up alive reachable")
	failureWords = wordSet("error err fail failed failure timeout timed lost dropped unreachable")
	// failureText matches the description of a failed probe in a status or error column.
	failureText = regexp.MustCompile(`(?i)time[d_ -]*out|fail|\berr(?:or)?\b|(?:un|not )reach|refused|^(?:lost|loss|down|dropped|offline)$|no[_ ](?:response|reply|answer|route)`)
	noFailure   = regexp.MustCompile(`(?i)^(?:(?:no|0|without)[ _]?(?:err|fail|time|loss)|ok\b|success)`)
)

// saysFailed reports whether a cell marks an unanswered probe, as "timeout" does. A missing value, such as "-", doesn't count.
func saysFailed(cell string) bool {
	isWord := len(cell) > 3 && cell[0] > '9' // skips the slow regular expression for numbers
	return isWord && (strings.EqualFold(cell, "lost") || strings.EqualFold(cell, "error") || failure.MatchString(cell))
}

// status is a column that marks failed probes, along with the values that mean failure.
type status struct {
	column int
	failed map[string]bool
}

// findStatus finds the columns that mark failed probes, and adds them to t.spent so that they aren't mistaken for nodes.
// It skips the column that counts failures, which is -1 if there is none.
func (t *table) findStatus(values []int, counted int) (all []status) {
	const few = 200 // messages may differ in an address
	for c := 0; c < t.widest() && !t.rtt; c++ {
		h := t.header(c)
		if slices.Contains(values, c) || c == counted || h.namesTime() || t.profile(c).timed > 0 {
			continue
		}
		cells := t.distinct(c, few)
		// 1.0 is a Boolean below ok or probe_success, but a quantity below error_pct, loss_up or timeout_s.
		isPlain := len(h.words) == 1 || len(h.words) == 2 && (h.words[0] == "is" || h.words[1] == "success" || h.words[1] == "out" && h.words[0] == "timed")
		if t.profile(c).fractions > 0 && (!isPlain || !onlyTruths(cells)) {
			continue
		}
		s := status{c, map[string]bool{}}
		var unlabeled map[string]bool
		if len(h.words) == 0 {
			unlabeled = t.findUnlabeledFailures(c, cells, values[0])
		}
		if unlabeled != nil && len(unlabeled) == 0 {
			t.spent = append(slices.Clip(t.spent), c)
			t.note("%s was read as a status, because it says %s", t.name(c), short(cells[0]))
			t.doubtName(cells[0])
		}
		for _, cell := range cells {
			if unlabeled[cell] || marksFailure(h, cell, cells) && !containsFold(t.o.Nodes, cell) {
				s.failed[cell] = true
				if h.senses == 0 && t.hasTimeBeside(c, cell, values[0]) {
					t.doubtName(cell)
				}
			}
		}
		for i := 0; len(cells) == few && len(s.failed) > 0 && i < len(t.rows); i++ { // the messages beyond the first few
			if cell := t.cell(i, c); cell != "" && !s.failed[cell] && !containsFold(t.o.Nodes, cell) && marksFailure(h, cell, cells) {
				s.failed[cell] = true
			}
		}
		if len(s.failed) > 0 {
			all, t.spent = append(all, s), append(slices.Clip(t.spent), c)
			example := cells[slices.IndexFunc(cells, func(cell string) bool { return s.failed[cell] })]
			t.note("rows whose %s marks a failure, such as %s, are lost probes, whatever time they have", t.name(c), short(example))
		}
	}
	return all
}

// failureCount matches the words of a header under which a number can be a count of failed probes.
var failureCount = regexp.MustCompile(`^(?:(?:n|num|number|of|total|probes?|pings?|packets?) )*(?:fail(?:s|ed|ures)?|failure count|timeouts|timeout count)(?: (?:count|probes|pings|packets))?$`)

// findFailures looks for a column such as "failed" that counts lost probes, and uses it as the loss if there is no other. If it
// holds only 0 and 1, it may instead mark the rows that failed entirely, which have no time or that of a timeout.
func (l *lossColumns) findFailures(value int) {
	hasTotal := l.sent >= 0 || l.received >= 0
	for c := range l.columns {
		h, cells := l.header(c), l.distinct(c, 5)
		if !l.profile(c).numeric() || c == value || h.has(lost|loss) {
			continue
		}
		isCount := failureCount.MatchString(strings.Join(h.words, " "))
		isStatus := onlyTruths(cells) && slices.ContainsFunc(cells, func(cell string) bool { says, _ := truth(cell); return says && marksFailure(h, cell, cells) })
		if !isStatus && !(isCount && (hasTotal || l.profile(c).integers() && !onlyTruths(cells))) {
			continue
		}
		switch timed, onlyTimeouts := l.timesOfOnes(c, value); {
		case isStatus && !timed, !hasTotal && !isCount, onlyTimeouts && !(isCount && hasTotal):
			continue
		case l.loss >= 0 || l.sent >= 0 && l.received >= 0: // Other columns state the loss.
		case isCount && (!isStatus || hasTotal && !onlyTimeouts), l.scale == "" && slices.Equal(l.distinct(l.sent, 2), []string{"1"}):
			l.loss, l.scale = c, cmp.Or(l.scale, "count")
		case l.scale != "":
			l.loss, l.spent = c, append(slices.Clip(l.spent), c)
		default:
			remedy := withoutTotal
			if hasTotal {
				remedy = "if it counts probes, use --loss count"
			}
			l.spent = append(slices.Clip(l.spent), c) // Other checks would hide this question behind their own.
			l.ask("rows with 1 under %s have a time; use --loss share if that marks a failed measurement; %s", l.name(c), remedy)
		}
		l.failures = c
		return
	}
}

// timesOfOnes reports whether any row with 1 in column c has a time, and whether all such times look like timeouts: twice as
// long as the other rows, and either at least a second or all the same round limit, such as 500 ms.
func (t *table) timesOfOnes(c, value int) (timed, onlyTimeouts bool) {
	shortest, longest, longestOther := math.Inf(1), 0.0, 0.0
	unit := cmp.Or(units[strings.ToLower(t.o.Unit)], t.header(max(value, 0)).unit, time.Millisecond)
	for i := range t.rows {
		n, _ := style{missing: t.o.Missing}.number(t.cell(i, value))
		rtt := n.value * float64(cmp.Or(n.unit, unit))
		if isOne, _ := truth(t.cell(i, c)); isOne && !n.gap && rtt > 0 {
			timed, shortest, longest = true, min(shortest, rtt), max(longest, rtt)
		} else if !n.gap {
			longestOther = max(longestOther, rtt)
		}
	}
	isLimit := shortest == longest && shortest >= float64(500*time.Millisecond) && time.Duration(math.Round(shortest))%(100*time.Millisecond) == 0
	return timed, shortest >= 2*longestOther && (isLimit || shortest >= float64(time.Second))
}

// hasTimeBeside reports whether any row with the given cell in column c has a time in the value column.
func (t *table) hasTimeBeside(c int, cell string, value int) bool {
	for i := range t.rows {
		if t.cell(i, c) == cell && !isNothing(t.cell(i, value)) {
			return true
		}
	}
	return false
}

// marksFailure reports whether a cell means that its probe failed, such as "false" under "success" or "refused" under "status". h
// is the column's heading, and cells are its distinct values.
func marksFailure(h *heading, cell string, cells []string) bool {
	if len(h.words) == 0 {
		return saysFailed(cell)
	}
	last := h.words[len(h.words)-1]
	good := successWords[last] || successWords[h.words[0]] && len(h.words) == 1
	bad := slices.ContainsFunc(h.words, func(w string) bool { return failureWords[w] })
	says, isTruth := truth(cell)
	switch {
	case isTruth && !onlyTruths(cells):
		return false
	case isTruth && isNumber(cell): // 1 may also be a count, or a setting
		hasZero := slices.ContainsFunc(cells, func(other string) bool { isTrue, is := truth(other); return is && !isTrue })
		failsWithOne := bad && hasZero && !h.has(lost|count|unitWord) // 0 and 1 below error, but not below error_count
		return good && !says || says && failsWithOne
	case isTruth:
		failsWithFalse := !bad && (good || isStatus(h)) // success or status, but not error_status
		return bad && says || failsWithFalse && !says
	case saysFailed(cell):
		return !h.namesNode() && !slices.ContainsFunc(cells, isNumber) || isStatus(h)
	case !isName(cell) || noFailure.MatchString(cell):
		return false
	case h.words[0] == "error" || h.words[0] == "err":
		return true
	}
	return (isStatus(h) || good || bad) && failureText.MatchString(cell)
}

// onlyTruths reports whether every cell is a Boolean or missing.
func onlyTruths(cells []string) bool {
	return !slices.ContainsFunc(cells, func(cell string) bool { _, is := truth(cell); return !is && !datasets.IsGap(cell) })
}

// isStatus recognises the header of a column that says how a probe ended.
func isStatus(h *heading) bool {
	return slices.Contains(h.words, "status") || len(h.words) > 0 && slices.Contains([]string{"state", "result", "outcome"}, h.words[len(h.words)-1])
}

// isFlag reports whether a column only says true or false.
func (t *table) isFlag(c int) bool {
	return !slices.ContainsFunc(t.distinct(c, 3), func(cell string) bool { return !strings.EqualFold(cell, "true") && !strings.EqualFold(cell, "false") })
}

// truth parses a Boolean such as "true", "no", or "1". The second result is false if the cell isn't one.
func truth(cell string) (says, is bool) {
	switch strings.ToLower(cell) {
	case "yes", "y", "1.0":
		return true, true
	case "no", "n", "0.0":
		return false, true
	}
	says, err := strconv.ParseBool(cell)
	return says, err == nil
}
