package importing

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
)

// losses are those of round trips, as "; a-b 25%", where there are any.
func losses(m *datasets.Matrix) string {
	var all string
	for i := range m.Len() {
		for j := range m.Len() {
			if oneWay, _ := m.Loss(i, j); oneWay > 0 {
				all += fmt.Sprintf(" %s-%s %.4g%%", m.Name(i), m.Name(j), 100*(1-(1-oneWay)*(1-oneWay)))
			}
		}
	}
	if all == "" {
		return ""
	}
	return ";" + all
}

type example struct {
	what, text string
	o          Options
	want       string
}

func check(t *testing.T, examples []example) {
	t.Helper()
	for _, e := range examples {
		got, err := read(e.text, e.o)
		if assert.NoError(t, err, e.what) {
			assert.Equal(t, e.want, written(got.Matrix)+losses(got.Matrix), e.what)
		}
	}
}

const (
	pqr  = "p: - 7 9 / q: 7 - 5 / r: 9 5 -"
	pq   = "p: - 7 / q: 7 -"
	star = "p: - 7 9 / q: 7 - - / r: 9 - -"
)

var inMS, fromP = Options{Unit: "ms"}, Options{From: "p"}

func TestColumnsGoByWholeWordsAndByTheirCells(t *testing.T) {
	check(t, []example{
		{"a host and its peers", "node,peer,latency_ms\np,q,7\np,r,9\nq,r,5\n", Options{}, pqr},
		{"one host's peers", "hostname,peer,latency_ms\np,q,7\np,r,9\n", Options{}, star},
		{"words that are not known", "wann,hier,dort,Laufzeit (ms)\n2030-05-01,p,q,7\n2030-05-01,p,r,9\n2030-05-02,q,r,5\n", Options{}, pqr},
		{"the destination first", "to,ms,from\nq,7,p\nr,9,p\nr,5,q\n", Options{}, pqr},
		{"an index and numbered sides", "Unnamed: 0,site_1,site_2,ping\n0,p,q,7\n1,p,r,9\n2,q,r,5\n", inMS, pqr},
		{"a place within a provider", "from_provider,from_zone,to_provider,to_zone,ms\nx,p,y,q,7\nx,p,x,r,9\ny,q,x,r,5\n", Options{}, pqr},
		{"joined columns", "src_cloud,src_zone,dst,ms\nx,1,q,7\ny,1,q,9\nx,2,q,5\n", Options{From: "src_cloud+src_zone"}, "q: - 7 5 9 / x 1: 7 - - - / x 2: 5 - - - / y 1: 9 - - -"},
		{"a node's address and country", "name,address,country,ms\nq,192.0.2.1,DE,7\nr,192.0.2.2,DE,9\n", fromP, star},
		{"numbers that are no times", "src,dst,timeout_ms,km,avg_kbps,dns_ms,rtt\np,q,500,30,900,2,7\n", inMS, pq},
		{"words without a break", "targetid,sourceid,Total Delay (ms)\n2,1,7\n1,2,6\n3,1,Request timed out.\n", Options{}, "1: - 7 / 2: 6 -"},
		{"names and addresses below unknown words", "Seite,Adresse,ms\nq,192.0.2.1,7\nr,192.0.2.2,9\n", fromP, star},
		{"a place's code", "Region code,ms\nq,7\nr,9\n", fromP, star},
		{"latitudes", "src,dst,lat,lon,time_ms\np,q,48.1,11.5,7\n", Options{}, pq},
		{"numbered repetitions", "src,dst,rtt1,rtt2,rtt3\np,q,6,30,7\n", inMS, pq},
		{"a long table", "src,dst,variable,value\np,q,jitter,1\np,q,latency_ms,7\np,q,loss_pct,2\n", Options{}, pq + "; p-q 2% q-p 2%"},
		{"statistics in rows", "src,dst,stat,rtt_ms\np,q,min,1\np,q,avg,7\np,q,max,90\n", Options{}, pq},
		{"units in rows", "src,dst,value,unit\np,q,7000,us\np,q,940,Mbit/s\n", inMS, pq},
		{"chosen rows", "src,dst,protocol,ms\np,q,tcp,20\np,q,icmp,7\n", Options{Where: []string{"protocol=icmp"}}, pq},
		{"both nodes in a cell", "pair,ms\np -> q,7\np -> r,9\nq -> r,5\n", Options{}, pqr},
		{"a commented header", "# by night\n# dst src rtt_ms\nq p 7\n", Options{}, pq},
		{"a comment that is no header", "# latency in ms\np q 7\n", Options{}, pq},
		{"a node like a comment", "src,dst,ms\np,#1,7\n#1,q,5\n#p,q,99\n", Options{}, "#1: - 7 5 / p: 7 - - / q: 5 - -"},
		{"names with spaces", "From      To         RTT\nSan Jose  Oslo       7 ms\nOslo      New Delhi  5 ms\n", Options{}, "New Delhi: - 5 - / Oslo: 5 - 7 / San Jose: - 7 -"},
		{"a drawn table", "+-----+-----+----+\n| src | dst | ms |\n+-----+-----+----+\n| p   | q   |  7 |\n+-----+-----+----+\n(1 row)\n", Options{}, pq},
		{"accents in two forms", "src,dst,ms\nMalm\u00f6,p,7\nq,Malmo\u0308,5\n", Options{}, "Malmö: - 7 5 / p: 7 - - / q: 5 - -"},
		{"a series", "timestamp,q,r\n1900000000,6,9\n1900000060,8,\n", Options{From: "p", Unit: "ms"}, star},
		{"a series of pairs", "date,p->q,p->r,q->r\n2030-05-01,7,9,5\n", inMS, pqr},
	})
}

