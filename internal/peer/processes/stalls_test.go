package main

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

// A letter is a sample of 4 ms. In r a thread ran; in a digit it ran after it had waited for so many samples.
func spansOf(samples string) (stalls, runs []int64) {
	var line timeline
	for i, c := range samples {
		var waited time.Duration
		if '0' <= c && c <= '9' {
			waited = time.Duration(c-'0') * sampleEvery
		}
		line.add(time.Duration(i)*sampleEvery, c != '.', waited)
	}
	s, r := line.spans()
	return milliseconds(s), milliseconds(r)
}

func TestASleepingProcessDoesNotStall(t *testing.T) {
	stalls, _ := spansOf("r......r....r")
	assert.Empty(t, stalls)
}

func TestAProcessStallsWhileItWaitsForTheProcessor(t *testing.T) {
	stalls, runs := spansOf("r.....4r.....3")
	assert.Equal(t, []int64{12, 8}, stalls)
	assert.Equal(t, []int64{20}, runs, "two samples of work and three of sleep")
}

func TestAnotherThreadThatRunsEndsAStall(t *testing.T) {
	stalls, runs := spansOf("r..r....8")
	assert.Equal(t, []int64{8, 16}, stalls)
	assert.Equal(t, []int64{4}, runs)
}
