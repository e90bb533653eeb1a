// Package loopback runs groups of members as processes of their own on
// 127.0.0.0/8: real sockets, real time, real faults. It is the world "loopback",
// and what `repro cluster` shows.
//
//	   one process            lines of JSON            a process each
//	┌───────────────┐  commands: join, block, leave …  ┌──────────────┐
//	│ Cluster       │────────────────────────────────▶│ Serve        │
//	│  └ Process …  │◀────────────────────────────────│  live.Member │⇄ UDP, TCP
//	│ World         │  reports: events, status         └──────────────┘
//	└───────────────┘  signals: KILL, STOP, CONT
//
// # Two kinds of member
//
// A member normally runs package live. With the paper preset, it is a [Paper] member instead: a bare swim.Node that
// sends JSON over UDP, and multicasts by sending to every member. Both share the simulator's protocol code, so they
// test its clock and network. With network.dataset, each sender delays its datagrams by half of the dataset's RTT.
//
// # No process is left behind
//
// A member ends when its standard input does, which is when its parent closes it or
// dies; on Linux the kernel kills it with its parent, even one that is stopped.
// Cluster.Close asks first, kills what is left after two seconds, and waits for all.
//
// # Faults
//
// They are the simulator's, by the same keys, except churn, clock, suspend, and the processing costs, such as per_message:
//
//	crash             SIGKILL
//	restart, join     a new process, under a new name or, with same_name, the old one
//	pause             SIGSTOP, SIGCONT
//	slow              sends and reads wait in the member's shell, its timers go on
//	cpu_exhaustion    with constant times a control group's quota, which a busy process
//	                  beside the member's uses up; with random ones, which no quota
//	                  gives, SIGSTOP and SIGCONT by turns
//	rule, partition,  the sender's shell drops, delays and doubles datagrams, and has streams
//	one_way, loss     open late or never, by the simulator's own code
//
// # How it differs from the simulator
//
// Time is real, so nothing repeats, and what else the machine does is part of the
// result: it is recorded, never cached. A trial's time 0 is when every member
// knows every other, and the network is loopback's own until then. What a killed member sent after its last report, at
// most half a second before, is not counted. Bytes are those of the datagrams
// and streams as sent.
//
// # The soak
//
// TestSoak is a group under all of this at once, and under what nobody honest
// sends. `make chaos` runs it; SWIMLAB_SOAK=10m has its chaos last for ten minutes.
package loopback
