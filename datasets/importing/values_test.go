package importing

import (
	"encoding/binary"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"
)

func TestAUnitKeepsItsPrefix(t *testing.T) {
	var examples []example
	for header, value := range map[string]string{
		"RTT (mS)": "7", "latencyMilliSeconds": "7", "rtt_milli_sec": "7", "rtt uSec": "7000", "Latency (µS)": "7000",
		"rtt_micro_seconds": "7000", "rttNanoSeconds": "7000000", "rttSeconds": "0.007",
	} {
		examples = append(examples, example{header, "source,target," + header + "\np,q," + value + "\n", Options{}, pq})
	}
	check(t, examples)
}

func TestFpingsSummaryIsNotAnotherReply(t *testing.T) {
	const (
		replies = "q : [0], 64 bytes, 6.00 ms (6.00 avg, 0% loss)\nq : [1], 64 bytes, 7.00 ms (6.50 avg, 0% loss)\nq : [2], 64 bytes, 98.0 ms (37.0 avg, 0% loss)\n"
		timeout = "q : [3], timed out (37.0 avg, 25% loss)\n"
		summary = "\nq : xmt/rcv/%loss = 4/3/25%, min/avg/max = 6.00/37.0/98.0\n"
		want    = pq + "; p-q 25% q-p 25%"
	)
	check(t, []example{
		{"-c", replies + timeout + summary, fromP, want},
		{"-c without lines for timeouts", replies + summary, fromP, want},
		{"-C without lines for timeouts", replies + "\nq : 6.00 7.00 98.0 -\n", fromP, want},
		{"duplicates", replies + "\nq : xmt/rcv/%return = 3/4/133%, min/avg/max = 6.00/37.0/98.0\n", fromP, pq},
		{"no summary", replies + timeout, fromP, want},
		{"a quiet run follows", replies + summary + "q : xmt/rcv/%loss = 4/3/25%, min/avg/max = 6.00/7.00/8.00\n", fromP, want},
	})
}

func TestWindowsCountsUnreachableAsLost(t *testing.T) {
	run := func(failure, counts string) string {
		return "Pinging q [192.0.2.2] with 32 bytes of data:\nReply from 192.0.2.2: bytes=32 time=7ms TTL=64\n" + failure +
			"\n\nPing statistics for 192.0.2.2:\n    Packets: Sent = 2, " + counts + ",\n"
	}
	const want = pq + "; p-q 50% q-p 50%"
	check(t, []example{
		{"unreachable", run("Reply from 192.0.2.1: Destination host unreachable.", "Received = 2, Lost = 0 (0% loss)"), fromP, want},
		{"timed out", run("Request timed out.", "Received = 1, Lost = 1 (50% loss)"), fromP, want},
	})
}

func TestEveryErrorMessageIsALostProbe(t *testing.T) {
	var log strings.Builder
	log.WriteString("source,target,rtt_ms,error\n")
	for port := range 1000 {
		fmt.Fprintf(&log, "p,q,7,\np,q,900,read udp 192.0.2.1:%d: i/o timeout\n", 40000+port)
	}
	check(t, []example{{"messages that differ in a port", log.String(), Options{}, pq + "; p-q 50% q-p 50%"}})
}

func TestLossUsesAllThatARowStates(t *testing.T) {
	check(t, []example{
		{"weights from received and lost", "source,target,rtt_ms,received,lost\np,q,7,1,1\np,q,7,98,0\n", Options{}, pq + "; p-q 1% q-p 1%"},
		{"the same beside a rate", "source,target,rtt_ms,received,lost,loss_pct\np,q,7,1,1,50\np,q,7,98,0,0\n", Options{}, pq + "; p-q 1% q-p 1%"},
		{"a status beside a missing rate", "source,target,rtt_ms,loss_pct,status\np,q,7,0,ok\np,q,900,NaN,timeout\n", Options{}, pq + "; p-q 50% q-p 50%"},
		{"counts beside a missing rate", "source,target,rtt_ms,loss_pct,sent,received\np,q,7,0,5,5\np,q,,NaN,5,0\n", Options{}, pq + "; p-q 50% q-p 50%"},
		{"a unit column", "source,target,metric,value,unit\np,q,rtt,7,ms\np,q,loss,1,%\n", Options{}, pq + "; p-q 1% q-p 1%"},
		{"a direction that lost everything", "source,target,rtt_ms,loss_pct\np,q,7,0\nq,p,,100\n", Options{}, "p: - 7 / q: - -; q-p 100%"},
	})
}

func TestDecimalCommaLeavesStoredNumbersAlone(t *testing.T) {
	book := excelize.NewFile()
	require.NoError(t, book.SetSheetRow("Sheet1", "A1", &[]any{"source", "target", "rtt_ms"}))
	require.NoError(t, book.SetSheetRow("Sheet1", "A2", &[]any{"p", "q", 7.125}))
	require.NoError(t, book.SetSheetRow("Sheet1", "A3", &[]any{"q", "p", "6,5"}))
	workbook, err := book.WriteToBuffer()
	require.NoError(t, err)
	require.NoError(t, book.SetSheetRow("Sheet1", "A1", &[]any{"source", "target", "rtt_us"}))
	require.NoError(t, book.SetSheetRow("Sheet1", "A2", &[]any{"p", "q", "7.125"}))
	require.NoError(t, book.SetSheetRow("Sheet1", "A3", &[]any{"q", "p", "6.500 us"}))
	texts, err := book.WriteToBuffer()
	require.NoError(t, err)
	array := numpyFile(t, 1, "{'descr': '<f8', 'fortran_order': False, 'shape': (2, 2)}", binary.LittleEndian, []float64{0, 7.125, 6.5, 0})
	check(t, []example{
		{"a workbook", workbook.String(), Options{Decimal: "comma"}, "p: - 7.125 / q: 6.5 -"},
		{"a workbook's text", texts.String(), Options{Decimal: "comma"}, "p: - 7.125 / q: 6.5 -"},
		{"NumPy", string(array), Options{Decimal: "comma", Unit: "ms"}, "0: - 7.125 / 1: 6.5 -"},
		{"ping", "64 bytes from q: icmp_seq=1 ttl=64 time=7,125 ms\n", Options{Decimal: "comma", From: "p"}, "p: - 7.125 / q: 7.125 -"},
		{"CSV", "source;target;rtt_us\np;q;7.000\n", Options{Decimal: "comma"}, pq},
	})
}

func TestNotNodeExcludesTheHostOfAFile(t *testing.T) {
	got, err := Read([]File{{"p.txt", []byte("q : 7\nr : 9\n")}, {"r.txt", []byte("p : 9\nq : 5\n")}}, Options{NotNodes: []string{"r"}})
	require.NoError(t, err)
	require.Equal(t, pq, written(got.Matrix))
}
