package sim

import (
	"context"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/measure"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/vivaldi"
)

// World runs the trials of groups of members: protocol swim. It is one of package
// simulation's.
type World struct {
	open     trial.Open
	detector func() scenario.Detector // nil for SWIM
}

// NewWorld returns the world of groups that speak SWIM.
func NewWorld(open trial.Open) *World { return &World{open: open} }

// WorldOf returns the world of groups with another failure detector, which detector
// returns with its default settings, anew for every trial.
func WorldOf(open trial.Open, detector func() scenario.Detector) *World {
	return &World{open, detector}
}

// Measures lists what can be observed, sorted by name.
func (w *World) Measures() []trial.Measure {
	if w.detector != nil {
		return measure.List(measure.Reasons|measure.Sending|measure.Reading|measure.Places, added.Measures()...)
	}
	return measure.List(measure.Everything, append(coordinateMeasures(nil), added.Measures()...)...)
}

// DatasetNames lists the datasets that a trial needs.
func (w *World) DatasetNames(spec trial.Spec) []string {
	if name, _ := spec.Network["dataset"].(string); name != "" {
		return []string{name}
	}
	return nil
}

// Check says whether the trial could run.
func (w *World) Check(spec trial.Spec) error {
	s, _, err := w.read(spec)
	if err == nil {
		_, err = w.hosts(s)
	}
	if err == nil {
		_, err = added.Wanted(s.Measure, s.Run.Measures)
	}
	if err == nil {
		err = added.CheckLayers(s)
	}
	if err != nil {
		return err
	}
	return s.CheckUnread(spec)
}

// Run runs the trial.
func (w *World) Run(ctx context.Context, spec trial.Spec) (trial.Observations, error) {
	c, err := w.cluster(spec)
	if err != nil {
		return trial.Observations{}, err
	}
	own, err := added.Wanted(c.scenario.Measure, c.scenario.Run.Measures)
	if err != nil {
		return trial.Observations{}, err
	}
	observe := measure.Observe(c.measured, c.scenario.Measure, append(own, coordinateMeasures(c)...)...)
	if err := c.run(ctx); err != nil {
		return trial.Observations{}, err
	}
	o := trial.Observations{Virtual: c.now, Events: c.events, Unmeasured: c.unmeasured(), Unplaced: c.unplaced()}
	observe(&o)
	o.Warnings = append(o.Warnings, c.warnOfCollapse(spec)...)
	return o, nil
}

// read decodes and checks a Spec.
func (w *World) read(spec trial.Spec) (s *scenario.Scenario, detector scenario.Detector, err error) {
	if w.detector != nil {
		detector = w.detector()
		s, err = scenario.DecodeGroup(spec, detector)
	} else if s, err = scenario.Decode(spec); err == nil {
		protocol := newSWIM(&s.System)
		protocol.policies, err = added.Policies(s.System.Policies)
		detector = protocol
	}
	if err != nil {
		return nil, nil, err
	}
	return s, detector, (&scenario.Limits{World: "simulation", Measures: w.Measures()}).Check(s)
}

// cluster builds the group of a trial, with its stop condition.
func (w *World) cluster(spec trial.Spec) (*Cluster, error) {
	s, detector, err := w.read(spec)
	if err != nil {
		return nil, err
	}
	rtts, err := w.hosts(s)
	if err != nil {
		return nil, err
	}
	c := newCluster(s, detector, rtts)
	c.measured = measure.Of(c.faults, func() { c.over = true })
	c.measured.Sizes, c.measured.Node = c.sizeOfMessages, c.node
	c.measured.Site, c.measured.RoundTrip = c.self.Site, c.links.trueRTT
	if c.tracker != nil {
		c.measured.Coordinate = func(id swim.ID) vivaldi.Coordinate { return shell.ShownCoordinate(c.tracker.nodes[id]) }
	}
	if s.System.Lifeguard.LHAProbe {
		c.measured.Health = func(id uint32) int { return c.members[id].swim().HealthScore() }
	}
	return c, nil
}

// hosts opens the dataset that a scenario's members run on; nil if it has none.
func (w *World) hosts(s *scenario.Scenario) (*recordings, error) {
	name := s.Network.Dataset
	if name == "" {
		return nil, nil
	}
	rtts, err := w.open(name)
	if err != nil {
		return nil, err
	}
	r := &recordings{Gaps: trial.Gaps{RTTs: rtts, Choice: s.Network.Unmeasured}, within: s.WithinSite(rtts)}
	return r, r.Check(name, s.Network.PossibleHosts(rtts))
}
