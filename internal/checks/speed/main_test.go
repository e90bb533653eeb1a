package main

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func sampleOutputs() [][]byte {
	return [][]byte{
		[]byte("BenchmarkInterval/ten_cells 1 1 ns/op 225.8 trials/min 782900 events/s 66.51 memberlist/ours\n" +
			"BenchmarkInterval/ten_cells 1 1 ns/op 300 trials/min 900000 events/s 106 memberlist/ours\n" +
			"BenchmarkInterval/ten_cells 1 1 ns/op 200 trials/min 700000 events/s 60 memberlist/ours\n"),
		[]byte("BenchmarkQuietGroup/members=1000000/table=roster 1 1701000 events/s 425100 member-s/s 635.2 B/member\n"),
		[]byte("+---+\n| MEMBERS |  | CPU MS/S | KB | BYTES/S | CRASH: FIRST S |\n+---+\n| 64 | memberlist | 1.517 | 133 | 97 | 8.7 |\n2 cores\n"),
	}
}

func TestThePageHasItsConclusionAndPlainNumbers(t *testing.T) {
	page, err := writePage("a machine", sampleOutputs())
	require.NoError(t, err)
	assert.Regexp(t, `^# Performance\n\n.* 66\.5 \(60 to 106\) times .* of 3 runs.* 635 bytes per member`, page)
	for _, row := range []string{
		"| ten configurations | 226 (200 to 300) | 783,000 (700,000 to 900,000) | 66.5 (60 to 106) |",
		"| memberlist v0.7.0 | 1520 | 133 | 97 | 8.7 |",
	} {
		assert.Contains(t, page, row)
	}
}

func TestAMissingValueIsAnError(t *testing.T) {
	outputs := sampleOutputs()
	outputs[1] = []byte("BenchmarkQuietGroup/members=10 1 1 B/member\n")
	_, err := writePage("a machine", outputs)
	assert.ErrorContains(t, err, "reports no events/s")

	outputs[1] = nil
	_, err = writePage("a machine", outputs)
	assert.ErrorContains(t, err, "the output has no measurements")

	outputs[1] = []byte("BenchmarkQuietGroup/members=10 1 1 events/s 1 member-s/s 1 B/member\n")
	_, err = writePage("a machine", outputs)
	assert.ErrorContains(t, err, "the conclusion lacks a value")
}
