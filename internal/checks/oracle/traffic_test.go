package oracle

import (
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/worlds"
)

var (
	perPeriodMetrics = worlds.CrossCheckedCluster["per period"]
	perSecondMetrics = worlds.CrossCheckedCluster["per second"]
	distanceMetrics  = worlds.CrossCheckedCluster["distance"]
	totalMetrics     = worlds.CrossCheckedCluster["total"]
	overTimeMetrics  = worlds.CrossCheckedCluster["over time"]
	byTypeMetrics    = worlds.CrossCheckedCluster["by type"]
	trafficMetrics   = slices.Concat(perPeriodMetrics, perSecondMetrics, distanceMetrics, totalMetrics, overTimeMetrics, byTypeMetrics)
)

// measureMessages computes the metrics of a cluster that need its message rows.
func (t *trace) measureMessages(out *results) {
	network, probes := t.network(), t.probes()
	departures, certain := t.departures(network)
	if certain {
		t.checkDelays(out, network, departures)
	} else {
		out.skip(distanceMetrics...)
	}
	for unit, size := range map[string]func(*row) float64{
		"messages": func(*row) float64 { return 1 },
		"bytes":    func(r *row) float64 { return r.Bytes },
	} {
		t.measureTotals(out, unit, size)
		t.measureByType(out, unit, size)
		t.measureTrafficOverTime(out, unit, size)
		network.measureDistances(out, unit, size, filter(departures, func(d departure) bool { return d.left.at >= t.warmup }))
	}
	t.measureLoad(out)
	t.measureBandwidth(out)
	t.measureProbeCosts(out, probes)
	t.measureChosen(out, probes)
	measureProbeGaps(out, probes)
	if t.definition.IsSet("system.coordinates") {
		t.measureCoordinateErrors(out, network)
		t.measureCoordinateSamples(out)
		t.checkNewCoordinates(out)
	}
	if slices.Contains(t.definition.GetStringSlice("system.layers"), "rollcall") { // its pings look like probes
		out.skip(probeMetrics...)
	}
}

func (t *trace) measureTotals(out *results, unit string, size func(*row) float64) {
	bySender := make([]float64, maxMembers)
	for _, r := range t.events("message_send") {
		if r.at >= t.warmup {
			bySender[r.Sender] += size(r)
		}
	}
	out.add(unit+"_sent", sum(bySender))
	out.addRatio("busiest_"+unit, slices.Max(bySender), (t.end - t.warmup).Seconds())
}

func (t *trace) measureByType(out *results, unit string, size func(*row) float64) {
	for _, metric := range byTypeMetrics {
		if message, isInUnit := strings.CutPrefix(metric, unit+"_sent_"); isInUnit {
			total := 0.0
			for _, r := range t.events("message_send") {
				total += size(r) * indicator(r.Message == message && r.at >= t.warmup)
			}
			out.add(metric, total)
		}
	}
}

func (t *trace) measureTrafficOverTime(out *results, unit string, size func(*row) float64) {
	var xs, rates []float64
	for from := t.warmup; from < t.end; {
		to := from + time.Second
		if t.end-to < time.Second {
			to = t.end
		}
		var sent, memberSeconds, rate float64
		for i, r := range t.rows[1:] {
			if r.Event == "message_send" && r.at >= from && (r.at < to || to == t.end) {
				sent += size(r)
			}
			memberSeconds += float64(r.before.running.size()) * max(0, min(r.at, to)-max(t.rows[i].at, from)).Seconds()
		}
		if memberSeconds > 0 {
			rate = sent / memberSeconds
		}
		xs, rates, from = append(xs, to.Seconds()), append(rates, rate), to
	}
	rateAt := func(x float64) []float64 {
		if i := slices.Index(xs, x); i >= 0 {
			return rates[i : i+1]
		}
		return nil
	}
	if len(xs) > 0 {
		out.addCurve(unit+"_over_time", rateAt, xs...)
	}
}

