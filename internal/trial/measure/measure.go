// Package measure defines what can be measured of a trial: each measure once, for every
// world and every failure detector. A measure listens to the trial's [scenario.Log]:
//
//	world ──events, messages──▶ scenario.Log ──▶ measure ──▶ trial.Observations
//
// A new measure is an entry in one of the lists: accuracy.go, anomaly.go, churn.go, detection.go,
// dissemination.go, distance.go, group.go, health.go, joining.go, load.go, load_by_type.go, operators.go, queue.go,
// removals.go, rules.go, selection.go, stalls.go, traffic.go. A measure that no definition asks for costs nothing.
// Measure a waiting time with [Measure.Wait]. If it's a count of events or a rate, say so in its [Measure.Traits].
package measure

import (
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/rules"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/vivaldi"
)

// Measure is one observation of a trial: what it is, and how it is made.
type Measure struct {
	Name string // as definitions call it
	Unit string // see [trial.Measure]
	Doc  string // what is counted, from when to when, by whom
	// Needs is what a world must tell for it. Every built-in metric must set it.
	Needs Ability
	// Requires is what a definition must set up for it, such as a crash. A note names these if it has no value.
	Requires []trial.Prerequisite
	// Traits tell confidence intervals whether it's a count of events or a rate.
	Traits trial.Traits
	// OfHealthy marks a count that involves healthy members. It has no value if there are none
	// after the warm-up, and the report warns if faults have targeted most members.
	OfHealthy bool
	// Of begins to listen to a trial and returns what gives the values at its end.
	Of func(*Source) func() []float64
	// Wait is the same for the time until an event, which may not come.
	Wait func(*Source) func() Waiting
	// OfCrashes is the same for any other value of each crash. It also counts the crashes that nobody was left to observe.
	OfCrashes func(*Source) func() (values []float64, unobserved int)
	// Curve is the same for a measure that is a curve. A measure has one of the four.
	Curve func(*Source) func() trial.Series
	// TimeAxis must be set if the curve's x is a time. Figures use it to name the unit and to mark faults.
	TimeAxis func(trial.Spec) trial.TimeAxis
	// Caveat, if set, listens like Of. What it returns says why this trial's result may mislead, as the rest of a sentence
	// that starts with the metric's name, or else is empty.
	Caveat func(*Source) func() string
}

// Ability is what a world can tell.
type Ability uint16

// What some worlds can tell and others cannot.
const (
	Lists      Ability = 1 << iota // faults, changes to membership lists, and first doubts; every world tells these
	Reasons                        // what lies behind the changes: each probe's result, refutations, and health scores
	Suspicions                     // who suspects whom
	Sending                        // every message when it is written
	Reading                        // every message when it is read
	Probing                        // which probe a message belongs to
	Places                         // where members are, and every message when it is sent
	Nodes                          // the state of SWIM's members
	Timeouts                       // whether a member declared another dead because its own suspicion timed out
	Types                          // the content of every message, as a [swim.Message]
	Everything = Lists | Reasons | Suspicions | Sending | Reading | Probing | Places | Nodes | Timeouts | Types
)

// Source is a trial as measures see it.
type Source struct {
	*scenario.Log
	// Duration is when the trial ends at the latest.
	Duration time.Duration
	// Now is the trial's time, and At has f called at an instant of it.
	Now func() time.Duration
	At  func(t time.Duration, f func())
	// Health is a running member's local health score; nil without LHA-Probe.
	Health func(id uint32) int
	// Sizes returns what tells a message's size in bytes; nil if the world cannot.
	Sizes func() func(*scenario.Message) int
	// Site is empty without sites, and RoundTrip is the true RTT now. They need [Places].
	Site      func(swim.ID) string
	RoundTrip func(a, b swim.ID) time.Duration
	// Node is a running member's; it needs [Nodes].
	Node func(swim.ID) *swim.Node
	// Coordinate is where applications see a member; nil unless members keep coordinates.
	Coordinate func(swim.ID) vivaldi.Coordinate

	schedule *scenario.Schedule // nil if the log is all there is
	watcher  *rules.Watcher     // nil without run.check
	shared   []any
}

// Of is a trial with a schedule of faults. stop is to end it; it is called as soon as there
// is what run.stop_when waits for.
func Of(schedule *scenario.Schedule, stop func()) *Source {
	s := &Source{Log: schedule.Log, Duration: schedule.Run.Duration, Now: schedule.Environment.Now, At: schedule.At, schedule: schedule}
	if check := schedule.Run.Check; check != nil {
		s.watcher = rules.Watch(s.Log, *check, s.At, stop)
	} else if schedule.Run.StopWhen == "recovered" {
		s.stopWhenRecovered(schedule, stop)
	} else if schedule.Run.StopWhen != "" {
		s.stopWhen(schedule, stop)
	}
	return s
}

// share returns what several measures of a trial listen with, which begins to listen
// when the first of them asks for it.
func share[T any](s *Source, begin func(*Source) *T) *T {
	for _, x := range s.shared {
		if x, is := x.(*T); is {
			return x
		}
	}
	x := begin(s)
	s.shared = append(s.shared, x)
	return x
}

// periods turns a span of time in nanoseconds into protocol periods.
func (s *Source) periods(ns float64) float64 { return ns / float64(s.Period) }

// every is all measures, by name.
var every = slices.SortedFunc(slices.Values(slices.Concat(accuracy, churn, detection, anomaly, dissemination, distance, group, health, joining, load, loadByType, operators, queue, ruleChecks, selection, stalls, traffic, wrongRemovals)),
	func(a, b Measure) int { return strings.Compare(a.Name, b.Name) })

