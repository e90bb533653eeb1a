// Package faults checks that a trial runs the scenario that its definition describes.
//
// It draws definitions with several faults, and decides from the manual (docs/faults.md) and the exported rows
// (docs/events.md) whether each fault hit the right members and messages at the right time. To keep it independent,
// don't consult package scenario or the worlds' handling of faults when you extend it. If the manual allows both the
// test's answer and the simulator's, fix the manual first.
//
//	go test ./internal/checks/faults -definitions 20000
//	go test ./internal/checks/faults -run Described -seed 17 -v   # replays a failure, and prints its events
package faults

import (
	"context"
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/worlds/loopback"
	"github.com/swimlab/swimlab/swim"
)

const defaultDefinitions = 800

var (
	definitions = flag.Int("definitions", defaultDefinitions, "the number of random definitions to check")
	onlySeed    = flag.Int("seed", 0, "check only the definition with this seed")
	maxFailures = flag.Int("failures", 5, "the number of failing definitions to shrink and print")
)

// TestMain also serves as a member of the loopback world.
func TestMain(m *testing.M) {
	metrics := []added.Addition{uplinks, subjectsOf("crashed", "crashed"), subjectsOf("started", "started"), subjectsOf("impaired", "fault began")}
	if _, err := added.Register(slices.Concat(layers, metrics), "faults", nil); err != nil {
		panic(err)
	}
	if len(os.Args) == 2 && os.Args[1] == "member" {
		if loopback.Serve(os.Stdin, os.Stdout) != nil {
			os.Exit(1)
		}
		return
	}
	os.Exit(m.Run())
}

func newMetric(name string, listen func(*struct{}, added.Trial) func() []float64) added.Addition {
	return added.Measure(name, "1", "For a test.", struct{}{}, listen, listen)
}

// subjectsOf returns a metric that lists the members that one kind of event is about, once the trial is under way.
func subjectsOf(metric, event string) added.Addition {
	return newMetric(metric, func(_ *struct{}, t added.Trial) func() []float64 {
		var members []float64
		t.OnEvent(event, func(now time.Duration, _, subject swim.ID) {
			if now > 0 {
				members = append(members, float64(subject))
			}
		})
		return func() []float64 { return members }
	})
}

func seeds(count int) []int {
	if *onlySeed != 0 {
		return []int{*onlySeed}
	}
	return numbers(1, count)
}

// auditTrial runs a definition and checks it.
func auditTrial(ctx context.Context, d definition) *audit {
	seen, all, err := runTrial(ctx, parseSpec(d.String(), d.seed))
	a := newAudit(d, all)
	if err != nil {
		a.cover("rejected")
		if !lacksCandidates(ctx, a, keyIn(err.Error())) {
			a.failf("errors", "the definition is rejected: %v", err)
		}
		return a
	}
	a.check(seen)
	return a
}

// lacksCandidates reports whether a rejected fault has too few candidates. To find out, it runs the faults before that
// one, followed by a harmless rule in its place. A definition has to work for every seed, so it tries several.
func lacksCandidates(ctx context.Context, rejected *audit, key string) bool {
	i := slices.IndexFunc(rejected.injected, func(f *injection) bool { return f.key == key })
	if i < 0 {
		return false
	}
	suspect, d := rejected.injected[i], rejected.definition
	d.faults = slices.Clone(d.faults)
	for order, f := range rejected.injected {
		if order >= i {
			d.faults[f.index] = fault{kind: "rule", rule: rule{effects: effects{delay: 1}}}
		}
		d.faults[f.index].at = exactly(f.at.least)
	}
	for range 5 {
		a := auditTrial(ctx, d)
		if a.covered["rejected"] || a.covered["error"] {
			return true // an earlier fault fails
		}
		a.faults = rejected.faults
		for _, f := range a.injected {
			if f.key == key {
				f.fault = suspect.fault
				a.checkFault(f)
			}
		}
		stopped := a.rows.where(func(r *row) bool { return r.Fault == "crash" || r.Fault == "leave" })
		asksForTooMany := suspect.kind == "restart" && suspect.down == 0 && a.has("crash") && suspect.who.members > len(stopped)
		if asksForTooMany || a.promised[notice{key, failure}] != forbidden {
			return true
		}
		d.seed++
	}
	return false
}

