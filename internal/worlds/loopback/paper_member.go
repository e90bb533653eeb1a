package loopback

import (
	"cmp"
	"encoding/json"
	"errors"
	"io"
	"math/rand/v2"
	"net"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// Paper makes a process run the protocol of 2002. Package live can't, because it speaks memberlist's wire protocol.
type Paper struct {
	ID       swim.ID
	Founders int    // members that start with each other in their lists
	Cluster  uint64 // keeps clusters apart when one reuses the port of another's crashed member
}

// Step is what a [Paper] member did with one input.
type Step struct {
	At     int64        // nanoseconds of the machine's clock
	Read   *datagram    `json:",omitempty"`
	Sends  []swim.Send  `json:",omitempty"`
	Events []swim.Event `json:",omitempty"`
}

// datagram is what [Paper] members send each other, as JSON.
type datagram struct {
	Cluster uint64
	From    swim.ID
	Message swim.Message
}

// paperMember is a [swim.Node] with a UDP socket and a timer.
type paperMember struct {
	Paper
	socket *net.UDPConn
	began  time.Time

	mu      sync.Mutex // guards what follows
	node    *swim.Node
	out     swim.Output
	timer   *time.Timer
	network Network
	reports *json.Encoder
}

// servePaper is [Serve] for a [Paper] member.
func servePaper(s *Settings, commands *json.Decoder, reports *json.Encoder) error {
	socket, err := net.ListenPacket("udp", s.Bind)
	if err != nil {
		return errors.Join(err, reports.Encode(Report{Error: err.Error()}))
	}
	defer socket.Close()
	m := &paperMember{Paper: *s.Paper, socket: socket.(*net.UDPConn), began: time.Now(), reports: reports}
	rng, table := rand.New(rand.NewPCG(s.Seed, memberStream)), &swim.DenseTable{}
	if int(m.ID) < m.Founders {
		table = swim.NewDenseTableOf(m.ID, m.Founders, rng)
	}
	m.node, m.network.Rng = swim.NewNode(m.ID, &s.Protocol, table, rng), rand.New(rand.NewPCG(s.Seed, networkStream))
	m.timer = time.AfterFunc(scenario.Never, func() { m.step(nil, func(now time.Duration) { m.node.Tick(now, &m.out) }) })
	err = reports.Encode(Report{Ready: socket.LocalAddr().String()})
	for err == nil {
		var c Command
		if err = commands.Decode(&c); err == nil {
			m.step(nil, func(now time.Duration) { err = m.obey(now, &c) })
		}
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return err
}

// obey carries out a command. Until the one Begin or Join starts the node, datagrams wait in the socket.
func (m *paperMember) obey(now time.Duration, c *Command) error {
	switch {
	case c.Begin != 0:
		m.node.Start(time.Unix(0, c.Begin).Sub(m.began))
		go m.readDatagrams()
	case c.Join != "":
		m.node.Join(now, swim.ID(slices.Index(m.network.Members, c.Join)), &m.out)
		if !c.Again {
			go m.readDatagrams()
		}
	case c.Leave:
		m.node.Leave(now, &m.out)
	case c.Network != nil:
		next := Network{Links: scenario.Links{Rng: m.network.Rng}}
		if err := json.Unmarshal(c.Network, &next); err != nil {
			return err
		}
		next.usePaths(uint32(m.ID), c.Paths)
		for id, known := range m.network.Members { // A join can arrive before a list that lacks its sender.
			next.Members[id] = cmp.Or(next.Members[id], known)
		}
		m.network = next
	}
	return nil
}

func (m *paperMember) readDatagrams() {
	buf := make([]byte, 1<<16)
	for {
		n, from, err := m.socket.ReadFromUDPAddrPort(buf)
		if errors.Is(err, net.ErrClosed) {
			return
		}
		var d datagram
		if err != nil || json.Unmarshal(buf[:n], &d) != nil || d.Cluster != m.Cluster {
			continue
		}
		m.step(&d, func(now time.Duration) {
			m.network.Members[d.From] = from.String() // A join can arrive before the parent's new list of addresses.
			m.node.Handle(now, d.From, &d.Message, &m.out)
		})
	}
}

// step gives the node one input, reports what happened, sends the node's messages, and sets the timer.
func (m *paperMember) step(read *datagram, input func(now time.Duration)) {
	m.mu.Lock()
	defer m.mu.Unlock()
	now := time.Now()
	input(now.Sub(m.began))
	if read != nil || len(m.out.Sends)+len(m.out.Events) > 0 {
		_ = m.reports.Encode(Report{Step: &Step{now.UnixNano(), read, m.out.Sends, m.out.Events}}) // See [server.report].
	}
	for _, s := range m.out.Sends {
		for id := range m.network.Members {
			if to := swim.ID(id); s.To == to || s.To == swim.Nobody && to != m.ID { // A multicast is a datagram to each member.
				m.send(s.Message, to)
			}
		}
	}
	m.out.Reset()
	m.timer.Reset(m.node.Deadline() - time.Since(m.began))
}

// send applies the trial's network to a message, which may be lost, delayed, or duplicated.
func (m *paperMember) send(message swim.Message, to swim.ID) {
	address, err := netip.ParseAddrPort(m.network.Members[to])
	if err != nil {
		return // That member has no process.
	}
	packet, _ := json.Marshal(datagram{m.Cluster, m.ID, message}) // It holds only numbers.
	takes, again, lost := m.network.Datagram(uint32(m.ID), uint32(to), 0)
	for _, delay := range []time.Duration{takes, again} {
		if lost == "" && delay != scenario.Never {
			time.AfterFunc(delay, func() { _, _ = m.socket.WriteToUDPAddrPort(packet, address) })
		}
	}
}