func (n *network) measureDistances(out *results, unit string, size func(*row) float64, departures []departure) {
	var total, betweenSites, distance float64
	byRTT := map[time.Duration]float64{}
	for _, d := range departures {
		amount, rtt := size(d.sent), n.trueRTT(d.sent.Sender, d.receiver, d.left)
		total += amount
		betweenSites += amount * indicator(n.site[d.sent.Sender] != n.site[d.receiver])
		distance += amount * milliseconds(rtt)
		byRTT[rtt] += amount
	}
	out.add(unit+"_between_sites", betweenSites)
	out.addRatio(unit+"_distance_ms", distance, total)
	within := func(ms float64) []float64 {
		total := 0.0
		for rtt, amount := range byRTT {
			total += amount * indicator(rtt <= duration(ms/1000))
		}
		return []float64{total}
	}
	out.addCurve(unit+"_by_distance", within, 0.1, 1, 10, 100, 1000)
}

// A window is a whole protocol period or second after the warm-up.
type window struct {
	rows       span
	start, end *cluster
}

// windows returns false if an event has exactly the time of a boundary, and so may count on either side of it.
func (t *trace) windows(length time.Duration) (all []window, certain bool) {
	if t.rows.last().Reason == "stop_condition" && (t.end-t.warmup)%length == 0 {
		return nil, false
	}
	for _, r := range t.events("message_send", "message_receive", "process_start", "process_stop", "add", "remove") {
		if r.at >= t.warmup && (r.at-t.warmup)%length == 0 && r.Reason != "initial" {
			return nil, false
		}
	}
	last := t.rows.until(func(r *row) bool { return r.at > t.warmup }).last()
	for end := t.warmup + length; end <= t.end; end += length {
		rows := t.rows[last.index:].until(func(r *row) bool { return r.at > end })
		all = append(all, window{rows[1:], last.after, rows.last().after})
		last = rows.last()
	}
	return all, true
}

// traffic returns how much each member "sent" or "received".
func (w window) traffic(direction string, size func(*row) float64) (byMember [maxMembers]float64) {
	for _, r := range w.rows {
		if direction == "sent" && r.Event == "message_send" {
			byMember[r.Sender] += size(r)
		} else if direction == "received" && r.Event == "message_receive" {
			byMember[r.Receiver] += size(r)
		}
	}
	return byMember
}

func (t *trace) measureLoad(out *results) {
	periods, certain := t.windows(t.period)
	if !certain {
		out.skip(perPeriodMetrics...)
		return
	}
	counts := map[string][]float64{}
	for _, direction := range []string{"sent", "received"} {
		for _, w := range periods {
			messages := w.traffic(direction, func(*row) float64 { return 1 })
			for m := range (w.start.running & w.end.running).all() {
				counts[direction] = append(counts[direction], messages[m])
				if m == 0 {
					out.add(direction+"_first", messages[m])
				}
			}
		}
		out.add(direction+"_mean", mean(counts[direction]))
		out.add(direction+"_sd", sampleSD(counts[direction]))
	}
	out.add("sent_below_5", fractionOf(counts["sent"], func(n float64) bool { return n < 5 }))
}

func (t *trace) measureBandwidth(out *results) {
	const headerBytes = 28
	seconds, certain := t.windows(time.Second)
	if !certain {
		out.skip(perSecondMetrics...)
		return
	}
	sizes := map[int]float64{}
	for _, r := range t.events("message_send") {
		sizes[r.MessageID] = r.Bytes + headerBytes
	}
	for _, direction := range []string{"sent", "received"} {
		var rates []float64
		for _, w := range seconds {
			bytes := w.traffic(direction, func(r *row) float64 { return sizes[r.MessageID] })
			for m := range w.end.running.all() {
				rates = append(rates, bytes[m])
			}
		}
		out.add(direction+"_bytes_mean", mean(rates))
		out.add(direction+"_bytes_p99", upperP99(rates))
		out.add(direction+"_bytes_max", maximum(rates))
	}
}