func TestSquaresKeepTheirLabels(t *testing.T) {
	check(t, []example{
		{"without a corner", "p q r\np 0 7 9\nq 7 0 5\nr 9 5 0\n", inMS, pqr},
		{"after an index", ",site,p,q,r\n0,p,0,7,9\n1,q,7,0,5\n2,r,9,5,0\n", inMS, pqr},
		{"with margins", ",p,q,r,Mean\np,,7,9,8\nq,7,,5,6\nr,9,5,,7\nTotal,16,12,14,\n", inMS, pqr},
		{"rows as destinations", "to\\from,p,q\np,,6\nq,7,\n", inMS, "p: - 7 / q: 6 -"},
		{"columns in short", ",P.,Q.,R.\np,,7,9\nq,7,,5\nr,9,5,\n", inMS, pqr},
		{"an upper half", ",p,q,r\np,0,7,9\nq,0,5\nr,0\n", inMS, pqr},
		{"an upper half with names", "p,7,9\nq,5\nr\n", inMS, pqr},
		{"a lower half with names", "p\nq,7\nr,9,5\n", inMS, pqr},
		{"numbers as names", ",44,17\n44,0,7\n17,6,0\n", inMS, "44: - 7 / 17: 6 -"},
		{"names like keywords", "ping-1,ping-2\n0,7\n6,0\n", inMS, "ping-1: - 7 / ping-2: 6 -"},
		{"clients and servers", "client,q,r\np,7,9\n", inMS, "q: - - 7 / r: - - 9 / p: 7 9 -"},
		{"a node called like a margin", ",p,MIN\np,0,7\nMIN,6,0\n", inMS, "p: - 7 / MIN: 6 -"},
		{"labels in the last column", "q,p,\n7,0,p\n0,6,q\n", inMS, "q: - 6 / p: 7 -"},
		{"a bound", ",p,q\np,,<14\nq,7,\n", inMS, pq},
		{"beside another subject", "## Throughput\n\n| |p|q|\n|--|--|--|\n|p||900|\n\n## Latency (ms)\n\n| |p|q|\n|--|--|--|\n|p||7|\n", Options{}, pq},
	})
}

func TestRemarksCountOnlyWhereTheyStateSomethingPlainly(t *testing.T) {
	for remark, want := range map[string]string{
		"round trips in ms":                             "7",
		"one-way delays in ms":                          "14",
		"times are one way (ms)":                        "14",
		"one-way latency, half the RTT, in ms":          "14",
		"showdown of host(s) in US cities [ms]":         "7",
		"one way to measure latency in ms":              "7",
		"RTT rather than one-way, unit: ms":             "7",
		"timeout in seconds; latencies in microseconds": "0.007",
		"measured in us-east-1 and in MS Azure, in s":   "7000",
	} {
		check(t, []example{{remark, "# " + remark + "\n,p,q\np,,7\nq,7,\n", Options{}, fmt.Sprintf("p: - %s / q: %s -", want, want)}})
	}
}

