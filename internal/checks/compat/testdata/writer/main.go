// Command writer is built inside a release's checkout. It writes what only Go programs store into
// a folder: a keyring, and the Raft folder of a view, beside the view that it holds.
package main

import (
	"context"
	"encoding/json"
	"log"
	"os"
	"path/filepath"

	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/serf"
	"github.com/swimlab/swimlab/swim/live/view"
	"github.com/swimlab/swimlab/swim/live/wire"
)

func main() {
	dir, ctx := os.Args[1], context.Background()
	ring, err := wire.NewKeyring([]byte("first key of 16."), []byte("the second key has 32 characters"))
	check(err)
	check(serf.SaveKeyring(filepath.Join(dir, "keyring.json"), ring))

	cfg := view.Config{Member: live.LAN("ada"), Servers: []string{"ada"}, Dir: filepath.Join(dir, "raft")}
	cfg.Member.Bind = "127.0.0.1:0"
	server, err := view.Start(cfg)
	check(err)
	other := live.LAN("bob")
	other.Bind, other.Tags = "127.0.0.1:0", map[string]string{"role": "web"}
	bob, err := live.Start(other)
	check(err)
	_, err = bob.Join(ctx, server.Addr().String())
	check(err)
	var v view.View
	for len(v.Members) < 2 {
		v, err = server.View(ctx, v.Version+1)
		check(err)
	}
	check(server.Shutdown())
	check(bob.Shutdown())
	text, err := json.Marshal(v)
	check(err)
	check(os.WriteFile(filepath.Join(dir, "view.json"), text, 0o644))
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
