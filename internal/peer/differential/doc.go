// Package differential tests swim/live among unmodified Serf and memberlist, in virtual time and in memory.
//
// A seed gives a history: agents join, leave, crash, return after short and long times, move, change tags, are
// forced to leave, pause, are cut off, send events and restart all at once; with both forms of IPv4 addresses, in the
// LAN's and the WAN's profile. Each history runs with one more member, the guest: one of the agents' own kind, a member of
// ours, or a visitor. What is counted is the harm to the agents, by their own events, logs and lists.
//
// memberlist draws from a random source without a seed, so no run can be repeated.
//
//	go test ./differential                                        # what must always hold
//	go test ./differential -v -run Rates -histories 2000          # the rates of harm, by guest
//	go test ./differential -v -run Rates -histories 2000 -nat     # the same behind source NAT
//	go test ./differential -v -run Planted -planted               # five known faults are found
//	go test ./differential -v -run History -seed 17 -guest ours   # one history, with the agents' logs
//	go test ./differential -run RandomStories -stories 2500       # groups of only our members heal
//
// The same network serves those stories, and the tests of an application's gossip beside memberlist's.
//
//	go test ./differential -v -run Spread
//
// This gossips 1,000 broadcasts among 64 members and prints the delivery times. It fails if swim/live loses a
// broadcast, is much slower than memberlist, or sends 1% more bytes.
//
//	go test ./differential -v -run DeploysAndLoss
//
// This is the short version of the benchmark of deploys and packet loss in ../README.md.
package differential
