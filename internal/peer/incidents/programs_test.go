package incidents

import (
	"fmt"
	"log"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/hashicorp/memberlist"
	"github.com/hashicorp/serf/serf"
)

// program is a library with its timers, and the form in which a program that uses it logs.
type program struct {
	name   string
	config func() *memberlist.Config
	start  func(*process, *memberlist.Config) error
	line   func(at time.Time, level, text string) string
}

var programs = []program{
	{"Serf, LAN", memberlist.DefaultLANConfig, startSerf, func(at time.Time, level, text string) string {
		return fmt.Sprintf("%s [%s]  agent.client: %s", at.Format("2006-01-02T15:04:05.000Z"), level, text)
	}},
	{"Serf, WAN", memberlist.DefaultWANConfig, startSerf, func(at time.Time, level, text string) string {
		return fmt.Sprintf("    %s [%s] %s", at.Format("2006/01/02 15:04:05"), level, text)
	}},
	{"memberlist, LAN", memberlist.DefaultLANConfig, startSpeaker, func(at time.Time, level, text string) string {
		text, fields, _ := strings.Cut(text, "\t")
		return fmt.Sprintf(`{"level":%q,"msg":%q%s,"ts":%q}`, strings.ToLower(level), text, fields, at.Format(time.RFC3339))
	}},
	{"memberlist, Mimir's timers", mimirConfig, startMimir, func(at time.Time, level, text string) string {
		text, fields, _ := strings.Cut(strings.TrimPrefix(text, "memberlist: "), "\t")
		return fmt.Sprintf("ts=%s caller=log.go:245 level=%s msg=%q%s", at.Format(time.RFC3339Nano), strings.ToLower(level), text, fields)
	}},
}

// mimirConfig has the probes that buildMemberlistConfig of grafana/dskit sets for Mimir, Loki and Tempo.
// Their transport, which opens a connection for each packet, is not reproduced.
func mimirConfig() *memberlist.Config {
	c := memberlist.DefaultLANConfig()
	c.ProbeInterval, c.ProbeTimeout, c.DisableTcpPings = 5*time.Second, 2*time.Second, true
	return c
}

// process is one life of a member.
type process struct {
	*member
	socket      *socket
	list        *memberlist.Memberlist
	leave, stop func() error
	remove      func(name string) error // Serf's force-leave
	join        func(addresses []string) (int, error)
}

// say logs a line. A tab precedes its structured fields.
func (p *process) say(level, text string) {
	if p.socket.isClosed() { // timers outlive a process
		return
	}
	p.net.change(func() {
		if now := time.Now(); !now.Before(p.group.logsBegin) && (level != "DEBUG" || p.group.debug) {
			p.log.WriteString(p.group.program.line(now.AddDate(26, 2, 9).Add(9*time.Hour).UTC(), level, text) + "\n")
		}
	})
}

// Write takes a line of the libraries.
func (p *process) Write(line []byte) (int, error) {
	level, text, _ := strings.Cut(strings.TrimSpace(string(line)), "] ")
	p.say(strings.TrimPrefix(level, "["), text)
	return len(line), nil
}

func (m *member) start() error {
	p := &process{member: m, socket: m.listen()}
	c := m.group.program.config()
	// Compression changes no line, and would take most of the time.
	c.Name, c.Transport, c.Logger, c.EnableCompression = m.name, p.socket, log.New(p, "", 0), false
	if err := m.group.program.start(p, c); err != nil {
		return err
	}
	m.net.change(func() { m.running = p })
	for _, other := range m.group.members {
		if other != m && other.side == m.side && other.state().process != nil {
			_, err := p.join([]string{other.address().String()})
			return err
		}
	}
	return nil
}

func startSerf(p *process, list *memberlist.Config) error {
	p.say("INFO", "agent: Serf agent starting")
	c := serf.DefaultConfig()
	c.NodeName, c.MemberlistConfig, c.Logger = p.name, list, list.Logger
	s, err := serf.Create(c)
	if err != nil {
		return err
	}
	p.list, p.leave, p.stop, p.remove = s.Memberlist(), s.Leave, s.Shutdown, s.RemoveFailedNode
	p.join = func(addresses []string) (int, error) { return s.Join(addresses, true) }
	return nil
}

func startPlain(p *process, c *memberlist.Config) (err error) {
	if p.list, err = memberlist.Create(c); err == nil {
		p.join, p.stop, p.leave = p.list.Join, p.list.Shutdown, func() error { return p.list.Leave(5 * time.Second) }
	}
	return err
}

// startSpeaker starts memberlist as MetalLB's speaker does, which logs joins and leaves.
func startSpeaker(p *process, c *memberlist.Config) error {
	c.Events = p
	return startPlain(p, c)
}

func (p *process) notify(event string, n *memberlist.Node) {
	p.say("INFO", fmt.Sprintf("node event - forcing sync\t"+`,"node addr":%q,"node event":%q,"node name":%q`, n.Addr, event, n.Name))
}

func (p *process) NotifyJoin(n *memberlist.Node)  { p.notify("NodeJoin", n) }
func (p *process) NotifyLeave(n *memberlist.Node) { p.notify("NodeLeave", n) }
func (p *process) NotifyUpdate(*memberlist.Node)  {}

// startMimir starts memberlist as Mimir does, which has a new name at each start and logs no joins or leaves.
func startMimir(p *process, c *memberlist.Config) error {
	c.Name += fmt.Sprintf("-%08x", rand.Uint32())
	p.say("INFO", "Using memberlist cluster label and node name\t cluster_label= node="+c.Name)
	return startPlain(p, c)
}
