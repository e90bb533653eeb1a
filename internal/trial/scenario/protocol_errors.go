package scenario

import (
	"errors"
	"strings"

	"github.com/swimlab/swimlab/internal/trial"
)

// protocolErrors rewords the errors of swim.Config and lifeguard.Config, which name Go fields. Each entry has a phrase
// of such an error, the key that it is about, and the other key that conflicts with that one, if any.
var protocolErrors = []struct{ phrase, key, conflict string }{
	{"StopWhenExcluded has no effect", "stop_when_excluded", "system.precedence: deployed, which lets a dead member rejoin; " +
		"set stop_when_excluded: false, or precedence: paper"},
	{"ReconnectInterval has no effect", "reconnect_interval", "system.precedence: paper, which never lets a dead member rejoin; " +
		"set reconnect_interval: 0s, or precedence: deployed and stop_when_excluded: false"},
	{"ReconnectAll has no effect", "reconnect_all", "system.reconnect_interval: 0s; set reconnect_all: false, or an interval such as 30s"},
	{"GossipInterval has no effect", "gossip_interval", "system.dissemination: multicast, which leaves nothing to gossip; " +
		"set gossip_interval: 0s, or dissemination: infection"},
	{"GossipToTheDead has no effect", "gossip_to_the_dead", "a shorter system.reap_after; shorten gossip_to_the_dead, or lengthen reap_after"},
	{phrase: "protocol period", key: "protocol_period"},
	{phrase: "ping-req members", key: "ping_req_members"},
	{phrase: "suspicion multiplier", key: "suspicion_mult"},
	{phrase: "updates per message", key: "max_updates"},
	{phrase: "fixed suspicion timeout", key: "fixed_suspicion_timeout"},
	{phrase: "fixed retransmit limit", key: "fixed_retransmit_limit"},
	{phrase: "RetransmitMinMembers", key: "retransmit_min_members"},
	{phrase: "gossip interval", key: "gossip_interval"},
	{phrase: "GossipToTheDead", key: "gossip_to_the_dead"},
	{phrase: "push/pull interval", key: "push_pull_interval"},
	{phrase: "reconnect interval", key: "reconnect_interval"},
	{phrase: "ReapAfter", key: "reap_after"},
	{phrase: "FallbackDial", key: "fallback_dial"},
	{phrase: "gossip to", key: "gossip_nodes"},
	{phrase: "S =", key: "lifeguard.s"},
	{phrase: "nack share", key: "lifeguard.nack_share"},
	{phrase: "beta", key: "lifeguard.beta"},
	{phrase: "K =", key: "lifeguard.k"},
}

// blameKey turns an error of a protocol's Validate method into one about a key of the system section.
func blameKey(err error) error {
	_, text, _ := strings.Cut(err.Error(), ": ") // after the package's name
	subject, remedy, _ := strings.Cut(text, " is not valid; ")
	for _, known := range protocolErrors {
		before, after, found := strings.Cut(subject, known.phrase)
		if !found {
			continue
		}
		if known.conflict != "" {
			return &trial.KeyError{Key: "system." + known.key, Err: errors.New("this key has no effect with " + known.conflict)}
		}
		if known.key == "gossip_nodes" {
			remedy += ", because system.gossip_interval is set"
		}
		value := strings.Fields(before + after)[0]
		return &trial.KeyError{Key: "system." + known.key, Err: errors.New(value + " is not valid; " + remedy)}
	}
	return &trial.KeyError{Key: "system", Err: errors.New(text)}
}
