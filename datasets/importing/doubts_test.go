package importing

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

const (
	// inZones has the times of pqr, where p and q share a zone.
	inZones = "p,u,q,u,7\np,u,r,v,9\nq,u,r,v,5\n"
	twice   = "p,q,%s,7\np,q,%s,30\np,r,%[1]s,9\np,r,%[2]s,40\n"
)

func TestAReadingThatItsOutcomeContradictsIsAQuestion(t *testing.T) {
	where := func(condition string) Options { return Options{Where: []string{condition}} }
	for _, c := range []struct {
		text, question string
		answer         Options
		want           string
	}{
		{"src_rack,src_zone,dst_rack,dst_zone,ms\n" + inZones, "can't tell whether the nodes are the 2 in column src_rack or the 1 in column src_zone; use --from src_rack", Options{From: "src_rack", To: "dst_rack"}, pqr},
		{"src_ip,src_role,dst_ip,dst_role,ms\n10.0.0.1,db,10.0.0.2,db,7\n10.0.0.1,db,10.0.0.3,web,9\n10.0.0.3,web,10.0.0.2,db,5\n10.0.0.2,db,10.0.0.1,db,7\n",
			"use --from src_ip --to dst_ip, or use --from src_role --to dst_role", Options{From: "src_ip", To: "dst_ip"}, "10.0.0.1: - 7 9 / 10.0.0.2: 7 - - / 10.0.0.3: - 5 -"},
		{"src,dst,payload_bytes,ms\n" + fmt.Sprintf(twice, "56", "1400"), `has rows with payload_bytes "56" and "1400"; use --where payload_bytes=56`, where("payload_bytes=56"), star},
		{"src,dst,ip_version,ms\np,q,4,7\np,q,6,7.1\np,r,4,9\np,r,6,9.1\n", "use --where ip_version=4", where("ip_version=4"), star},
		{"src,dst,src_tier,ms\n" + fmt.Sprintf(twice, "gold", "tin"), "use --where src_tier=gold", where("src_tier=gold"), star},
		{"src,dst,weg,ms\n" + fmt.Sprintf(twice, "kurz", "lang"), "use --where weg=kurz", where("weg=kurz"), star},
		{"src,dst,stufe,ms\n" + fmt.Sprintf(twice, "1", "2"), "use --where stufe=1", where("stufe=1"), star},
		{"src,dst,code,ms\np,q,200,7\np,r,200,9\nq,r,504,3000\nq,s,200,\nr,p,504,3001\n", `all rows with code "504" take 3s or more, so they look like timeouts; use --where code=200`, where("code=200"), star},
		{"sonde,target,ms\n71,q,7\n94,q,90\n71,r,9\n94,r,70\n", "--from sonde if the values are source nodes", Options{From: "sonde"}, "71: - - 7 9 / 94: - - 90 70 / q: 7 90 - - / r: 9 70 - -"},
		{"src,dst,shift,ms\np,q,early,6.5\np,q,late,7.5\np,r,early,10\np,r,late,8\n", "or --repeated median to combine the rows", Options{Repeated: "median"}, star},
		{"src,dst,status,ms\np,q,OK,7\np,r,KO,900\n", "which values of status mean an answer (OK, KO); use --repeated median to keep all rows, or --where status=OK", where("status=OK"), pq},
		{"src,dst,status,ms\np,q,1,7\np,q,0,500\n", "use --where status=1", where("status=1"), pq},
		{"src,dst,size,ms\np,q,64,7\np,q,9000,9\n", "use --where size=64", where("size=64"), pq},
		{"src,dst,ipv6,ms\np,q,0,7\np,q,1,8\np,r,0,9\np,r,1,10\n", "use --where ipv6=0", where("ipv6=0"), star},
		{"dst,hop_name,ms\nq,gw,1\nq,edge,7\nr,gw,1\n", "would treat traceroute hops as sources", Options{From: "p", Where: []string{"hop_name=edge"}}, pq},
		{"src,dst,tunnel,ms\np,q,0,30\np,q,1,7\np,r,0,40\np,r,1,9\n", "use --where tunnel=0", where("tunnel=1"), star},
		{"src_tier,dst,ms\ngold,q,6\ngold,q,8\n", "src_tier looks like a category of nodes", Options{From: "src_tier"}, "gold: - 7 / q: 7 -"},
		{"id,target,ms\n17,q,6\n18,q,8\n19,r,9\n", "id differs in every row, so it could identify either source nodes or measurements", fromP, star},
		{`{"passed":true,"p50_ms":7}`, "no destination found", Options{From: "p", To: "q"}, pq},
		{"src,dst,ms\np,p,1\np,p,1\nq,q,1\nq,q,1\np,q,7\n", "4 of its 5 times are from a node to itself; select or confirm the node columns with --from and --to", Options{From: "src", To: "dst"}, pq},
		{"dst,n,src,ms\nq,1,gw,1\nq,2,q,7\nr,1,gw,1\nr,2,r,9\n", "like the last hops of a traceroute", Options{From: "src", To: "dst"}, "gw: - 1 1 / q: 1 - - / r: 1 - -"},
		{"target,hop,ip,ms\nq,1,10.0.0.1,1\nq,2,10.0.0.2,2\nq,3,10.0.0.3,7\n", "the column hop contains traceroute hops", Options{From: "p", Where: []string{"hop=3"}}, pq},
		{`{"wege":{"p":[{"ms":7},{"ms":90}],"q":[{"ms":7},{"ms":50}],"r":[{"ms":90},{"ms":50}]}}`, "but no second node", Options{Repeated: "min"}, "p: - - - 7 / q: - - - 7 / r: - - - 50 / wege: 7 7 50 -"},
		{`{"p":{"kurz":{"q":7},"lang":{"q":30}},"q":{"kurz":{"p":7},"lang":{"p":30}}}`, "group (the other keys above its times)", where("group=kurz"), pq},
	} {
		_, err := read(c.text, inMS)
		assert.ErrorContains(t, err, c.question, c.text)
		c.answer.Unit = "ms"
		check(t, []example{{c.question, c.text, c.answer, c.want}})
	}
}

