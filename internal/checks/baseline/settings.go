package main

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
)

// setting has the keys under `system` that differ from the lan preset.
type setting map[string]string

// knob is a key that the search can change. It moves between neighboring values.
type knob struct{ key, preset, values string }

var searchedKnobs = []knob{
	{"suspicion_mult", "4", "1 1.5 2 3 4 6 8 12 16 24 40"},
	{"lifeguard.beta", "6", "2 6 15 30 60 100"},
	{"lifeguard.k", "2", "1 2 3 4 5 6 8"},
	{"protocol_period", "1s", "250ms 350ms 500ms 700ms 1s 1400ms 2s"},
	{"ping_timeout", "500ms", "50ms 100ms 200ms 300ms 500ms 800ms"},
	{"ping_req_members", "3", "1 2 3 5 8 12"},
	{"gossip_interval", "200ms", "50ms 100ms 200ms 400ms 800ms"},
	{"gossip_nodes", "3", "1 2 3 4 6"},
	{"retransmit_mult", "4", "1 2 3 4 6 10"},
	{"push_pull_interval", "30s", "8s 15s 30s 60s 120s 240s"},
	{"lifeguard.s", "7", "1 3 7 12 20"},
}

// furtherKnobs are the ones that only a search from the stored baseline uses.
var furtherKnobs = []knob{
	{"reconnect_interval", "30s", "5s 15s 30s 60s 120s"},
	{"gossip_to_the_dead", "30s", "0s 10s 30s 120s"},
	{"lifeguard.nack_share", "0.8", "0.4 0.8 1"},
	{"lifeguard.keep_timeout", "true", "false true"},
	{"pinger_clears", "false", "false true"},
	{"largest_first", "true", "false true"},
	{"fallback_dial", "0s", "0s 100ms 1s"},
}

// furtherValues extend the ranges in which the search's best settings ended up at the upper limit.
var furtherValues = map[string]string{"lifeguard.s": " 40 100", "ping_req_members": " 20 32", "push_pull_interval": " 480s"}

func listWiderKnobs() []knob {
	knobs := slices.Concat(searchedKnobs, furtherKnobs)
	for i, k := range knobs {
		knobs[i].values += furtherValues[k.key]
	}
	return knobs
}

// withDerivedK lets the search choose K = α − 2, which expects no confirmations in a cluster that is too small for them.
// It adds the values of α for K = 3 and K = 5.
func withDerivedK(knobs []knob) []knob {
	knobs = append(slices.Clone(knobs), knob{"lifeguard.k_from_alpha", "false", "false true"})
	knobs[0].values = strings.Replace(knobs[0].values, " 4 6 8 ", " 4 5 6 7 8 ", 1)
	return knobs
}

// listDerivedKStarts returns settings that came close to winning against a baseline with only explicit values of K.
func listDerivedKStarts() (starts []setting) {
	for _, alpha := range []string{"4", "5"} {
		for _, period := range []string{"350ms", "500ms", "700ms"} {
			starts = append(starts, setting{"lifeguard.k_from_alpha": "true", "suspicion_mult": alpha, "protocol_period": period,
				"ping_timeout": "100ms", "lifeguard.beta": "100", "lifeguard.s": "20", "ping_req_members": "12",
				"gossip_interval": "100ms", "retransmit_mult": "6", "push_pull_interval": "240s"})
		}
	}
	return starts
}

// startingPoints are the default, and settings that did well in version 2 of the benchmark.
var startingPoints = []setting{
	{},
	{"suspicion_mult": "2", "lifeguard.beta": "100", "lifeguard.k": "3"},
	{"suspicion_mult": "2", "lifeguard.beta": "100", "lifeguard.k": "5"},
	{"suspicion_mult": "12", "lifeguard.beta": "15"},
	{"lifeguard.beta": "100", "lifeguard.k": "4", "protocol_period": "500ms", "ping_timeout": "200ms",
		"ping_req_members": "12", "gossip_nodes": "6", "retransmit_mult": "10"},
}

func (s setting) valueOf(k knob) string {
	if value, is := s[k.key]; is {
		return value
	}
	return k.preset
}

// mutate takes some values from another setting, and moves about three knobs by one or two steps.
func (s setting) mutate(other setting, knobs []knob, rng *rand.Rand) setting {
	child := setting{}
	for _, k := range knobs {
		value := s.valueOf(k)
		if rng.IntN(4) == 0 {
			value = other.valueOf(k)
		}
		if values := strings.Fields(k.values); rng.IntN(len(knobs)) < 3 {
			step := []int{-2, -1, -1, 1, 1, 2}[rng.IntN(6)]
			value = values[min(max(slices.Index(values, value)+step, 0), len(values)-1)]
		}
		if value != k.preset {
			child[k.key] = value
		}
	}
	return child
}

// leavesTimeForIndirectProbes reports whether the ping timeout ends before the protocol period.
func (s setting) leavesTimeForIndirectProbes() bool {
	durations := map[string]time.Duration{}
	for _, k := range searchedKnobs {
		durations[k.key], _ = time.ParseDuration(s.valueOf(k)) // only two of them are read
	}
	return durations["ping_timeout"] < durations["protocol_period"]
}

// overrides returns the keys to set, by their full paths. K is explicit unless the setting says otherwise.
func (s setting) overrides() map[string]string {
	all := map[string]string{"system.lifeguard.k_from_alpha": "false", "system.lifeguard.k": "2"}
	for key, value := range s {
		all["system."+key] = value
	}
	if s["lifeguard.k_from_alpha"] == "true" {
		delete(all, "system.lifeguard.k")
	}
	return all
}

func (s setting) String() string {
	var pairs []string
	all := s.overrides()
	for _, key := range slices.Sorted(maps.Keys(all)) {
		pairs = append(pairs, key+": "+all[key])
	}
	return "{" + strings.Join(pairs, ", ") + "}"
}

func formatVariants(name string, best []candidate) string {
	var text strings.Builder
	for i, c := range best {
		fmt.Fprintf(&text, "- {name: %s%d, set: %s} # %s\n", name, i+1, c.setting, c.result)
	}
	return text.String()
}
