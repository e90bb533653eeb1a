package importing

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// withColumns returns a list of the pairs p-q and p-r. Each row starts with its RTT.
func withColumns(header, toQ, toR string) string {
	return fmt.Sprintf("src,dst,ms,%s\np,q,%s\np,r,%s\n", header, toQ, toR)
}

// replies returns two of ping's replies from 192.0.2.host.
func replies(host, ms int) string {
	const line = "64 bytes from 192.0.2.%[1]d: icmp_seq=%[3]d ttl=60 time=%[2]d ms\n"
	return fmt.Sprintf(line, host, ms, 1) + fmt.Sprintf(line, host, ms, 2)
}

func runToQ(ms int) string { return "PING q (192.0.2.1) 56(84) bytes of data.\n" + replies(1, ms) }

func lossToR(percent string) string { return star + "; p-r " + percent + " r-p " + percent }

func TestEachFlagThatAnErrorNamesGivesItsReading(t *testing.T) {
	for text, readings := range map[string]map[string]string{
		withColumns("loss", "7,0", "9,0.5"):                        {"--loss percent": lossToR("0.5%"), "--loss share": lossToR("50%")},
		withColumns("loss_rate", "7,0", "9,0.02"):                  {"--loss percent": lossToR("0.02%"), "--loss share": lossToR("2%")},
		withColumns("sent,loss", "7,10,0", "9,10,2"):               {"--loss percent": lossToR("2%"), "--loss count": lossToR("20%")},
		withColumns("lost", "7,0", "9,3"):                          {"--loss percent": lossToR("3%"), "--loss none": star},
		withColumns("count,lost", "7,20,0", "9,20,2"):              {"--loss percent": lossToR("2%"), "--loss none": star},
		withColumns("loss", "7,0", "9,1"):                          {"--loss percent": lossToR("1%"), "--loss share": pq, "--loss none": star},
		withColumns("sent,loss", "7,1000,0", "9,1000,0.2"):         {"--loss percent": lossToR("0.2%"), "--loss share": lossToR("20%")},
		withColumns("failed", "7,0", "9,0\np,r,40,1"):              {"--loss share": lossToR("50%")},
		withColumns("sent,failed", "7,5,0", "9,5,0\np,r,5000,5,1"): {"--loss share": lossToR("50%")},
		withColumns("status", "7,200", "9,503"):                    {"--repeated median": star, "--where status=200": pq},
		withColumns("failed", "7,0", "9,1"):                        {"--loss none": star, "--loss share": pq},
		withColumns("sent,error", "7,20,0", "9,20,1"):              {"--loss count": lossToR("5%"), "--loss share": pq},
		`{"p":{"q":"7 ms"},"data":{"q":"7 ms"}}`:                   {"--node data": "data: - - 7 / p: - - 7 / q: 7 7 -", "--not-node data": pq},
		"time,Ziel,ms\n2030-05-01,q,7\n2030-05-01,r,9\n":           {"--to Ziel": "f: - 7 9 / q: 7 - - / r: 9 - -"},

		"== h1 ==\n" + runToQ(2) + "== h2 ==\n" + runToQ(80):                 {"--repeated median": "f: - 41 / q: 41 -"},
		"Pinging q\n" + replies(1, 6) + "Pinging q\n" + replies(2, 8):        {"--repeated median": "f: - 7 / q: 7 -"},
		answer([3]string{"probe_duration_seconds", "instance=q", "0.007 5"}): {"--value probe_duration_seconds": "f: - 2503.5 / q: 2503.5 -"},
	} {
		for flags, want := range readings {
			assert.Contains(t, errorOf(t, text), flags, text)
			check(t, []example{{text + flags, text, parseFlags(t, strings.Fields(flags)), want}})
		}
	}
}

