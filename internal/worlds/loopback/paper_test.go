//go:build unix

package loopback_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
)

type section = map[string]any

func paperSpec(faults ...any) trial.Spec {
	return trial.Spec{
		World: "loopback", Seed: 1, Faults: faults, Run: section{"duration": "3s"}, Measure: []string{"group_size_end"},
		System: section{"protocol": "swim", "preset": "paper", "members": 5, "protocol_period": "300ms", "ping_timeout": "100ms"},
	}
}

func TestPaperMemberSendsAPingAndAnAckPerPeriod(t *testing.T) {
	if testing.Short() {
		t.Skip("real time")
	}
	s := paperSpec()
	s.Measure = []string{"sent_mean", "received_mean"}
	expectAtSomePace(t, s, func(t assert.TestingT, seen samples) {
		assert.InDeltaSlice(t, []float64{2}, seen["sent_mean"], 0.2)
		assert.InDeltaSlice(t, []float64{2}, seen["received_mean"], 0.2)
	})
}

func TestPaperMembersLearnOfJoinsAndCrashes(t *testing.T) {
	if testing.Short() {
		t.Skip("real time")
	}
	for _, dissemination := range []string{"infection", "multicast"} {
		s := paperSpec(
			section{"at": "100ms", "join": section{"members": 3, "every": "200ms"}},
			section{"at": "2500ms", "crash": section{"ids": []any{2}}},
		)
		s.System["members"], s.System["dissemination"], s.Run["duration"] = 1, dissemination, "7s"
		expectAtSomePace(t, s, func(t assert.TestingT, seen samples) {
			assert.Equal(t, []float64{3}, seen["group_size_end"], dissemination)
		})
	}
}

func TestPaperMembersFeelPacketLoss(t *testing.T) {
	if testing.Short() {
		t.Skip("real time")
	}
	s := paperSpec()
	s.System["suspicion"], s.Network = false, section{"loss": "99%"}
	expectEventually(t, s, func(t assert.TestingT, seen samples) { assert.Equal(t, []float64{1}, seen["group_size_end"]) })
}

func TestWhatPaperMembersCannotDoIsRejectedByKey(t *testing.T) {
	for key, change := range map[string]func(*trial.Spec){
		"system.lifeguard.buddy":    func(s *trial.Spec) { s.System["lifeguard"] = section{"buddy": true} },
		"system.push_pull_interval": func(s *trial.Spec) { s.System["push_pull_interval"] = "30s" },
		"system.coordinates":        func(s *trial.Spec) { s.System["coordinates"] = section{"preset": "serf"} },
		"system.wire.codec":         func(s *trial.Spec) { s.System["wire"] = section{"codec": "memberlist"} },
		"measure.0":                 func(s *trial.Spec) { s.Measure = []string{"bytes_sent"} },
		"faults.0.restart": func(s *trial.Spec) {
			s.Faults = []any{section{"at": "1s", "restart": section{"members": 1, "down": "1s"}}}
		},
	} {
		s := paperSpec()
		change(&s)
		var blamed *trial.KeyError
		require.ErrorAs(t, world().Check(s), &blamed, key)
		assert.Equal(t, key, blamed.Key)
	}
	assert.NoError(t, world().Check(paperSpec()))
}

func TestOnlyCalmPaperClustersRunSideBySide(t *testing.T) {
	slowly := func(s trial.Spec) trial.Spec {
		s.System["protocol_period"] = "2s"
		return s
	}
	assert.True(t, world().IsMostlyIdle(slowly(paperSpec())))
	assert.False(t, world().IsMostlyIdle(paperSpec()), "fast timers")
	assert.False(t, world().IsMostlyIdle(slowly(paperSpec(section{"at": "1s", "pause": section{"members": 1, "for": "1s"}}))))
	assert.False(t, world().IsMostlyIdle(slowly(spec())), "package live")
	assert.EqualValues(t, 7*8<<20, world().Memory(paperSpec(section{"at": "1s", "join": section{"members": 2}})))
}

// Each join sends every member its paths, which soon fills the pipe of a stopped process.
func TestPausedMemberDelaysNeitherJoinsNorCurves(t *testing.T) {
	if testing.Short() {
		t.Skip("real time")
	}
	s := paperSpec(
		section{"at": "100ms", "pause": section{"ids": []any{1}, "for": "1h"}},
		section{"at": "200ms", "join": section{"members": 50, "every": "20ms"}},
	)
	s.Network, s.Measure = section{"dataset": "line", "unmeasured": "shortest_path"}, []string{"processes", "processes_end"}
	s.System["stop_when_excluded"] = false
	seen, err := world().RunUntil(t.Context(), s, 3*time.Minute, func(o trial.Observations) bool {
		return o.Samples["processes_end"][0] == 55
	})
	require.NoError(t, err)
	assert.Equal(t, []float64{55}, seen.Samples["processes_end"])
	require.GreaterOrEqual(t, len(seen.Series["processes"].X), 3)
	assert.Equal(t, []float64{0, 1, 2}, seen.Series["processes"].X[:3])
}
