package oracle

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/worlds"
)

var (
	errorMetrics    = worlds.CrossCheckedVivaldi["error"]
	heightMetrics   = worlds.CrossCheckedVivaldi["height"]
	movementMetrics = worlds.CrossCheckedVivaldi["movement"]
	newcomerMetrics = worlds.CrossCheckedVivaldi["newcomer"]
	victimMetrics   = worlds.CrossCheckedVivaldi["victim"]
	serviceMetrics  = worlds.CrossCheckedVivaldi["service"]
	vivaldiMetrics  = slices.Concat(errorMetrics, heightMetrics, movementMetrics, newcomerMetrics, victimMetrics,
		serviceMetrics, sampleMetrics, unseenMetrics, datasetMetrics)
)

// An embedding is a trial of standalone Vivaldi that is short enough to have a snapshot after every frame or turn.
type embedding struct {
	*trace
	states      []*snapshot
	final       *snapshot
	all, honest set
	roles       map[string]set
}

func (t *trace) measureVivaldi(out *results) {
	e := embedding{trace: t, states: t.snapshots(), roles: map[string]set{}}
	e.final = e.states[len(e.states)-1]
	e.states = filter(e.states, func(s *snapshot) bool { return s == e.final || int(s.x)%e.samplesPerTurn() == 0 })
	for _, r := range e.final.rows {
		e.roles[r.Role] |= only(r.Member)
	}
	nodes := t.rows[0].Members
	e.all = only(nodes) - 1
	e.roles["newcomer"] = e.all &^ e.states[0].members // a row shows only one of a node's roles
	e.honest = e.all &^ e.roles["malicious"]

	name, frames := t.definition.GetString("network.dataset"), t.definition.GetInt("network.frames")
	directed := readMatrix(name)
	symmetric := matrix(directed.symmetric)
	for _, s := range e.states {
		switch {
		case frames > 0:
			s.rtt, s.directed = readMatrix(fmt.Sprint(name, ":", max(0, int(s.x)-1)%frames+1)), true
		case t.definition.GetString("network.asymmetric") == "directed":
			s.rtt, s.directed = directed, true
		default:
			s.rtt = symmetric
		}
		s.checkErrors(out, e.honest)
	}
	symmetric.measureTriangles(out, nodes)
	symmetric.measureDetours(out, nodes)
	symmetric.measureDirections(out, nodes)
	e.measureErrors(out)
	e.measureHeights(out)
	e.measureDisplacement(out)
	e.measureMovement(out)
	e.measureNewcomers(out)
	e.measureServices(out)
	e.measureSampleErrors(out)
	e.measureUnseenPairs(out)
	lacksNeighbors := func(r *row) bool { return len(e.final.predictions(r, e.all)) < e.samplesPerTurn() }
	if e.samplesPerTurn() > 1 && slices.ContainsFunc(e.final.rows, lacksNeighbors) { // rounds then end between snapshots
		out.skip(movementMetrics...)
		out.skip("victim_displacement_ms", "error_over_time", "error_over_time_ms", "honest_error_over_time")
	}
}

func (e embedding) measureErrors(out *results) {
	pairs := e.final.pairs(e.all)
	relative, absolute := each(pairs, relativeError), each(pairs, absoluteError)
	out.add("median_relative_error", median(relative))
	out.add("p90_relative_error", percentile(90)(relative))
	out.add("p95_relative_error", percentile(95)(relative))
	out.addCurve("relative_error_cdf", cdf(relative), steps(0, 2, 0.005)...)
	out.add("median_absolute_error_ms", median(absolute))
	out.add("rms_error_ms", rootMeanSquare(absolute))
	out.add("node_median_absolute_error_ms", e.final.nodeError(e.all, e.all))
	out.add("honest_error", e.final.pairError(e.honest))
	out.add("honest_error_p95", percentile(95)(each(e.final.pairs(e.honest), relativeError)))
	out.add("honest_error_ms", e.final.nodeError(e.honest, e.honest))
	requiredXs := []float64{e.final.x}
	if attack := e.events("change"); e.definition.IsSet("run.attack_after") && e.roles["newcomer"] == 0 && len(attack) > 0 {
		if e.definition.GetInt("run.samples_per_frame") <= 1 { // or else the attack may start between two snapshots
			requiredXs = append(requiredXs, e.since(attack[0].Time)[0].x)
		}
	}
	for name, value := range map[string]func(*snapshot) float64{
		"error_over_time":        func(s *snapshot) float64 { return s.pairError(e.all) },
		"error_over_time_ms":     func(s *snapshot) float64 { return s.nodeError(e.all, e.all) },
		"honest_error_over_time": func(s *snapshot) float64 { return s.pairError(e.honest) },
	} {
		out.addCurve(name, overTime(e.states, value), requiredXs...)
		out.wholeXsOnly[name] = e.definition.GetInt("run.samples_per_frame") > 1
	}
	for _, victim := range e.final.rowsOf(e.roles["victim"]) {
		stretch := func(p prediction) float64 { return p.predicted / p.actual }
		out.add("victim_stretch", median(each(e.final.predictions(victim, e.honest), stretch)))
	}
}

func (e embedding) measureHeights(out *results) {
	for _, r := range e.final.rows {
		out.add("height_ms", r.Height)
		out.add("height_ms_"+strings.ReplaceAll(strings.ToLower(r.Region), " ", "_"), r.Height)
	}
}

