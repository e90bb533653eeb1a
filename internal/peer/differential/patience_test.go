package differential

import (
	"bufio"
	"context"
	"io"
	"math"
	"net"
	"net/netip"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/swim/live"
)

// dialPaused returns a connection that stands at once, and that the other member reads when its pause ends.
func (h host) dialPaused(to netip.AddrPort, wait time.Duration) net.Conn {
	near, queued := net.Pipe()
	go func() {
		defer queued.Close()
		written := bufio.NewReader(queued)
		_, _ = written.Peek(1)
		time.Sleep(wait)
		far, err := h.Transport.Dial(context.Background(), to)
		if err != nil {
			return
		}
		go func() {
			_, _ = io.Copy(far, written)
			_ = far.Close()
		}()
		_, _ = io.Copy(queued, far)
	}()
	return near
}

func (r *run) countMarks(events *live.Subscription) {
	for e := range events.C {
		if e.Kind == live.Marked {
			r.change(func() { r.marks++ })
		}
	}
}

// In each history two agents pause, briefly or for longer than a suspicion. Agents must not declare more running agents
// beside a guest with patience than beside one of their own. The paired differences get 3 standard deviations.
func TestPatienceCausesNoMoreFalseVerdicts(t *testing.T) {
	n := max(*histories/10, 16)
	var more, squares float64
	marks, verdicts := 0, map[guest]int{}
	for i := range n {
		h := history{plain: i%2 == 1, long: make([]bool, 3+i%4), steps: []step{
			{agent: 1, does: pauses, then: time.Duration(3+2*(i%16)) * second}, {agent: 1, does: tags, then: 20 * second},
			{agent: 2, does: pauses, then: 3 * second}, {agent: 2, does: tags, then: 20 * second},
		}}
		with, without := play(t, h, patient), play(t, h, theirs)
		d := float64(with.harms[falseVerdicts] - without.harms[falseVerdicts])
		more, squares, marks = more+d, squares+d*d, marks+with.marks
		verdicts[patient] += with.harms[falseVerdicts]
		verdicts[theirs] += without.harms[falseVerdicts]
	}
	t.Logf("verdicts on running agents in %d histories: %v; the guest marked %d stalls", n, verdicts, marks)
	assert.Positive(t, marks, "patience must have been at work")
	assert.LessOrEqual(t, more, 3*math.Sqrt(squares))
}

func TestGentleHistoriesDoNoHarmBesidePatience(t *testing.T) {
	requireHarmless(t, knownCases["pauses in a WAN"], patient)
	for i := range *gentle / 5 {
		requireHarmless(t, historyOf(2*i+1), patient)
	}
}
