// Package live is the SWIM core among real members: over UDP and TCP, in real time,
// in memberlist's protocol, so that agents of Serf, Consul and Alertmanager take it
// for one of theirs. It is the same [swim.Node], with the same Lifeguard and
// Vivaldi, that the simulator runs.
//
//	           ┌──────────────────────────── Member ────────────────────────────┐
//	datagrams  │ receive.go     guard           ┌───────────┐         send.go   │ datagrams
//	──────────▶│ read ─▶ wire ─▶ who is it? ───▶│ swim.Node │─▶ wire ─▶ faults ─│──────────▶
//	           │           what may it have?    │ lifeguard │                   │
//	streams    │ stream.go   directory.go       │ vivaldi   │─▶ dial.go         │ streams
//	◀─────────▶│ ping, lists   names, addresses └───────────┘   join.go         │◀─────────▶
//	           │                                  ▲       │ events              │
//	           │ member.go    one timer ──────────┘       ▼                     │
//	           │                   event.go  follow.go  log.go  metrics.go      │
//	           └────────────────────────────────────────────────────────────────┘
//
// # Use
//
// Begin with a profile, [LAN], [WAN] or [Local], and change its [Config] as you like. [Start] the
// member and [Member.Join] the others. Then:
//
//	Member.Follow        yields the list of members, and then its changes
//	Member.Subscribe     delivers events: suspicions, their causes, Serf's user events
//	Member.Find          finds members by tags, health and nearness
//	Member.Ask           asks members a question
//	Member.UserEvent     sends an event to all, as Serf's users do
//	Member.Broadcast     gossips a message of your [Application]; Send and SendStream reach one member
//	Member.WriteMetrics  writes metrics for Prometheus
//	Member.Leave         says goodbye; Member.Shutdown ends the member
//
// The [Family] must be that of the group. Members refuse one that speaks other versions.
//
// Set [Config].Log to log joins, suspicions, failures and refusals; repro blame reads that log.
//
// The log, an [Application], a [Transport] and a loop over Follow run without the member's lock. They may call the
// member, and only a slow Transport delays a probe.
//
// # Layers
//
// [Config].Layers adds ideas to the protocol: the same [swim.Layer] that an experiment runs. Layers are the one kind of
// your code that runs under the member's lock. They must not block, and must not call the [Member]. A slow or panicking
// one is logged and counted ([Layer]). A layer tells your application what it finds by marks ([Peer].Marks), which
// Follow, Find, the log and the metrics show, and by the event [Emitted].
//
// # Coming from memberlist
//
// Set [Config].Family to [Plain]; the zero value is Serf's. A running group can be changed member by member.
// internal/peer/replicated is an example: a replicated map, which the tests run in a mixed group.
//
//	memberlist                            here
//	Create, DefaultLANConfig              Start, LAN
//	Join                                  Member.JoinOnce, or Member.Join to retry; a bare host means port 7946
//	Leave, Shutdown                       Member.Leave, Member.Shutdown
//	Members                               Member.Members, where State.InGroup: it has the failed and left, too
//	LocalNode, NumMembers                 Member.Lookup(Member.Name()), Member.GroupSize
//	GetHealthScore                        Member.Status().Health: Config.FirstDoubt once the member has company, and then falling
//	EventDelegate                         Member.Follow: a slow reader gets each member's latest state
//	NotifyJoin before Join returns        none: Follow may yield later, so read Member.Members after a join
//	ConflictDelegate                      Member.Subscribe, for the event NameConflict
//	Delegate.NodeMeta, UpdateNode         Config.Meta, Member.SetMeta, which doesn't wait for the gossip
//	Delegate.NotifyMsg                    Application.Receive
//	Delegate.LocalState, MergeRemoteState Application.State, Application.Merge; see Limits.StreamBytes
//	TransmitLimitedQueue                  Member.Broadcast, whose key is NamedBroadcast's name
//	Delegate.GetBroadcasts                none: nothing is called for each packet, so queue messages with Broadcast
//	TransmitLimitedQueue.NumQueued        Member.Status().Broadcasts
//	SendBestEffort, SendReliable          Member.Send, Member.SendStream
//	SecretKey, Keyring, Label             Config.Keys, Config.Label
//	GossipVerifyIncoming = false          Config.AcceptPlain = true
//	GossipVerifyOutgoing = false          Config.SendPlain = true
//	EnableCompression, on by default      Config.Compress, off by default
//	UDPBufferSize, DeadNodeReclaimTime    Config.PacketBytes (at most 65,530), Config.ReclaimAfter
//	Logger, LogOutput                     Config.Log, a slog.Logger
//	Transport                             Config.Transport, another interface
//	Ping-, Alive- and MergeDelegate       none
//	Broadcast.Finished                    none
//	Ping, SkipInboundLabelCheck           none
//	CIDRsAllowed                          none; use a firewall, or Config.Keys
//	DelegateProtocolVersion, -Min, -Max   none; Plain has version 0 only, and can't join a group that sets another
//	Join("name/host:port")                Member.Join, without the name
//
// memberlist lets a program have both its own messages and coordinates. Here, messages need the Plain family, and
// coordinates the Serf or Consul family.
//
// A member without an Application, in a group that has one, relays that state in each push/pull.
//
// # Its place in the group
//
// If [Member.Join] succeeds, the member knows the group. The event [Listed] says that the group
// knows the member, usually within a second. If the group does not, the member finds out why: others
// ignore it or refuse its new address ([Unlisted]), or nobody reaches it ([Unreached]).
//
// After a cut the group becomes whole again: members try those that they have declared faulty, every
// [swim.Config].ReconnectInterval. If the member at such an address now belongs to another group
// ([OtherGroup]), the two groups merge, unless [Config].RefuseMerge is set. Serf's force-leave ends these attempts.
//
// A program that only looks at a group should set [Config].Visitor.
//
// # Among agents of Serf and Consul
//
// A member acknowledges and relays queries, answers those of [Config.Queries], changes its keys when
// all do, and passes events on. Package serf has that protocol. docs/use-the-go-library.md lists what the agents
// expect, such as which tags put a member into Consul's catalog.
//
// # Cost
//
// A member has two goroutines and one timer, however large its group is, and one more goroutine for
// each open stream. While lines wait for the log, or datagrams for the transport, one or two more hand
// them over, and one for each address at which a Transport of yours blocks.
// In a quiet group a member wakes three times in a protocol period: for its probe, for
// the ack, and for another member's ping. It skips gossip rounds without updates. Wake-ups dominate
// the CPU cost of an idle member.
//
// A peer takes 80 bytes, its name and metadata, and 4 bytes in the order of names. Its coordinate and round trips
// take about 200 bytes more, except in the Plain family. The member itself takes some 12 kB, a buffer
// for one datagram, and in Serf's family the recent events. Memory that a burst of updates took is free again
// within ten seconds. The buffer has 1.4 kB until a longer datagram comes, and then 64 kB. With an Application, or in a
// visitor, it has 64 kB from the start if the Transport is yours or the system is not Unix.
//
// A member that wakes late reads what has arrived before it judges others, and lowers its own local
// health ([Lateness]).
//
// # Strangers
//
// In a group without keys anybody can send anything. [Limits] bound what a stranger can make a member
// do: how many names it keeps, how much memory streams take, how many queries it passes on. The
// member lists nobody who has not acked a ping (claim.go), and counts what it refuses, with the
// reason. Package guard has the promises in numbers, and docs/use-the-go-library.md what only keys prevent.
//
// # Differences from memberlist and Serf
//
//   - A list with one row of unknown versions loses that row. memberlist refuses the whole list.
//   - A group of fewer than ten members sends each update as often as a group of ten ([Config].Protocol).
//   - Datagrams have no checksum beside UDP's.
//   - A suspicion found in a list names no accuser, unless [swim.Config].PushPullConfirms is set.
//   - A suspicion whose author is unknown, or has left in good order, is no confirmation here. It is passed on
//     without a name, which memberlist counts as one.
//   - Helpers send a nack after 80 % of the ping time-out, so that it arrives in time.
//   - A helper that lists the target at another address than the asker does pings neither, and sends a nack at once.
//   - The ack to a ping that carries a suspicion also carries the refutation.
//   - Answers to queries go to members only, at their listed address, and through 5 relays at most.
//     Serf writes to any address that a packet names.
//   - While events or queries are waiting, a round of gossip sends a member several datagrams, and a sender gets an error
//     if gossip is too far behind. Serf sends one datagram, and loses the excess silently.
//   - Tag expressions in queries have a limited size.
//   - Keys are neither told nor changed while plain packets are accepted or sent.
//   - A logical time far ahead of the member's own is refused as a forgery.
//   - Serf's events from before a member joined are ignored, and an established member that joins again skips none (see [Member.Join]).
//   - Join dials its addresses side by side, and waits at most two seconds after the first answer.
//   - Two protocol periods after a join, a member exchanges lists with its contact once more, without events or state.
//   - The answer to a push/pull lists the members that the request brought. Serf's and the application's state are
//     from before the exchange, as in memberlist.
//   - A ping is answered at the address that it names only if the list has its sender there, or on the same host.
//   - State beyond 6 MiB is refused unless Limits.StreamBytes is raised. memberlist takes 20 MiB.
//   - The last transmission of a broadcast goes to the next member by name, so that none is missed.
//   - A member that has gone is remembered for a day, not half a minute, so that a late update does
//     not bring it back. After half a minute a failed one returns in any incarnation, once it acks a ping.
//   - A member that restarts after a leave is told of that leave, so that it can refute it. A peer that missed a leave
//     is told in its next push/pull (departed.go).
//   - A failed member may return at another address after half a minute, as in Consul. memberlist's
//     default is never.
//   - A member that finds its own name at another address pings that address before it believes in
//     a conflict.
//
// # Tests
//
// [Network] is a network in memory. Under testing/synctest whole groups run in virtual time; the
// tests of this package do. internal/peer/differential runs members among unmodified Serf and memberlist.
package live