func TestLossIsReadInItsOwnScale(t *testing.T) {
	for columns, cells := range map[string]string{"sent,lost": "50,1", "lost,received": "1,49", "tx,rx": "200,196", "loss_pct": "2", "loss_ratio": "0.02", "loss": "2%"} {
		check(t, []example{{columns, "src,dst,ms," + columns + "\np,q,7," + cells + "\n", Options{}, pq + "; p-q 2% q-p 2%"}})
	}
	check(t, []example{
		{"one of a hundred", "src,dst,ms,loss\np,q,7,1\n", Options{Loss: "percent"}, pq + "; p-q 1% q-p 1%"},
		{"as the option says", "src,dst,ms,loss\np,q,7,0.5\n", Options{Loss: "percent"}, pq + "; p-q 0.5% q-p 0.5%"},
		{"over repetitions", "src,dst,ms,loss%\np,q,7,0\np,q,,100\n", Options{}, pq + "; p-q 50% q-p 50%"},
	})
}

func TestToolsOfTheUsualSystems(t *testing.T) {
	const half = pq + "; p-q 50% q-p 50%"
	check(t, []example{
		{"Debian over IPv6", "PING q(q (2001:db8::7)) 56 data bytes\n64 bytes from q (2001:db8::7): icmp_seq=1 ttl=64 time=7.00 ms\n", fromP, pq},
		{"macOS", "PING q (192.0.2.7): 56 data bytes\nRequest timeout for icmp_seq 0\n64 bytes from 192.0.2.7: icmp_seq=1 ttl=64 time=7.000 ms\n", fromP, half},
		{"only the summary", "PING q (192.0.2.7): 56 data bytes\n\n--- q ping statistics ---\n4 packets transmitted, 2 packets received, 50.0% packet loss\nround-trip min/avg/max/stddev = 6.0/7.0/8.0/1.0 ms\n", fromP, half},
		{"Windows in French", "Envoi d'une requête 'ping' sur q [192.0.2.7] avec 32 octets de données :\nRéponse de 192.0.2.7 : octets=32 temps=7 ms TTL=50\nDélai d'attente de la demande dépassé.\n\n" +
			"Statistiques Ping pour 192.0.2.7:\n    Paquets : envoyés = 2, reçus = 1, perdus = 1 (perte 50%),\nDurée approximative des boucles en millisecondes :\n    Minimum = 7ms, Maximum = 7ms, Moyenne = 7ms\n", fromP, half},
		{"Windows in a LAN", "Pinging q [192.0.2.7] with 32 bytes of data:\nReply from 192.0.2.7: bytes=32 time<1ms TTL=128\n", fromP, "p: - 0.5 / q: 0.5 -"},
		{"a first line that is not known", "PING q (192.0.2.7) 56(84) bytes of data.\n64 bytes from q (192.0.2.7): icmp_seq=1 ttl=64 time=7 ms\nnext\n64 bytes from r (192.0.2.9): icmp_seq=1 ttl=64 time=9 ms\n", fromP, star},
		{"the prompts of two hosts", "me@p:~$ ping q\nPING q (192.0.2.7) 56(84) bytes of data.\n64 bytes from q: icmp_seq=1 ttl=64 time=7 ms\nme@r:~$ ping q\nPING q (192.0.2.7) 56(84) bytes of data.\n64 bytes from q: icmp_seq=1 ttl=64 time=5 ms\n",
			Options{}, "p: - 7 - / q: 7 - 5 / r: - 5 -"},
		{"mtr -b -z -o", "HOST: p    Avg Loss%\n  1. AS???  192.0.2.1  1.0 0.0%\n  2. AS64496 q (192.0.2.7)  7.0 50.0%\n", Options{}, half},
		{"a unit that the format fixes", "q : 7.0 -\n", Options{From: "p", Unit: "s", Quantity: datasets.OneWay}, half},
		{"p2psim", "topology E2EGraph 3\n\nnode 1\nnode 2\nnode 3\n1,2 7000\n1,3 9000\n2,3 5000\n", Options{Unit: "us"}, "1: - 7 9 / 2: 7 - 5 / 3: 9 5 -"},
		{"an exporter without comments", `probe_icmp_duration_seconds{instance="p:9115",target="q",phase="setup"} 0.5` + "\n" + `probe_icmp_duration_seconds{instance="p:9115",target="q",phase="rtt"} 0.007` + "\n", Options{}, pq},
		{"a query over a range", `{"status":"success","data":{"resultType":"matrix","result":[{"metric":{"instance":"p:1","target":"q"},"values":[[1900000000,"0.006"],[1900000060,"0.008"]]}]}}`, Options{Unit: "s"}, pq},
		{"probes behind one address", `[{"type":"ping","prb_id":1,"from":"192.0.2.1","dst_addr":"q","avg":7},{"type":"ping","prb_id":2,"from":"192.0.2.1","dst_addr":"q","result":[{"rtt":9},{"x":"*"}]}]`,
			Options{}, "probe 1: - - 7 / probe 2: - - 9 / q: 7 9 -"},
		{"a traceroute of Atlas", `{"type":"traceroute","prb_id":1,"from":"p","dst_addr":"q","result":[{"hop":1,"result":[{"from":"router","rtt":1}]},{"hop":2,"result":[{"from":"q","rtt":7}]}]}`, Options{}, pq},
		{"Consul's segments", `[{"Node":"p","Segment":"a","Coord":{"Vec":[0]}},{"Node":"q","Segment":"a","Coord":{"Vec":[0.007]}},{"Node":"p","Segment":"b","Coord":{"Vec":[1]}},{"Node":"r","Segment":"b","Coord":{"Vec":[1.0090000001]}}]`,
			Options{Unit: "us"}, star},
		{"a link that a detour beats", `{"nodes":[{"id":"p"}],"links":[{"source":"p","target":"q","rtt_ms":1},{"source":"q","target":"r","rtt_ms":1},{"source":"p","target":"r","rtt_ms":9}]}`, Options{}, "p: - 1 9 / q: 1 - 1 / r: 9 1 -"},
		{"a host's results", `{"host":"p","started":"2030-05-01","results":[{"target":"q","rtt_ms":7,"wait_ms":100},{"target":"r","rtt_ms":9},{"target":"s","rtt_ms":NaN}]}`, Options{}, star},
		{"a comment above JSON", "// by night\n[{\"from\":\"p\",\"to\":\"q\",\"ms\":7}]", Options{}, pq},
		{"statistics above the nodes", `{"unit":"ms","p99":{"p":{"q":70}},"p50":{"p":{"q":7}}}`, Options{}, pq},
	})
}

