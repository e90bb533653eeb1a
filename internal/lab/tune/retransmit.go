package tune

import "github.com/swimlab/swimlab/lifeguard"

// SmallClusterRetransmitMult is the retransmit multiplier that is advised where a refutation can miss a member.
const SmallClusterRetransmitMult = 6

// These are the cluster sizes at which incidents/short-pause shows missed refutations. In a smaller cluster, the few
// transmissions reach everyone, and a larger one sends each update twice as often.
const fewestMissing, mostMissing = 5, 9

// missesRefutations reports whether the advised multiplier would make a small cluster send each update more often.
// The trials wouldn't show the gain, because no host pauses in them.
func (q *Question) missesRefutations() bool {
	members := q.system.Members
	if members < fewestMissing || members > mostMissing {
		return false
	}
	current := q.system.Config()
	longest := lifeguard.New(current, q.system.Lifeguard.Config()).TimeoutAfter(members, 0)
	if current.PushPullInterval > 0 && longest > current.PushPullInterval { // A sync brings the refutation in time, as with the WAN's timers.
		return false
	}
	return q.couldGossipMore()
}

// couldGossipMore reports whether the advised multiplier would make the cluster send each update more often.
func (q *Question) couldGossipMore() bool {
	current, members := q.system.Config(), q.system.Members
	advised := current
	advised.RetransmitMult, advised.RetransmitMinMembers = SmallClusterRetransmitMult, 0
	return current.RetransmitLimit(members) < advised.RetransmitLimit(members)
}
