// Package guard bounds and counts what strangers can make a swim/live member do. The numbers below are for the
// Limits of live.LAN. This command tests most of them, and prints the delays and memory use:
//
//	go test -v ./swim/live -run 'Attack|Unread'
//
// By comparison, unencrypted memberlist probes any address that an update names, and allows 128 concurrent syncs.
//
// # Address verification
//
// Without encryption, a new, returning, or relocated member is added to the list only after it acks a ping at its
// advertised address. The exception is the list that Join receives, because the caller chose that seed. The metric
// swimlab_refused_total{reason="unproven"} counts the updates that had to wait.
//
// Each address can have three names, since a restarted process may take a new one. Peers repeat the ping for a
// returning member for up to 30 probe intervals (see swim/live/returning.go).
//
// Acks don't identify their sender, so an extension that sends its own pings may accept an ack from any address if
// the sequence number matches.
//
// # Attacks that work only without encryption
//
//   - A list of 42,000 fake members (534 kB): none are added or probed. Lists are processed 1,000 entries at a time,
//     and other work goes ahead in between.
//   - Acking for 200 names on one port, and then going silent: three are added, and real crashes are detected in the
//     usual time.
//   - Growing the list until nobody can read it: outgoing lists are truncated at 3 MiB, half of what members accept.
//   - Data that decompresses to 1,100 times its size: decompression stops at 64 times the compressed size.
//   - Advertising a third party's address: the address gets one ping that is smaller than the attacker's packet, and
//     at most 20 per second.
//   - Forging a dead member's refutation: the member stays dead. Its address gets at most 20 pings per second, and no
//     more bytes than the attacker and that address have sent.
//   - Acting as a seed, and listing a third party's address as a member: the address isn't retried after it is
//     declared dead.
//   - Pinging with a member's name but a different address: the sender gets an ack with no gossip, no larger than
//     the ping.
//   - Forging Serf queries: at most 8,192 handlers run at once, and 1.5 MiB of queries wait to be forwarded. The member
//     keeps 512 queries of askers that it doesn't list yet.
//   - Forging Serf events: they reach the application, as in Serf. At most 6 MiB wait to be forwarded, 6 MiB wait for each
//     slow subscriber, and 1.5 MiB are kept for syncs. The member remembers 32,768 events and as many queries, to
//     recognize duplicates. It forwards them only to members, in at most 16 times as many packets as Serf.
//
// # Attacks that also work with encryption
//
// These only open connections or replay traffic.
//
//   - Requesting the list on many connections without reading it: each distinct copy counts against the TCP budget.
//     Once there is no room for another, further requests share the latest copy, so members can still join. The list
//     that they get can then be out of date by about one StreamTimeout.
//   - Requesting application state without reading it, or starting 200 frames of 6 MB without finishing them: memory
//     stays within the TCP budget, and members can still join.
//   - Holding 3,500 nearly idle connections: a member can still join within 2 s.
//   - Pinging with a member's name and address: that member gets the acks, of which at most 32 per second contain
//     gossip or are repeats.
//   - Requesting indirect probes in the same way: at most 128 pings per second are sent, all to known members.
//   - Flooding the application with messages: the receive and broadcast queues each hold at most 1.5 MiB.
//   - Replaying Serf events: each event is delivered once.
//   - Replaying all traffic during a key rotation: no member is suspected.
//
// # The TCP budget
//
// TCP connections share a memory budget of 12 MiB, plus 32 kB each. When other connections are waiting for the
// budget, the member closes those that have been idle for 250 ms, or else the one that uses the most memory. Under a
// sustained flood, the idle limit falls to 8 ms.
//
// Once the listen backlog is full (4,096 on Linux), the kernel drops legitimate connections too, which only a firewall
// can prevent.
//
// # Source NAT
//
// A member accepts a request from any source if it contains a known member's name and address, and replies to that
// known address. Without encryption, an attacker can use this to direct replies at a member and use up gossip
// retransmissions, without spoofing its source address. The attacker receives nothing itself.
//
// Such a request also gets past Config.RefuseMerge, which then trusts gossip from the request's source IP address and
// port. Gossip from a different port at that IP address can't add members, because another cluster might share the
// NAT gateway. Instead, it triggers a sync with the known member, at most once per probe interval. New members behind
// that gateway are therefore still found, and need no configuration.
package guard
