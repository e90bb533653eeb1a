package curves

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// Each of the 16 members lists 15 others.
func TestWrongEntriesShowEachFault(t *testing.T) {
	const (
		none  = -1
		crash = "{at: 10s, crash: {members: 4}}"
		long  = "duration: 90s"
	)
	for name, c := range map[string]struct {
		faults, run string
		want        map[float64]float64
	}{
		"a wave of crashes":      {crash, long, map[float64]float64{0: 0, 9: 0, 10: 4.0 / 15, 90: 0, 91: none}},
		"during the warm-up":     {crash, long + ", warmup: 60s", map[float64]float64{0: 0, 10: 4.0 / 15}},
		"in the last moments":    {"{at: 10200ms, crash: {members: 4}}", "duration: 10500ms", map[float64]float64{10: 0, 10.5: 4.0 / 15}},
		"a joiner":               {"{at: 10s, join: {members: 1}}", long, map[float64]float64{10: 1.0 / 16, 90: 0}},
		"a new name":             {"{at: 10s, restart: {members: 1, down: 1s}}", long, map[float64]float64{10: 1.0 / 15, 11: 2.0 / 16, 90: 0}},
		"the same name":          {"{at: 10s, restart: {members: 1, down: 1s, same_name: true}}", long, map[float64]float64{10: 1.0 / 15, 11: 0}},
		"a pause":                {"{at: 10s, pause: {members: 1, for: 40s}}", long, map[float64]float64{10: 0, 45: 1.0 / 16, 90: 0}},
		"a partition":            {"{at: 10s, partition: {members: 8}}", long, map[float64]float64{10: 0, 90: 8.0 / 15}},
		"nobody is left":         {"{at: 10s, crash: {members: 16}}", long, map[float64]float64{10: 0}},
		"stopped when removed":   {crash, long + ", stop_when: removed", map[float64]float64{10: 4.0 / 15, 90: 0}},
		"stopped when detected":  {"{at: 10s, crash: {members: 1}}", long + ", stop_when: detected", map[float64]float64{10: 1.0 / 15, 60: none}},
		"stopped with some left": {"{at: 10s, partition: {ids: [0]}}, {at: 10s, crash: {ids: [1]}}", "duration: 300s, stop_when: removed", map[float64]float64{300: none}},
	} {
		curve, _ := simulate(t, 1, lan, c.faults, c.run, "wrong_entries_over_time")
		for x, want := range c.want {
			y, ok := curve.At(x)
			if !ok {
				y = none
			}
			assert.InDelta(t, want, y, 1e-12, "%s, at %v", name, x)
		}
	}
}
