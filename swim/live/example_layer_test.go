package live_test

import (
	"log"
	"time"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live"
)

func humble(env *swim.Env) (swim.Layer, error) {
	return swim.Layer{
		Timeout: func(t swim.TimeoutKind, _ swim.ID, d time.Duration) time.Duration {
			if t == swim.SuspicionTimeout {
				return d * time.Duration(1+env.HealthScore())
			}
			return d
		},
	}, nil
}

// A member that doubts its own health gives its suspects more time to refute.
func ExampleLayer() {
	cfg := live.LAN("web-1")
	cfg.Layers = []live.Layer{{Name: "humble", New: humble}}
	m, err := live.Start(cfg)
	if err != nil {
		log.Fatal(err)
	}
	defer m.Shutdown()
}
