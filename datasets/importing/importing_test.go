package importing

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
)

func read(text string, o Options) (*Import, error) {
	return Read([]File{{"f.txt", []byte(text)}}, o)
}

// written is a matrix as "a: - 12 30 / b: …", in ms.
func written(m *datasets.Matrix) string {
	rows := make([]string, m.Len())
	for i := range rows {
		rows[i] = m.Name(i) + ":"
		for j := range m.Len() {
			cell := "-"
			if rtt, ok := m.RTT(i, j); ok {
				cell = fmt.Sprint(float64(rtt) / float64(time.Millisecond))
			}
			rows[i] += " " + cell
		}
	}
	return strings.Join(rows, " / ")
}

func TestPeopleHaveRoundTripsInManyForms(t *testing.T) {
	const triangle = "0: - 12 30 / 1: 12 - 25 / 2: 30 25 -"
	const named = "a: - 12 30 / b: 12 - 25 / c: 30 25 -"
	ms := Options{Unit: "ms"}
	for _, c := range []struct {
		form, text string
		o          Options
		want       string
	}{
		{"numbers alone", "0 12 30\n12 0 25\n30 25 0\n", ms, triangle},
		{"a lower triangle", "0\n12 0\n30 25 0\n", ms, triangle},
		{"one without its diagonal", "12\n30 25\n", ms, triangle},
		{"an upper triangle", "0 12 30\n0 25\n0\n", ms, triangle},
		{"a named triangle", "a\nb\t12\nc\t30\t25\n", ms, named},
		{"names on both sides", ",a,b,c\na,0.2,12,30\nb,12,0.1,25\nc,30,25,0\n", ms, named},
		{"in another order", ",b,a,c\na,12,0,30\nb,0,12,25\nc,25,30,0\n", ms, "b: - 12 25 / a: 12 - 30 / c: 25 30 -"},
		{"names above", "a;b;c\n0;12;30\n12;0;25\n30;25;0\n", ms, named},
		{"a data frame", ",0,1,2\n0,0,12,30\n1,12,0,25\n2,30,25,0\n", ms, triangle},
		{"a title, and decimal commas", "Measured in May (ms)\n\n;a;b;c\na;;12,0;30,0\nb;12,0;;25,0\nc;30,0;25,0;\n", Options{}, named},
		{"marks of gaps", "0,12,*\nnan,0,-1\n,null,0\n", ms, "0: - 12 / 1: 12 -"},
		{"an extra mark", "0 12 9999\n12 0 25\n9999 25 0\n", Options{Unit: "ms", Missing: []float64{9999}}, "0: - 12 - / 1: 12 - 25 / 2: - 25 -"},
		{"seconds one way", "# one-way delay in seconds\n0 0.006 0.015\n0.006 0 0.0125\n0.015 0.0125 0\n", Options{}, triangle},
		{"a list", "source,destination,count,p50_ms,p99_ms\na,b,50,20,31\na,b,50,22,30\nb,a,50,20.9,29\na,c,50,80,95\n", Options{},
			"a: - 21 80 / b: 20.9 - - / c: - - -"},
		{"another column of it", "source,destination,count,p50_ms,p99_ms\na,b,50,20,31\nb,a,50,20.9,29\n", Options{Value: "p99_ms"}, "a: - 31 / b: 29 -"},
		{"the least of several", "from,to,rtt_us\na,b,9000\na,b,7000\nb,a,8000\n", Options{Repeated: "min"}, "a: - 7 / b: 8 -"},
		{"numbered nodes", "2 10 5000\n2 3 7000\n3 10 6000\n3 2 7500\n10 2 4000\n", Options{Unit: "us"}, "2: - 7 5 / 3: 7.5 - 6 / 10: 4 - -"},
		{"a Markdown table", "Round trips in ms.\n\n| from | **a** | [b](b.md) | c |\n|--|--|--|--|\n| a | | 12 | 30 |\n| b | 12 | | 25 |\n| c | 30 | 25 | |\n", Options{}, named},
		{"JSON, rows", "[[0,12,30],\n[12,0,25],[30,25,0]]", ms, triangle},
		{"JSON, rows and names", `{"latency_ms":[[0,12,30],[12,0,25],[30,25,0]],"regions":["a","b","c"]}`, Options{}, named},
		{"JSON, objects", `[{"from":"a","to":"b","latency":"12 ms"},{"from":"b","to":"a","latency":"0.013 s"}]`, Options{}, "a: - 12 / b: 13 -"},
		{"JSON, one a line", "{\"src\":\"a\",\"dst\":\"b\",\"rtt_ms\":12}\n{\"src\":\"b\",\"dst\":\"a\",\"rtt_ms\":13}\n", Options{}, "a: - 12 / b: 13 -"},
		{"JSON, nested", `{"metadata":{"unit":"milliseconds"},"data":{"a":{"a":1,"b":12,"c":30},"b":{"a":12,"c":25},"c":{"a":30,"b":25}}}`, Options{}, named},
		{"JSON, by pair", `{"a/b":{"rtt_min":11,"rtt_avg":12},"b/a":{"rtt_min":12,"rtt_avg":13}}`, ms, "a: - 12 / b: 13 -"},
		{"JSON, beside other facts", `{"regions":{"us-east":{"name":"US East","latency_ms":{"us-east":10,"eu-west":90},"ip_ranges":["52.0.0.0/11"]},
			"eu-west":{"name":"EU West","latency_ms":{"us-east":91,"eu-west":10},"ip_ranges":[]}}}`, Options{}, "eu-west: - 91 / us-east: 90 -"},
		{"two tables of other nodes", "| Average latency (ms) | a | b | c |\n|--|--|--|--|\n| **a** | | 12 | 30 |\n| **b** | 12 | | 25 |\n| **c** | 30 | 25 | |\n{: caption=\"May\"}\n\n" +
			"| Average latency (ms) | a 1 | a 2 |\n|--|--|--|\n| a 1 | | 2 |\n| a 2 | 2 | |\n", Options{}, named},
		{"one host's statistics", "City,Distance,Average,min\nb,15296km,12ms,11ms\nc,6796km,30ms,29ms\n", Options{From: "a"}, "a: - 12 30 / b: 12 - - / c: 30 - -"},
		{"directed links", "graph [ directed 1 node [ id 0 ] node [ id 1 ] node [ id 2 ] edge [ source 0 target 1 latency \"5ms\" ] " +
			"edge [ source 1 target 2 latency \"5ms\" ] edge [ source 2 target 0 latency \"6ms\" ] ]", Options{}, "0: - 10 20 / 1: 22 - 10 / 2: 12 22 -"},
		{"Prometheus", `{"status":"success","data":{"resultType":"vector","result":[
			{"metric":{"__name__":"ping_rtt_seconds","source":"a","target":"b"},"value":[1690000000,"0.012"]},
			{"metric":{"__name__":"ping_rtt_seconds","source":"b","target":"a"},"value":[1690000000,"0.013"]}]}}`, Options{}, "a: - 12 / b: 13 -"},
		{"GML", "graph [\n node [ id 0 label \"a\" ]\n node [ id 1 label \"b\" ]\n node [ id 2 label \"c\" ]\n" +
			" edge [ source 0 target 1 latency \"6000 us\" ]\n edge [ source 1 target 2 latency \"7 ms\" ]\n]", Options{}, "a: - 12 26 / b: 12 - 14 / c: 26 14 -"},
		{"GraphML", `<?xml version="1.0"?><graphml><key id="d0" for="edge" attr.name="delay_ms"/><graph edgedefault="undirected"><node id="a"/><node id="b"/>
			<edge source="a" target="b"><data key="d0">6</data></edge></graph></graphml>`, Options{}, "a: - 12 / b: 12 -"},
		{"ping", "PING b (10.0.0.2) 56(84) bytes of data.\n64 bytes from b (10.0.0.2): icmp_seq=1 ttl=64 time=12.0 ms\n64 bytes from b (10.0.0.2): icmp_seq=2 ttl=64 time=14.0 ms\n\n" +
			"--- b ping statistics ---\n2 packets transmitted, 2 received, 0% packet loss, time 1001ms\nrtt min/avg/max/mdev = 12.0/13.0/14.0/1.0 ms\n", Options{From: "a"}, "a: - 13 / b: 13 -"},
		{"fping -c", "b : xmt/rcv/%loss = 5/5/0%, min/avg/max = 11.0/12.0/13.1\nc : xmt/rcv/%loss = 5/0/100%\n", Options{From: "a"}, "a: - 12 / b: 12 -"},
		{"fping -C", "b : 12.0 13.0 - 14.0\nc : 30.0 30.0 31.0 30.0\n", Options{From: "a"}, "a: - 13 30 / b: 13 - - / c: 30 - -"},
		{"mtr", "Start: 2026-01-01T00:00:00+0000\nHOST: a                 Loss%   Snt   Last   Avg  Best  Wrst StDev\n  1.|-- 10.0.0.1         0.0%    10    0.3   0.4   0.2   0.6   0.1\n" +
			"  2.|-- b                0.0%    10   12.3  12.0  11.2  13.6   0.1\n", Options{}, "a: - 12 / b: 12 -"},
		{"mtr, JSON", `{"report":{"mtr":{"src":"a","dst":"b","tests":10},"hubs":[{"count":1,"host":"10.0.0.1","Loss%":0.0,"Avg":0.4},{"count":2,"host":"b","Loss%":0.0,"Avg":12.0}]}}`,
			Options{}, "a: - 12 / b: 12 -"},
		{"RIPE Atlas", `{"avg":12,"dst_name":"b","from":"a","max":13,"min":11,"prb_id":1,"result":[{"rtt":12}],"type":"ping"}` + "\n" +
			`{"avg":-1,"dst_name":"c","from":"a","max":-1,"min":-1,"prb_id":1,"result":[{"x":"*"}],"type":"ping"}`, Options{}, "a: - 12 / b: 12 -"},
		{"mtr, CSV", "Mtr_Version,Start_Time,Status,Host,Hop,Ip,Loss%,Snt, ,Last,Avg,Best,Wrst,StDev,\nMTR.0.95,1700000000,OK,b,1,10.0.0.1,0.00,10,0,0.30,0.40,0.20,0.60,0.1\n" +
			"MTR.0.95,1700000000,OK,b,2,10.0.0.2,0.00,10,0,12.30,12.00,11.20,13.60,0.1\n", Options{From: "a"}, "a: - 12 / b: 12 -"},
		{"iperf3", `{"start":{"connected":[{"local_host":"a","remote_host":"b"}]},"end":{"streams":[{"sender":{"max_rtt":15000,"mean_rtt":12000}}]}}`, Options{}, "a: - 12 / b: 12 -"},
		{"Mininet", "*** Results: \n a->b: 1/1, rtt min/avg/max/mdev 11.0/12.0/13.0/0.1 ms\n b->a: 1/1, rtt min/avg/max/mdev 13.0/13.0/13.0/0.0 ms\n", Options{}, "a: - 12 / b: 13 -"},
		{"an exporter's metrics", "# TYPE ping_rtt_worst_seconds gauge\nping_rtt_worst_seconds{source=\"a\",target=\"b\"} 0.015\n# TYPE ping_rtt_mean_seconds gauge\n" +
			"ping_rtt_mean_seconds{source=\"a\",target=\"b\"} 0.012\nping_rtt_mean_seconds{source=\"b\",target=\"a\"} 0.013\n", Options{}, "a: - 12 / b: 13 -"},
		{"an exporter's histogram", "# TYPE ping_seconds histogram\nping_seconds_bucket{host=\"b\",le=\"+Inf\"} 10\nping_seconds_sum{host=\"b\"} 0.12\nping_seconds_count{host=\"b\"} 10\n", Options{From: "a"},
			"a: - 12 / b: 12 -"},
		{"Shadow's configuration", "general:\n  stop_time: 10s\nnetwork:\n  graph:\n    type: gml\n    inline: |\n      graph [\n        node [ id 0 ]\n        node [ id 1 ]\n" +
			"        edge [ source 0 target 1 latency \"6 ms\" ]\n      ]\nhosts:\n  a: {network_node_id: 0}\n", Options{}, "0: - 12 / 1: 12 -"},
		{"names with commas", "Perth,+Australia Darwin,+Australia 12\nDarwin,+Australia Perth,+Australia 13\n", ms, "Darwin,+Australia: - 13 / Perth,+Australia: 12 -"},
		{"JSON, facts on the way", `{"hosts":[{"name":"a"},{"name":"b"}],"responses":{"a":{"OK":true,"response":{"podResults":{"a":{"OK":true,"status-code":200},"b":{"OK":true,"response-time-ms":12}}}},
			"b":{"OK":true,"response":{"podResults":{"a":{"OK":true,"response-time-ms":13}}}}}}`, Options{}, "a: - 12 / b: 13 -"},
		{"JSON, by city", `{"results":[{"probe":{"asn":1,"city":"b"},"result":{"stats":{"avg":12,"max":13}}},{"probe":{"asn":1,"city":"c"},"result":{"stats":{"avg":30,"max":31}}}]}`, Options{From: "a", Unit: "ms"},
			"a: - 12 30 / b: 12 - - / c: 30 - -"},
		{"serf rtt", "Estimated a <-> b rtt: 12.000 ms\nEstimated a <-> c rtt: 30.000 ms\nEstimated b <-> c rtt: 25.000 ms\n", Options{}, named},
		{"Consul's coordinates", `[{"Node":"a","Segment":"","Coord":{"Vec":[0.003,0],"Error":1.5,"Adjustment":0.001,"Height":0.002}},
			{"Node":"b","Segment":"","Coord":{"Vec":[0,0.004],"Error":1.5,"Adjustment":0,"Height":0.004}}]`, Options{}, "a: - 12 / b: 12 -"},
	} {
		got, err := read(c.text, c.o)
		if assert.NoError(t, err, c.form) {
			assert.Equal(t, c.want, written(got.Matrix), c.form)
		}
	}
}

