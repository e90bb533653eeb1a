package define

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
)

func TestParametersReadAsInAPaper(t *testing.T) {
	for written, want := range map[string]string{
		"500us":                            "500 µs",
		"2m":                               "2 min",
		"1m30s":                            "90 s",
		"0.00001":                          "0.00001",
		"5%":                               "5%",
		"true":                             "true",
		"round_robin":                      "round_robin",
		"10Mbit/s":                         "10 Mbit/s",
		"{uniform: [200us, 800us]}":        "0.2 to 0.8 ms",
		"{uniform: [500ms, 1m]}":           "0.5 to 60 s",
		"{uniform: [0, 3ms]}":              "0 to 3 ms",
		"{exponential: 50ms}":              "exponential (mean 50 ms)",
		"{lognormal: [10ms, 0.5]}":         "log-normal (median 10 ms, σ 0.5)",
		"[1s, {normal: [10ms, 2ms]}]":      "1 s; normal (mean 10 ms, SD 2 ms)",
		"[]":                               "none",
		"[candid, {damping: {max_of: 2}}]": "candid, damping (max of 2)",
	} {
		var value any
		require.NoError(t, yaml.Unmarshal([]byte(written), &value))
		assert.Equal(t, want, Readable(value), written)
	}
}