// coordinateOf returns the initial coordinate for a node that hasn't joined yet.
func (e embedding) coordinateOf(node int, s *snapshot) coordinate {
	return cmp.Or(s.rows.first(func(r *row) bool { return r.Member == node }), e.states[0].rows[0]).coordinate
}

// hasLearned reports whether a node has accepted a sample. Until then, applications see no coordinate.
func (e embedding) hasLearned(c coordinate) bool { return c != e.states[0].rows[0].coordinate }

// moves returns how far each of the nodes is from where it was.
func (e embedding) moves(nodes set, from, to *snapshot) (distances []float64) {
	for node := range nodes.all() {
		distances = append(distances, e.coordinateOf(node, to).movedFrom(e.coordinateOf(node, from)))
	}
	return distances
}

// since returns the snapshots from a time on.
func (e embedding) since(x float64) []*snapshot {
	return filter(e.states, func(s *snapshot) bool { return s.x >= x })
}

// sinceChange returns the snapshots from the join, or else the attack, or else the middle of the trial.
func (e embedding) sinceChange() []*snapshot {
	if joined := slices.IndexFunc(e.states, func(s *snapshot) bool { return s.members == e.all }); joined > 0 {
		return e.states[joined-1:]
	}
	if attack := e.events("change"); len(attack) > 0 {
		return e.since(attack[0].Time)
	}
	return e.since(e.final.x / 2)
}

func (e embedding) measureDisplacement(out *results) {
	start := e.sinceChange()[0]
	if start == e.final { // no turn starts after the attack
		return
	}
	var drift vector
	for _, r := range e.final.rows {
		drift = drift.minus(e.coordinateOf(r.Member, start).position().minus(r.position()))
	}
	out.add("centroid_drift_ms", drift.length()/float64(e.all.size()))
	out.add("displacement_ms", median(e.moves(e.honest, start, e.final)))
	out.add("victim_displacement_ms", mean(e.moves(e.roles["victim"], start, e.final)))
}

func (e embedding) samplesPerTurn() int {
	if e.definition.IsSet("run.rounds") || e.definition.IsSet("run.samples") {
		return max(1, e.definition.GetInt("system.neighbours"))
	}
	return 1
}

// showsEverySample reports whether a node takes only one sample between two snapshots.
func (e embedding) showsEverySample() bool {
	return e.samplesPerTurn() == 1 && e.definition.GetInt("run.samples_per_frame") <= 1
}

// showsInternalCoordinates reports whether applications see every change of a coordinate.
func (e embedding) showsInternalCoordinates() bool {
	return !e.definition.IsSet("system.update_rule") && e.definition.GetString("system.preset") != "recommended"
}

func (e embedding) measureMovement(out *results) {
	var secondHalf, changes, lastTenth []float64
	for i, end := range e.states[1:] {
		start := e.states[i]
		if 2*start.x >= e.final.x {
			for node := range e.all.all() {
				was, is := e.coordinateOf(node, start), e.coordinateOf(node, end)
				secondHalf = append(secondHalf, indicator(e.hasLearned(was))*is.movedFrom(was))
				changes = append(changes, indicator(e.hasLearned(was) && is != was))
			}
		}
		if 10*end.x >= 9*e.final.x {
			lastTenth = append(lastTenth, e.moves(end.members, start, end)...)
		}
	}
	out.add("frame_movement_ms", mean(secondHalf))
	out.add("instability_ms", mean(secondHalf))
	out.add("changes", mean(changes))
	out.add("movement_ms", mean(lastTenth))
	if !e.showsEverySample() {
		out.skip("instability_ms", "changes", "movement_ms")
	}
	if !e.showsInternalCoordinates() || slices.Contains(lastTenth, 0) { // a node that stays put may have had no sample
		out.skip("movement_ms")
	}
}

func (e embedding) measureNewcomers(out *results) {
	states, newcomers := e.sinceChange(), e.roles["newcomer"]
	old := e.all &^ newcomers
	for name, value := range map[string]func(*snapshot) float64{
		"new_error_over_time_ms":        func(s *snapshot) float64 { return s.nodeError(newcomers, e.all) },
		"old_displacement_over_time_ms": func(s *snapshot) float64 { return median(e.moves(old, states[0], s)) },
	} {
		out.addCurve(name, overTime(states[1:], value), e.final.x)
	}
	oldError := func(s *snapshot) float64 { return s.nodeError(old, old) }
	out.addCurve("old_error_over_time_ms", overTime(e.states, oldError), 1, e.final.x)
}

// measureServices expects every other node to offer the service, because the rows don't show a random selection.
func (e embedding) measureServices(out *results) {
	var regrets []float64
	for range e.definition.GetInt("system.requests") {
		for _, client := range e.final.rows {
			services := e.final.predictions(client, e.all)
			slices.SortFunc(services, func(a, b prediction) int { return cmp.Compare(a.predicted, b.predicted) })
			if services[1].predicted-services[0].predicted < predictionTolerance {
				out.skip(serviceMetrics...)
			}
			rtts := each(services, func(p prediction) float64 { return p.actual })
			out.add("stretch", rtts[0]/slices.Min(rtts))
			regrets = append(regrets, rtts[0]-slices.Min(rtts))
		}
	}
	out.add("regret_ms", mean(regrets))
	out.add("nearest_found", fractionOf(regrets, func(ms float64) bool { return ms == 0 }))
}
