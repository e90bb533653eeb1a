package serve

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/publish/serve/web"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds/sim"
	"github.com/swimlab/swimlab/swim"
)

func recorded(t *testing.T, spec trial.Spec, messages int) *recorder {
	t.Helper()
	s, err := sim.NewWorld(nil).Session(spec)
	require.NoError(t, err)
	r := record(s, messages, func(why error) { t.Error(why) })
	_, err = s.Run(t.Context())
	require.NoError(t, err)
	return r
}

// However few messages are kept, they are spread evenly over the trial and over the kinds.
func TestMessagesAreThinnedEvenly(t *testing.T) {
	spec := GroupOptions{Members: 40, Preset: "deployed", Loss: 0.1, Crash: 2, Slow: 4, Blocked: 2 * time.Second, Duration: time.Minute}.spec(7)
	all, some := recorded(t, spec, 1e6), recorded(t, spec, 2000)
	require.Equal(t, 1, all.oneIn)
	require.Greater(t, some.oneIn, 2)
	require.Less(t, len(some.messages), 2001)
	assert.InEpsilon(t, len(all.messages)/some.oneIn, len(some.messages), 0.05)
	share := func(r *recorder, is func(*scenario.MessageRecord) bool) float64 {
		n := 0
		for _, m := range r.messages {
			if is(m) {
				n++
			}
		}
		return float64(n) / float64(len(r.messages))
	}
	for name, is := range map[string]func(*scenario.MessageRecord) bool{
		"pings":          func(m *scenario.MessageRecord) bool { return m.Content.(content).kind == swim.Ping },
		"lost":           func(m *scenario.MessageRecord) bool { return m.Lost != scenario.Never },
		"the first half": func(m *scenario.MessageRecord) bool { return m.Written < 30*time.Second },
	} {
		assert.InDelta(t, share(all, is), share(some, is), 0.04, name)
	}
	for _, m := range some.messages {
		assert.LessOrEqual(t, m.Written, min(m.Sent, m.Arrived, m.Read, m.Lost))
	}
}

func TestCopiesOfAMulticastAreSeenOneByOne(t *testing.T) {
	spec := GroupOptions{Members: 8, Preset: "paper", Crash: 1, Duration: 2 * time.Minute}.spec(1)
	spec.System["dissemination"] = "multicast"
	told := map[uint32]bool{}
	for _, m := range recorded(t, spec, 1e6).messages {
		if m.Content == (content{swim.Gossip, swim.Faulty}) && m.Read != scenario.Never {
			assert.NotEqual(t, scenario.Nobody, m.To)
			told[m.To] = true
		}
	}
	assert.GreaterOrEqual(t, len(told), 8-2, "all but the accused and the accuser")
}

// The page reads events by their numbers.
func TestThePageKnowsEventsByTheirNumbers(t *testing.T) {
	page, err := web.Files.ReadFile("js/group.js")
	require.NoError(t, err)
	assert.Contains(t, string(page), fmt.Sprintf(
		"{ probeFailed: %d, suspected: %d, cleared: %d, faulty: %d, confirmation: %d, joined: %d, left: %d, streamAcked: %d, refuted: %d, excluded: %d, stopped: %d }",
		scenario.ProbeFailed, scenario.Suspected, scenario.Cleared, scenario.Faulty, scenario.Confirmation, scenario.Joined, scenario.Left,
		scenario.StreamAcked, scenario.Refuted, scenario.Excluded, scenario.Stopped))
}

// A group that was split finds together again before its replay ends.
func TestASplitHeals(t *testing.T) {
	r := recorded(t, GroupOptions{Members: 60, Preset: "deployed", Partition: 15, Duration: 3 * time.Minute}.spec(1), 1000)
	off := map[[2]uint16]bool{}
	most := 0
	for i, kind := range r.conclusions.kind {
		switch pair := [2]uint16{r.conclusions.by[i], r.conclusions.about[i]}; scenario.Kind(kind) {
		case scenario.Faulty:
			off[pair] = true
		case scenario.Joined:
			delete(off, pair)
		}
		most = max(most, len(off))
	}
	assert.Equal(t, 2*15*45, most)
	assert.Empty(t, off)
}
