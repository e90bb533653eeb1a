package added

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// DetectorWarning says why a trial of a program's own detector cannot be compared with one of SWIM; empty if it can.
func DetectorWarning(spec trial.Spec) string {
	protocol, _ := spec.System["protocol"].(string)
	if !slices.ContainsFunc(registered, func(a Addition) bool { return a.kind == AProtocol && a.name == protocol && !a.builtIn }) {
		return ""
	}
	process, s := sampleProcess(protocol, spec)
	_, blocks := process.(interface{ BlockSends() })
	switch {
	case process == nil:
	case holdsNode(reflect.ValueOf(process), 4):
		return fmt.Sprintf("the detector %s wraps a swim.Node. Slow members and TCP are simulated differently for custom detectors, so its results differ from the swim protocol's even without your change. Write your extension as a layer (experiments.Layer).", protocol)
	case !blocks && slices.ContainsFunc(s.Faults, func(f scenario.Fault) bool { return f.Slow != nil }):
		return fmt.Sprintf("during a slow fault, the detector %s keeps running while its messages are delayed, whereas SWIM blocks when it sends. For a fair comparison, implement experiments.Blocker.", protocol)
	}
	return ""
}

// sampleProcess makes and starts the first member of a trial. It is nil if that fails, which the trial itself reports.
func sampleProcess(protocol string, spec trial.Spec) (process scenario.Member, s *scenario.Scenario) {
	defer func() {
		if recover() != nil {
			process = nil
		}
	}()
	detector := DetectorOf(protocol)()
	s, err := scenario.DecodeGroup(spec, detector)
	if err != nil {
		return nil, nil
	}
	process = detector.NewMember(scenario.Self{
		Rand: rand.New(rand.NewPCG(1, 1)), Members: s.System.Members, Config: s.System.Config(),
		Site: func(swim.ID) string { return "" }, RoundTrip: func(_, _ swim.ID) time.Duration { return time.Millisecond },
	})
	process.Start(0)
	return process, s
}

// holdsNode says whether a swim.Node is in a value, or in the structs that it leads to in so many steps.
func holdsNode(v reflect.Value, steps int) bool {
	for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	if v.Kind() != reflect.Struct || steps == 0 {
		return false
	}
	for _, field := range v.Fields() {
		if holdsNode(field, steps-1) {
			return true
		}
	}
	return v.Type() == reflect.TypeFor[swim.Node]()
}