func TestTwoReadingsAreAQuestionThatAnOptionAnswers(t *testing.T) {
	for _, c := range []struct {
		text, question string
		answer         Options
		want           string
	}{
		{"src,dst,tcp_rtt,icmp_rtt\np,q,20,7\n", "use --value with one of tcp_rtt, icmp_rtt", Options{Value: "icmp_rtt"}, pq},
		{"src,dst,proto,rtt\np,q,tcp,20\np,q,udp,7\n", `has rows with proto "tcp" and "udp"; use --where proto=tcp`, Options{Where: []string{"proto=udp"}}, pq},
		{"src;dst;rtt\np;q;7,000\n", "use --decimal comma or --decimal point", Options{Decimal: "comma"}, pq},
		{"# RTT; one-way times are half of it\np,q,7\n", "use --quantity rtt or --quantity one_way", Options{Quantity: datasets.RTT}, pq},
		{"1 2 7\n1 3 9\n2 3 5\n", "use --layout pairs or --layout square", Options{Layout: "pairs"}, "1: - 7 9 / 2: 7 - 5 / 3: 9 5 -"},
		{"# May\n| |p|q|\n|--|--|--|\n|p||8|\n\n# June\n| |p|q|\n|--|--|--|\n|p||7|\n", `tables "1 May" and "2 June" have different times`, Options{Table: "june"}, pq},
		{"src,dst,rtt\n,q,7\n", "the column src is empty", fromP, pq},
		{"src,dst,bandwidth\np,q,7\n", "found bandwidth, but no column that looks like RTTs; select the column with --value", Options{Value: "bandwidth"}, pq},
		{"q,r\n7,9\n7,9\n7,9\n", "--layout series", Options{Layout: "series", From: "p"}, star},
	} {
		_, err := read(c.text, inMS)
		assert.ErrorContains(t, err, c.question)
		c.answer.Unit = "ms"
		check(t, []example{{c.question, c.text, c.answer, c.want}})
	}
}

