package run

import (
	"fmt"
	"slices"
	"strings"
)

// These functions say which SWIM configurations a correction can change. They read the keys as written, because planning
// can't afford to decode every configuration. One that says yes too often costs a user the reuse of stored results.

// simulatesPreset returns a test for a simulated cluster in which any member has one of the presets.
func simulatesPreset(names ...string) func(Cell) bool {
	return func(c Cell) bool {
		has := func(section any) bool { return slices.Contains(names, fmt.Sprint(valueOf(section, "preset"))) }
		parts, _ := c.Spec.System["mixed"].([]any)
		return c.Spec.World == "simulation" && (has(c.Spec.System) || slices.ContainsFunc(parts, has))
	}
}

func modelsMemberlist(c Cell) bool {
	preset := c.Spec.System["preset"]
	return preset == "deployed" || preset == "memberlist-2017" || preset == "memberlist"
}

// modelsLive reports whether members can refute their deaths, and are not memberlist's.
func modelsLive(c Cell) bool {
	precedence := c.Spec.System["precedence"]
	return !modelsMemberlist(c) && (precedence == "deployed" || precedence == nil && !hasPaperPreset(c))
}

func hasPaperPreset(c Cell) bool {
	return c.Spec.System["preset"] == nil || c.Spec.System["preset"] == "paper"
}

func restartsWithoutState(c Cell) bool {
	return c.Spec.World == "simulation" && slices.ContainsFunc(c.Spec.Faults, func(fault any) bool {
		restart := valueOf(fault, "restart")
		return valueOf(restart, "same_name") == true && valueOf(restart, "same_incarnation") != true
	})
}

// gossipsToDeparted reports whether the memberlist preset runs with anything that can remove a member.
func gossipsToDeparted(c Cell) bool {
	return simulatesPreset("memberlist")(c) && (len(c.Spec.Faults) > 0 || c.Spec.Network["rules"] != nil || losesPackets(c))
}

// losesSegments reports whether members use TCP on a network that loses packets, in a world that models it.
func losesSegments(c Cell) bool {
	isGiven := func(key string) bool { return c.Spec.System[key] != nil }
	usesTCP := !hasPaperPreset(c) || slices.ContainsFunc([]string{"stream_fallback", "push_pull_interval", "reconnect_interval", "mixed", "layers"}, isGiven)
	isOurs := c.Spec.World == "simulation" || c.Spec.World == "loopback" || strings.HasPrefix(c.Spec.World, "memberlist")
	return isOurs && usesTCP && losesPackets(c)
}

// losesPackets ignores the rules for large datagrams, which spare TCP.
func losesPackets(c Cell) bool {
	ruleLoses := func(rule any) bool {
		return isAboveZero(valueOf(rule, "lose")) && !isAboveZero(valueOf(rule, "larger_than"))
	}
	faultLoses := func(fault any) bool {
		return isAboveZero(valueOf(valueOf(fault, "loss"), "rate")) || ruleLoses(valueOf(fault, "rule"))
	}
	rules, _ := c.Spec.Network["rules"].([]any)
	return c.hasLossyDataset || isAboveZero(c.Spec.Network["loss"]) || slices.ContainsFunc(rules, ruleLoses) ||
		slices.ContainsFunc(c.Spec.Faults, faultLoses)
}

// valueOf returns nil if section is no mapping, or lacks the key.
func valueOf(section any, key string) any {
	keys, _ := section.(map[string]any)
	return keys[key]
}

// isAboveZero accepts a number or a percentage.
func isAboveZero(value any) bool {
	return value != nil && strings.ContainsAny(fmt.Sprint(value), "123456789")
}
