package datasets

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestSlicesFollowTheNumbersThatEndTheirNames(t *testing.T) {
	for _, inOrder := range []string{
		"morning_1 noon_2 evening_3",
		"mon_9.txt tue_10.txt fri_20.txt",
		"2300_1 0300_2 0700_3",
		"day1_1 day1_2 day2_1", // The numbers repeat.
		"2026_01_31 2026_02_01 2026_02_02",
		"20260131_02 20260131_03 20260201_01", // The numbers are hours.
	} {
		dir, names := t.TempDir(), strings.Fields(inOrder)
		for i, name := range names {
			write(t, dir, "day/raw/"+name, fmt.Sprintf("0 %d\n%[1]d 0\n", i+1))
		}
		write(t, dir, "day/dataset.yaml", "{name: day, title: A day, kind: recording, licence: CC0-1.0, unit: ms, quantity: rtt, "+
			"format: frames, shape: {nodes: 2, frames: 3, directed: true}, missing: [0]}")
		for i, name := range names {
			m, err := NewStore("", dir).Open(fmt.Sprint("day:", i+1))
			require.NoError(t, err)
			rtt, _ := m.RTT(0, 1)
			assert.Equal(t, time.Duration(i+1)*time.Millisecond, rtt, name)
		}
	}
}
