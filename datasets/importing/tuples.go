package importing

import "github.com/tidwall/gjson"

// checkTuples sets w.err for an array of arrays such as [[1, 8.1], [2, 8.3]]. The inner arrays could be batches of RTTs, or each
// hold one RTT beside a timestamp or sample number.
func (w *walker) checkTuples(list gjson.Result, at place) {
	first := firstOf(elements(list))
	if len(scalars(first)) < 2 || len(at.keys)+len(at.fields) == 0 {
		return
	}
	w.err = w.errorf(0, "can't tell which numbers in lists such as %s are RTTs; use --path, ending in *.1 for the second (0 is the first) "+
		"or in *.* for all, as in '{from}.{to}.*.1'", short(first.Raw))
}
