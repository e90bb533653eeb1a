package scenario

import (
	"errors"
	"reflect"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/keys"
)

// To add a kind of fault:
//
//  1. Add a field to Fault, and a case to Fault.kind. The case needs a check function that validates the fault, and a
//     start function that carries it out. Put any defaults or presets in fault_check.go.
//  2. If the fault affects a process, handle it in the simulator's impair (internal/worlds/sim/schedule.go). If it
//     affects the network, add it to disturbsNetwork in the bug search's rules (internal/trial/rules/incident.go).
//     Other worlds reject the fault until you list it in their Limits.
//  3. Add an example to internal/worlds/sim/fault_kinds_test.go, and add the key to the error message in
//     internal/worlds/sim/scenario_test.go.
//  4. Add the fault to the random histories that test the protocols (internal/checks/chaos/history_test.go) and the
//     metrics (internal/checks/oracle/history_test.go), and to the independent check in internal/checks/faults.
//     Don't add it to the bug search's default faults, because a seed must keep giving the same histories.
//  5. To label the affected members in "repro serve", add the fault's begins and ends text to
//     internal/publish/serve/web/js/verdict.js.
//  6. Describe what it does in docs/faults.md, and any new rows in the "Faults" section of docs/events.md.

// faultKind is everything that validation and the schedule need to know about one fault.
type faultKind struct {
	key   string
	check func(key string, s *Scenario) error
	// checkKeys validates the raw YAML, where "fraction: 0" differs from no fraction.
	// If it is nil, a fault with a target must select its members in exactly one way.
	checkKeys func(key string, section map[string]any) error
	// target is the running members that the fault affects, and other is a second set, such as the far end of a link.
	target, other keyedTarget
	joiners       int           // the new member numbers that it needs
	lasts         time.Duration // 0 if it is instantaneous or never ends
	begins, ends  string        // for traces and custom metrics (OnEventBy), which compare them, so they never change

	// start carries the fault out. If steps is above 1, it is called that many times, every apart.
	start func(s *Schedule, step faultStep)
	steps int
	every time.Duration
}

// keyedTarget is a target with its key below the fault's own, such as ".from".
type keyedTarget struct {
	key string
	*Target
}

// faultStep is one call of a kind's start function.
type faultStep struct {
	*Fault
	index  int    // in the definition's faults
	key    string // such as "faults.2"
	joiner uint32 // the first unused member number among those reserved for the fault
}

// kind is the one place that describes each kind of fault.
func (f *Fault) kind() faultKind {
	switch {
	case f.Crash != nil:
		return faultKind{key: "crash", check: f.Crash.check, target: keyedTarget{Target: f.Crash}, start: (*Schedule).crash}
	case f.Leave != nil:
		return faultKind{key: "leave", check: f.Leave.check, target: keyedTarget{Target: f.Leave}, start: (*Schedule).leave}
	case f.Restart != nil:
		k := faultKind{key: "restart", check: f.Restart.check, target: keyedTarget{Target: &f.Restart.Target}, start: (*Schedule).restart}
		if f.Restart.Down == 0 { // its members are down already
			k.target, k.other = k.other, k.target
		}
		if !f.Restart.SameName {
			k.joiners = max(f.Restart.Members, f.Restart.Named()+f.Restart.addedHosts)
		}
		return k
	case f.Join != nil:
		return faultKind{key: "join", check: f.Join.check, joiners: f.Join.Members, start: (*Schedule).joinNew, steps: f.Join.Members, every: f.Join.Every}
	case f.Churn != nil:
		return faultKind{key: "churn", check: f.Churn.check, joiners: len(f.Churn.turns), lasts: f.Churn.For, start: (*Schedule).churn}
	case f.Pause != nil:
		return faultKind{
			key: "pause", check: f.Pause.checkFor, target: keyedTarget{Target: &f.Pause.Target}, start: (*Schedule).impair,
			lasts: f.Pause.For, begins: "is paused", ends: "goes on",
		}
	case f.Slow != nil:
		return faultKind{
			key: "slow", check: f.Slow.checkCycle, target: keyedTarget{Target: &f.Slow.Target}, start: (*Schedule).impair,
			lasts: f.Slow.For, begins: "becomes slow", ends: "is no longer slow",
		}
	case f.CPU != nil:
		return faultKind{
			key: "cpu_exhaustion", check: f.CPU.checkTimes, target: keyedTarget{Target: &f.CPU.Target}, start: (*Schedule).impair,
			lasts: f.CPU.For, begins: "is short of CPU time", ends: "has enough CPU time again",
		}
	case f.Behave != nil:
		return faultKind{
			key: "behave", check: f.Behave.checkIn, target: keyedTarget{Target: &f.Behave.Target}, start: (*Schedule).impair,
			lasts: f.Behave.For, begins: "begins to run " + f.Behave.names(), ends: "no longer runs " + f.Behave.names(),
		}
	case f.Clock != nil:
		k := faultKind{key: "clock", check: f.Clock.check, target: keyedTarget{Target: &f.Clock.Target}, start: (*Schedule).impair, begins: "has its clock jump"}
		if f.Clock.Speed != 0 {
			k.lasts, k.begins, k.ends = f.Clock.For, "has a clock that goes wrong", "has the right speed again"
		}
		return k
	case f.Partition != nil:
		return faultKind{
			key: "partition", check: f.Partition.checkFor, target: keyedTarget{Target: &f.Partition.Target}, start: (*Schedule).partition,
			lasts: f.Partition.For, begins: "is cut off by a partition", ends: "is no longer cut off",
		}
	case f.OneWay != nil:
		return faultKind{
			key: "one_way", check: f.OneWay.check, checkKeys: checkOneWayKeys, start: (*Schedule).blockOneWay,
			target: keyedTarget{".from", &f.OneWay.From}, other: keyedTarget{".to", &f.OneWay.To},
			lasts: f.OneWay.For, begins: "is no longer heard by some", ends: "is heard by all again",
		}
	case f.Loss != nil:
		return faultKind{
			key: "loss", check: f.Loss.checkRate, target: keyedTarget{Target: &f.Loss.Target}, start: (*Schedule).loseMessages,
			lasts: f.Loss.For, begins: "begins to lose messages " + lossDirections[f.Loss.Direction], ends: "loses none any more",
		}
	case f.Rule != nil:
		k := faultKind{
			key: "rule", check: f.Rule.check, checkKeys: checkRuleKeys, start: (*Schedule).applyRule,
			target: keyedTarget{".from", f.Rule.From}, other: keyedTarget{".to", f.Rule.To},
			lasts: f.Rule.For, begins: "gets a network that " + f.Rule.Words(), ends: "has the usual network again",
		}
		if f.Rule.From == nil {
			k.target, k.other = k.other, k.target
		}
		return k
	}
	return faultKind{}
}

