package live_test

import (
	"context"
	"fmt"
	"log"
	"log/slog"
	"maps"
	"net/netip"
	"slices"
	"time"

	"github.com/swimlab/swimlab/swim/live"
)

// A load balancer keeps a list of its databases. The members run on loopback; with the address of any Serf agent, the
// same code joins Serf's group.
func Example() {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	start := func(name, role string, seeds ...string) *live.Member {
		cfg := live.LAN(name)
		cfg.Bind = "127.0.0.1:0"
		cfg.Tags = map[string]string{"role": role}
		m, err := live.Start(cfg)
		if err != nil {
			log.Fatal(err)
		}
		if _, err := m.Join(ctx, seeds...); err != nil {
			log.Fatal(err)
		}
		return m
	}
	balancer := start("balancer", "web")
	defer balancer.Shutdown()
	for _, name := range []string{"ada", "bob", "cyd"} {
		defer start(name, "db", balancer.Addr().String()).Shutdown()
	}

	// The first batch is the whole list. Each later one has the members that have changed.
	databases := map[string]netip.AddrPort{}
	for changes := range balancer.Follow(ctx) {
		for _, c := range changes {
			if c.State.InGroup() && len(c.Marks) == 0 && c.Tags["role"] == "db" {
				databases[c.Name] = c.Addr
			} else {
				delete(databases, c.Name)
			}
		}
		if len(databases) == 3 {
			break // a real service stays in the loop
		}
	}
	for _, name := range slices.Sorted(maps.Keys(databases)) {
		fmt.Println(name, databases[name].Addr())
	}
	if err := balancer.Leave(ctx); err != nil {
		log.Fatal(err)
	}
	// Output:
	// ada 127.0.0.1
	// bob 127.0.0.1
	// cyd 127.0.0.1
}

// A service joins a Serf cluster, logs what happens in it, and prints each change of its membership.
func ExampleMember_Follow() {
	ctx := context.Background()
	cfg := live.LAN("web-1")
	cfg.Bind = "10.0.0.7:7946" // this host's address on a trusted network
	cfg.Tags, cfg.Log = map[string]string{"role": "web"}, slog.Default()
	m, err := live.Start(cfg)
	if err != nil {
		log.Fatal(err)
	}
	defer m.Shutdown()
	if _, err := m.Join(ctx, "10.0.0.5", "10.0.0.6"); err != nil {
		log.Fatal(err)
	}
	for changes := range m.Follow(ctx) { // the whole list first, then what has changed
		for _, c := range changes {
			fmt.Println(c.Name, c.Addr, c.Status())
		}
	}
}
