package live_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/lifeguard/patience"
	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live"
)

// replaceLast crashes the last member, and starts one of another name at its address once the first suspects it.
// So the new one never lists the old one, and reaches no verdict on it.
func (g *layeredGroup) replaceLast(name string, change func(*live.Config)) {
	last := g.members[len(g.members)-1]
	address := last.Addr()
	require.NoError(g.t, last.Shutdown())
	for statusAt(g.members[0], last.Name()) == "alive" {
		time.Sleep(100 * time.Millisecond)
	}
	g.add(name, func(cfg *live.Config) {
		change(cfg)
		cfg.Transport = g.network.ListenAt(address)
	})
}

// The acks of the member that has the address now are no sign of life of the one that had it.
func TestPatienceDeclaresAMemberWhoseAddressAnotherHasTaken(t *testing.T) {
	for seed := range uint64(10) {
		patient := func(cfg *live.Config) {
			cfg.Seed += 100 * seed
			cfg.Witnesses, cfg.Layers = 3, []live.Layer{{Name: patience.Name, New: patience.Default().NewLayer}}
		}
		synctest.Test(t, func(t *testing.T) {
			g := startLayered(t, 3, func(_ int, cfg *live.Config) { patient(cfg) })
			g.replaceLast("heir", patient)
			time.Sleep(15 * time.Second)
			for _, m := range g.members[:2] {
				assert.Equal(t, "failed", statusAt(m, "m2"), "at %s with seed %d", m.Name(), seed)
				assert.Equal(t, "alive", statusAt(m, "heir"), "at %s with seed %d", m.Name(), seed)
			}
		})
	}
}

func TestAnAckFromASharedAddressIsOfTheMemberThatWasPinged(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		from := make(chan string, 100)
		g := startLayered(t, 2, func(i int, cfg *live.Config) {
			cfg.Layers = layerOf("acks", func(env *swim.Env) swim.Layer {
				return swim.Layer{Receive: func(p swim.Packet, next func(swim.Packet)) {
					if i == 0 && p.Kind == swim.Ack && env.Name(p.Target) == "heir" {
						from <- env.Name(p.Peer)
					}
					next(p)
				}}
			})
		})
		g.replaceLast("heir", func(*live.Config) {})
		time.Sleep(20 * time.Second)
		require.NotEmpty(t, from)
		for len(from) > 0 {
			assert.Equal(t, "heir", <-from)
		}
	})
}