var lossDirections = map[string]string{"out": "it sends", "in": "it is sent", "both": "both ways", "": "both ways"}

// FaultKinds returns the key of every kind of fault, such as "crash".
func FaultKinds() (kinds []string) {
	for _, field := range keys.Fields(reflect.ValueOf(Fault{})) {
		if field.Key != "at" {
			kinds = append(kinds, field.Key)
		}
	}
	return kinds
}

// Unsupported is what an [Environment] panics with if its [Limits] accept a fault that it doesn't implement.
func (f *Fault) Unsupported() error {
	return errors.New("this world doesn't implement the fault " + f.kind().key)
}

// Joiners returns how many new member numbers the fault needs.
func (f Fault) Joiners() int { return f.kind().joiners }

// Words returns what a trace says about an affected member when the fault begins and when it ends.
func (f *Fault) Words() (begins, ends string) {
	k := f.kind()
	return k.begins, k.ends
}

// target returns the running members that the fault affects, and their key. It is nil for a fault that only adds members.
func (f *Fault) target() (key string, t *Target) {
	k := f.kind()
	return k.key + k.target.key, k.target.Target
}

// second is like target, for the fault's other set of members.
func (f *Fault) second() (key string, t *Target) {
	k := f.kind()
	return k.key + k.other.key, k.other.Target
}

// Targets returns the one or two sets of members that the fault selects, if any.
func (f Fault) Targets() (targets []Target) {
	k := f.kind()
	for _, t := range []*Target{k.target.Target, k.other.Target} {
		if t != nil {
			targets = append(targets, *t)
		}
	}
	return targets
}

// checkKeys validates the YAML entry at key, from which the fault was decoded.
func (f *Fault) checkKeys(key string, entry map[string]any) error {
	k := f.kind()
	section, _ := entry[k.key].(map[string]any)
	switch {
	case k.key == "":
		return &trial.KeyError{Key: key, Err: errors.New("no fault is given"), Want: "one of " + strings.Join(FaultKinds(), ", ") + ", with its settings"}
	case k.checkKeys != nil:
		return k.checkKeys(key+"."+k.key, section)
	case k.target.Target != nil || k.other.Target != nil:
		return oneTarget(key+"."+k.key, section)
	}
	return nil
}

// check validates the fault at key against the rest of the scenario.
func (f *Fault) check(key string, s *Scenario) error {
	k := f.kind()
	return k.check(key+"."+k.key, s)
}
