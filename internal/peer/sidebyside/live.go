package main

import (
	"context"
	"fmt"

	"github.com/swimlab/swimlab/swim/live"
)

// ours is a member of swim/live.
type ours struct{ *live.Member }

// startDefault starts the member that live.LAN describes, which speaks Serf's protocol and keeps coordinates.
func startDefault(i int, s settings) (member, error) { return startFamily(live.Serf, i, s) }

// startLive starts a member that does only what memberlist does.
func startLive(i int, s settings) (member, error) { return startFamily(live.Plain, i, s) }

func startFamily(family live.Family, i int, s settings) (member, error) {
	c := live.LAN(fmt.Sprintf("member-%04d", i))
	c.Bind, c.Family = "127.0.0.1:0", family
	if s.doubt >= 0 {
		c.FirstDoubt = s.doubt
	}
	if s.application {
		c.Application = application{}
	}
	m, err := live.Start(c)
	if err != nil {
		return nil, err
	}
	return ours{m}, nil
}

func (m ours) join(address string) error {
	_, err := m.Join(context.Background(), address)
	return err
}

func (m ours) address() string { return m.Addr().String() }
func (m ours) known() int      { return m.GroupSize() }
func (m ours) failed() uint64  { return m.Status().Failed }

func (m ours) sent() (packets, bytes uint64) {
	t := m.Traffic()
	return t.PacketsOut, t.BytesOut
}

func (m ours) stop() { m.Shutdown() } //nolint:errcheck // the process ends soon
