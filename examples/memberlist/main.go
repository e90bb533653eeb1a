// This program runs unmodified hashicorp/memberlist as one simulated member.
// memberlist doesn't need the kit's seeded runtime, as long as math/rand can be seeded.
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
	config.Events = reporter{m}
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

func (r reporter) NotifyJoin(n *memberlist.Node)  { r.Report(n.Port, gokit.Alive) }
func (r reporter) NotifyLeave(n *memberlist.Node) { r.Report(n.Port, gokit.Absent) }
func (r reporter) NotifyUpdate(*memberlist.Node)  {}
