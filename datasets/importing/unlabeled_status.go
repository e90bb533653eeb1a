package importing

import (
	"regexp"
	"slices"
)

// These match a whole cell of a column without a header, which could also hold the names of hosts.
var (
	successCell = regexp.MustCompile(`(?i)^(?:ok(?:ay)?|success(?:ful)?|succeeded|up|alive|online|reachable|pass(?:ed)?|good|reply|replied|received|answered|connected|pong)$`)
	failureCell = regexp.MustCompile(`(?i)^(?:loss|lost|down|dead|drop(?:ped)?|fail(?:ure)?|err(?:or)?|miss(?:ed)?|ko|nok|bad|timed?[_-]?out|no[_-]?(?:reply|response|answer))$`)
)

// mostStatuses is how many different values a column of statuses without a header may have.
const mostStatuses = 8

// findUnlabeledFailures returns the values that mark failed probes in a column without a header, such as LOSS beside
// ok. The result is nil if the column doesn't hold statuses, and empty if they're all successes. cells are the
// column's distinct values, and value is the column of times.
func (t *table) findUnlabeledFailures(c int, cells []string, value int) map[string]bool {
	isNode := func(cell string) bool { return containsFold(t.o.Nodes, cell) }
	if len(cells) == 0 || len(cells) > mostStatuses || slices.ContainsFunc(cells, isNode) {
		return nil
	}
	failed, saysFailure := map[string]bool{}, false
	var timed []string
	for _, cell := range cells {
		isFailure := failureCell.MatchString(cell) || saysFailed(cell)
		if saysFailure = saysFailure || isFailure; isFailure || !t.hasTimeBeside(c, cell, value) {
			failed[cell] = true
		} else {
			timed = append(timed, cell)
		}
	}
	isUnknown := func(cell string) bool { return !successCell.MatchString(cell) }
	switch {
	case len(timed) > 0 && !slices.ContainsFunc(timed, isUnknown), saysFailure && slices.ContainsFunc(timed, successCell.MatchString):
		if !saysFailure && len(failed) > 0 { // These could also be hosts, of which some never answered.
			t.doubtName(timed[0])
		}
		return failed
	case len(timed) == 0 && saysFailure: // The status of an answered probe is empty.
		return failed
	case slices.ContainsFunc(timed, successCell.MatchString) && t.mostlySaysSuccess(c):
		success, unknown := timed[slices.IndexFunc(timed, successCell.MatchString)], timed[slices.IndexFunc(timed, isUnknown)]
		if t.o.Repeated == "" {
			t.ask("can't tell whether %s in %s means an answer, as %s does; use --repeated median if so, --where %s=%[3]s to leave out its rows, "+
				"or --node %[3]s if these are nodes", short(unknown), t.name(c), success, t.flagName(c))
		}
		return failed
	case len(timed) != 1 || len(failed) == 0:
		return nil
	}
	return t.confirmStatus(c, timed[0], failed, saysFailure)
}

// confirmStatus decides about a column in which only one value ever has a time. That value is an unknown word for
// success, or else the only host that answered. It returns failed for a column of statuses, and otherwise nil.
func (t *table) confirmStatus(c int, answered string, failed map[string]bool, saysFailure bool) map[string]bool {
	others := t.findOtherNames(c)
	names, hasAlias := len(others), slices.ContainsFunc(others, func(other int) bool { return t.namesSameHosts(c, other) })
	_, isTruth := truth(answered)
	switch {
	case names == 0 || isNumber(answered) && !isTruth:
		return nil
	case hasAlias && !saysFailure && !isTruth:
		return nil
	case saysFailure || isTruth:
	case isAddress(answered) || names < 2 && t.o.namesAnEnd() && !containsFold(t.o.NotNodes, answered):
		return nil
	default:
		t.askIfNode(answered)
	}
	return failed
}

// findOtherNames returns the columns other than c that begin with a name or an address.
func (t *table) findOtherNames(c int) (columns []int) {
	for other := range t.widest() {
		if first := t.distinct(other, 1); other != c && len(first) == 1 && !t.profile(other).stamped() &&
			(isName(first[0]) || isAddress(first[0]) || containsFold(t.o.Nodes, first[0])) {
			columns = append(columns, other)
		}
	}
	return columns
}

// mostlySaysSuccess reports whether more than half of the rows have a word such as ok in column c.
func (t *table) mostlySaysSuccess(c int) bool {
	words := slices.DeleteFunc(t.distinct(c, mostStatuses), func(cell string) bool { return !successCell.MatchString(cell) })
	successes := 0
	for cell := range t.column(c) {
		if slices.Contains(words, cell) {
			successes++
		}
	}
	return 2*successes > len(t.rows)
}

// namesSameHosts reports whether each value of column c always stands beside its own address in another column.
func (t *table) namesSameHosts(c, other int) bool {
	addressOf, nameOf := map[string]string{}, map[string]string{}
	for i := range t.rows {
		name, address := t.cell(i, c), t.cell(i, other)
		if _, isKnown := addressOf[name]; !isKnown && nameOf[address] == "" && isAddress(address) {
			addressOf[name], nameOf[address] = address, name
		}
		if addressOf[name] != address {
			return false
		}
	}
	return true
}
