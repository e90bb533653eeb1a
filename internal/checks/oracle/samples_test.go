package oracle

import (
	"slices"

	"github.com/swimlab/swimlab/internal/worlds"
)

// The rows of a Vivaldi trial don't say which peer a node sampled. But the paper's algorithm moves the node straight
// toward that peer or away from it, so the direction of the move identifies the peer.

var (
	sampleMetrics = worlds.CrossCheckedVivaldi["sample"]
	unseenMetrics = worlds.CrossCheckedVivaldi["unseen"]
)

func (e embedding) showsPeers() bool {
	return e.showsEverySample() && e.showsInternalCoordinates() && e.definition.GetString("system.preset") == "paper" &&
		!e.definition.IsSet("network.churn")
}

type sample struct {
	prediction
	counts bool // both nodes had already accepted a sample
}

// possibleSamples returns the samples that can explain a node's move between two snapshots. The peer's own move
// may have come earlier or later. The result is empty if the node stayed put, or if the peer lied about its position.
func (e embedding) possibleSamples(node int, start, end *snapshot) (samples []sample) {
	was := e.coordinateOf(node, start)
	move := e.coordinateOf(node, end).position().minus(was.position())
	if move.length() < 1e-4 { // too short for a precise direction
		return nil
	}
	for peer := range (end.members &^ only(node)).all() {
		for _, c := range []coordinate{e.coordinateOf(peer, start), e.coordinateOf(peer, end)} {
			toward := c.position().minus(was.position())
			offLine := toward.minus(move.times(toward.dot(move) / move.dot(move)))
			if rtt := end.rtt(node, peer); exists(rtt) && offLine.length() <= 1e-8*toward.length() {
				samples = append(samples, sample{prediction{node, peer, was.predictRTT(c), rtt}, e.hasLearned(was) && e.hasLearned(c)})
			}
		}
	}
	return samples
}

func (e embedding) measureSampleErrors(out *results) {
	if !e.showsPeers() || e.honest != e.all || e.definition.IsSet("network.noise") {
		out.skip(sampleMetrics...)
		return
	}
	var least, most []float64
	states := e.since(e.final.x / 2)
	for i, end := range states[1:] {
		for node := range end.members.all() {
			samples := e.possibleSamples(node, states[i], end)
			if len(samples) == 0 || slices.ContainsFunc(samples, func(s sample) bool { return s.counts != samples[0].counts }) {
				out.skip(sampleMetrics...)
				return
			}
			if samples[0].counts {
				errors := each(samples, func(s sample) float64 { return relativeError(s.prediction) })
				least, most = append(least, slices.Min(errors)), append(most, slices.Max(errors))
			}
		}
	}
	out.bounds["median_sample_error"] = bounds{least: median(least), most: median(most)}
	out.bounds["p95_sample_error"] = bounds{least: percentile(95)(least), most: percentile(95)(most)}
}

// neighbors returns the peers that a node has certainly sampled.
func (e embedding) neighbors(node int) (peers set) {
	for i, end := range e.states[1:] {
		if s := e.possibleSamples(node, e.states[i], end); len(s) > 0 && s[0].to == s[len(s)-1].to {
			peers |= only(s[0].to)
		}
	}
	return peers
}

func (e embedding) measureUnseenPairs(out *results) {
	if !e.showsPeers() || !e.definition.IsSet("system.neighbours") || e.roles["newcomer"] != 0 {
		out.skip(unseenMetrics...)
		return
	}
	var neighbors [maxMembers]set
	for node := range e.all.all() {
		if neighbors[node] = e.neighbors(node); neighbors[node].size() != e.definition.GetInt("system.neighbours") {
			out.skip(unseenMetrics...)
			return
		}
	}
	unseen := func(p prediction) bool { return !neighbors[p.from].has(p.to) && !neighbors[p.to].has(p.from) }
	errors := func(nodes set) []float64 { return each(filter(e.final.pairs(nodes), unseen), relativeError) }
	out.add("unseen_median_relative_error", median(errors(e.all)))
	out.add("unseen_honest_error", median(errors(e.honest)))
	out.add("unseen_honest_error_p90", percentile(90)(errors(e.honest)))
}