func TestAnImportSaysHowItUnderstoodAFile(t *testing.T) {
	got, err := read("source,destination,p50_ms,p99_ms\na,b,20,31\na,b,22,30\nb,a,20,20\n", Options{})
	require.NoError(t, err)
	assert.Equal(t, []string{
		"a list of pairs: from source to destination, p50_ms",
		"1 of 2 pairs were measured several times; each has the median (--repeated takes another)",
		"times are taken there and back (--quantity one_way if they are one way)",
	}, got.Notes)

	got, err = read("0 0.2\n0.2 0\n", Options{Unit: "ms"})
	require.NoError(t, err)
	assert.Empty(t, got.Warnings)
	assert.Contains(t, got.Notes, "the median round trip is 200µs, as within a data center and not across the Internet")
}

func TestTheLossOfLinksIsKept(t *testing.T) {
	got, err := read("graph [ directed 1 node [ id 0 ] node [ id 1 ] edge [ source 0 target 1 latency \"6 ms\" packet_loss 0.25 ] edge [ source 1 target 0 latency \"6 ms\" packet_loss 0 ] ]", Options{})
	require.NoError(t, err)
	there, _ := got.Matrix.Loss(0, 1)
	back, _ := got.Matrix.Loss(1, 0)
	assert.Equal(t, []float64{0.25, 0}, []float64{there, back})

	got, err = read("b : xmt/rcv/%loss = 100/64/36%, min/avg/max = 11.0/12.0/13.1\n", Options{})
	require.NoError(t, err)
	there, _ = got.Matrix.Loss(0, 1)
	assert.InDelta(t, 0.2, there, 1e-6, "a round trip arrives if both ways do: 0.8²")
}

