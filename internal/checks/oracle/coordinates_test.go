package oracle

import (
	"maps"
	"time"

	"github.com/swimlab/swimlab/internal/worlds"
)

// coordinateMetrics are about the coordinates that a SWIM cluster learns from its probes.
var coordinateMetrics = worlds.CrossCheckedCluster["coordinate"]

func (t *trace) measureCoordinateErrors(out *results, n *network) {
	snapshots := t.snapshots()
	for _, s := range snapshots {
		now := s.rows[0]
		s.x = t.periods(now.at)
		s.rtt = func(a, b int) float64 {
			if n.dataset != nil {
				return milliseconds(n.trueRTT(a, b, now) - 2*n.jitter)
			}
			return milliseconds(n.trueRTT(a, b, now))
		}
		s.checkErrors(out, s.members)
		out.check(snapshotMembers, now, s.members == now.after.running,
			"the snapshot has the set %b, but %b is running", s.members, now.after.running)
	}
	for _, r := range t.events("process_start", "process_stop", "fault_start", "fault_end", "message_receive") {
		if r.at > 0 && r.at%t.period == 0 { // the event may fall between the snapshot and the curve's sample
			out.skip("coordinate_error_over_time", "coordinate_error_ms_over_time")
		}
	}
	for name, value := range map[string]func(*snapshot) float64{
		"coordinate_error":    func(s *snapshot) float64 { return s.pairError(s.members) },
		"coordinate_error_ms": func(s *snapshot) float64 { return s.nodeError(s.members, s.members) },
	} {
		out.addCurve(name+"_over_time", overTime(snapshots[1:], value), 1)
		out.wholeXsOnly[name+"_over_time"] = true
		if t.end < t.period || t.clusterAt(t.period).running.size() < 2 { // only period 1 is certain to have a point
			out.skip(name + "_over_time")
		}
		if t.rows.last().after.running != 0 {
			out.add(name, value(snapshots[len(snapshots)-1]))
		}
	}
}

func (t *trace) measureCoordinateSamples(out *results) {
	// The rows show neither members' clocks nor the samples that this preset's guards reject.
	hidden := t.definition.GetString("system.coordinates.preset") == "recommended"
	for _, fault := range sections(t.definition, "faults") {
		pause, _ := fault["pause"].(map[string]any)
		hidden = hidden || fault["clock"] != nil || pause["suspend"] == true
	}
	count, isCertain := t.countTimelyAcks()
	if hidden || !isCertain {
		out.skip("coordinate_samples")
		return
	}
	members := t.rows[0].Members + len(t.rows.where((*row).isJoin))
	out.addRatio("coordinate_samples", float64(count), float64(members))
}

// countTimelyAcks counts the pings whose target's UDP ack the sender read within the timeout. A member without layers
// waits only for its latest ping. The count is uncertain if an ack could answer several copies of a ping.
func (t *trace) countTimelyAcks() (count int, isCertain bool) {
	type ping struct{ prober, number, target int }
	awaited := map[ping]time.Duration{} // when each was sent
	isRepeated := map[ping]bool{}
	forgetPingsOf := func(member int) {
		maps.DeleteFunc(awaited, func(p ping, _ time.Duration) bool { return p.prober == member })
	}
	hasLayers := t.definition.IsSet("system.layers") || t.definition.GetString("system.preset") == "patient"
	timeout := t.definition.GetDuration("system.ping_timeout")
	for _, r := range t.rows {
		switch {
		case r.Event == "process_start":
			forgetPingsOf(r.Member)
		case r.Event == "message_send" && r.Message == "ping" && r.Sender == r.Prober:
			if !hasLayers {
				forgetPingsOf(r.Prober)
			}
			sent := ping{r.Prober, r.Probe, r.Receiver}
			if _, isAwaited := awaited[sent]; isAwaited {
				isRepeated[sent] = true
			}
			awaited[sent] = r.at
		case r.Event == "message_receive" && r.Message == "ack" && r.Receiver == r.Prober:
			answered := ping{r.Prober, r.Probe, r.Sender}
			if isRepeated[answered] {
				return 0, false
			}
			if sent, isAwaited := awaited[answered]; isAwaited && r.at-sent <= timeout {
				count++
			}
			delete(awaited, answered)
		}
	}
	return count, true
}

// checkNewCoordinates checks that every process has the initial coordinate until it reads its first ack.
func (t *trace) checkNewCoordinates(out *results) {
	initial := t.rows.first(func(r *row) bool { return r.Event == "coordinate" })
	var pending [maxMembers]property
	for _, r := range t.rows {
		switch {
		case r.isJoin():
			pending[r.Member] = joinsAtOrigin
		case r.Event == "process_start" && r.Reason == "restart":
			pending[r.Member] = restartsAtOrigin
		case r.Event == "message_receive" && r.Message == "ack":
			pending[r.Receiver] = ""
		case r.Event == "coordinate" && pending[r.Member] != "":
			isNew := r.position() == vector{} && r.coordinate == initial.coordinate && r.ErrorEstimate == initial.ErrorEstimate
			out.check(pending[r.Member], r, isNew,
				"member %d is at %+v, with an error estimate of %v", r.Member, r.coordinate, r.ErrorEstimate)
		}
	}
}
