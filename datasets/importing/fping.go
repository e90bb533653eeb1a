package importing

import (
	"cmp"
	"math"
	"slices"
	"strconv"
)

// fpingProbes holds the numbered lines of one of fping's runs. A line for probe [0] either begins the next run, after one that was
// killed before its summary, or is late. Only the lines after it tell which.
type fpingProbes struct {
	answered map[int]bool // by the probes' numbers
	before   *pingRun     // the lines before probe [0]
	lossy    bool         // the latest reply states some loss
}

// fpingProbe adds a probe to fping's open run to a destination. rtt is empty for a timeout.
func (r *pingReader) fpingProbe(name, digits, rtt string, statesLoss bool) {
	number, _ := strconv.Atoi(digits)
	run := r.fpings[name]
	if run == nil || number == 0 {
		before := run
		if run != nil {
			before = r.summarizeFping(name, "")
		}
		run = r.newRun(name, "")
		run.answered, run.before, r.fpings[name] = map[int]bool{}, before, run
	}
	if answered, seen := run.answered[number]; seen && !answered && rtt != "" {
		run.timeouts-- // The reply was only late.
	}
	if run.answered[number], run.lossy = rtt != "", statesLoss; rtt == "" {
		run.timeouts++
	} else {
		run.replies = append(run.replies, rtt)
	}
}

// summarizeFping removes and returns fping's open run to a destination, or else returns a new one. sent is the number of probes in
// the run's summary, or "" if it has none. The lines before its probe [0] either join it, or are finished as a run of their own.
func (r *pingReader) summarizeFping(name, sent string) *pingRun {
	run := r.fpings[name]
	if run == nil {
		return r.newRun(name, "")
	}
	delete(r.fpings, name)
	before := run.before
	run.before = nil
	switch probes, _ := strconv.Atoi(sent); {
	case before == nil:
	case run.continues(before, probes):
		if answered, seen := before.answered[0]; seen && !answered {
			before.timeouts--
		}
		run.replies, run.timeouts = slices.Concat(before.replies, run.replies), before.timeouts+run.timeouts
	default:
		r.finish(before)
	}
	return run
}

// continues reports whether the lines from a probe [0] on can belong to the same run as those before it. sent is 0 if it's unknown.
func (run *pingRun) continues(before *pingRun, sent int) bool {
	for number, answered := range before.answered {
		answeredAgain, again := run.answered[number]
		if number >= cmp.Or(sent, math.MaxInt) || again && (number > 0 || !answered && !answeredAgain) {
			return false
		}
	}
	return sent > 0 || len(before.answered) > 1 && len(run.answered) > 1 // Each line of "fping -c 1" is a run.
}
