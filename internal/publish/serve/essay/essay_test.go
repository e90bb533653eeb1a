package essay

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func runGroup(t *testing.T, figure, actions string) *GroupRun {
	t.Helper()
	run, err := groupFigures[figure].run(actions)
	require.NoError(t, err)
	return run
}

func runTasks(t *testing.T, figure, actions string) []Task {
	t.Helper()
	run, err := Run(figure, actions)
	require.NoError(t, err)
	if group, is := run.(*GroupRun); is {
		return group.Tasks
	}
	return run.(*SpringRun).Tasks
}

func TestEachTaskIsSolvedByItsExampleAndNotByWaiting(t *testing.T) {
	for _, figure := range Figures() {
		for i, task := range runTasks(t, figure, "") {
			assert.Zero(t, task.SolvedAt, figure)
			assert.Positive(t, runTasks(t, figure, task.Example)[i].SolvedAt, figure)
		}
	}
}

func TestNearMissesSolveNothing(t *testing.T) {
	for figure, actions := range map[string]string{
		"heartbeats": "2:cut:0:3", "ping": "2:cut:0:3", "helpers": "2:crash:3", "gossip": "2:cut:0:3", "suspicion": "2:crash:3",
		"slow": "2:overload:1", "lifeguard": "2:overload:1", "spring": "2:move:1:200:0", "springs": "2:lengthen:0:1",
		"timeout": "2:overload:2,20:crash:2,21:revive:2", "health": "2:cut:0:3", "partition": "2:split,20:repair",
	} {
		for _, task := range runTasks(t, figure, actions) {
			assert.Zero(t, task.SolvedAt, "%s: %s", figure, task.Outcome)
		}
	}
}

func TestShortcutsSolveNothing(t *testing.T) {
	const onlyMember2 = "1:crash:0,1:crash:1,1:crash:3,1:crash:4"
	assert.Empty(t, runTasks(t, "suspicion", "2:crash:3,25:revive:3")[0].Outcome, "a restart is no refutation")
	assert.Empty(t, runTasks(t, "lifeguard", onlyMember2+",2:overload:2")[0].Outcome, "nobody survives")
	_, expulsion := findExpulsion(runGroup(t, "suspicion", onlyMember2+",2:stall:2"))
	assert.Empty(t, expulsion, "nobody has a list")
	interrupted := runTasks(t, "lifeguard", "2:overload:2,30:crash:2,31:revive:2,60:overload:2")[0]
	assert.Greater(t, interrupted.SolvedAt, 119.9, "only the second overload lasts a minute")
}

func TestADetourCountsWhateverIsLengthenedAfterIt(t *testing.T) {
	assert.Contains(t, runTasks(t, "springs", "20:lengthen:1:4,21:lengthen:2:3")[0].Outcome, "From B to E")
	assert.Contains(t, runTasks(t, "springs", "20:lengthen:0:2")[0].Outcome, "240 ms, but only 156 ms", "2 × 120 and 79 + 77")
}

func TestARevivedMemberFindsItsWayBack(t *testing.T) {
	for _, actions := range []string{
		"1:cut:0:3,2:crash:3,80:revive:3",
		"1:crash:0,1:crash:1,1:crash:2,1:crash:3,1:crash:4,10:revive:1,20:revive:3",
	} {
		run := runGroup(t, "suspicion", actions)
		assert.True(t, run.isUnanimous(3, alive, run.End), actions)
	}
}

// describeUntil lists the messages, states and beliefs of a run before an instant.
func describeUntil(r *GroupRun, until float64) (lines []string) {
	add := func(at float64, what ...any) {
		if at < until {
			lines = append(lines, fmt.Sprintln(at, what))
		}
	}
	for i, m := range r.Messages {
		add(m.Sent, i, m.Kind, m.From, m.To, m.Updates)
		add(m.Ended, i, m.Lost)
	}
	for id, history := range r.Members {
		for _, c := range history {
			add(c.At, id, c.Value)
		}
		for _, c := range slices.Concat(r.Lists[id]...) {
			add(c.At, id, c.Value)
		}
	}
	return lines
}

func TestAnActionChangesAGroupsFutureAndNotItsPast(t *testing.T) {
	const earlier = "1:crash:3,8.5:cut:0:2"
	for figure := range groupFigures {
		before := runGroup(t, figure, earlier)
		travelling := slices.IndexFunc(before.Messages, func(m message) bool { return m.Sent > 9 && m.Lost == "" })
		now := math.Round(10*before.Messages[travelling].Sent+2) / 10
		arguments := map[string]any{"crash": 2, "stall": 2, "overload": 2, "revive": 3, "cut": "1:2", "mend": "0:2", "drop": travelling}
		for _, verb := range before.Verbs {
			action := verb
			if argument, has := arguments[verb]; has {
				action = fmt.Sprint(verb, ":", argument)
			}
			after := runGroup(t, figure, fmt.Sprintf("%s,%g:%s", earlier, now, action))
			assert.Equal(t, describeUntil(before, now), describeUntil(after, now), "%s %s", figure, verb)
			assert.False(t, slices.Equal(describeUntil(before, before.End), describeUntil(after, before.End)), "%s %s", figure, verb)
		}
	}
}