func TestRepetitionsNeedNoFlag(t *testing.T) {
	check(t, []example{
		{"numbered, under an unknown word", "src,dst,lauf,ms\np,q,1,9\np,q,2,5\np,r,1,8\np,r,2,10\n", Options{}, star},
		{"with what else was observed", "src,dst,ttl,jitter,ms\np,q,52,1.5,6\np,q,53,0.2,8\np,r,47,0.3,8\np,r,47,2.5,10\n", Options{}, star},
		{"over two routes", "src,dst,ttl,ms\np,q,52,7\np,q,53,7\np,r,52,9\np,r,53,9\n", Options{}, star},
		{"with identifiers", "id,src,dst,ms\na1f,p,q,6\nb07,p,q,8\nc9e,p,r,8\nd42,p,r,10\n", Options{}, star},
		{"a name with several addresses", "src,target,target_ip,ms\np,q,192.0.2.1,6\np,q,192.0.2.2,8\np,r,192.0.2.9,9\n", Options{}, star},
		{"labels without effect", "src,dst,shift,ms\np,q,early,6.9\np,q,late,7.1\np,r,early,9\np,r,late,9\n", Options{}, star},
		{"a diagonal with a mark", "src,dst,ms\np,p,9999\np,q,7\nq,p,7\nq,q,9999\n", Options{}, pq},
		{"the number of hops", "src,dst,hop_count,ms\np,q,1,7\np,r,2,9\nq,r,3,5\n", Options{}, pqr},
		{"as many samples as targets", `{"p":{"q":[6,7,8],"r":[9,9,9],"s":[5,5,6]}}`, inMS, "p: - 7 9 5 / q: 7 - - - / r: 9 - - - / s: 5 - - -"},
	})
}

func TestNodesAreFoundBesideWhatIsNoNode(t *testing.T) {
	check(t, []example{
		{"a tier", "src_zone,src_tier,dst_zone,dst_tier,ms\n" + inZones, Options{}, pqr},
		{"routers", "target,hop_number,hop_addr,ms\nq,1,gw,1\nq,5,core,3\nq,9,q,7\nr,1,gw,1\nr,2,r,9\ns,1,gw,1\n", fromP, star},
		{"a key between the nodes", `{"p":{"feeds":{"q":{"ms":7},"r":{"ms":9}}},"q":{"feeds":{"r":{"ms":5}}}}`, Options{}, pqr},
		{"a key below them", `{"p":{"q":{"dauer":7},"r":{"dauer":9}},"q":{"r":{"dauer":5}}}`, inMS, pqr},
		{"a key above records", `{"wege":{"p":[{"to":"q","ms":7},{"to":"r","ms":9}],"q":[{"to":"r","ms":5}]}}`, Options{}, pqr},
		{"a key above pairs", `{"wege":{"p-q":7,"p-r":9,"q-r":5}}`, inMS, pqr},
		{"a key above named records", `{"wege":{"p":[{"name":"q","ms":7}],"q":[{"name":"p","ms":6}]}}`, Options{}, "p: - 7 / q: 6 -"},
		{"a key above the rows of a square", `{"wege":{"p":[{"ms":0},{"ms":7},{"ms":9}],"q":[{"ms":7},{"ms":0},{"ms":5}],"r":[{"ms":9},{"ms":5},{"ms":0}]}}`, Options{}, pqr},
		{"and beside a list", `{"orte":["p","q","r"],"wege":{"p":[{"ms":0},{"ms":7},{"ms":9}],"q":[{"ms":7},{"ms":0},{"ms":5}],"r":[{"ms":9},{"ms":5},{"ms":0}]}}`, Options{}, pqr},
	})
}

