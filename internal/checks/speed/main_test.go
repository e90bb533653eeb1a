package main

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestATableHasMetricsAndRatios(t *testing.T) {
	output := []byte("BenchmarkQueueHold/wheel/pending=256 10 20 ns/op\nBenchmarkQueueHold/heap/pending=256 10 150 ns/op\n")
	text, err := tabulate(output, sections[2].columns)
	require.NoError(t, err)
	assert.Contains(t, text, "| heap, pending=256 | 150.0n | 7.50 |")

	_, err = tabulate(output, sections[0].columns)
	assert.ErrorContains(t, err, "reports no events/s")
}