func TestLossWithOneReadingNeedsNoFlag(t *testing.T) {
	check(t, []example{
		{"failed beside sent", withColumns("sent,failed", "7,20,0", "9,20,1"), Options{}, lossToR("5%")},
		{"more than one failure", withColumns("sent,failures", "7,20,0", "9,20,3"), Options{}, lossToR("15%")},
		{"failed beside received", withColumns("received,failed", "7,20,0", "9,19,1"), Options{}, lossToR("5%")},
		{"a failed probe without a time", withColumns("failed", "7,0", "9,0\np,r,,1"), Options{}, lossToR("50%")},
		{"a failed probe with its timeout", withColumns("failed", "7,0", "9,0\np,r,5000,1"), Options{}, lossToR("50%")},
		{"a timeout below a second", withColumns("failed", "7,0", "9,0\np,r,500,1"), Options{}, lossToR("50%")},
		{"one probe in each row", withColumns("sent,timeout", "7,1,0", "9,1,0\np,r,40,1,1"), Options{}, lossToR("50%")},
		{"failed beside probes", withColumns("probes,failed", "7,200,0", "9,200,4"), Options{}, lossToR("2%")},
		{"timeouts beside ok", withColumns("ok,timeouts", "7,200,0", "9,196,4"), Options{}, lossToR("2%")},
		{"probes without failures", withColumns("probes", "7,200", "9,50"), Options{}, star},
		{"parts per million", withColumns("loss_ppm", "7,0", "9,5000"), Options{}, lossToR("0.5%")},
		{"per mille", withColumns("loss_permille", "7,0", "9,50"), Options{}, lossToR("5%")},
		{"the sign for per mille", withColumns("loss (‰)", "7,0", "9,5"), Options{}, lossToR("0.5%")},
		{"basis points", withColumns("loss_bp", "7,0", "9,50"), Options{}, lossToR("0.5%")},
		{"less than one probe as a percentage", withColumns("sent,loss", "7,10,0", "9,10,0.2"), Options{}, lossToR("20%")},
		{"two HTTP successes", withColumns("status", "7,200", "9,204"), Options{}, star},
		{"graded answers", withColumns("status", "7,healthy", "9,slow"), Options{}, star},
		{"a stated percentage", withColumns("loss_pct", "7,0", "9,0.5"), Options{}, lossToR("0.5%")},
		{"too large for a fraction", withColumns("loss", "7,0", "9,2.5"), Options{}, lossToR("2.5%")},
		{"too large for a count", withColumns("sent,loss", "7,10,0", "9,10,20"), Options{}, lossToR("20%")},
		{"of 100 probes", withColumns("sent,loss", "7,100,0", "9,100,2"), Options{}, lossToR("2%")},
		{"beside both counts", withColumns("sent,received,loss", "7,10,10,0", "9,10,8,0.2"), Options{}, lossToR("20%")},
		{"two spellings of success", withColumns("status", "7,ok.", "9,OK"), Options{}, star},
		{"no loss", withColumns("loss", "7,0", "9,0"), Options{}, star},
	})
}

func TestHeadingsNeverMergeDestinations(t *testing.T) {
	const byAddress = "192.0.2.1: - - 7 / 192.0.2.2: - - 9 / p: 7 9 -"
	for heading, want := range map[string]string{
		"Pinging from p to %s": byAddress, "Pinging host %s": byAddress,
		"PING test %s": byAddress, "Pinging p -> %s": byAddress, "Pinging target: %s": byAddress,
		"Pinging %s": star, "Pinging %s...": star, "Pinging %s from p": star,
	} {
		text := fmt.Sprintf(heading+"\n", "q") + replies(1, 7) + fmt.Sprintf(heading+"\n", "r") + replies(2, 9)
		check(t, []example{{heading, text, fromP, want}})
	}
	assert.Contains(t, errorOf(t, "Pinging host (q)\n"+replies(1, 7)+"Pinging host (r)\n"+replies(2, 9)), "the heading on line 4")
}

func TestRunsOfOneHostNeedNoFlag(t *testing.T) {
	for _, above := range [][2]string{
		{"", ""}, {"$ ping q\n", "$ ping q\n"}, {"Run 1\n", "Run 2\n"}, {"My test\n", "-----\n"},
		{"Mon May  6 10:00:00 UTC 2030\n", "Tue May  7 10:00:00 UTC 2030\n"},
		{"=== Pass 1 ===\n", "=== Pass 2 ===\n"}, {"--- 1/3 ---\n", "--- 2/3 ---\n"}, {"", "sleeping 60s\n"},
		{"Monday, May 6, 2030 8:00:00 AM\n", "Tuesday, May 7, 2030 8:00:00 AM\n"},
		{"Di 7. Mai 08:00:00 CEST 2030\n", "Mi 8. Mai 08:00:00 CEST 2030\n"},
		{"# 20300506_080000\n", "# 20300506_081000\n"},
		{"", " 08:01:01 up 3 days,  2:11,  1 user,  load average: 0.11, 0.20, 0.30\n"},
		{"me@f:~$ ping q\n", "me@f:~$ date\nTue May  7 10:00:00 UTC 2030\nme@f:~$ ping q\n"},
	} {
		check(t, []example{{above[0], above[0] + runToQ(6) + above[1] + runToQ(8), Options{}, "f: - 7 / q: 7 -"}})
	}
}

func TestHeadingsThatMayNameAnotherSource(t *testing.T) {
	toQ, toR := runToQ(7), "PING r (192.0.2.2) 56(84) bytes of data.\n"+replies(2, 9)
	for _, text := range []string{
		"=== from p ===\n" + toQ + "=== from s ===\n" + toR,
		"From p:\nq : 7 7\nFrom q:\nr : 9 9\n",
		"q is alive (7 ms)\nSource: s\nr is alive (9 ms)\n",
		"From ip-10-0-1-5:\n" + toQ + "From ip-10-0-2-5:\n" + toR,
		"### p\n" + toQ + "### q\n" + toR,
		"p -> q\n" + toQ + "s -> r\n" + toR,
		toQ + "me@p:~$ ssh s ping r\n" + toR,
	} {
		assert.Contains(t, errorOf(t, text), "may be another source; use one file per source host, or --from HOST", text)
		check(t, []example{{text, text, fromP, star}})
	}

	const fromF = "f: - 7 9 / q: 7 - - / r: 9 - -"
	towns := "== Quito ==\n" + toQ + "== Rome ==\n" + toR
	check(t, []example{
		{"one source", "From f:\n" + toQ + "From f:\n" + toR, Options{}, fromF},
		{"destinations", "### q\n" + toQ + "### r\n" + toR, Options{}, fromF},
		{"descriptions in each round", towns + towns, Options{}, fromF},
	})
	assert.Contains(t, errorOf(t, "== h1 ==\n"+towns+"== h2 ==\n"+towns), "may name another source")
	assert.Contains(t, errorOf(t, "== h1 ==\n"+toQ+"== h2 ==\n"+toR+toQ), "may name another source")
}

