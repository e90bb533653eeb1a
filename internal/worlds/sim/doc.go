// Package sim is the first of the lab's worlds: a group of any number of members
// in virtual time, bit-for-bit repeatable.
//
//	Spec ─▶ scenario ─▶ Cluster ───────────────────────────────────┐
//	                    │  queue     what happens next, and when   │
//	                    │  members   a state machine each (swim.go)│
//	                    │  network   delay, loss, partitions       │─▶ event log ─▶ measures ─▶ Observations
//	                    │  schedule  crashes, pauses, joins …      │        └─────▶ replay: trace, pictures
//	                    └──────────────────────────────────────────┘
//
// A trial runs on one goroutine. Each member, the network and the schedule have random streams of
// their own, all from the trial's seed, so that a change in one does not shuffle the others. Trials
// run in parallel and share nothing.
//
// Members run their protocol's own code, package swim's or another's: see [scenario.Member]. This
// package adds a model of the world around them:
//
//   - A message arrives after the network's latency, or is lost. Reading it takes no time, unless a
//     fault says otherwise.
//   - Clocks are exact, unless a fault says otherwise. Members begin their protocol periods at random
//     times, or all at once if the scenario says so.
//   - A paused member does nothing. When it goes on, it first sends what a block held back, then its
//     timers fire, and then it reads what has arrived.
//   - A process that restarts is a new member on the same machine.
//   - A slow member, as in the Lifeguard paper, follows its timers, but its messages wait in both
//     directions, and so does each task that wants to send.
//   - A member short of processor time stalls and runs by turns. Reading a message may then take
//     time, and datagrams beyond its buffer are lost.
//   - Members may keep network coordinates with package vivaldi's code. An ack carries the sender's
//     coordinate, and members learn from the round trips of their probes.
//   - Sizes are computed as the codec would encode the messages, and decide how many updates fit a
//     datagram. If the scenario says what messages contain, they are encoded with the live member's
//     codec, and compressed if it says so.
package sim
