package importing

import (
	"encoding/binary"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func warningsOf(t *testing.T, text string) string {
	t.Helper()
	got, err := read(text, Options{})
	require.NoError(t, err)
	return strings.Join(got.Warnings, "\n")
}

func errorOf(t *testing.T, text string) string {
	t.Helper()
	_, err := read(text, Options{})
	require.Error(t, err, text)
	return err.Error()
}

func TestMTRReachesOnlyItsDestination(t *testing.T) {
	report := func(destination, last string, ms float64) string {
		return fmt.Sprintf(`{"report":{"mtr":{"src":"p","dst":%q},"hubs":[{"host":"10.9.9.1","Loss%%":0,"Avg":0.2},{"host":%q,"Loss%%":0,"Avg":%g}]}}`+"\n", destination, last, ms)
	}
	const reached = "192.0.2.7: - 7 / p: 7 -"
	check(t, []example{
		{"a router that says unreachable", report("192.0.2.7", "192.0.2.7", 7) + report("192.0.2.9", "203.0.113.1", 2), Options{}, reached},
		{"with names and addresses", report("192.0.2.7", "q (192.0.2.7)", 7) + report("192.0.2.9", "edge (203.0.113.1)", 2), Options{}, reached},
		{"once of two times", report("192.0.2.7", "192.0.2.7", 7) + report("192.0.2.7", "???", 0), Options{}, reached + "; 192.0.2.7-p 50% p-192.0.2.7 50%"},
		{"another spelling", report("2001:db8:0::7", "2001:db8::7", 7), Options{}, "2001:db8:0::7: - 7 / p: 7 -"},
		{"in CSV", "MTR.0.95,1900000000,OK,192.0.2.7,1,192.0.2.7,0.00,10,0,7.00,7.00,7.00,7.00,0.1\nMTR.0.95,1900000000,OK,192.0.2.9,1,203.0.113.1,0.00,10,0,2.00,2.00,2.00,2.00,0.1\n", fromP, reached},
	})
	assert.Contains(t, warningsOf(t, report("192.0.2.7", "192.0.2.7", 7)+report("192.0.2.9", "203.0.113.1", 2)), "mtr did not reach 192.0.2.9")
	assert.Contains(t, warningsOf(t, report("q", "203.0.113.1", 2)), "their names differ")
}

func TestMTRCutsLongNames(t *testing.T) {
	report := func(width int, name string, ms float64) string {
		return fmt.Sprintf("%-*s Loss%%   Snt   Avg\n%-*.*s  0.0%%    10 %5.1f\n", width, "HOST: p", width, width, "  1.|-- "+name, ms)
	}
	const east, west = "database-replica-primary-east", "database-replica-primary-west"
	assert.Contains(t, errorOf(t, report(33, east, 7)+report(33, west, 7.2)), `mtr truncated the name "database-replica-primary-" in several reports`)
	assert.Contains(t, warningsOf(t, report(33, east, 7)), "mtr truncated the name")
	check(t, []example{{"one host", report(33, east, 6) + report(33, east, 8), Options{Repeated: "median"}, "database-replica-primary-: - 7 / p: 7 -"}})
	assert.Empty(t, warningsOf(t, report(40, east, 7)+report(40, west, 90)))
}

// answer is what Prometheus' API gives for series of a name, labels and values.
func answer(series ...[3]string) string {
	var all []string
	for _, s := range series {
		var points []string
		for i, value := range strings.Fields(s[2]) {
			points = append(points, fmt.Sprintf("[%d,%q]", 1900000000+15*i, value))
		}
		labels := `"` + strings.NewReplacer("=", `":"`, " ", `","`).Replace(s[1]) + `"`
		all = append(all, fmt.Sprintf(`{"metric":{"__name__":%q,%s},"values":[%s]}`, s[0], labels, strings.Join(points, ",")))
	}
	return `{"status":"success","data":{"resultType":"matrix","result":[` + strings.Join(all, ",") + "]}}"
}

func TestExportersAreReadAsTheyDefineTheirLabels(t *testing.T) {
	const directed, smokeping = "p: - 7 / q: 6 -", "smokeping_response_duration_seconds"
	const there, back = "instance=p:9374 host=q ip=192.0.2.2 source= tos=0", "instance=q:9374 host=p ip=192.0.2.1 source= tos=0"
	check(t, []example{
		{"smokeping_prober", answer([3]string{smokeping + "_sum", there, "0.07"}, [3]string{smokeping + "_count", there, "10"}, [3]string{"smokeping_requests_total", there, "20"},
			[3]string{smokeping + "_sum", back, "0.06"}, [3]string{smokeping + "_count", back, "10"}, [3]string{"smokeping_requests_total", back, "10"}), Options{}, directed + "; p-q 50%"},
		{"as a rate", strings.ReplaceAll(answer([3]string{"", there, "0.007"}, [3]string{"", back, "0.006"}), `"__name__":"",`, ""), Options{Unit: "s"}, directed},
		{"its own page", smokeping + `_sum{host="q",ip="192.0.2.2",source=""} 0.07` + "\n" + smokeping + `_count{host="q",ip="192.0.2.2",source=""} 10`, fromP, pq},
		{"blackbox_exporter", answer([3]string{"probe_icmp_duration_seconds", "instance=q prober=p phase=rtt", "0.007"}, [3]string{"probe_icmp_duration_seconds", "instance=p prober=q phase=rtt", "0.006"}), Options{}, directed},
		{"with ports", answer([3]string{"probe_duration_seconds", "instance=q:22 node=p:9115", "0.007"}, [3]string{"probe_duration_seconds", "instance=p:22 node=q:9115", "0.006"}), Options{}, directed},
		{"with the target twice", answer([3]string{"probe_duration_seconds", "instance=q target=q node=p", "0.007"}, [3]string{"probe_duration_seconds", "instance=p target=p node=q", "0.006"}), Options{}, directed},
		{"failed probes", answer([3]string{"probe_duration_seconds", "instance=q", "5 0.007 5 5"}, [3]string{"probe_success", "instance=q", "0 1 0 0"}), fromP, pq + "; p-q 75% q-p 75%"},
		{"ping_exporter", `ping_rtt_mean_ms{target="q",ip="192.0.2.2",ip_version="4"} 7` + "\n" + `ping_loss_percent{target="q",ip="192.0.2.2",ip_version="4"} 0.25`, fromP, pq + "; p-q 25% q-p 25%"},
		{"OpenMetrics", "# TYPE rtt_seconds summary\n# UNIT rtt_seconds seconds\n" + `rtt_seconds_sum{source="p",target="q",} 0.07 1900000000.5 # {id="x"} 1` + "\n" +
			`rtt_seconds_count{source="p",target="q"} 10 1900000000.5` + "\n" + `rtt_seconds_created{source="p",target="q"} 1.8e9 1900000000.5` + "\n# EOF\n", Options{}, pq},
		{"names in quotes", "# TYPE go_threads gauge\ngo_threads 8\n" + `{"ping.rtt.seconds", "source.name"="p", target = "q", note="a \"}\" # b"} 7e-3`, Options{}, pq},
	})
	durations := answer([3]string{"probe_duration_seconds", "instance=q", "0.007"})
	assert.Contains(t, warningsOf(t, durations), "add probe_success to the query")
	assert.Contains(t, warningsOf(t, `{"warnings":["too many series"],`+durations[1:]), "too many series")
	for text, want := range map[string]string{
		`{"status":"error","errorType":"bad_data","error":"unknown function"}`: "the file contains a Prometheus API error (unknown function)",
		"rtt_seconds{target=\"q\"} 0.007\nrtt_seconds{target=\"r 0.009\n":      "f.txt:2: invalid Prometheus metric",
	} {
		_, err := read(text, Options{})
		assert.ErrorContains(t, err, want)
	}
}

func numpyFile(t testing.TB, version byte, header string, order binary.ByteOrder, cells any) []byte {
	file := binary.LittleEndian.AppendUint16(append([]byte("\x93NUMPY"), version, 0), uint16(len(header)+1))
	if version > 1 {
		file = append(file, 0, 0)
	}
	file, err := binary.Append(append(file, header+"\n"...), order, cells)
	require.NoError(t, err)
	return file
}

func TestNumPyHeadersAreDictionaries(t *testing.T) {
	const want = "0: - 7 / 1: 6 -"
	check(t, []example{
		{"without the last comma", string(numpyFile(t, 1, "{'descr': '<f4', 'fortran_order': False, 'shape': (2, 2)}", binary.LittleEndian, []float32{0, 7, 6, 0})), inMS, want},
		{"version 3, in another order", string(numpyFile(t, 3, `{"shape":(2L,2L,),"fortran_order":True,"descr":">i2"}`, binary.BigEndian, []int16{-1, 6, 7, -1})), inMS, want},
	})
	for header, want := range map[string]string{
		"{'descr': '|O', 'fortran_order': False, 'shape': (2, 2), }":  "expected a 2D array of integers, float32 or float64",
		"{'descr': '<f8', 'fortran_order': False, 'shape': (4,), }":   "expected a 2D array",
		"{'descr': '<f8', 'fortran_order': False, 'shape': (3, 3), }": "is truncated; expected 3 by 3 numbers",
	} {
		_, err := read(string(numpyFile(t, 1, header, binary.LittleEndian, []float64{0, 7, 6, 0})), inMS)
		assert.ErrorContains(t, err, want)
	}
}
