package scenario

import (
	"slices"
	"time"
)

// Network says how messages travel: the `network` section of a definition.
type Network struct {
	// Latency is the one-way delay of a message.
	Latency Distribution `key:"latency"`
	// Dataset, instead of Latency, names recorded round trips; a message takes
	// half the round trip that its sender recorded to its receiver.
	// [Scenario.PlaceOnHosts] says where the members run.
	Dataset string `key:"dataset"`
	// Unmeasured says what takes the place of round trips that the dataset lacks in both
	// directions: refuse, shortest_path or coordinates. Without it, the shortest
	// path does, and more than a tenth of the pairs are refused.
	Unmeasured string `key:"unmeasured" when:"dataset"`
	// RTTWithinSite is the round trip between two members on one host of the dataset; 1 ms without it.
	RTTWithinSite *time.Duration `key:"rtt_within_site" when:"dataset"`
	// Jitter is added to every message's delay, drawn anew for each.
	Jitter Distribution `key:"jitter"`
	// Loss is the share of messages lost at the receiver, each independently,
	// and each receiver of a multicast by itself.
	Loss Fraction `key:"loss"`
	// LossHarmsStreams has every loss, a rule's and a dataset's too, hit the segments of streams, which
	// are then sent again. It is true by default. Without it a stream works at full speed unless it is blocked.
	LossHarmsStreams bool `key:"loss_harms_streams"`
	// Hosts is what a TCP ping meets.
	Hosts Hosts `key:"hosts"`
	// Duplicate is the share of messages that arrive twice, the copy with a
	// delay of its own.
	Duplicate Fraction `key:"duplicate"`
	// Reorder is the share of messages held back by a further ReorderDelay, so
	// that later ones overtake them.
	Reorder      Fraction     `key:"reorder"`
	ReorderDelay Distribution `key:"reorder_delay" when:"reorder"`
	// Sites are where the members are: the first so many at the first site, and so on, and those
	// that join at the first. To another site a message takes BetweenSites in addition.
	Sites        []Site       `key:"sites"`
	BetweenSites Distribution `key:"between_sites" when:"sites"`
	// Bandwidth limits what each member sends, and BandwidthBetweenSites what all members of a site
	// together send to another. Messages wait for their turn.
	Bandwidth             Bandwidth `key:"bandwidth"`
	BandwidthBetweenSites Bandwidth `key:"bandwidth_between_sites" when:"sites"`
	// Rules hold from the beginning to the end. Unlike a fault, they touch nobody: the network is
	// like that.
	Rules []RuleFault `key:"rules"`
}

// Site is a place with members of its own. Faults and rules may name it.
type Site struct {
	Name    string `key:"name"`
	Members int    `key:"members"`
}

// siteIndex returns the position of a site in Sites, or -1 if none has the name.
func (n *Network) siteIndex(name string) int {
	return slices.IndexFunc(n.Sites, func(s Site) bool { return s.Name == name })
}

// founders are the members of all sites.
func (n *Network) founders() (members int) {
	for _, s := range n.Sites {
		members += s.Members
	}
	return members
}
