//go:build unix

package loopback_test

import (
	"maps"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
)

type samples = map[string][]float64

// expectation makes assertions about a trial's samples.
type expectation func(t assert.TestingT, seen samples)

type failureFlag bool

func (f *failureFlag) Errorf(string, ...any) { *f = true }

func (e expectation) isMetBy(seen trial.Observations) bool {
	var failed failureFlag
	e(&failed, seen.Samples)
	return !bool(failed)
}

// expectEventually is for what must happen. The trial goes on past its duration until it has happened. The limit allows
// for several push/pulls, because gossip misses a member now and then, even on an idle machine.
func expectEventually(t *testing.T, s trial.Spec, expect expectation) {
	t.Helper()
	const overtime = 3 * time.Minute
	seen, err := world().RunUntil(t.Context(), s, overtime, expect.isMetBy)
	if err != nil && strings.Contains(err.Error(), syscall.EADDRINUSE.Error()) {
		t.Log("another program took the port of a member that was down: ", err)
		seen, err = world().RunUntil(t.Context(), s, overtime, expect.isMetBy)
	}
	require.NoError(t, err)
	t.Log(seen.Samples)
	expect(t, seen.Samples)
}

// expectAtSomePace is for what must not happen, where waiting cannot help. A machine that stalls makes members suspect
// each other. So a trial that fails is repeated at half the pace, for the same number of periods, down to an eighth.
func expectAtSomePace(t *testing.T, s trial.Spec, expect expectation) {
	t.Helper()
	var seen trial.Observations
	for range 4 {
		var err error
		seen, err = world().Run(t.Context(), s)
		require.NoError(t, err)
		t.Log("with a period of", s.System["protocol_period"], seen.Samples)
		if expect.isMetBy(seen) {
			return
		}
		s.System, s.Run = doubleTimes(t, s.System, "protocol_period", "ping_timeout"), doubleTimes(t, s.Run, "duration")
	}
	expect(t, seen.Samples)
}

func doubleTimes(t *testing.T, section map[string]any, keys ...string) map[string]any {
	section = maps.Clone(section)
	for _, key := range keys {
		d, err := time.ParseDuration(section[key].(string))
		require.NoError(t, err)
		section[key] = (2 * d).String()
	}
	return section
}
