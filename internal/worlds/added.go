package worlds

import (
	"context"
	"maps"
	"reflect"
	"slices"
	"sync"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/keys"
	"github.com/swimlab/swimlab/internal/trial/measure"
	"github.com/swimlab/swimlab/internal/worlds/coordinates"
	"github.com/swimlab/swimlab/internal/worlds/external"
)

// Add registers a program's additions. code is the fingerprint of their source.
func Add(additions []added.Addition, code string) (remove func(), err error) {
	taken := map[added.Kind][]string{added.AMethod: coordinates.Methods}
	if len(additions) > 0 {
		for _, w := range All("", nil) {
			taken[added.AWorld] = append(taken[added.AWorld], w.Name())
			for _, protocol := range w.Protocols() {
				taken[added.AProtocol] = append(taken[added.AProtocol], protocol)
				for _, m := range w.Measures(protocol) {
					taken[added.AMeasure] = append(taken[added.AMeasure], m.Name)
				}
			}
		}
	}
	return added.Register(additions, code, taken)
}

// Program describes an external program; experiments.Program explains the fields.
type Program struct {
	Command  []string
	Version  string
	Protocol string
	Measures map[string]string
}

// OfProgram is a world whose trials a program runs. Its keys are those of the section system.
func OfProgram[K any](name string, defaults K, p Program) added.Addition {
	wrong := ""
	if len(p.Command) == 0 || p.Version == "" || p.Protocol == "" || len(p.Measures) == 0 {
		wrong = "its Program is incomplete; set Command, Version, Protocol and Measures"
	}
	var measures []trial.Measure
	for _, metric := range slices.Sorted(maps.Keys(p.Measures)) {
		unit := p.Measures[metric]
		measures = append(measures, trial.Measure{Name: metric, Unit: unit, Doc: "As " + p.Version + " observes it.", Traits: measure.TraitsOfCustom(metric, unit)})
	}
	return added.World(name, defaults, wrong, func(root string) trial.World {
		watch := sync.OnceValue(func() func() error { return external.WatchCommand(root, p.Command...) })
		return &typed[K]{defaults: defaults, World: &external.World{
			WatchProgram: watch,
			Called:       name, Runs: p.Version, Observes: map[string][]trial.Measure{p.Protocol: measures}, Dir: root,
			Program: func(context.Context) (string, error) { return p.Command[0], nil }, Arguments: p.Command[1:],
			Digest:      sync.OnceValue(func() string { return external.DigestCommand(root, p.Command...) }),
			IsUntracked: sync.OnceValue(func() bool { return external.IsUntracked(root, p.Command...) }),
		}}
	})
}

// typed checks a trial's section system before the program sees it, and fills in its defaults.
type typed[K any] struct {
	*external.World
	defaults K
}

func (w *typed[K]) Check(spec trial.Spec) error {
	spec, err := w.complete(spec)
	if err != nil {
		return err
	}
	return w.World.Check(spec)
}

func (w *typed[K]) CheckKeys(spec trial.Spec) error {
	_, err := w.complete(spec)
	return err
}

func (w *typed[K]) Run(ctx context.Context, spec trial.Spec) (trial.Observations, error) {
	spec, err := w.complete(spec)
	if err != nil {
		return trial.Observations{}, err
	}
	return w.World.Run(ctx, spec)
}

func (w *typed[K]) complete(spec trial.Spec) (trial.Spec, error) {
	system := maps.Clone(spec.System)
	delete(system, "protocol")
	filled, err := added.Keys("system", system, w.defaults)
	if err != nil {
		return spec, err
	}
	system = sectionOf(reflect.ValueOf(filled).Elem())
	system["protocol"] = spec.System["protocol"]
	spec.System = system
	return spec, nil
}

// sectionOf writes keys as a definition would.
func sectionOf(filled reflect.Value) map[string]any {
	section := map[string]any{}
	for _, f := range keys.Fields(filled) {
		switch {
		case f.Value.Type() == reflect.TypeFor[time.Duration]():
			section[f.Key] = time.Duration(f.Value.Int()).String()
		case f.Value.Kind() == reflect.Struct:
			section[f.Key] = sectionOf(f.Value)
		default:
			section[f.Key] = f.Value.Interface()
		}
	}
	return section
}
