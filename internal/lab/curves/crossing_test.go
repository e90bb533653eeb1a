package curves

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestRecoveryIsTheLastReturnBeforeTheNextFault(t *testing.T) {
	const pause = "{at: 10s, pause: {ids: [1], for: 15s}}"
	for name, c := range map[string]struct {
		faults   string
		from, to float64
	}{
		"one fault":                 {pause, 24, 28},
		"a second fault":            {pause + ", {at: 70s, pause: {ids: [2], for: 15s}}", 24, 28},
		"a second at a random time": {pause + ", {at: {normal: [70s, 1s]}, pause: {ids: [2], for: 15s}}", 24, 28},
		"a second that overlaps":    {pause + ", {at: 12s, pause: {ids: [2], for: 25s}}", 36, 40},
		"a harmless first":          {"{at: 10s, pause: {ids: [1], for: 10ms}}, {at: 70s, pause: {ids: [2], for: 15s}}", 10, 10},
		"a slightly later start":    {"{at: 10500ms, pause: {ids: [1], for: 15s}}", 24, 28},
		"a rolling restart":         {"{at: 10s, restart: {members: 3, down: 15s, every: 30s, same_name: true}}", 24, 28},
		"a crash and its restart":   {"{at: 10s, crash: {ids: [1]}}, {at: 40s, restart: {ids: [1]}}", 40, 42},
		"a crash and a replacement": {"{at: 10s, crash: {ids: [1]}}, {at: 40s, join: {members: 1}}", 40, 42},
	} {
		t.Run(name, func(t *testing.T) {
			curve, _ := simulate(t, 1, lan, c.faults, "duration: 130s", "group_size")
			found, ok := curve.FindRecovery(15.5, 10)
			require.True(t, ok)
			assert.GreaterOrEqual(t, found.X, c.from)
			assert.LessOrEqual(t, found.X, c.to)
		})
	}
}

func TestACountRecoversFromAFaultsEndToWhereItWasBeforeTheFault(t *testing.T) {
	const pause = "{at: 10s, pause: {ids: [1], for: 15s}}"
	for _, faults := range []string{pause, pause + ", {at: 70s, pause: {ids: [2], for: 15s}}"} {
		curve, _ := simulate(t, 1, lan, faults, "duration: 130s", "group_size")
		fromStart, _ := curve.FindRecovery(15.5, 10)
		fromEnd, ok := curve.FindRecovery(15.5, 25)
		require.True(t, ok)
		assert.InDelta(t, max(fromStart.X, 25), fromEnd.X, 0, faults)
	}
}

func TestTrafficRecoversAfterItsLastBurst(t *testing.T) {
	c, values := simulate(t, 1, lan, "{at: 20s, crash: {members: 1}}", "duration: 60s", "messages_over_time", "first_verdict_s")
	found, ok := c.FindRecovery(3.5, 20)
	require.True(t, ok)
	assert.Greater(t, found.X-20, values["first_verdict_s"][0])
}

func TestAFaultsLateEndIsANewDisturbance(t *testing.T) {
	c, _ := simulate(t, 1, lan, "{at: 20s, restart: {members: 1, down: 60s, leave: true}}", "duration: 120s", "messages_over_time")
	found, ok := c.FindRecovery(3.5, 20)
	require.True(t, ok)
	assert.InDelta(t, 23, found.X, 2.5)
}

func TestACurveThatIsAwayAgainAtItsEndHasNotRecovered(t *testing.T) {
	c := Curve{Reader: &Reader{}}
	c.X, c.Y = []float64{1, 2, 3, 4}, []float64{0, 2, 0, 2}
	_, ok := c.FindRecovery(1, 1.5)
	assert.False(t, ok)
	first, _ := c.FindFirst(1)
	assert.Equal(t, Crossing{X: 1.5, Earliest: 1, Latest: 2}, first)
}

