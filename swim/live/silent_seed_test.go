package live_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// A member joins during a partition, which hides one of its two seeds. The other seed is gone when the partition heals.
func TestAMemberReconnectsToASeedThatNeverAnswered(t *testing.T) {
	for name, joins := range map[string][][]int{"one call": {{0, 1}}, "a later call without it": {{0, 1}, {1}}, "a call for each": {{0}, {1}}} {
		inWorld(t, 2, nil, func(w *world) {
			time.Sleep(10 * time.Second)
			near, newcomer := w.members[1], w.start()
			w.cut(func(i int) int { return min(i, 1) })
			for _, seeds := range joins {
				var addresses []string
				for _, i := range seeds {
					addresses = append(addresses, w.members[i].Addr().String())
				}
				_, _ = newcomer.JoinOnce(within(w.T, 100*time.Millisecond), addresses...) // The far seed alone fails.
			}
			w.believes(newcomer, "m0", "failed", time.Minute)
			time.Sleep(time.Minute)
			require.NoError(w, near.Shutdown())
			w.cut(nil)
			w.until(5*time.Minute, func() bool { return statusOf(newcomer, "m0") == "alive" }, "%s: the far seed is alive", name)
		})
	}
}
