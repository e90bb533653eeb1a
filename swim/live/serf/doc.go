// Package serf is Serf's protocol above memberlist's, as far as a well-behaved member needs
// it: logical clocks, the intents to join and to leave, queries and their answers, relays,
// and the queries by which Serf changes a group's keys.
//
//	                 ┌───────────────── Node ───────────────┐
//	Message(data)    │  node.go       clocks                │  Host.Spread   to all, by gossip
//	────────────────▶│  intent.go     joins and leaves      │ ───────────────────────────────▶
//	State, Merge,    │  event.go      user events           │  Host.Send     to one member
//	Repair           │  query.go      answers, relays       │ ───────────────────────────────▶
//	◀───────────────▶│  ask.go        own questions         │  Host.Queried, Host.UserEvent
//	Ask, UserEvent,  │  filter.go     who is asked          │ ───────────────────────────────▶
//	Join, Leave      │  keys.go       the keyring           │
//	────────────────▶│  clockfile.go  clocks on disk        │
//	                 │  seen.go       old and new messages  │
//	                 │  message.go    what is on the wire   │
//	                 └──────────────────────────────────────┘
//
// A [Node] is a state machine beside [swim.Node]. It has no socket and no lock: package live,
// the member, calls it with its own lock held and is its [Host]. What Serf puts into
// memberlist's own messages, which are tags, coordinates and the clocks in a push/pull, is in
// package wire.
package serf