// shrink drops the faults and permanent rules that a failure doesn't need.
func shrink(ctx context.Context, a *audit) *audit {
	try := func(d definition) {
		if smaller := auditTrial(ctx, d); len(smaller.problems) > 0 && smaller.covered["rejected"] == a.covered["rejected"] {
			a = smaller
		}
	}
	for i := len(a.faults) - 1; i >= 0; i-- {
		d := a.definition
		d.faults = slices.Delete(slices.Clone(d.faults), i, i+1)
		try(d)
	}
	for i := len(a.network.rules) - 1; i >= 0; i-- {
		d := a.definition
		d.network.rules = slices.Delete(slices.Clone(d.network.rules), i, i+1)
		try(d)
	}
	return a
}

func (a *audit) report(t *testing.T) {
	t.Errorf("seed %d: %s\n%vReplay: go test ./internal/checks/faults -run %s -seed %d -v",
		a.seed, strings.Join(a.problems, "\n"), a.definition, t.Name(), a.seed)
	if *onlySeed != 0 {
		for _, r := range a.rows {
			t.Log(keys("", r.at.String(), "", r.Kind, "", r.Reason, "", r.Message, "", r.Fault, "", r.Text,
				"", fmt.Sprint("member ", r.Member, " message ", r.MessageID, " ", r.Sender, ">", r.Receiver)))
		}
	}
}

func TestFaultsHappenAsDescribed(t *testing.T) {
	pooled, covered, failures := tallies{}, map[string]int{}, 0
	for _, seed := range seeds(*definitions) {
		a := auditTrial(t.Context(), drawDefinition(seed))
		for name, more := range a.tallies {
			pooled.add(name, more)
		}
		for name := range a.covered {
			covered[name]++
		}
		if len(a.problems) > 0 {
			if failures++; failures <= *maxFailures {
				shrink(t.Context(), a).report(t)
			}
		}
	}
	assert.Zero(t, failures, "definitions that differ from the manual")
	assert.Empty(t, pooled.implausible(), "in all definitions together")
	t.Logf("%d definitions were rejected, and %d ended with an error", covered["rejected"], covered["error"])
	for _, name := range slices.Sorted(maps.Keys(pooled)) {
		t.Logf("%s: %v", name, pooled[name])
	}
	if *onlySeed == 0 && *definitions >= defaultDefinitions {
		checkCoverage(t, covered, pooled)
	}
}

// checkCoverage fails if the definitions no longer exercise something.
func checkCoverage(t *testing.T, covered map[string]int, pooled tallies) {
	assert.Less(t, covered["rejected"]+covered["error"], *definitions/4, "definitions that don't run")
	want := []string{
		"rejected", "error", "protocol swim", "protocol heartbeat", "protocol gossip", "protocol rapid", "network.rules",
		"process_start join", "process_start restart", "process_stop left", "process_stop leave_timeout", "process_stop join_timeout",
		"blocked datagram", "blocked connection", "delayed datagram", "delayed connection", "replacement on a dataset",
		"churn by lifetime", "restart of stopped members", "wrong clock", "extra layer",
	}
	for _, kind := range slices.Concat(membershipKinds, processKinds, networkKinds) {
		for _, earlier := range membershipKinds {
			want = append(want, kind+" after "+earlier)
		}
		if kind != "join" && kind != "churn" {
			want = append(want, kind+" by members", kind+" by fraction", kind+" by ids", kind+" by site")
		}
	}
	for _, kind := range processKinds {
		want = append(want, "restart during "+kind)
	}
	for s := range wordings {
		want = append(want, "warning: "+string(s))
	}
	assert.Empty(t, filter(want, func(name string) bool { return covered[name] == 0 }), "cases that no definition has")
	for _, effect := range []string{"lost", "duplicated", "reordered"} {
		for _, causes := range []string{"one cause", "several causes"} {
			name := fmt.Sprintf("datagrams %s by %s", effect, causes)
			assert.Greater(t, pooled[name].variance, 100.0, name)
		}
	}
	for _, name := range []string{"chosen links", "graceful departures", "departures of members that other faults started", "draws of the newest candidate"} {
		assert.Greater(t, pooled[name].variance, 10.0, name)
	}
}