// List describes the measures that a world with these abilities can make, and those that
// only it can, by name.
func List(has Ability, own ...Measure) []trial.Measure {
	list := make([]trial.Measure, 0, len(every)+len(own)) // every trial asks for it
	for _, m := range every {
		if m.Needs&^(has|Lists) == 0 {
			list = append(list, m.described())
		}
	}
	for _, m := range own {
		at, hides := slices.BinarySearchFunc(list, m.Name, func(m trial.Measure, name string) int { return strings.Compare(m.Name, name) })
		if hides {
			list = slices.Delete(list, at, at+1)
		}
		list = slices.Insert(list, at, m.described())
	}
	return list
}

// IsCurve reports whether the metric is a curve. A custom one has only its axis until a trial asks for it.
func (m *Measure) IsCurve() bool { return m.Curve != nil || m.TimeAxis != nil }

func (m *Measure) described() trial.Measure {
	traits := m.Traits
	traits.CountsEvents = traits.CountsEvents || m.Unit == unitOfCounts
	traits.IsWaitingTime = traits.IsWaitingTime || m.Wait != nil
	return trial.Measure{Name: m.Name, Unit: m.Unit, Doc: m.Doc, Series: m.IsCurve(), Requires: m.Requires, TimeAxis: m.TimeAxis, Traits: traits}
}

const unitOfCounts = "events"

// TraitsOfCustom returns the traits of a user's metric, which can't declare any. It has those of the built-in metric with
// the same name. It also counts events if that is its unit, or if its name ends in "_missed".
func TraitsOfCustom(name, unit string) (traits trial.Traits) {
	if builtIn := named(name, nil); builtIn != nil {
		traits = builtIn.Traits
		traits.IsWaitingTime = builtIn.Wait != nil
	}
	traits.CountsEvents = traits.CountsEvents || unit == unitOfCounts || strings.HasSuffix(name, "_missed")
	traits.IsCustom = true
	return traits
}

// named finds a measure; own come before the common ones.
func named(name string, own []Measure) *Measure {
	for _, list := range [][]Measure{own, every} {
		if i := slices.IndexFunc(list, func(m Measure) bool { return m.Name == name }); i >= 0 {
			return &list[i]
		}
	}
	return nil
}

// InOwnWay is a measure that a world makes of what it counts itself, because it cannot
// tell what the common way listens for.
func InOwnWay(name string, values func() []float64) Measure {
	m := *named(name, nil)
	m.Of = func(*Source) func() []float64 { return values }
	return m
}

// NamesOfHealthy lists the metrics that set [Measure.OfHealthy].
func NamesOfHealthy() (names []string) {
	for _, m := range every {
		if m.OfHealthy {
			names = append(names, m.Name)
		}
	}
	return names
}

// Names are those of measures.
func Names(list []trial.Measure) []string {
	names := make([]string, len(list))
	for i, m := range list {
		names[i] = m.Name
	}
	return names
}

// Observe has the measures wanted listen to a trial. What it returns writes down their
// results when the trial is over. A world's own way to make a measure comes before the
// common one.
func Observe(s *Source, wanted []string, own ...Measure) func(*trial.Observations) {
	var write []func(*trial.Observations)
	for _, name := range wanted {
		m := named(name, own)
		if m.Curve != nil {
			curve := m.Curve(s)
			write = append(write, func(o *trial.Observations) { o.Series[name] = curve() })
			continue
		}
		if m.Wait != nil {
			waiting := m.Wait(s)
			write = append(write, func(o *trial.Observations) { waiting().Record(name, o) })
			continue
		}
		if m.OfCrashes != nil {
			crashes := m.OfCrashes(s)
			write = append(write, func(o *trial.Observations) {
				values, unobserved := crashes()
				o.Samples[name] = append([]float64{}, values...)
				o.Omit(name, unobserved)
			})
			continue
		}
		values := m.Of(s)
		write = append(write, func(o *trial.Observations) {
			o.Samples[name] = append([]float64{}, values()...) // looked for and not seen is empty, and not absent
			if m.OfHealthy && !s.hadHealthy() {
				o.Samples[name] = []float64{}
			}
		})
	}
	caveats := watchCaveats(s, wanted, own)
	return func(o *trial.Observations) {
		o.Samples = map[string][]float64{}
		o.Series = map[string]trial.Series{}
		for _, f := range write {
			f(o)
		}
		o.Emissions = s.EmissionNames
		o.MostTouched = slices.ContainsFunc(wanted, func(name string) bool { return named(name, own).OfHealthy }) && s.mostTouched()
		if s.watcher != nil { // the rules also apply if a fault finds that its member has stopped
			for _, v := range s.watcher.Broken() {
				o.Warnings = append(o.Warnings, `the rule "`+v.Rule+`" is broken: `+v.Symptom+".")
			}
			if unmet := s.schedule.Unmet(); unmet != "" {
				o.Warnings = append(o.Warnings, unmet+".")
			}
			o.Warnings = append(o.Warnings, s.schedule.Skipped()...)
		} else if s.schedule != nil {
			o.Unmet, o.Warnings = s.schedule.Unmet(), s.schedule.Skipped()
		}
		o.Warnings = slices.Concat(o.Warnings, caveats())
	}
}

// one is a single value.
func one(x float64) []float64 { return []float64{x} }

// count is a measure that counts events after the warm-up.
func count(counts func(e *scenario.Event) bool) func(*Source) func() []float64 {
	return func(s *Source) func() []float64 {
		n := 0.0
		s.Listen(func(e *scenario.Event) {
			if e.At >= s.Warmup && counts(e) {
				n++
			}
		})
		return func() []float64 { return one(n) }
	}
}
