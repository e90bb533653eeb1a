package essay

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A figure pauses when its first task is solved, and most readers begin the second from there.
func TestSecondTaskCanFollowTheFirstWithoutStartingOver(t *testing.T) {
	for _, figure := range []string{"timeout", "health", "partition"} {
		for i := range 20 {
			first, second := fmt.Sprint("crash:", i%5), fmt.Sprint("overload:", (i+1+i/5)%5)
			if figure == "partition" {
				first, second = "split", "repair"
			}
			actions := fmt.Sprintf("%.1f:%s", 1.7*float64(i), first)
			paused := runTasks(t, figure, actions)[0].SolvedAt
			require.Positive(t, paused, "%s=%s", figure, actions)
			actions += fmt.Sprintf(",%.3f:%s", paused+0.001, second)
			assert.Greater(t, runTasks(t, figure, actions)[1].SolvedAt, paused, "%s=%s", figure, actions)
		}
	}
}

func TestConfirmationsShrinkTheTimeoutAsTheTextSays(t *testing.T) {
	run := runGroup(t, "timeout", "2:crash:3")
	var timeouts []string
	for _, c := range run.Lists[run.eventsOf(suspect, 0, run.End)[0].By][3] {
		if c.Value.State == suspect {
			timeouts = append(timeouts, fmt.Sprintf("%.0f", c.Value.Deadline-c.Value.Began))
		}
	}
	assert.Equal(t, []string{"192", "91", "32"}, timeouts)
}

func TestHealthScoreLengthensOnlyThePeriod(t *testing.T) {
	run := runGroup(t, "health", "0:overload:2")
	var pings, waits []float64
	for _, m := range run.Messages {
		if m.From != 2 || m.Sent > overloadTime.Seconds() {
			continue
		}
		if m.Kind == "ping" && !m.Helped {
			pings = append(pings, m.Sent)
		} else if m.Kind == "ping-req" {
			waits = append(waits, m.Sent-pings[len(pings)-1])
		}
	}
	require.Len(t, pings, 3)
	assert.InDeltaSlice(t, []float64{8, 24}, []float64{pings[1] - pings[0], pings[2] - pings[1]}, 1e-6, "two missing nacks add two periods")
	assert.InDeltaSlice(t, slices.Repeat([]float64{pingTimeout.Seconds()}, 6), waits, 1e-6)
}

func TestOnlyReconnectionHealsAPartition(t *testing.T) {
	healed := runGroup(t, "partition", "2:split,100:repair")
	assert.True(t, healed.isSplit(100))
	assert.Positive(t, healed.findRecovery(100))

	without := groupFigures["partition"]
	without.system = without.system.with(system{"reconnect_interval": "0s"})
	split, err := without.run("2:split,100:repair")
	require.NoError(t, err)
	assert.True(t, split.isSplit(split.End))
	assert.Zero(t, split.Tasks[1].SolvedAt)
}

// At these times, the push/pull that heals the cluster is already in flight when the figure pauses.
func TestPushPullInFlightSolvesTheRepairTask(t *testing.T) {
	for _, at := range []int{55, 60} {
		split := fmt.Sprintf("%d:split", at)
		paused := runTasks(t, "partition", split)[0].SolvedAt
		assert.Greater(t, runTasks(t, "partition", fmt.Sprintf("%s,%.3f:repair", split, paused+0.001))[1].SolvedAt, paused, split)
		assert.Zero(t, runTasks(t, "partition", split)[1].SolvedAt, "without a repair, the push/pull is lost")
	}
}
