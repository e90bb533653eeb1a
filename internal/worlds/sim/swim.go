package sim

import (
	"math/rand/v2"
	"time"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds/sim/roster"
	"github.com/swimlab/swimlab/lifeguard"
	"github.com/swimlab/swimlab/swim"
)

// This file has SWIM's nodes be members as the simulator runs them.

// swimProtocol makes the members of a group that speaks SWIM.
type swimProtocol struct {
	*scenario.System
	config   swim.Config
	policies []added.NewPolicy
	roster   *roster.Roster // nil if every member has a list of its own
	// founders are the members on the roster, in their first lives.
	founders []rosterMember
	// parts are the protocols of System.Mixed.
	parts []*swimProtocol
}

func newSWIM(s *scenario.System) *swimProtocol {
	p := &swimProtocol{System: s, config: s.Config()}
	for _, part := range s.Mixed {
		p.parts = append(p.parts, newSWIM(part.System))
	}
	return p
}

// NewMember implements [scenario.Detector].
func (p *swimProtocol) NewMember(self scenario.Self) scenario.Member {
	id, rng := self.ID, self.Rand
	runs := p
	if part := p.PartOf(int(id)); part >= 0 {
		runs = p.parts[part]
		runs.policies, self.Config = p.policies, runs.config
	}
	if p.roster == nil && p.SharesRoster() {
		p.roster, p.founders = roster.New(p.Members), inLargePages[rosterMember](p.Members)
	}
	if int(id) < len(p.founders) {
		m := &p.founders[id]
		m.list = *roster.NewTable(id, p.roster, rng)
		return runs.setUp(&m.swimMember, &self, &m.list)
	}
	return runs.setUp(&swimMember{}, &self, p.table(id, rng))
}

func (p *swimProtocol) setUp(m *swimMember, self *scenario.Self, list swim.Table) *swimMember {
	*m = swimMember{Node: *swim.NewNode(self.ID, &p.config, list, self.Rand)}
	var policies []swim.Policy
	policies, m.lifeguard = p.OwnPolicies(p.config)
	if p.SkipSuspects {
		policies = append(policies, skipSuspects(list, self.Rand))
	}
	for _, policy := range p.policies {
		policies = append(policies, policy(*self))
	}
	if err := m.SetPolicy(policies...); err != nil {
		panic(err) // two policies contradict each other; the lab reports it in one line
	}
	m.announces = p.config.Precedence == swim.DeployedPrecedence
	m.awaitsFallback = p.config.AwaitFallback
	m.delaysFirstRound = p.DelayFirstRound
	return m
}

// table is the list of a member that is not on a roster.
func (p *swimProtocol) table(id swim.ID, rng *rand.Rand) swim.Table {
	switch {
	case p.roster != nil:
		return roster.NewTableOfJoiner(id, p.roster, rng)
	case int(id) >= p.Members:
		return &swim.DenseTable{}
	}
	return swim.NewDenseTableOf(id, p.Members, rng)
}

// swimMember is a node as a [scenario.Member], and what only SWIM's members can.
type swimMember struct {
	swim.Node                   // and not a pointer: in a large group each step to another place costs a cache miss
	lifeguard *lifeguard.Policy // nil if Lifeguard is off
	layers    shell.Stack       // nil until it has a layer
	// announces: a joining member of the deployed protocol tells of itself as soon as it
	// knows whom to tell (memberlist.go: setAlive); by the paper the contact does.
	announces bool
	// awaitsFallback is kept per member, because the presets in a mixed cluster may differ.
	awaitsFallback bool
	// startsAsFounder makes a restarted founder announce incarnation 0, which its first process had. Others announce 1.
	startsAsFounder bool
	// delaysFirstRound makes a member that joins count its first gossip and probe intervals from the time started.
	delaysFirstRound bool
	started          time.Duration
}

func (m *swimMember) announce(now time.Duration, out *scenario.Output) {
	if m.startsAsFounder {
		shell.Announce(&m.Node, now, &out.Output)
	} else if m.announces {
		m.BumpIncarnation(now, &out.Output)
	}
}

func (m *swimMember) Join(now time.Duration, contact uint32, out *scenario.Output) {
	m.started = now
	m.announce(now, out)
	m.Node.Join(now, swim.ID(contact), &out.Output)
}

// Redirect implements [redirected].
func (m *swimMember) Redirect(contact uint32) { shell.SetContact(&m.Node, swim.ID(contact)) }

// StartAlone implements [loneStarter].
func (m *swimMember) StartAlone(now time.Duration, out *scenario.Output) {
	m.announce(now, out)
	m.Node.Start(now)
}

func (m *swimMember) Leave(now time.Duration, out *scenario.Output) { m.Node.Leave(now, &out.Output) }

func (m *swimMember) Handle(now time.Duration, from uint32, content any, out *scenario.Output) {
	message := content.(*swim.Message)
	isWelcome := message.Kind == swim.Welcome
	if m.layers != nil {
		m.layers.Handle(swim.ID(from), message)
	} else {
		m.Node.Handle(now, swim.ID(from), message, &out.Output)
	}
	if isWelcome && m.delaysFirstRound {
		shell.DelayFirstRound(&m.Node, m.started, now)
	}
}

func (m *swimMember) Tick(now time.Duration, out *scenario.Output) { m.Node.Tick(now, &out.Output) }

// PushPull implements [pushPuller].
func (m *swimMember) PushPull(now time.Duration, to uint32, out *scenario.Output) {
	m.Node.PushPull(now, swim.ID(to), &out.Output)
}

// swim is the member's node; nil if it speaks another protocol.
func (m *member) swim() *swimMember {
	s, _ := m.node.(*swimMember)
	return s
}

// node is a member's; nil if it has not started, or speaks another protocol.
func (c *Cluster) node(id swim.ID) *swim.Node {
	if m := c.members[id].swim(); m != nil {
		return &m.Node
	}
	return nil
}

// BlockSends implements [blocker].
func (m *swimMember) BlockSends() { m.Node.BlockSends() }

// UnblockSends implements [blocker].
func (m *swimMember) UnblockSends(now time.Duration, out *scenario.Output) {
	m.Node.UnblockSends(now, &out.Output)
}

// HealthScore is 0 in good health (Lifeguard §IV-A), and without Lifeguard.
func (m *swimMember) HealthScore() int {
	if m.lifeguard == nil {
		return 0
	}
	return m.lifeguard.Health().Score()
}
