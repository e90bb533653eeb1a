package define

import (
	"fmt"
	"regexp"
	"strings"
)

// deployedNames are the settings of memberlist, Serf, Consul and Alertmanager that are called
// otherwise here, in lower_snake, each with our key. docs/tune-a-cluster.md lists them.
var deployedNames = map[string]string{
	"probe_interval":             "protocol_period",
	"probe_timeout":              "ping_timeout",
	"indirect_checks":            "ping_req_members",
	"suspicion_max_timeout_mult": "system.lifeguard.beta",
	"gossip_to_the_dead_time":    "gossip_to_the_dead",
	"pushpull_interval":          "push_pull_interval",
	"reconnect_timeout":          "reap_after",
	"dead_node_reclaim_time":     "reclaim_after",
	"tcp_timeout":                "stream_timeout",
	"udp_buffer_size":            "system.wire.packet_bytes",
}

// unlikeOurs are those whose values mean something else here.
var unlikeOurs = map[string]string{
	"awareness_max_multiplier": "system.lifeguard.s, and subtract 1 from the value",
	"disable_tcp_pings":        "stream_fallback, and invert the value",
}

// hump is where a word begins in a name such as ProbeInterval or TCPTimeout.
var hump = regexp.MustCompile(`([a-z])([A-Z])|([A-Z])([A-Z][a-z])`)

// ourKey reads a key as users of deployed programs know it: a field of memberlist's Config, a key
// of Consul's gossip_lan or gossip_wan, or a flag of Alertmanager. Other keys stay as they are.
func ourKey(key string) (string, error) {
	name := key
	for _, section := range []string{"gossip_lan.", "gossip_wan.", "cluster."} {
		name = strings.TrimPrefix(name, section)
	}
	if !strings.Contains(name, ".") {
		name = strings.ReplaceAll(strings.ToLower(hump.ReplaceAllString(name, "${1}${3}_$2$4")), "-", "_")
	}
	if ours, is := unlikeOurs[name]; is {
		return "", fmt.Errorf("--set %s has a different name in swimlab; use %s", key, ours)
	}
	if ours, is := deployedNames[name]; is {
		return ours, nil
	}
	return name, nil
}
