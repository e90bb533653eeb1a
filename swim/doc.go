// Package swim is the group membership protocol of Das, Gupta and Motivala, "SWIM: Scalable
// Weakly-consistent Infection-style Process Group Membership Protocol", DSN 2002.
//
// # The idea
//
// Every member of a group wants a list of the others that are still running. If all send heartbeats
// to all, each member's load grows with the group. In SWIM a member pings only one other member in
// each protocol period. Everybody does so, and therefore somebody soon pings a crashed member,
// however large the group is. If the ack is late, the prober asks k helpers to try, so that one bad
// link does not look like a crash:
//
//	prober               helper               target
//	  │────────────────── ping ───────────╳     │
//	  │ the ping times out │                    │
//	  │───── ping-req ────▶│─────── ping ──────▶│
//	  │◀────── ack ────────│◀────── ack ────────│
//
// If the period ends without an ack, the prober suspects the target. That update travels on the
// pings and acks that members send anyway, and reaches n members in about log n periods. A suspect
// that hears of it refutes: it raises its incarnation, a number that only it may raise, and spreads
// that it is alive. A suspect that does not refute in time is declared faulty:
//
//	          a probe fails               the suspicion times out
//	Alive ─────────────────────▶ Suspect ─────────────────────────▶ Faulty
//	  ▲─────────────────────────────┘
//	   the suspect raises its incarnation
//
// # The caller's loop
//
// A [Node] is one member, as a state machine. It has no clock, socket or goroutine, so the same code
// runs in a simulator and over UDP. Choose a [Config]: [Paper] is the protocol as published, and
// [Recommended] adds what a long-lived group needs. Call [NewNode], then [Node.Start] or [Node.Join],
// and then repeat:
//
//	for {
//		send(out.Sends) // out is the one swim.Output that every call fills
//		report(out.Events)
//		out.Reset()
//		if node.Stopped() {
//			return
//		}
//		waitForAMessageOrUntil(node.Deadline())
//		for from, message := range arrivedMessages() {
//			node.Handle(now(), from, &message, &out)
//		}
//		node.Tick(now(), &out)
//	}
//
// The example eventLoop is a whole program, and package live is such a caller with real sockets.
// A caller must:
//
//  1. Pass all messages that have arrived to [Node.Handle] before it calls [Node.Tick]. An ack that
//     lies unread would cost a healthy member a suspicion.
//  2. Use the [Output] before the next [Output.Reset]. [EventKind] says in which order events come.
//  3. Make one call at a time, with times that never run backwards.
//  4. Number members densely ([ID]), and reuse a number only after its [Reaped] event.
//  5. Start a process again with the incarnation that it had ([Node.Restore]), or with none.
//
// A [Message] is a Go value, and members are only numbers. This package has no encoding, and doesn't map
// names or addresses to IDs. A short program can give all members one fixed list of addresses, and use
// the indexes as IDs. If members come and go, use package live, which does both.
//
// # Where the paper is
//
//	§3.1  ping, ping-req, ack     probe.go       beginPeriod, askHelpers, endPeriod
//	§3.2  multicast of updates    spread.go      broadcast
//	§3.2  joining                 join.go        Join, welcome
//	§4.1  piggybacked updates     spread.go      send, retransmitLimit
//	§4.1  the buffer of updates   gossip.go      put, take
//	§4.2  suspicion               suspicion.go   suspect, suspicionExpired
//	§4.2  refutation              membership.go  apply, heardOfSelf
//	§4.2  which update wins       precedence.go  Overrides
//	§4.3  round-robin targets     table.go       DenseTable.Next
//
// Begin with [Node.Tick] and [Node.Handle], which lead to all of these. On the way they call what
// deployments have added, mostly in seam.go. The preset [Paper] turns those additions off, so skip
// them on a first reading; docs/memberlist.md lists them.
//
// To add an idea or a fault of your own, write a [Layer]. Package experiments and package live run
// layers. Package lifeguard plugs in through [Policy].
package swim

import "embed"

// Source is this package's source code. A program that does not ask for it does not carry it.
//
//go:embed [^._]*.go live/wire/[^._]*.go live/profile/[^._]*.go
var Source embed.FS
