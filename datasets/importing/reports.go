package importing

import (
	"cmp"
	"strconv"

	"github.com/tidwall/gjson"
)

// readReports recognises what known tools write as JSON, by keys of the first item.
func readReports(j *job, all items) (tables []*table, known bool, err error) {
	first := firstOf(all)
	has := func(paths ...string) bool {
		for _, path := range paths {
			if !first.Get(path).Exists() {
				return false
			}
		}
		return true
	}
	kind := first.Get("type").Str
	untypedPing := kind == "" && has("avg") && (has("dst_addr") || has("dst_name")) // {"prb_id": 7, "dst_name": "fra", "avg": 8}
	switch {
	case !first.IsObject():
		return nil, false, nil
	case has("prb_id") && (kind == "ping" || kind == "traceroute" || untypedPing):
		tables = readAtlas(j, all)
	case has("report.mtr", "report.hubs"):
		tables = readMTR(j, all)
	case has("start.connected", "end.streams"):
		tables = readIperf(j, all)
	case first.Get("status").Str == "error" && has("errorType", "error"):
		err = answerError(j, first)
	case has("data.resultType", "data.result") || first.Get("metric").IsObject() && (first.Get("value").IsArray() || first.Get("values").IsArray()):
		tables, err = readSeries(j, all)
	case has("Node", "Coord") || has("Datacenter", "Coordinates"):
		tables, err = readCoordinates(j, all)
	case has("name", "addr", "status") || has("Node", "Address") || has("Name", "Addr", "Status"):
		err = noTimes{j.errorf(0, "lists members and no round trips; want Consul's /v1/coordinate/nodes, or record them: repro capture ADDRESS")}
	default:
		return nil, false, nil
	}
	return tables, true, err
}

// newProbeTable is a list of what a tool has measured there and back, in a fixed unit.
func (j *job) newProbeTable(form, unit string, columns ...string) *table {
	t := j.newTable(form, columns...)
	t.unit, t.rtt, t.list, t.sparse, t.to = units[unit], true, true, true, columns[1]
	return t
}

// readIperf reads reports of iperf3 --json, each by its last stream.
func readIperf(j *job, all items) []*table {
	t := j.newProbeTable("reports of iperf3", "us", "source", "destination", "rtt")
	for report := range all {
		ends, stream := report.Get("start.connected|@reverse|0"), report.Get("end.streams|@reverse|0")
		if t.add(0, cellOf(ends.Get("local_host")), cellOf(ends.Get("remote_host")), cellOf(stream.Get("sender.mean_rtt"))); j.err != nil {
			break
		}
	}
	return []*table{t}
}

// readAtlas reads RIPE Atlas' results of ping and traceroute. A probe is called by its address,
// unless it shares that with another.
func readAtlas(j *job, all items) []*table {
	t := j.newProbeTable("results of RIPE Atlas", "ms", "prb_id", "dst_addr", "dst_name", "from", "avg", "min", "max", "sent", "rcvd")
	const id, address, name, from, avg = 0, 1, 2, 3, 4
	t.from, t.sources = "prb_id", map[string]string{}
	places := map[string]int{}
	for c, key := range t.columns {
		places[key] = c
	}
	probes := map[string]int{} // by address
	cells := make([]string, len(t.columns))
	for item := range all {
		clear(cells)
		var kind string
		var result gjson.Result
		item.ForEach(func(key, value gjson.Result) bool {
			if c, is := places[key.Str]; is {
				cells[c] = cellOf(value)
			} else if key.Str == "type" {
				kind = value.Str
			} else if key.Str == "result" {
				result = value
			}
			return true
		})
		cells[address] = cmp.Or(cells[address], cells[name])
		if _, known := t.sources[cells[id]]; !known {
			t.sources[cells[id]] = cells[from]
			probes[cells[from]]++
		}
		switch {
		case kind == "traceroute":
			cells[avg] = meanRTT(result.Get("#.result|@flatten"), cells[address])
		case kind != "ping" && kind != "":
			j.leave(isOtherMatter, 0)
			continue
		case cells[avg] == "":
			cells[avg] = meanRTT(result, "")
		}
		if t.add(0, cells...); j.err != nil {
			break
		}
	}
	for probe, address := range t.sources {
		if address == "" || probes[address] > 1 {
			t.sources[probe] = "probe " + probe
		}
	}
	return []*table{t}
}

// meanRTT is that of the replies from an address, or of all; a gap if there is none.
func meanRTT(replies gjson.Result, from string) string {
	var rtts []float64
	for reply := range elements(replies) {
		if rtt := reply.Get("rtt"); rtt.Type == gjson.Number && (from == "" || reply.Get("from").Str == from) {
			rtts = append(rtts, rtt.Num)
		}
	}
	if rtts == nil {
		return "-"
	}
	return strconv.FormatFloat(mean(rtts), 'f', -1, 64)
}
