package live_test

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/serf"
)

// load is a series of queries, of which the handler answers each after the time that it takes.
type load struct {
	count               int
	gap, takes, timeout time.Duration
}

// askUnderLoads sends one load after the other to a member. It returns how many queries of each load were answered, and
// the queries' numbers in the order in which their handlers began.
func askUnderLoads(t *testing.T, loads ...load) (answered, order []int) {
	t.Helper()
	return askWithNames(t, func(int) string { return "" }, loads...)
}

// askWithNames is askUnderLoads, with a suffix for the name of each query.
func askWithNames(t *testing.T, suffix func(number int) string, loads ...load) (answered, order []int) {
	t.Helper()
	var mu sync.Mutex
	running := 0
	handle := func(ctx context.Context, q serf.UserQuery) ([]byte, error) {
		takes, _ := time.ParseDuration(strings.Fields(q.Name)[0])
		number, _ := strconv.Atoi(string(q.Payload))
		mu.Lock()
		order, running = append(order, number), running+1
		assert.LessOrEqual(t, running, 8)
		mu.Unlock()
		select {
		case <-time.After(takes):
		case <-ctx.Done():
		}
		mu.Lock()
		defer mu.Unlock()
		running--
		return []byte("ok"), nil
	}
	inWorld(t, 1, func(c *live.Config) { c.Queries = handle }, func(w *world) {
		asked, number := make([][]<-chan serf.Answer, len(loads)), 0
		for i, l := range loads {
			for range l.count {
				number++
				q := serf.Question{Name: l.takes.String() + " " + suffix(number), Payload: []byte(strconv.Itoa(number)), NoAcks: true, Timeout: l.timeout}
				answers, err := w.members[0].Ask(w.Context(), q)
				require.NoError(w, err)
				asked[i] = append(asked[i], answers)
				time.Sleep(l.gap)
			}
		}
		answered = make([]int, len(loads))
		for i := range asked {
			for _, answers := range asked[i] {
				for range answers {
					answered[i]++
				}
			}
		}
	})
	return answered, order
}

func TestTooManyQueriesLoseOnlyTheExcess(t *testing.T) {
	const s, ms = time.Second, time.Millisecond
	overload := load{540, s / 9, s, 2400 * ms} // Eight handlers can answer 480 of these.
	for name, c := range map[string]struct {
		loads   []load
		atLeast int // answers to the last load
	}{
		"slightly too many":                {[]load{overload, overload}, 470},
		"twice as many":                    {[]load{{960, s / 16, s, 2400 * ms}}, 470},
		"slow handlers":                    {[]load{{120, s, 10 * s, 15 * s}}, 90},
		"handlers that slow down":          {[]load{{300, s / 20, s / 2, 2400 * ms}, overload}, 430},
		"a steady load within capacity":    {[]load{{420, s / 7, s, 2400 * ms}}, 420},
		"a burst that just fits":           {[]load{{16, ms, s, 2100 * ms}}, 16},
		"a passing overload":               {[]load{{80, s / 10, s, 3200 * ms}}, 80},
		"quick queries behind slow ones":   {[]load{{8, ms, 10 * s, 30 * s}, {20, ms, ms, 11 * s}}, 20},
		"quick queries behind too many":    {[]load{{24, 20 * ms, s, 2400 * ms}, {20, 50 * ms, ms, 2400 * ms}}, 20},
		"a burst after the overload ended": {[]load{overload, {1, 5 * s, ms, s}, {16, ms, s, 2100 * ms}}, 16},
		"a burst beside a handler that hangs": {
			[]load{{8, ms, s, 2 * s}, {1, ms, time.Hour, 2500 * ms}, {21, ms, s, 4100 * ms}}, 21,
		},
	} {
		answered, order := askUnderLoads(t, c.loads...)
		assert.GreaterOrEqual(t, answered[len(answered)-1], c.atLeast, name)
		if len(c.loads) == 1 {
			assert.True(t, slices.IsSorted(order), "%s: %v", name, order)
		}
	}
}

func TestTooManyQueriesLoseOnlyTheExcessWhateverTheirNames(t *testing.T) {
	for _, names := range []int{30, 1000} {
		answered, _ := askWithNames(t, func(n int) string { return strconv.Itoa(n % names) }, load{540, time.Second / 9, time.Second, 2400 * time.Millisecond})
		assert.GreaterOrEqual(t, answered[0], 437, "81%%, with %d names", names)
	}
}
