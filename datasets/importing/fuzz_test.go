package importing

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Whatever a file holds, reading it ends with a set that can be kept or with one line, in bounded
// time and memory.
func FuzzRead(f *testing.F) {
	for _, text := range []string{
		"0 12 30\n12 0 25\n30 25 0\n", ",a,b,c\na,0.2,12,30\nb,12,0.1,25\nc,30,25,0\n",
		"source,destination,count,p50_ms\na,b,50,20\nb,a,50,20.9\n", "| from | **a** | [b](b.md) |\n|--|--|--|\n| a | | 12 |\n| b | 12 | |\n",
		`{"metadata":{"unit":"ms"},"data":{"a":{"b":12},"b":{"a":12}}}`, "{\"src\":\"a\",\"dst\":\"b\",\"rtt_ms\":12}\n{\"src\":\"b\",\"dst\":\"a\",\"rtt_ms\":13}\n",
		"graph [\n node [ id 0 label \"a\" ]\n node [ id 1 label \"b\" ]\n edge [ source 0 target 1 latency \"6 ms\" ]\n]",
		`<graphml><key id="d0" for="edge" attr.name="delay_ms"/><graph><node id="a"/><node id="b"/><edge source="a" target="b"><data key="d0">6</data></edge></graph></graphml>`,
		"b : xmt/rcv/%loss = 5/5/0%, min/avg/max = 11.0/12.0/13.1\n", "64 bytes from b (10.0.0.2): icmp_seq=1 ttl=64 time=12.0 ms\n",
		`[{"Node":"a","Coord":{"Vec":[0,0],"Error":1,"Adjustment":0,"Height":1e-5}},{"Node":"b","Coord":{"Vec":[0.01,0],"Error":1,"Adjustment":0,"Height":1e-5}}]`,
	} {
		f.Add([]byte(text), uint8(0))
	}
	options := []Options{{}, {From: "x"}, {To: "y"}, {From: "2", To: "1", Value: "3"}, {Layout: "square"}, {Layout: "named"}, {Layout: "pairs"}, {Layout: "series"},
		{Where: []string{"1=a"}}, {Loss: "count", Decimal: "comma"}}
	for i, name := range slices.Sorted(maps.Keys(writers)) {
		for seed := range uint64(3) {
			f.Add(writers[name].write(draw(f, seed, writers[name]))[0].Data, uint8(i*int(seed)))
		}
	}
	for _, text := range []string{"a,20,80\nb,40\n", "src,dst,metric,value,unit\na,b,rtt,2,ms\na,b,loss,1,\n", "time,b,c\n2030-05-01,20,80\n", ",a,b\na,1,2,3,4\nb,1,2,3\n", "node 1\n1,2 3\n2,1 4\n", `[{"Datacenter":"a","Coordinates":[]}]`} {
		f.Add([]byte(text), uint8(0))
	}
	f.Fuzz(func(t *testing.T, text []byte, option uint8) {
		o := options[int(option)%len(options)]
		o.Unit, o.Limits = "ms", Limits{Unpacked: 1 << 22, Cells: 1 << 20}
		found, err := Read([]File{{"f.txt", text}}, o)
		if err != nil {
			require.Less(t, strings.Count(err.Error(), "\n"), 1, "%q", err)
			return
		}
		require.GreaterOrEqual(t, found.Matrix.Len(), 2)
		for i := range found.Matrix.Len() {
			for j := range found.Matrix.Len() {
				if rtt, ok := found.Matrix.RTT(i, j); ok {
					require.Positive(t, rtt)
				}
			}
		}
	})
}
