// Package swim is the group membership protocol SWIM (Das, Gupta, Motivala, DSN 2002) as a state
// machine. A [Node] is one member. [Config] begins with the dozen settings that matter; [Recommended]
// is for products, [Paper] for experiments. The caller has clock, sockets and randomness, and must:
//
//  1. Read what has arrived into [Node.Handle] before it calls [Node.Tick] at [Node.Deadline].
//  2. Send the [Output]'s Sends and act on its Events before the next [Output.Reset].
//  3. Make one call at a time, with times that never run backwards.
//  4. Give members dense handles ([ID]), and reuse a handle only once it is reaped.
//  5. Start a process again with the incarnation that it had ([Node.Restore]), or with none.
//
// [EventKind] says in which order events come, [Policy] how package lifeguard plugs in. To add an idea
// or a fault of your own, write a [Layer]. Package experiments and package live run layers.
package swim

import "embed"

// Source is this package's source code. A program that does not ask for it does not carry it.
//
//go:embed [^._]*.go live/wire/[^._]*.go live/profile/[^._]*.go
var Source embed.FS

// The paper's protocol reads from top to bottom in node.go, probe.go (§3.1), spread.go (§3.2
// and §4.1), membership.go, precedence.go and suspicion.go (§4.2), and join.go, without an
// option of a deployment. Those come in through seam.go; DEPLOYED.md tabulates them.
