package coordinates

import (
	"cmp"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
)

// fillGaps handles the pairs for which the dataset has no RTT, as network.unmeasured directs. Without that key, they
// stay missing. Metrics leave them out either way, so the trial reports their fraction if it's at least [trial.NotableGaps].
func (h *hosts) fillGaps(n *network, rtts trial.RTTs) error {
	gaps := &trial.Gaps{RTTs: rtts, Choice: n.Unmeasured}
	all := gaps.Hosts()
	share := gaps.Share(all)
	if share >= trial.NotableGaps {
		h.unjudged = share
	}
	if n.Unmeasured == "" || share == 0 {
		return nil
	}
	if err := gaps.Check(n.Dataset, all); err != nil {
		return err
	}
	h.estimated, h.withoutEstimates = share, new(*h)
	h.rtt = slices.Clone(h.rtt)
	for i := range h.n {
		for j := range h.n {
			if _, measured := gaps.Recorded(i, j); !measured && i != j {
				h.rtt[i*h.n+j] = gaps.Estimate(i, j)
			}
		}
	}
	return nil
}

// measured returns the network that metrics are evaluated against. Nodes sample estimated RTTs too, but those come from
// a model, so they say nothing about how well coordinates predict real ones.
func (h *hosts) measured() *hosts { return cmp.Or(h.withoutEstimates, h) }

// anySlice merges a dataset's frames into one matrix, taking each pair's RTT from the first frame that measured it.
type anySlice []trial.RTTs

func (s anySlice) Len() int { return s[0].Len() }

func (s anySlice) RTT(i, j int) (time.Duration, bool) {
	for _, slice := range s {
		if rtt, ok := slice.RTT(i, j); ok {
			return rtt, true
		}
	}
	return 0, false
}
