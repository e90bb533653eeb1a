package define

import (
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/swim/live/profile"
)

// A --set key from Consul's gossip_wan section also selects the defaults of Consul's WAN pool. If any configuration
// has the memberlist preset, all get that pool's timers. Otherwise, their preset is replaced by the wan preset.

const wanPool = "gossip_wan."

// MemberlistPreset is the preset that a gossip_wan key doesn't replace.
const MemberlistPreset = "memberlist"

var (
	// WANPreset replaces any preset but [MemberlistPreset].
	WANPreset = Override{Key: "system.preset", Value: "wan"}
	// WANFanout is where Consul's WAN pool differs from memberlist's WAN profile, which gossips to 4 members.
	WANFanout = Override{Key: "system.gossip_nodes", Value: "3"}
)

// WANTimers returns the settings in which Consul's WAN pool differs from memberlist's LAN defaults, and its fanout.
func WANTimers() []Override {
	wan := profile.WAN()
	return []Override{
		{"system.protocol_period", wan.Protocol.ProtocolPeriod.String()},
		{"system.ping_timeout", wan.Protocol.PingTimeout.String()},
		{"system.suspicion_mult", fmt.Sprint(wan.Protocol.SuspicionMult)},
		{"system.gossip_interval", wan.Protocol.GossipInterval.String()},
		{"system.gossip_to_the_dead", wan.Protocol.GossipToTheDead.String()},
		{"system.push_pull_interval", wan.Protocol.PushPullInterval.String()},
		{"system.stream_timeout", wan.StreamTimeout.String()},
		WANFanout,
	}
}

// InGossipPool puts "gossip_wan." back before the keys of the overrides whose texts had it, because what that implies
// depends on each definition's preset. [WithoutPool] removes it again.
func InGossipPool(texts []string, overrides []Override) ([]Override, error) {
	lan := slices.IndexFunc(texts, func(text string) bool { return strings.HasPrefix(text, "gossip_lan.") })
	for i, text := range texts {
		if !strings.HasPrefix(text, wanPool) {
			continue
		}
		if lan >= 0 {
			return nil, fmt.Errorf("--set %s and --set %s configure different gossip pools; use only gossip_lan keys or only gossip_wan keys", texts[lan], text)
		}
		overrides[i].Key = wanPool + overrides[i].Key
	}
	return overrides, nil
}

// WithoutPool returns the overrides with plain keys, and whether any of them selected the WAN pool.
func WithoutPool(overrides []Override) (plain []Override, isWAN bool) {
	for _, o := range overrides {
		key, isInPool := strings.CutPrefix(o.Key, wanPool)
		plain, isWAN = append(plain, Override{key, o.Value}), isWAN || isInPool
	}
	return plain, isWAN
}

// Imply puts before the overrides those of the implied ones whose keys they don't set.
func Imply(overrides []Override, implied ...Override) []Override {
	return append(slices.DeleteFunc(slices.Clone(implied), func(x Override) bool {
		return slices.ContainsFunc(overrides, func(o Override) bool { return o.Key == x.Key || "system."+o.Key == x.Key })
	}), overrides...)
}
