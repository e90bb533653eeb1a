//go:build linux

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/hashicorp/memberlist"

	"github.com/swimlab/swimlab/internal/trial/added/rollcall"
	"github.com/swimlab/swimlab/lifeguard/patience"
	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/profile"
)

// event is a line of a member's output.
type event struct {
	At      time.Time
	Kind    string
	Subject string
}

const (
	ready       = "ready"
	added       = "added"
	removed     = "removed"
	probeFailed = "probe failed"
	tcpAck      = "TCP ack"
	refuted     = "refuted"
)

func emit(kind, subject string) {
	_ = json.NewEncoder(os.Stdout).Encode(event{time.Now(), kind, subject}) // If the reader is gone, SIGPIPE ends the member.
}

func nameOf(id int) string { return fmt.Sprintf("node-%03d", id) }

// runMember runs a member with the LAN defaults until it is killed.
// It joins through all earlier members, so that no list starts incomplete.
func runMember(library string, id int) (err error) {
	var seeds []string
	for earlier := range id {
		seeds = append(seeds, addressOf(earlier))
	}
	if library == "memberlist" {
		err = startMemberlist(id, seeds)
	} else {
		err = startLive(id, seeds, library == "combined")
	}
	if err != nil {
		return err
	}
	emit(ready, "")
	select {}
}

// listener turns memberlist's notifications and log lines into events.
type listener struct{}

func (listener) NotifyJoin(n *memberlist.Node)  { emit(added, n.Name) }
func (listener) NotifyLeave(n *memberlist.Node) { emit(removed, n.Name) }
func (listener) NotifyUpdate(*memberlist.Node)  {}

func (listener) Write(line []byte) (int, error) {
	for prefix, kind := range map[string]string{"Suspect ": probeFailed, "Was able to connect to ": tcpAck, "Refuting ": refuted} {
		if _, rest, found := strings.Cut(string(line), "memberlist: "+prefix); found {
			subject, _, _ := strings.Cut(rest, " ")
			emit(kind, subject)
		}
	}
	return len(line), nil
}

func startMemberlist(id int, seeds []string) error {
	c := memberlist.DefaultLANConfig()
	c.Name, c.BindAddr, c.Events, c.LogOutput = nameOf(id), addressOf(id), listener{}, listener{}
	m, err := memberlist.Create(c)
	if err == nil && seeds != nil {
		_, err = m.Join(seeds)
	}
	return err
}

var liveKinds = map[live.EventKind]string{
	live.Joined: added, live.Failed: removed, live.Left: removed, live.ProbeFailed: probeFailed, live.StreamAcked: tcpAck, live.Refuted: refuted,
}

func startLive(id int, seeds []string, isCombined bool) error {
	c := live.LAN(nameOf(id))
	c.Protocol = profile.LAN().Protocol // The saved predictions are for the lan preset, and the library's defaults differ from it.
	c.Family, c.Bind = live.Plain, addressOf(id)+":7946"
	if isCombined {
		vote := rollcall.Default()
		vote.Caution = 60
		c.Layers = []live.Layer{{Name: rollcall.Name, New: vote.NewLayer}, {Name: patience.Name, New: patience.Default().NewLayer}}
	}
	m, err := live.Start(c)
	if err != nil {
		return err
	}
	emit(added, c.Name)
	events := m.Subscribe(4096)
	go func() {
		for e := range events.C {
			if kind, counts := liveKinds[e.Kind]; counts {
				emit(kind, e.Member)
			}
		}
	}()
	if seeds != nil {
		ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
		defer cancel()
		_, err = m.Join(ctx, seeds...)
	}
	return err
}
