package importing

import (
	"slices"
	"strconv"
	"strings"
)

// exports reports whether any metric's name starts with the prefix.
func (m *metrics) exports(prefix string) bool {
	for name := range m.names {
		if strings.HasPrefix(name, prefix) {
			return true
		}
	}
	return false
}

// findEnds sets the source and destination columns for Prometheus exporters whose label names are misleading. For example,
// blackbox_exporter's "instance" is the destination.
func (m *metrics) findEnds(t *table) {
	labelled := func(name string) bool { return slices.Contains(t.columns, name) }
	instance := slices.Index(t.columns, "instance")
	target := slices.IndexFunc(t.columns, func(name string) bool {
		h := t.heading(name)
		return !m.names[name] && h.senses&side == destination && h.namesNode()
	})
	// A query such as rate(…) drops the metric's name, and leaves only the labels to go by.
	nameless := m.names["value"]
	isSmokeping := m.exports("smokeping_") || nameless && labelled("ip") // {host="fra",ip="10.0.0.1"}
	isBlackbox := m.exports("probe_") || nameless && slices.ContainsFunc(t.distinct(slices.Index(t.columns, "job"), 10), func(job string) bool { return strings.Contains(job, "blackbox") })
	switch {
	case labelled("host") && target < 0 && isSmokeping:
		// smokeping_prober's host is the target, and its source is the address that it binds (collector.go).
		if t.to = "host"; instance >= 0 {
			t.from = "instance"
		}
	case instance < 0:
	case !isBlackbox:
		namesSource := !labelled("host") && slices.ContainsFunc(t.columns, func(name string) bool { return t.heading(name).senses&side == source })
		if nameless && target < 0 && !namesSource && !t.o.namesAnEnd() {
			m.ask("the query result has no metric name, so instance could be either end; use --to instance if it is the target, " +
				"as for blackbox_exporter, or --from instance --to TARGET with the target's label or name")
		}
	case target < 0:
		// blackbox_exporter's README has Prometheus put the target into instance.
		t.to = "instance"
	case slices.Equal(slices.Collect(t.column(instance)), slices.Collect(t.column(target))):
		t.spent = append(t.spent, instance)
	}
}

// checkFailedProbes handles blackbox_exporter's durations without probe_success, among which a failed probe looks like a reply.
func (m *metrics) checkFailedProbes(t *table) {
	c := slices.Index(t.columns, "probe_duration_seconds")
	if c < 0 || m.names["probe_success"] || m.names["probe_icmp_duration_seconds_rtt"] {
		return
	}
	m.warn("probe_duration_seconds includes failed probes; add probe_success to the query to count those as loss")
	for i := 0; i < len(t.rows) && m.o.Value == ""; i++ {
		if seconds, ok := t.timeAt(i, c); ok && seconds >= 1 {
			m.ask("a probe_duration_seconds of %g could be a timeout; add probe_success to the query, or use --value probe_duration_seconds if every probe succeeded", seconds)
			return
		}
	}
}

// subtractLookup subtracts the DNS lookup time that blackbox_exporter includes in probe_duration_seconds (prober/handler.go).
func (m *metrics) subtractLookup(row []field) []field {
	whole, lookup := findField(row, "probe_duration_seconds"), findField(row, "probe_dns_lookup_time_seconds")
	switch {
	case whole < 0 || m.names["probe_icmp_duration_seconds_rtt"]: // this metric is imported instead
	case lookup < 0:
		m.warn("probe_duration_seconds includes the DNS lookup time; add probe_dns_lookup_time_seconds to the query to subtract it")
	default:
		duration, _ := strconv.ParseFloat(row[whole].cell, 64)
		spent, _ := strconv.ParseFloat(row[lookup].cell, 64)
		if duration > spent {
			row[whole].cell = strconv.FormatFloat(duration-spent, 'f', 9, 64)
			m.operands[row[lookup].name] = true
			m.note("probe_dns_lookup_time_seconds is subtracted from probe_duration_seconds")
		}
	}
	return row
}

func findField(row []field, name string) int {
	return slices.IndexFunc(row, func(f field) bool { return f.name == name })
}

// completeLoss converts an exporter's own loss metrics into fields that lossColumns understands: sent and received, or a percentage.
func (m *metrics) completeLoss(row []field) []field {
	find := func(name string) int { return findField(row, name) }
	if sent, received := find("smokeping_requests_total"), find("smokeping_response_duration_seconds_count"); sent >= 0 && received >= 0 {
		m.names["sent"], m.names["received"] = true, true
		row[sent].name, row[received].name = "sent", "received"
		return row
	}
	// czerwonk/ping_exporter, known by its label ip_version, has lost/sent in ping_loss_percent (collector.go).
	if at := find("ping_loss_percent"); at >= 0 && find("ip_version") >= 0 && m.o.Loss == "" {
		if share, err := strconv.ParseFloat(row[at].cell, 64); err == nil && share <= 1 {
			row[at].cell = strconv.FormatFloat(100*share, 'g', 12, 64)
		}
	}
	return row
}
