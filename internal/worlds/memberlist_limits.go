package worlds

import (
	"fmt"
	"maps"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// This file says which keys the programs in internal/peer support, so that repro can tell without building them.

// maxMetaBytes is memberlist.MetaMaxSize.
const maxMetaBytes = 512

var whole = scenario.Only(func(x float64) bool { return x == float64(int(x)) }, "a whole number, as in memberlist's configuration")

// Limits are those of the library's configuration. What it does not leave open is as in the preset.
func (l Library) Limits() scenario.Limits {
	return scenario.Limits{World: l.World, Members: 4096, Measures: MemberlistMeasures(), Keys: map[string]scenario.Limit{
		"system.preset":                   scenario.Only(l.IsModeledBy, l.Preset+", the preset that models memberlist "+l.Version),
		"system.protocol":                 scenario.Any,
		"system.members":                  scenario.Any,
		"system.protocol_period":          scenario.Any,
		"system.phases":                   scenario.Any,
		"system.ping_timeout":             scenario.Any,
		"system.ping_req_members":         scenario.Any,
		"system.suspicion_mult":           whole,
		"system.retransmit_mult":          whole,
		"system.gossip_interval":          scenario.Any,
		"system.gossip_nodes":             scenario.Any,
		"system.gossip_to_the_dead":       scenario.Any,
		"system.reconnect_interval":       scenario.Any,
		"system.reclaim_after":            scenario.Only(func(d time.Duration) bool { return d == 0 || l != Memberlist2017 }, "0s, because this version of memberlist has no DeadNodeReclaimTime"),
		"system.reconnect_all":            scenario.Any,
		"system.push_pull_interval":       scenario.Any,
		"system.stream_fallback":          scenario.Any,
		"system.stream_timeout":           scenario.Any,
		"system.wire.codec":               scenario.Any,
		"system.wire.name_bytes":          scenario.Only(func(n int) bool { return n == 0 || n >= 5 }, "5 or more, so that each member gets a unique name"),
		"system.wire.meta_bytes":          scenario.Only(func(n int) bool { return n <= maxMetaBytes }, fmt.Sprintf("at most %d", maxMetaBytes)),
		"system.wire.payload_bytes":       scenario.Any,
		"system.wire.packet_bytes":        scenario.Any,
		"system.lifeguard.lha_probe":      scenario.Always(true, "memberlist can't turn it off, but s: 0 keeps the local health score at 0"),
		"system.lifeguard.lha_suspicion":  scenario.Always(true, "memberlist can't turn it off, but beta: 1 keeps the suspicion timeout fixed"),
		"system.lifeguard.buddy":          scenario.Always(true, "memberlist always notifies a suspect when it pings it"),
		"system.lifeguard.s":              scenario.Any,
		"system.lifeguard.beta":           whole,
		"network":                         scenario.Any,
		"network.hosts":                   scenario.Unread,
		"network.bandwidth":               scenario.Unread,
		"network.bandwidth_between_sites": scenario.Unread,
		"run.measures":                    scenario.Unread,
		"network.dataset":                 scenario.Unread,
		"faults.crash":                    scenario.Any,
		"faults.restart":                  scenario.Any,
		"faults.restart.same_incarnation": scenario.Unread,
		"faults.churn":                    scenario.Any,
		"faults.leave":                    scenario.Any,
		"faults.join":                     scenario.Any,
		"faults.pause":                    scenario.Any,
		"faults.pause.suspend":            scenario.Unread,
		"faults.slow":                     scenario.Any,
		"faults.slow.backlog":             scenario.Unread,
		"faults.slow.per_core":            scenario.Unread,
		"faults.slow.per_update":          scenario.Unread,
		"faults.slow.send_first":          scenario.Unread,
		"faults.slow.streams_apart":       scenario.Unread,
		"faults.slow.dial_wait":           scenario.Unread,
		"faults.slow.per_send":            scenario.Unread,
		"faults.slow.per_message":         scenario.Unread, // system.peer.read_time holds for all members
		"faults.rule":                     scenario.Any,
		"faults.partition":                scenario.Any,
		"faults.one_way":                  scenario.Any,
		"faults.loss":                     scenario.Any,
		"run.check":                       scenario.Unread,
		"run":                             scenario.Any,
	}}
}

// ProcessLimits are those of the library's processes, whose network is the machine's.
func (l Library) ProcessLimits() scenario.Limits {
	keys := l.Limits().Keys
	maps.DeleteFunc(keys, func(key string, _ scenario.Limit) bool {
		if strings.HasPrefix(key, "system.") {
			return key == "system.phases"
		}
		return !strings.HasPrefix(key, "faults.slow") && key != "run"
	})
	return scenario.Limits{World: l.ProcessWorld(), Members: 256, Measures: ProcessMeasures(), Keys: keys}
}

// MixedLimits leave the settings that memberlist has, and the faults that the operating system makes.
func MixedLimits() scenario.Limits {
	keys := Memberlist.Limits().Keys
	maps.DeleteFunc(keys, func(key string, _ scenario.Limit) bool {
		return !strings.HasPrefix(key, "system.") || strings.HasPrefix(key, "system.reconnect") || key == "system.wire.payload_bytes"
	})
	for _, key := range []string{"system.preset", "system.mixed", "system.witnesses", "system.layers", "faults.crash", "faults.restart", "faults.pause", "faults.cpu_exhaustion", "run"} {
		keys[key] = scenario.Any
	}
	for _, key := range []string{"faults.restart.same_incarnation", "faults.restart.leave", "system.reclaim_after"} {
		keys[key] = scenario.Unread
	}
	return scenario.Limits{World: MixedWorld, Measures: MixedMeasures(), Keys: keys}
}

// checkWithin returns a check of a trial against limits. It skips system.peer, which only the programs can read.
func checkWithin(limits func() scenario.Limits) func(trial.Spec) error {
	return func(spec trial.Spec) error {
		spec.System = maps.Clone(spec.System)
		delete(spec.System, "peer")
		s, err := scenario.Decode(spec)
		if err != nil {
			return err
		}
		return new(limits()).Check(s)
	}
}
