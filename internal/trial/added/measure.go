package added

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/measure"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/vivaldi"
)

// Trial is a group as an added measure sees it; experiments.Trial explains the fields.
type Trial struct {
	Period, Warmup time.Duration
	Site           func(swim.ID) string
	RoundTrip      func(a, b swim.ID) time.Duration
	Running        func() []swim.ID
	Node           func(swim.ID) *swim.Node
	Every          func(interval time.Duration, look func(now time.Duration))
	OnEvent        func(kind string, hear func(now time.Duration, observer, subject swim.ID))
	OnEventBy      func(kind string, hear func(now time.Duration, observer, subject, author swim.ID, fault string))
	OnMessage      func(hear func(now time.Duration, from, to swim.ID, bytes int, content any))
	OnEmit         func(name string, hear func(now time.Duration, by, about swim.ID, value float64))
	Now            func() time.Duration
	Healthy        func(swim.ID) bool
	Coordinate     func(swim.ID) vivaldi.Coordinate
	Predict        func(a, b swim.ID) time.Duration
}

// A result reads a custom metric. A curve has look, which gives each of its points. Any other metric has atEnd.
type result struct {
	atEnd func() measure.Waiting
	look  func() float64
}

type listen = func(Trial) result

type measureEntry struct {
	measure.Measure
	read func(place string, section any) (listen, error)
}

// Measure is a measure of groups, whose keys stand below run.measures.NAME.
func Measure[K any](name, unit, doc string, defaults K, own any, begin func(*K, Trial) func() []float64) Addition {
	described := measure.Measure{Name: name, Unit: unit, Doc: doc, Traits: measure.TraitsOfCustom(name, unit)}
	return addMeasure(described, defaults, own, func(keys *K, t Trial) result {
		values := begin(keys, t)
		return result{atEnd: func() measure.Waiting { return measure.Waiting{Times: values()} }}
	})
}

// WaitingTime is a [Measure] that also returns how long it watched each event that didn't come.
func WaitingTime[K any](name, unit, doc string, defaults K, own any, begin func(*K, Trial) func() (times, watched []float64)) Addition {
	described := measure.Measure{Name: name, Unit: unit, Doc: doc, Traits: trial.Traits{IsWaitingTime: true}}
	return addMeasure(described, defaults, own, func(keys *K, t Trial) result {
		times := begin(keys, t)
		return result{atEnd: func() (w measure.Waiting) {
			w.Times, w.Missing = times()
			if at := slices.IndexFunc(w.Missing, func(v float64) bool { return !(v >= 0) || math.IsInf(v, 0) }); at >= 0 {
				panic(fmt.Sprintf("the metric %s watched an event for %v; expected a finite time of 0 or more", name, w.Missing[at]))
			}
			return w
		}}
	})
}

func addMeasure[K any](described measure.Measure, defaults K, own any, begin func(*K, Trial) result) Addition {
	read := func(place string, section any) (listen, error) {
		keys, err := Keys(place, section, defaults)
		return func(t Trial) result { return begin(keys, t) }, err
	}
	return addition(AMeasure, described.Name, defaults, own, measureEntry{described, read})
}

// Measures describes the registered measures. They cannot listen; those of [Wanted] can.
func Measures() []measure.Measure {
	var all []measure.Measure
	for _, a := range registered {
		if a.kind == AMeasure {
			all = append(all, a.entry.(measureEntry).Measure)
		}
	}
	return all
}

// Wanted is [Listeners] for the worlds that keep a log of a group.
func Wanted(wanted []string, section map[string]any) (all []measure.Measure, err error) {
	listeners, err := Listeners(wanted, section)
	for _, l := range listeners {
		switch {
		case l.IsCurve():
			l.Curve = func(s *measure.Source) func() trial.Series { return sampleCurve(s, l.Watch(trialOf(s))) }
		case l.Traits.IsCustom:
			l.Of = func(s *measure.Source) func() []float64 {
				result := l.listen(trialOf(s)).atEnd
				return func() []float64 { return result().Times }
			}
		default:
			l.Wait = func(s *measure.Source) func() measure.Waiting { return l.listen(trialOf(s)).atEnd }
		}
		all = append(all, l.Measure)
	}
	return all, err
}

// Listener is a registered measure whose keys have been read.
type Listener struct {
	measure.Measure
	listen listen
}

// Listen subscribes to a trial's events, and returns what writes down the result when the trial is over.
func (l Listener) Listen(t Trial) func(*trial.Observations) {
	result := l.listen(t).atEnd
	return func(o *trial.Observations) {
		if l.Traits.IsCustom {
			o.Samples[l.Name] = append([]float64{}, result().Times...)
		} else {
			result().Record(l.Name, o)
		}
	}
}