func TestFailedProbesAreLossAndNeverATime(t *testing.T) {
	const lossy = pq + "; p-q 75% q-p 75%"
	for column, cells := range map[string][2]string{
		"status": {"ok", "timeout"}, "result": {"reply", "Connection refused"}, "success": {"True", "False"}, "ok": {"1", "0"}, "timed_out": {"no", "yes"},
		"error": {"", "i/o deadline"}, "befund": {"gut", "unreachable"}, "loss_pct": {"0", "100"},
	} {
		check(t, []example{{column, fmt.Sprintf("src,dst,%s,ms\np,q,%s,7\np,q,%s,900\np,q,%[3]s,900\np,q,%[3]s,\n", column, cells[0], cells[1]), Options{}, lossy}})
	}
	check(t, []example{
		{"in place of the time", "src,dst,ms\np,q,7\np,q,timeout\np,q,lost\np,q,Request timed out.\np,q,\n", Options{}, lossy},
		{"in a series", "time,q\n2030-05-01,7\n2030-05-02,timeout\n", Options{From: "p", Unit: "ms"}, pq + "; p-q 50% q-p 50%"},
		{"in JSON", `[{"from":"p","to":"q","ok":true,"ms":7},{"from":"p","to":"q","ok":false}]`, Options{}, pq + "; p-q 50% q-p 50%"},
		{"unless the row counts its loss", "src,dst,status,loss%,ms\np,q,error,75,7\n", Options{}, lossy},
		{"with --loss none", "src,dst,status,ms\np,q,ok,7\np,q,timeout,900\n", Options{Loss: "none"}, pq},
		{"a timeout that is a setting", "src,dst,timeout,ms\np,q,1,7\n", Options{}, pq},
		{"another measurement's failure", "src,dst,dns,ms\np,q,timeout,7\np,r,3,9\n", Options{}, star},
	})
}

func TestAHeaderMayBeLongerThanItsRows(t *testing.T) {
	const want = "p: - 14 18 / q: 12 - - / r: - - -"
	check(t, []example{
		{"an empty last column", "to,from,one_way_ms,comment\nq,p,7\nr,p,9\np,q,6\n", Options{}, want},
		{"that some rows fill", "to,from,one_way_ms,comment\nq,p,7\nr,p,9,slow\np,q,6\n", Options{}, want},
		{"below a title", "By night\nto;from;one_way_ms;comment;by\nq;p;7\nr;p;9\np;q;6\n", Options{}, want},
		{"with spaces", "to from one-way delay in ms\nq p 7\nr p 9\np q 6\n", Options{}, want},
		{"as a comment", "# to,from,one_way_ms,comment\nq,p,7\nr,p,9\np,q,6\n", Options{}, want},
		{"a sentence", "Latency from us to them in ms\np q 7\np r 9\nq r 5\n", Options{}, pqr},
	})
	_, err := read("from,to,min_ms,avg_ms\np,q,7\np,r,9\nq,r,5\n", inMS)
	assert.ErrorContains(t, err, "this row has 3 columns, but the first has 4")
}

func TestPlausibleUnusedColumnsNeedAFlag(t *testing.T) {
	for text, flags := range map[string]string{
		"probe,dc_a,dc_b,ms\nudp,p,q,7\nquic,p,r,9\nudp,q,r,5\n":           "--from dc_a --to dc_b",
		"probe,dc_a,dc_b,ms\nudp,p,q,7\nquic,p,r,9\nudp,p,s,5\n":           "--from dc_a --to dc_b",
		"probe,dc_b,dc_a,ms\nudp,q,p,7\nquic,r,p,9\nudp,r,q,5\n":           "--from dc_a --to dc_b",
		"client,server,left,right,ms\nu,x,p,q,7\nv,x,p,r,9\nu,y,q,r,5\n":   "--from left --to right",
		"src,dst,sla_ms,actual\np,q,300,7\np,r,400,9\nq,r,300,5\n":         "--value actual",
		"src,dst,rtt_limit_ms,measured\np,q,300,7\np,r,400,9\nq,r,300,5\n": "--value measured",
	} {
		assert.Contains(t, errorOf(t, text), flags, text)
		got, err := read(text, parseFlags(t, strings.Fields(flags+" --unit ms")))
		if assert.NoError(t, err, text) {
			assert.Contains(t, written(got.Matrix), "p: - 7 9", text)
		}
	}
}

func TestClearFilesCauseNoWarning(t *testing.T) {
	for _, text := range []string{
		`{"rtt_ms":{"p->q":7,"p->r":9,"q->r":5}}`,
		`{"delay_ms":{"p|q":7,"p|r":9,"q|r":5}}`,
		"src,dst,src_city,dst_city,ms\np,r,x,y,7\np,s,x,x,9\nq,r,y,y,5\n",
		"src,dst,via,ms\np,q,r,7\np,r,q,9\nq,r,p,5\n",
		"src,dst,icmp_rtt_ms,rack\np,q,7,101\np,r,9,104\nq,r,5,300\n",
	} {
		assert.Empty(t, warningsOf(t, text), text)
	}
}
