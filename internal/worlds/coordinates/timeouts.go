package coordinates

import (
	"fmt"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
)

// mostTimeouts is the fraction of a dataset's RTTs that may be timeouts. More suggest that it's in the wrong unit.
// The worst slice of Seattle-99 has 1.1%.
const mostTimeouts = 0.1

// WithoutTimeouts is a dataset in which every RTT that is too long for Vivaldi is missing.
type WithoutTimeouts struct{ trial.RTTs }

// RTT implements [trial.RTTs].
func (w WithoutTimeouts) RTT(i, j int) (time.Duration, bool) {
	if rtt, ok := w.RTTs.RTT(i, j); ok && rtt <= longestRTT {
		return rtt, true
	}
	return 0, false
}

// CountTimeouts returns how many RTTs [WithoutTimeouts] hides, or an error if they are too many to be timeouts.
func CountTimeouts(dataset string, rtts trial.RTTs) (int, error) {
	timeouts, measured, example := 0, 0, ""
	for i := range rtts.Len() {
		for j := range rtts.Len() {
			rtt, ok := rtts.RTT(i, j)
			if !ok || i == j {
				continue
			}
			if measured++; rtt <= longestRTT {
				continue
			}
			if timeouts++; timeouts == 1 {
				example = fmt.Sprintf("%v from node %d to node %d", rtt, i, j)
			}
		}
	}
	if float64(timeouts) > mostTimeouts*float64(measured) {
		return 0, fmt.Errorf("%d of the %d RTTs in %s exceed %v, such as %s, and at most %v%% may be timeouts; check the dataset's unit",
			timeouts, measured, dataset, longestRTT, example, 100*mostTimeouts)
	}
	return timeouts, nil
}

// DescribeTimeouts says that a number of RTTs in the named datasets count as missing.
func DescribeTimeouts(timeouts int, datasets string) string {
	if timeouts == 1 {
		return fmt.Sprintf("1 RTT in %s exceeds %v, so Vivaldi treats it as missing.", datasets, longestRTT)
	}
	return fmt.Sprintf("%d RTTs in %s exceed %v, so Vivaldi treats them as missing.", timeouts, datasets, longestRTT)
}
