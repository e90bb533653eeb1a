package coordinates

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/vivaldi"
)

// Observer looks at a trial under way, for those who show it moving. It changes
// nothing: a trial that is observed takes the same samples and ends as it would
// alone.
type Observer interface {
	// Begin is called once, before anything happens.
	Begin(Participants)
	// Wants says whether to look now. It is asked before the first sample, after
	// each, after each turn, and with the participants' End at the end.
	Wants(at float64) bool
	// Look is shown what Wants asked for. An error ends the trial and is returned.
	Look(Frame) error
}

// Participants is who takes part in a trial, and what will become of them.
type Participants struct {
	// Space is where the nodes look for their places.
	Space vivaldi.Space
	Nodes []Node
	// OnEarth says that the nodes' X and Y are degrees east and north; otherwise
	// they are milliseconds on a plane.
	OnEarth bool
	// Directed says that the round trips of a pair's two directions are two.
	Directed bool
	// Neighbours are whom each node may ever sample.
	Neighbours [][]int
	// Judged are the nodes whose pairs the trial's errors are of; nil for all.
	Judged []bool
	// Clock is what the trial's time is counted in: "samples a node", "s" or
	// "frames". End is when the trial is over.
	Clock string
	End   float64
	// Events are what happens to the network or to some nodes, by time.
	Events []Event
}

// Event is something that happens at one instant.
type Event struct {
	At   float64 `json:"at"`
	What string  `json:"what"`
}

// Frame is an embedding at one instant. What it refers to is the simulation's, and
// holds until Look returns.
type Frame struct {
	At float64
	// Joined says who is there; nil when all are.
	Joined []bool
	// Place is where applications are told that a node is.
	Place func(i int) vivaldi.Coordinate
	// Estimate is what a node believes of its error.
	Estimate func(i int) float64
	// RTT is the round trip that i would measure to j now, 0 where there is none
	// or only an estimate, and Predicted what their places predict.
	RTT, Predicted func(i, j int) time.Duration
}

// Observe runs a trial before an observer. The error is a *trial.KeyError where the
// trial embeds nothing, or does not embed step by step. With a custom method, frames have
// predictions, but unknown places and NaN for estimates.
func Observe(ctx context.Context, spec trial.Spec, open trial.Open, observer Observer) error {
	method, _ := spec.System["method"].(string)
	if !slices.Contains(added.Names(added.AMethod), method) {
		if err := CheckObserved(spec); err != nil {
			return err
		}
	}
	spec.Measure, spec.Run = nil, maps.Clone(spec.Run)
	delete(spec.Run, "measures")
	p, err := decode(spec)
	if err != nil {
		return err
	}
	s, err := newSimulation(p, open)
	if err != nil {
		return err
	}
	if err := s.populate(); err != nil {
		return err
	}
	who := s.participants()
	observer.Begin(who)
	look := func(at float64) error {
		if !observer.Wants(at) {
			return nil
		}
		e := s.embedding()
		return observer.Look(Frame{At: at, Joined: s.joined, Place: e.Coordinate, Estimate: s.estimate, RTT: s.hosts.measured().at, Predicted: e.Distance})
	}
	if err := look(0); err != nil {
		return err
	}
	s.onSample = func() error { return look(s.now()) }
	for s.turn < s.turns {
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := s.step(); err != nil {
			return err
		}
		if err := look(s.now()); err != nil { // perhaps nobody was there to sample
			return err
		}
	}
	return look(who.End)
}

// CheckObserved says whether a trial has places that can be observed, as far as that
// goes without its dataset.
func CheckObserved(spec trial.Spec) error {
	if method, ok := spec.System["method"].(string); ok && method != "vivaldi" {
		return &trial.KeyError{Key: "system.method", Got: method, Want: "vivaldi, the only method that can be replayed"}
	}
	embeds := func(name string) bool {
		return !slices.ContainsFunc(ofNetwork, func(m measure) bool { return m.Name == name })
	}
	if len(spec.Measure) > 0 && !slices.ContainsFunc(spec.Measure, embeds) {
		return &trial.KeyError{Key: "measure", Err: errors.New("there is nothing to replay, because these metrics only describe the dataset; add a metric that uses coordinates, such as median_relative_error")}
	}
	return nil
}

// participants tells who the nodes are, and their roles.
func (s *simulation) participants() Participants {
	p := Participants{
		Space: s.config.Space, Nodes: slices.Clone(s.hosts.nodes), OnEarth: s.Dataset != "", Directed: s.hosts.directed,
		Neighbours: s.contacts.everPeers(), Judged: s.honest, Clock: s.clock, End: float64(s.turns / s.frame),
	}
	if s.inRounds {
		samples := 0
		for _, peers := range p.Neighbours {
			samples += len(peers) * s.turns
		}
		p.End = float64(samples) / float64(s.hosts.n)
	}
	for i := range p.Nodes {
		switch {
		case s.liars.is[i]:
			p.Nodes[i].Role = "liar"
		case s.liars.count > 0 && s.Attack.Kind == "isolation" && i == s.liars.victim:
			p.Nodes[i].Role = "victim"
		case s.old != nil && !s.old[i]:
			p.Nodes[i].Role = "newcomer"
		}
	}
	if s.liars.count > 0 {
		p.Events = append(p.Events, Event{float64(s.AttackAfter) / float64(s.frame), fmt.Sprintf("%d nodes begin to lie: %s", s.liars.count, s.Attack.Kind)})
	}
	for _, e := range s.events {
		if e.Join != nil {
			p.Events = append(p.Events, Event{e.At.Seconds(), fmt.Sprintf("%d nodes join", e.Join.Nodes)})
			continue
		}
		stub := fmt.Sprintf("stub %d", e.Slow.Stub)
		for i := range p.Nodes {
			if node := p.Nodes[i]; node.Region == stub && node.Role != "liar" && node.Role != "victim" {
				p.Nodes[i].Role = "slow link"
			}
		}
		p.Events = append(p.Events, Event{e.At.Seconds(), fmt.Sprintf("the uplink of %s becomes %g times slower", stub, e.Slow.Factor)})
		if e.Slow.For > 0 && e.ends() < *s.Duration {
			p.Events = append(p.Events, Event{e.ends().Seconds(), fmt.Sprintf("the uplink of %s %s", stub, e.describeEnd(s.events))})
		}
	}
	slices.SortStableFunc(p.Events, func(a, b Event) int { return cmp.Compare(a.At, b.At) })
	return p
}
