// This program runs unmodified hashicorp/memberlist as one simulated member, with the default LAN settings and
// without compression. memberlist's API doesn't report suspicions, so the search sees only members being added and
// removed. In a finding, "suspect" means that an entry still has the metadata from before a restart.
//
// memberlist doesn't need the kit's seeded runtime, as long as math/rand can be seeded. Without it, two limits apply:
//
//   - The adapter wakes up every 200 ms, because a testing/synctest bubble doesn't reveal when its next timer is due.
//     A message sent by a timer can be that much late.
//   - Go runs simultaneous timers and goroutines in no fixed order. The adapter staggers most timers, but two suspicions
//     that start together can still expire in either order. If repro reports that a member behaves differently in two
//     runs, try another --seed.
//
// To use the seeded runtime, add --member-program "go run ../gokit/build -o bin/ . && bin/memberlist".
//
//go:debug randseednop=0
package main

import (
	"time"

	"github.com/hashicorp/memberlist"

	"github.com/swimlab/swimlab/examples/gokit"
	"github.com/swimlab/swimlab/examples/gokit/transport"
)

func main() { gokit.Main(start) }

func start(m *gokit.Member) (gokit.Library, error) {
	config := memberlist.DefaultLANConfig()
	transport.Attach(m, config)
	config.Events, config.Delegate = reporter{m}, metadata(m.Stamp())
	config.GossipInterval += 7 * time.Microsecond // an ordinary runtime fires simultaneous timers in random order
	list, err := memberlist.Create(config)
	return gokit.Library{
		Join: func(contacts []string) error {
			_, err := list.Join(contacts)
			return err
		},
		Leave: func() error { return list.Leave(2 * time.Second) },
	}, err
}

// reporter implements [memberlist.EventDelegate].
type reporter struct{ *gokit.Member }

func (r reporter) NotifyJoin(n *memberlist.Node)  { r.NotifyUpdate(n) }
func (r reporter) NotifyLeave(n *memberlist.Node) { r.Report(n.Port, gokit.Absent) }

func (r reporter) NotifyUpdate(n *memberlist.Node) {
	r.ReportStamp(n.Port, string(n.Meta))
	r.Report(n.Port, gokit.Alive)
}

// metadata is a [memberlist.Delegate] that only publishes the member's metadata.
type metadata string

func (d metadata) NodeMeta(int) []byte           { return []byte(d) }
func (metadata) NotifyMsg([]byte)                {}
func (metadata) GetBroadcasts(int, int) [][]byte { return nil }
func (metadata) LocalState(bool) []byte          { return nil }
func (metadata) MergeRemoteState([]byte, bool)   {}
