// Package oracle checks the metrics against a second, deliberately naive implementation.
//
// Its only sources are the descriptions in "repro measures", the manual, and a trial's definition, dataset, and rows
// (docs/events.md). To keep it independent, don't consult package measure or the simulators when you extend it.
// If the two implementations disagree, decide from the events which one is right.
// If the description allows both answers, fix the description first.
//
//	go test ./internal/checks/oracle -histories 20000
//	go test ./internal/checks/oracle -run Agree/vivaldi -seed 17 -v   # replays a disagreement, and prints its events
package oracle

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

var membershipMetrics = worlds.CrossCheckedCluster["membership"]

// outOfScope lists the metrics without a second implementation. Line by line, they depend on what the rows don't show:
// members' internal state, the baseline's coordinates, rejected samples, random choices, and the RTTs within a data
// center. Those on the last line would need the recovery rules, the map's projection, and much longer histories.
var outOfScope = strings.Fields(`
	health_score health_score_distressed queue_length queue_max queue_mean
	dedicated_error dedicated_error_ms dedicated_error_ms_over_time dedicated_error_over_time
	refused refused_honest refused_lies
	stretch_random stretch_round_robin regret_random_ms regret_round_robin_ms unseen_honest_error_avg unseen_honest_error_p90_avg
	failover_regret_ms failover_regret_random_ms failover_regret_static_ms nearest_centre_found rank_agreement rank_agreement_static
	rules_broken places sample_error_over_time`)

// Two values agree if they differ by less than a tolerance, in the metric's unit.
const (
	defaultTolerance    = 1e-7
	predictionTolerance = 1e-5 // the simulator rounds a predicted RTT to 1e-6 ms, and no true RTT is below 1 ms
)

func toleranceOf(metric string) float64 {
	if strings.Contains(metric, "error") || metric == "victim_stretch" {
		return predictionTolerance
	}
	return defaultTolerance
}

// A property is something that the rows themselves must satisfy.
type property string

const (
	messageDelays    property = "datagrams take as long as the true RTT implies"
	rowErrors        property = "coordinate rows have the right errors"
	snapshotMembers  property = "a snapshot has exactly the running members"
	joinsAtOrigin    property = "a new member has the initial coordinate"
	restartsAtOrigin property = "a restarted member has the initial coordinate"
)

// A curve returns the correct values of y. There is only one, unless a sample coincides with an event.
type curve func(x float64) []float64

// bounds limit the single value of a metric that takes samples. They're equal unless the rows leave the order of a
// sample and an event open.
type bounds struct {
	least, most float64
	optional    bool // such an event also decides whether there is a value
}

func (b bounds) allow(values []float64, near func(a, b float64) bool) bool {
	if len(values) == 0 {
		return b.optional
	}
	return len(values) == 1 && near(values[0], min(max(values[0], b.least), b.most))
}

// results holds the second implementation's metrics.
type results struct {
	values      map[string][]float64
	curves      map[string]curve
	bounds      map[string]bounds
	points      map[string][]float64 // the values of x that a curve must include
	wholeXsOnly map[string]bool      // curves whose other points fall between two snapshots
	skipped     map[string]bool      // the metrics that this trial's rows don't determine
	checked     map[property]bool
	broken      map[property]string
}

// add adds no value for NaN.
func (r *results) add(name string, value float64) {
	if exists(value) {
		r.values[name] = append(r.values[name], value)
	}
}

func (r *results) addCurve(name string, c curve, requiredXs ...float64) {
	if c != nil {
		r.curves[name], r.points[name] = c, requiredXs
	}
}

func (r *results) skip(names ...string) {
	for _, name := range names {
		r.skipped[name] = true
	}
}

// check records that a property was tested at a row, and describes its first violation.
func (r *results) check(p property, at *row, holds bool, format string, args ...any) {
	r.checked[p] = true
	if !holds && r.broken[p] == "" {
		r.broken[p] = fmt.Sprintf("at time %v, %s", at.Time, fmt.Sprintf(format, args...))
	}
}

// addRatio adds no value if the denominator is 0.
func (r *results) addRatio(name string, numerator, denominator float64) {
	if denominator > 0 {
		r.add(name, numerator/denominator)
	}
}

func indicator(condition bool) float64 {
	if condition {
		return 1
	}
	return 0
}

func (t *trace) measure() *results {
	out := &results{
		values: map[string][]float64{}, curves: map[string]curve{}, bounds: map[string]bounds{}, points: map[string][]float64{},
		wholeXsOnly: map[string]bool{}, skipped: map[string]bool{}, checked: map[property]bool{}, broken: map[property]string{},
	}
	switch {
	case t.definition.GetString("system.protocol") == "vivaldi":
		t.measureVivaldi(out)
	case t.hasMessages:
		t.measureMessages(out)
	default:
		t.measureMembership(out)
	}
	return out
}

func (t *trace) measureMembership(out *results) {
	t.measureCrashes(out)
	t.measureSuspicions(out)
	t.measureJoins(out)
	t.measureUpdates(out)
	t.measureAnomalies(out)
	t.measureMistakes(out)
	t.measureFailedProbes(out)
	t.measureAbsence(out)
	t.measureAgreement(out)
	t.measureEntries(out)
	t.measureDepartures(out)
	t.measureSizes(out)
	t.measureDistinctSizes(out)
}

func near(a, b float64) bool { return math.Abs(a-b) < defaultTolerance }

// must is for values that the histories' own generators wrote.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func sorted(values []float64) []float64 { return slices.Sorted(slices.Values(values)) }

// disagreements describes each metric on which the two implementations differ, and each broken property.
func (o outcome) disagreements(oracle *results) map[string]string {
	found := map[string]string{}
	for p, violation := range oracle.broken {
		found[string(p)] = violation
	}
	for _, name := range o.metrics {
		if difference := oracle.compare(name, o.Samples[name], o.Series[name]); difference != "" {
			found[name] = difference
		}
	}
	return found
}

// compare describes how the simulator's values or curve differ from the results, or returns "" if they don't.
func (r *results) compare(name string, values []float64, series trial.Series) string {
	if r.skipped[name] {
		return ""
	}
	tolerance := toleranceOf(name)
	agree := func(a, b float64) bool { return math.Abs(a-b) < tolerance }
	if b, ok := r.bounds[name]; ok {
		if !b.allow(values, agree) {
			return fmt.Sprintf("the simulator has %v, but the events give %v to %v", values, b.least, b.most)
		}
		return ""
	}
	if got, want := sorted(values), sorted(r.values[name]); !slices.EqualFunc(got, want, agree) {
		return fmt.Sprintf("the simulator has %.9g, but the events give %.9g", got, want)
	}
	want := r.curves[name]
	if (len(series.X) > 0) != (want != nil) {
		return fmt.Sprintf("only one implementation has a curve (the simulator's has %d points)", len(series.X))
	}
	for i, x := range series.X {
		if r.wholeXsOnly[name] && x != math.Trunc(x) {
			continue
		}
		if !slices.ContainsFunc(want(x), func(y float64) bool { return agree(y, series.Y[i]) }) {
			return fmt.Sprintf("at x = %v, the simulator has %v, but the events give %v", x, series.Y[i], want(x))
		}
	}
	for _, x := range r.points[name] {
		i, _ := slices.BinarySearch(series.X, x-defaultTolerance)
		if found := i < len(series.X) && near(series.X[i], x); !found && slices.ContainsFunc(want(x), exists) {
			return fmt.Sprintf("the simulator has no point at x = %v, only at %v", x, series.X)
		}
	}
	return ""
}