func TestAnActionChangesAMapsFutureAndNotItsPast(t *testing.T) {
	for name, figure := range springFigures {
		earlier := "1:move:0:5:5"
		for i, action := range []string{"move:1:0:90", "lengthen:0:1", "restore:0:1"} {
			now := float64(3 + 3*i)
			before, err := figure.run(earlier)
			require.NoError(t, err)
			earlier += fmt.Sprintf(",%g:%s", now, action)
			after, err := figure.run(earlier)
			require.NoError(t, err)
			past, last := slices.IndexFunc(before.Frames, func(f frame) bool { return f.At > now }), len(before.Frames)-1
			assert.Equal(t, before.Frames[:past], after.Frames[:past], "%s %s", name, action)
			assert.NotEqual(t, before.Frames[last].Places, after.Frames[last+1].Places, "%s %s", name, action)
		}
	}
}

func TestLifeguardMakesTheDifferenceWheneverTheReaderClicks(t *testing.T) {
	for second := range 40 {
		for figure, accuses := range map[string]bool{"slow": true, "lifeguard": false} {
			run := runGroup(t, figure, fmt.Sprintf("%d:overload:2", second))
			accused, _ := findSlowAccuser(run)
			spared, _ := findHarmlessOverload(run)
			assert.Equal(t, []bool{accuses, !accuses}, []bool{accused.At > 0, spared.At > 0}, "%s at %d s", figure, second)
		}
	}
}

func TestTheFiguresDoWhatTheTextSays(t *testing.T) {
	for figure, want := range map[string]int{"heartbeats": 20, "heartbeats-10": 90, "ping": 10, "ping-10": 20} {
		messages := runGroup(t, figure, "").Messages
		assert.Len(t, slices.DeleteFunc(messages, func(m message) bool { return m.Sent < 8 || m.Sent >= 16 }), want, figure)
	}
	for figure, timeout := range map[string]float64{"suspicion": 32, "lifeguard": 192, "timeout": 192, "health": 192} {
		run := runGroup(t, figure, "2:crash:3,80:revive:3")
		first := run.eventsOf(suspect, 0, run.End)[0]
		assert.InDelta(t, timeout, run.Lists[first.By][3].valueAt(first.At).Deadline-first.At, 1e-6, figure)
		assert.True(t, run.isUnanimous(3, dead, 79), figure)
		assert.True(t, run.isUnanimous(3, alive, run.End), "%s: a revived member returns", figure)
	}
	for name, figure := range springFigures {
		run, err := figure.run("")
		require.NoError(t, err)
		assert.Less(t, run.Frames[len(run.Frames)-1].Error, 0.01, "%s settles", name)
	}
}

func TestAWrongActionIsRefusedWithWhatWouldBeRight(t *testing.T) {
	for _, c := range [][3]string{
		{"raft", "", "one of gossip"},
		{"ping", "NaN:crash:1", "a time from 0 to 1800"},
		{"ping", "1:revive:1", "one of crash, cut, mend, drop"},
		{"ping", "1:cut:1", "SECONDS:cut:MEMBER:MEMBER"},
		{"ping", "1:cut:1:1", "each at most once"},
		{"ping", "1:crash:5", "members from 0 to 4"},
		{"ping", "1:crash:x", "a whole number"},
		{"ping", "2:crash:1,1:crash:2", "in the order of their times"},
		{"ping", "1:crash:1,2:crash:1", "a member that is running"},
		{"ping", "50:drop:0", "on its way"},
		{"ping", "1:drop:-1", "on its way"},
		{"ping", strings.Repeat("1:cut:0:1,", maxActions) + "1:cut:0:1", "at most 200"},
		{"slow", "1:revive:1", "a crashed member"},
		{"slow", "1:stall:1,2:overload:1", "1 is stalled"},
		{"partition", "1:split:0", "expected SECONDS:split"},
		{"spring", "1:move:0:0:99999", "X and Y from"},
	} {
		_, err := Run(c[0], c[1])
		assert.ErrorContains(t, err, c[2])
	}
}

// A reader who clicks wildly combines faults in ways that no task does.
func TestRandomActionsKeepThePast(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	for _, figure := range []string{"gossip", "slow", "lifeguard", "timeout", "health", "partition"} {
		actions, before := "0:cut:0:1", runGroup(t, figure, "0:cut:0:1")
		for now := 3; now < 120; now += 3 {
			verb := before.Verbs[random.IntN(len(before.Verbs))]
			longer := fmt.Sprintf("%s,%d:%s", actions, now, verb)
			for range verbArguments[verb] {
				longer += fmt.Sprint(":", random.IntN(5))
			}
			if after, err := groupFigures[figure].run(longer); err == nil {
				require.Equal(t, describeUntil(before, float64(now)), describeUntil(after, float64(now)), longer)
				actions, before = longer, after
			}
		}
		assert.Greater(t, strings.Count(actions, ","), 10, "enough of the actions were possible")
	}
}

func TestLifeguardTaskPausesAfterRecovery(t *testing.T) {
	for second := range 16 {
		run := runGroup(t, "lifeguard", fmt.Sprintf("%d.034:overload:2", second))
		require.Positive(t, run.Tasks[0].SolvedAt)
		for id := range run.Members {
			assert.True(t, run.isUnanimous(id, alive, run.Tasks[0].SolvedAt), "member %d after an overload at %d s", id, second)
		}
	}
}
