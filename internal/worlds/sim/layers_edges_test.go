package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/swim"
)

func TestALayerThatDoesNothingChangesNoResultWhateverTheHostsDo(t *testing.T) {
	addLayer(t, "nothing", passAll)
	const group = `
system: {protocol: swim, preset: lan, members: 16, wire: {codec: memberlist}}
network: {latency: {uniform: [1ms, 50ms]}, loss: 0.1}
run: {duration: 60s}
measure: [false_positives, messages_sent, bytes_sent]`
	for name, hosts := range map[string]string{
		"firewall":     "{network: {hosts: {firewall: reject}}, faults: [{at: 5s, partition: {members: 4, for: 20s}}]}",
		"accept queue": "{network: {hosts: {accept_queue: 1}}, faults: [{at: 5s, pause: {members: 4, for: 6s}}]}",
	} {
		t.Run(name, func(t *testing.T) {
			without := mustRun(t, specOf(t, 1, group, hosts)).Samples
			assert.Equal(t, without, mustRun(t, specOf(t, 1, group, hosts, `system: {layers: [nothing]}`)).Samples)
		})
	}
}

func TestNoAckComesOverAConnectionThatIsClosed(t *testing.T) {
	var heard []string
	addLayer(t, "hasty", func(env *swim.Env) swim.Layer {
		if env.ID() != 0 {
			return swim.Layer{}
		}
		env.AfterFunc(time.Second, func() { env.PingTCP(1) })
		return swim.Layer{
			Timeout: func(kind swim.Timeout, _ swim.ID, d time.Duration) time.Duration {
				if kind == swim.StreamTimeout {
					return 3500 * time.Microsecond
				}
				return d
			},
			ConnState: func(_ swim.ID, _ uint32, s swim.ConnState) { heard = append(heard, s.String()) },
			Receive: func(p swim.Packet, next func(swim.Packet)) {
				if p.Stream {
					heard = append(heard, p.Kind.String())
				}
				next(p)
			},
		}
	})
	mustRun(t, specOf(t, 1, eight, `system: {layers: [hasty]}`))
	assert.Equal(t, []string{"dialing", "established", "closed"}, heard)
}