// Listeners returns the registered measures among wanted, with their keys from the section run.measures.
func Listeners(wanted []string, section map[string]any) ([]Listener, error) {
	for _, name := range slices.Sorted(maps.Keys(section)) {
		if _, known := find[measureEntry](AMeasure, name); !known {
			return nil, unknown("run.measures."+name, AMeasure, name)
		}
		if !slices.Contains(wanted, name) {
			return nil, &trial.KeyError{Key: "run.measures." + name, Err: errors.New("these settings have no effect, because the metric isn't collected"), Want: name + " under measure"}
		}
	}
	var all []Listener
	for _, name := range wanted {
		if entry, known := find[measureEntry](AMeasure, name); known {
			listen, err := entry.read("run.measures."+name, section[name])
			if err != nil {
				return nil, err
			}
			all = append(all, Listener{entry.Measure, listen})
		}
	}
	return all, nil
}

func trialOf(s *measure.Source) Trial {
	t := Trial{
		Period: s.Period, Warmup: s.Warmup, Site: s.Site, RoundTrip: s.RoundTrip, Node: s.Node, Now: s.Now,
		Coordinate: s.Coordinate, OnEmit: EmissionsOf(s.Log),
		Predict: func(a, b swim.ID) time.Duration { return s.Coordinate(a).Distance(s.Coordinate(b)) },
		Healthy: func(id swim.ID) bool { return s.Histories[id].Healthy() },
		Running: func() (ids []swim.ID) {
			for _, id := range s.Running() {
				ids = append(ids, swim.ID(id))
			}
			return ids
		},
		Every: func(interval time.Duration, look func(time.Duration)) {
			if interval <= 0 {
				panic(fmt.Sprintf("an interval of %v is not valid; expected more than 0", interval))
			}
			s.Every(interval, func() { look(s.Now()) })
		},
		OnEvent: func(name string, hear func(time.Duration, swim.ID, swim.ID)) {
			kind := kindNamed(name)
			s.Listen(func(e *scenario.Event) {
				if e.Kind == kind {
					hear(e.At, swim.ID(e.Observer), swim.ID(e.Subject))
				}
			})
		},
		OnEventBy: func(name string, hear func(time.Duration, swim.ID, swim.ID, swim.ID, string)) {
			kind := kindNamed(name)
			s.Listen(func(e *scenario.Event) {
				if e.Kind == kind {
					hear(e.At, swim.ID(e.Observer), swim.ID(e.Subject), swim.ID(e.Source), e.Words)
				}
			})
		},
		OnMessage: func(hear func(time.Duration, swim.ID, swim.ID, int, any)) {
			if s.Sizes == nil {
				panic(simulatedOnly("OnMessage"))
			}
			size := s.Sizes()
			if size == nil {
				size = func(*scenario.Message) int { return 0 }
			}
			s.OnMessage(scenario.Sent, func(now time.Duration, m *scenario.Message) {
				hear(now, swim.ID(m.From), swim.ID(m.To), size(m), m.Content)
			})
		},
	}
	if s.Coordinate == nil {
		const advice = " needs coordinates; set system.coordinates: {preset: serf}, or use the vivaldi protocol"
		t.Coordinate = func(swim.ID) vivaldi.Coordinate { panic("Trial.Coordinate" + advice) }
		t.Predict = func(_, _ swim.ID) time.Duration { panic("Trial.Predict" + advice) }
	}
	if s.Node == nil {
		t.Site = func(swim.ID) string { panic(simulatedOnly("Site")) }
		t.RoundTrip = func(_, _ swim.ID) time.Duration { panic(simulatedOnly("RoundTrip")) }
		t.Node = func(swim.ID) *swim.Node { panic(simulatedOnly("Node")) }
	}
	return t
}

// EmissionsOf is the field OnEmit of a trial whose layers emit into log.
func EmissionsOf(log *scenario.Log) func(name string, hear func(time.Duration, swim.ID, swim.ID, float64)) {
	return func(name string, hear func(time.Duration, swim.ID, swim.ID, float64)) {
		if name != "" { // which hears all names
			log.EmissionNames.NoteAwaited(name)
		}
		log.OnEmit(name, func(e scenario.Emission) { hear(e.At, swim.ID(e.By), swim.ID(e.About), e.Value) })
	}
}

func simulatedOnly(field string) string {
	return "worlds with real processes don't support Trial." + field + "; use the simulation world, or emit the data that the metric needs from a layer"
}

// kindNamed panics with the right names if there is no such kind: a slip would count nothing.
func kindNamed(name string) scenario.Kind {
	var names []string
	for kind := scenario.ProbeFailed; scenario.AllKinds.Has(kind); kind++ {
		if kind.String() == name {
			return kind
		}
		names = append(names, kind.String())
	}
	panic(fmt.Sprintf("unknown event %q; expected one of %s", name, strings.Join(names, ", ")))
}
