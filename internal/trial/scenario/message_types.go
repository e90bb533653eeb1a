package scenario

import "github.com/swimlab/swimlab/swim"

// MessageTypes lists the results of [TypeOf].
var MessageTypes = []string{"ping", "ping_req", "ack", "nack", "tcp_ping", "tcp_ack", "gossip", "join", "welcome", "push_pull", "push_pull_reply"}

// These names are permanent, so they don't depend on the String methods.
var messageNames = map[swim.Kind]string{
	swim.Ping: "ping", swim.PingReq: "ping_req", swim.Ack: "ack", swim.Nack: "nack", swim.Gossip: "gossip",
	swim.Join: "join", swim.Welcome: "welcome", swim.PushPull: "push_pull", swim.PushPullReply: "push_pull_reply",
}

// TypeOf returns the name that traces and metrics use for the type of a SWIM message.
func TypeOf(m *swim.Message) string {
	if m.Stream && (m.Kind == swim.Ping || m.Kind == swim.Ack) {
		return "tcp_" + messageNames[m.Kind]
	}
	return messageNames[m.Kind]
}
