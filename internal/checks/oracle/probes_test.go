package oracle

import "github.com/swimlab/swimlab/internal/worlds"

var probeMetrics = worlds.CrossCheckedCluster["probe"]

type probe struct {
	ping     *row
	previous *probe // of the same process
	messages float64
}

func (t *trace) probes() (all []*probe) {
	var latest [maxMembers]*probe // of each member's current process
	byNumber := map[[2]int]*probe{}
	for _, r := range t.rows {
		if r.Event == "process_start" {
			latest[r.Member] = nil
		}
		if r.Event != "message_send" || r.Prober < 0 {
			continue
		}
		number, current := [2]int{r.Prober, r.Probe}, latest[r.Prober]
		isCurrent := current != nil && current.ping.Probe == r.Probe
		if r.Message == "ping" && r.Sender == r.Prober && !isCurrent {
			p := &probe{ping: r, previous: current}
			all, byNumber[number], latest[r.Prober] = append(all, p), p, p
		}
		if p := byNumber[number]; p != nil {
			p.messages++
		}
	}
	return all
}

func (t *trace) measureProbeCosts(out *results, probes []*probe) {
	deadline := t.definition.GetDuration("run.duration") - 2*t.period
	probes = filter(probes, func(p *probe) bool { return t.warmup <= p.ping.at && p.ping.at <= deadline })
	counts := each(probes, func(p *probe) float64 { return p.messages })
	out.add("messages_per_probe", mean(counts))
	out.add("messages_per_probe_max", maximum(counts))
}

func measureProbeGaps(out *results, probes []*probe) {
	var longest, share float64
	for _, p := range probes {
		gap, earlier := 1.0, p.previous
		for earlier != nil && earlier.ping.Receiver != p.ping.Receiver {
			gap, earlier = gap+1, earlier.previous
		}
		if earlier != nil {
			others := p.ping.before.lists[p.ping.Sender].size() - 1
			longest, share = max(longest, gap), max(share, gap/float64(2*others-1))
		}
	}
	out.add("probe_gap_max", longest)
	out.add("probe_gap_share", share)
}

func (t *trace) measureChosen(out *results, probes []*probe) {
	periods, certain := t.windows(t.period)
	if !certain {
		out.skip("chosen")
		return
	}
	targets := map[int]set{} // by period
	for _, p := range probes {
		if p.ping.at >= t.warmup {
			targets[int((p.ping.at-t.warmup)/t.period)] |= only(p.ping.Receiver)
		}
	}
	var chosen, total int
	for i, w := range periods {
		var listed set
		for m := range w.end.running.all() {
			listed |= w.end.lists[m]
		}
		chosen += (listed & targets[i]).size()
		total += listed.size()
	}
	out.addRatio("chosen", float64(chosen), float64(total))
}