func TestAFilesPathNamesItsHost(t *testing.T) {
	const two = "p: - 7 / q: 6 -"
	for _, c := range []struct{ first, second, p, q, want string }{
		{"192.0.2.1.txt", "192.0.2.2.txt", "192.0.2.1", "192.0.2.2", "192.0.2.1: - 7 / 192.0.2.2: 6 -"},
		{"db.east.log", "db.west.log", "db.east", "db.west", "db.east: - 7 / db.west: 6 -"},
		{"p/ping.txt", "q/ping.txt", "p", "q", two},
		{"p/q.txt", "q/p.txt", "p", "q", two},
		{"ping-p.txt", "ping-q.txt", "p", "q", two},
		{"p_to_q.txt", "q_to_p.txt", "p", "q", two},
		{"p.2030-05-01.txt", "q.2030-05-01.txt", "p", "q", two},
		{"p/out.txt", "q/out.txt", "r", "r", "p: - - 7 / q: - - 6 / r: 7 6 -"},
		{"db.east.txt", "db.west.txt", "r", "r", "db.east: - - 7 / db.west: - - 6 / r: 7 6 -"},
		{"p.1.txt", "p.2.txt", "r", "r", "p: - 6.5 / r: 6.5 -"},
	} {
		got, err := Read([]File{{c.first, []byte(c.q + " : 7.0\n")}, {c.second, []byte(c.p + " : 6.0\n")}}, Options{})
		if assert.NoError(t, err, c.first) {
			assert.Equal(t, c.want, written(got.Matrix), c.first)
		}
	}
}

func TestLinesThatAreLeftOutAreCounted(t *testing.T) {
	got, err := read("# by night\nsrc,dst,ms\np,q,7\np,p,1\np,r,\nq,r,timeout\n", Options{})
	require.NoError(t, err)
	assert.Equal(t, []LeftOut{{isRemark, 1, "f.txt:1"}, {isToItself, 1, "f.txt:4"}, {hasNoTime, 1, "f.txt:5"}, {hasFailed, 1, "f.txt:6"}}, got.LeftOut)
}

func TestLimitsNameTheFlagThatRaisesThem(t *testing.T) {
	const text = `[{"from":"p","to":"q","ms":7},{"from":"p","to":"r","ms":9}]`
	for flag, limits := range map[string]Limits{"--max-size": {Size: 20}, "--max-unpacked": {Unpacked: 20}, "--max-nesting": {Nesting: 1}, "--max-cells": {Cells: 5}} {
		_, err := read(text, Options{Limits: limits})
		assert.ErrorContains(t, err, flag+" to raise the limit")
	}
	_, err := read(strings.Repeat(`{"a":`, 9000), Options{})
	assert.ErrorContains(t, err, "is nested more than 32 levels deep")
}

func TestCancellingEndsAnImportInItsLastStage(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	o := Options{Progress: func(state string) {
		if strings.HasPrefix(state, "shortest paths") {
			cancel()
		}
	}}
	_, err := ReadFiles(ctx, []string{"-"}, strings.NewReader(`graph [ edge [ source 0 target 1 latency "1 ms" ] edge [ source 1 target 2 latency "1 ms" ] ]`), o)
	assert.ErrorIs(t, err, context.Canceled)
}

// atlasResults are so many bytes of what RIPE Atlas gives for download.
func atlasResults(size int) []byte {
	var out []byte
	for i := 0; len(out) < size; i++ {
		out = fmt.Appendf(out, `{"fw":5080,"af":4,"dst_addr":"h%d","proto":"ICMP","ttl":50,"size":48,"result":[{"rtt":20.1},{"rtt":20.2},{"rtt":20.3}],"dup":0,"rcvd":3,"sent":3,`+
			`"min":20.1,"max":20.3,"avg":20.2,"msm_id":1,"prb_id":%d,"timestamp":1900000000,"from":"h%d","type":"ping"}`+"\n", i/251%250, i%251, i%251)
	}
	return out
}

// Ten times the JSON should take about ten times as long, whether a tool's reader or the general one reads it.
func BenchmarkJSON(b *testing.B) {
	for _, form := range []string{"atlas", "records"} {
		for _, megabytes := range []int{5, 50} {
			b.Run(fmt.Sprintf("%s/%dMB", form, megabytes), func(b *testing.B) {
				data := atlasResults(megabytes * 1e6)
				if form == "records" {
					data = []byte(strings.ReplaceAll(string(data), `"prb_id"`, `"serial"`))
				}
				b.SetBytes(int64(len(data)))
				for b.Loop() {
					_, err := Read([]File{{"f.json", data}}, inMS)
					require.NoError(b, err)
				}
			})
		}
	}
}
