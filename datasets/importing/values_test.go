package importing

import (
	"testing"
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