func TestPingsOfSeveralHostsAreOneSet(t *testing.T) {
	got, err := Read([]File{{"pings/a.txt", []byte("b : 12.0 12.0\n")}, {"pings/b.txt.gz", zipped(t, "a : 13.0 13.0\n")}}, Options{})
	require.NoError(t, err)
	assert.Equal(t, "a: - 12 / b: 13 -", written(got.Matrix))
}

func zipped(t testing.TB, text string) []byte {
	t.Helper()
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	_, err := z.Write([]byte(text))
	require.NoError(t, err)
	require.NoError(t, z.Close())
	return packed.Bytes()
}

func TestWhatCannotBeReadGetsOneLineThatSaysHowToGoOn(t *testing.T) {
	ms := Options{Unit: "ms"}
	for _, c := range []struct {
		text string
		o    Options
		want string
	}{
		{"", ms, "f.txt: is empty"},
		{"0 82\n80 0\n", Options{}, "f.txt: no unit is stated, and the median is 81; use --unit ns, us, ms or s"},
		{"from,to,time\na,b,20 ms\nb,a,21\n", Options{}, "some times have a unit and others, such as 21, have none; set their unit with --unit ns, us, ms or s"},
		{"a,b,c\n", ms, "f.txt: found a header but no data"},
		{"0 82\n80 0\n", Options{Unit: "min"}, `--unit "min" is not valid; expected ns, us, ms or s`},
		{"from,to,ms\na,b,20\nb,a,fast\n", ms, `f.txt:3: from "b" to "a": "fast" is not a time; use a positive number, or mark a missing value with -`},
		{"0 82\n-7 0\n", ms, `f.txt:2: from "1" to "0": "-7" is negative; correct it`},
		{"0 200\n200 0\n", Options{Unit: "s"}, `"200" gives an RTT of 3m20s, outside the range 1ns to 2m0s; check that the unit is s,`},
		{"from,to,ms\na,b,20\nb,a\n", ms, "f.txt:3: the last row has 2 columns, but the first has 3; check whether the file is truncated"},
		{"NODES 2\nlabel x y\na 1.5 2.5\nb 1.5 2.5\n\nEDGES 1\nlabel src dest delay\ne 0 1 12\n", ms, "f.txt:2: this row has 3 columns, but the first has 2; fix the row, or remove lines that aren't part of the table"},
		{"a,b,x,y\nn,m,1,2\nm,n,1,2\n", ms, "f.txt: can't tell which column contains the RTTs; use --value with one of x, y"},
		{"from,to,ms\na,b,20\nb,a,20\n", Options{Value: "p50"}, `--value: no column is called "p50"; expected one of from, to, ms`},
		{"{\"a\":{\"b\":12},\n\"b\":{\"a\"", ms, "f.txt:2: unexpected end of JSON; check whether the file is truncated"},
		{`[{"name":"a","addr":"10.0.0.1:7946","status":"alive"}]`, ms, "f.txt: this is a membership list without RTTs; import Consul's /v1/coordinate/nodes"},
		{"graph [ node [ id 0 ] node [ id 1 ] edge [ source 0 target 1 LinkSpeed 10 ] ]", ms, "the graph's edges have LinkSpeed, source, target but no latency"},
		{"graph [ node [ id 0 ]", ms, "the GML ends with"},
		{"<html><body><table>", ms, "f.txt: is a web page; save its table as CSV"},
		{"PK\x03\x04\x14\x00\x08\x08\xe2,;\t\xff\x00\x01\n,;,\x9d", ms, "f.txt: is truncated or damaged"},
		{"%PDF-1.7\n1 0 obj\n<< /Type /Catalog >>\n", ms, "f.txt: is a PDF"},
		{"\x1f\x8bcut", ms, "f.txt: is truncated or damaged"},
		{strings.Repeat("1 ", 100_000), ms, "f.txt:1: too many columns (more than 4112); a dataset can have at most 4096"},
		{"a,b\n\"12,3", ms, "f.txt"},
		{`[{"Datacenter":"dc1","Coordinates":[]}]`, ms, "f.txt: no two coordinates"},
		{"Dear all,\nthe numbers follow next week.\n", ms, "unrecognized format"},
		{"p,7,9\nq,5\n", ms, "f.txt: the triangular matrix has 3 nodes but only 2 names; add the name of the last node"},
		{"0;1,234\n1,234;0\n", ms, `f.txt: can't tell whether "1,234" has a thousands separator or a decimal separator`},
	} {
		got, err := read(c.text, c.o)
		if assert.ErrorContains(t, err, c.want, "%.40s: %v", c.text, got) {
			assert.NotContains(t, err.Error(), "\n")
			assert.Less(t, len(err.Error()), 400)
		}
	}
}
