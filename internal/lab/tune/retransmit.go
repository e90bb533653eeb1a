package tune

import (
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/lifeguard"
)

// SmallClusterRetransmitMult is the retransmit multiplier that is advised where a refutation can miss a member.
const SmallClusterRetransmitMult = 6

// These are the cluster sizes at which incidents/short-pause shows missed refutations. In a smaller cluster, the few
// transmissions reach everyone, and a larger one sends each update twice as often.
const fewestMissing, mostMissing = 5, 9

// missesRefutations reports whether the advised multiplier would make a small cluster send each update more often.
// The trials wouldn't show the gain, because no host pauses in them.
func (q *Question) missesRefutations() (bool, error) {
	var system scenario.System
	if err := system.Read(q.Spec.System); err != nil {
		return false, err
	}
	members := system.Members
	if members < fewestMissing || members > mostMissing {
		return false, nil
	}
	current := system.Config()
	longest := lifeguard.New(current, system.Lifeguard.Config()).TimeoutAfter(members, 0)
	if current.PushPullInterval > 0 && longest > current.PushPullInterval { // A sync brings the refutation in time, as with the WAN's timers.
		return false, nil
	}
	advised := current
	advised.RetransmitMult, advised.RetransmitMinMembers = SmallClusterRetransmitMult, 0
	return current.RetransmitLimit(members) < advised.RetransmitLimit(members), nil
}