func TestATrialThatEndsDuringItsFaultHasNoTimeToRecover(t *testing.T) {
	const pause = "{at: 20s, pause: {ids: [1], for: 30s}}"
	for name, c := range map[string]struct {
		faults, run string
		isKnown     bool
	}{
		"before the dip":                  {pause, "duration: 23s", false},
		"before a restart":                {"{at: 20s, restart: {members: 1, down: 30s}}", "duration: 23s", false},
		"stopped before the dip":          {"{at: 20s, crash: {ids: [1]}}", "duration: 60s, stop_when: detected", false},
		"before a crash is detected":      {"{at: 20s, crash: {ids: [1]}}", "duration: 23s", false},
		"a crash that a join made up for": {"{at: 5s, join: {members: 1}}, {at: 20s, crash: {ids: [1]}}", "duration: 23s", true},
		"a crash that a restart undoes":   {"{at: 20s, crash: {ids: [1]}}, {at: 21s, restart: {ids: [1], same_name: true}}", "duration: 40s", true},
		"before a separate crash":         {"{at: 20s, pause: {ids: [1], for: 10ms}}, {at: 58s, crash: {members: 4}}", "duration: 60s", true},
		"a harmless fault that ended":     {"{at: 20s, pause: {ids: [1], for: 10ms}}", "duration: 23s", true},
		"one that ends with the trial":    {"{at: 20s, slow: {ids: [1], blocked: 1ms, normal: 1s, for: 40s}}", "duration: 60s", true},
		"one that never ends":             {"{at: 20s, loss: {members: 1, rate: 1%}}", "duration: 60s", true},
		"an earlier one that goes on":     {"{at: 1s, slow: {ids: [2], blocked: 1ms, normal: 1s, for: 1h}}, {at: 20s, pause: {ids: [1], for: 10ms}}", "duration: 60s", true},
		"a separate one that continues":   {"{at: 20s, pause: {ids: [1], for: 10ms}}, {at: 58s, pause: {ids: [2], for: 30s}}", "duration: 60s", true},
	} {
		t.Run(name, func(t *testing.T) {
			curve, _ := simulate(t, 1, lan, c.faults, c.run, "group_size")
			found, ok := curve.FindRecovery(15.5, 20)
			assert.Equal(t, c.isKnown, ok)
			assert.InDelta(t, 20, found.Earliest, 0)
		})
	}
}

func TestOnlyCrashesThatMustPassTheLevelAreAwaited(t *testing.T) {
	for _, c := range []struct {
		metric, first, second string
		level                 float64
		isKnown               bool
	}{
		{"group_size", "members: 2", "members: 2", 12.5, false},
		{"group_size", "members: 2", "members: 2", 12, true},
		{"group_size", "fraction: 25%", "fraction: 25%", 12.5, false},
		{"group_size", "fraction: 25%", "fraction: 25%", 8.5, true},
		{"group_size_first", "ids: [1]", "ids: [1, 2]", 14.5, false},
		{"group_size_first", "ids: [1]", "ids: [1, 2]", 13.5, true},
	} {
		faults := "{at: 20s, crash: {" + c.first + "}}, {at: 20s, crash: {" + c.second + "}}"
		curve, _ := simulate(t, 1, lan, faults, "duration: 23s", c.metric)
		_, ok := curve.FindRecovery(c.level, 20)
		assert.Equal(t, c.isKnown, ok, "%+v", c)
	}
}

func TestADepartureAfterALongCalmMayBeNoise(t *testing.T) {
	for blip, lasting := range map[int]float64{10: 0, 50: 3.5} {
		c := Curve{Reader: &Reader{}}
		for x := range 60 {
			c.X, c.Y = append(c.X, float64(x)), append(c.Y, 0)
		}
		c.Y[2], c.Y[3], c.Y[blip] = 2, 2, 2
		found, ok := c.FindRecovery(1, 1.5)
		require.True(t, ok)
		assert.InDelta(t, float64(blip)+0.5, found.X, 0)
		assert.InDelta(t, lasting, found.Lasting, 0)
	}
}