func TestGroupTitlesAreNotTheHeader(t *testing.T) {
	const list = "From,To,min_ms,avg_ms,sent,lost\np,q,6,7,10,0\np,r,8,9,10,2\n"
	for _, text := range []string{
		"Route,,Latency (ms),,Packets,\n" + list,
		",,Latency,Latency,Packets,Packets\n" + list,
		"Route,,Latency,Packets,\nFrom,To,ms,sent,lost\np,q,7,10,0\np,r,9,10,2\n",
		",Europe,,US\n,p,q,r\np,0,7,9\nq,7,0,8\nr,9,8,0\n",
		",Europe,,US\n,1,2,3\n1,0,7,9\n2,7,0,8\n3,9,8,0\n",
	} {
		assert.Contains(t, errorOf(t, text), "f.txt:2: this row looks like the header", text)
	}
	check(t, []example{
		{"without the titles", list, Options{}, lossToR("20%")},
		{"one title", "Latency,,,,,\n" + list, Options{}, lossToR("20%")},
		{"a row of units", "src,dst,rtt,sent,lost\n,,ms,packets,packets\np,q,7,10,0\np,r,9,10,2\n", Options{}, lossToR("20%")},
		{"a first row that failed", "src,dst,ms\np,r,timeout\np,q,7\np,r,9\n", Options{}, lossToR("50%")},
	})
}

func TestNamesWithOneReadingNeedNoFlag(t *testing.T) {
	check(t, []example{
		{"a position", `{"p":{"lat":50.1,"lon":4.2,"rtt_ms":{"q":7,"r":9}},"q":{"lat":48.1,"lon":2.2,"rtt_ms":{"p":7}},"r":{"rtt_ms":{"p":9}}}`, Options{}, star},
		{"services", "time,service,ms\n2030-05-01,q,7\n2030-05-01,r,9\n", Options{}, "f: - 7 9 / q: 7 - - / r: 9 - -"},
	})
}

func TestPingOutputAfterOtherText(t *testing.T) {
	const line = "Welcome to the lab\n"
	check(t, []example{{"a banner", strings.Repeat(line, 20) + runToQ(7), fromP, pq}})
	assert.Contains(t, errorOf(t, strings.Repeat(line, 120)+runToQ(7)), "f.txt:121: the output of ping follows 120 lines of other text")
}

func TestFpingRepliesOutOfOrderAreOneRun(t *testing.T) {
	reply := func(number int) string { return fmt.Sprintf("q : [%d], 64 bytes, 7 ms (7 avg, 0%% loss)\n", number) }
	timeout := func(number int) string { return fmt.Sprintf("q : [%d], timed out (7 avg, 25%% loss)\n", number) }
	const summary, quarter = "q : xmt/rcv/%loss = 4/3/25%, min/avg/max = 7/7/7\n", pq + "; p-q 25% q-p 25%"
	check(t, []example{
		{"in order", reply(0) + reply(1) + timeout(2) + reply(3) + summary, fromP, quarter},
		{"the first is late", reply(1) + reply(0) + timeout(2) + reply(3) + summary, fromP, quarter},
		{"a later one is late", reply(0) + timeout(2) + reply(1) + reply(3) + summary, fromP, quarter},
		{"after its timeout", timeout(0) + reply(1) + reply(0) + timeout(2) + reply(3) + summary, fromP, quarter},
		{"without a summary", reply(0) + timeout(1) + reply(1) + timeout(2) + reply(3), fromP, quarter},
		{"runs of one probe", reply(0) + timeout(0) + reply(0) + reply(0), fromP, quarter},
	})
}

func TestSampleNumbersAreNotRTTs(t *testing.T) {
	const numbered = `{"p":{"q":[[1,6],[2,8]],"r":[[1,9]]}}`
	_, err := read(numbered, inMS)
	assert.ErrorContains(t, err, "use --path")
	check(t, []example{
		{"the second of each", numbered, Options{Unit: "ms", Path: "{from}.{to}.*.1"}, star},
		{"batches", `{"p":{"q":[[6,7],[8]],"r":[[9,9]]}}`, Options{Unit: "ms", Path: "{from}.{to}.*.*"}, star},
		{"a flat list", `{"p":{"q":[6,7,8],"r":[9]}}`, inMS, star},
		{"a summary beside the records", `{"overall":{"rtt_ms":9},"results":[{"src":"p","dst":"q","rtt_ms":7}]}`, Options{}, pq},
	})
}
