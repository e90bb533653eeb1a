package experiments_test

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/experiments"
)

func TestRunFollowsTheDatasetsFile(t *testing.T) {
	t.Chdir(t.TempDir())
	var errors [][]float64
	for _, rtt := range []string{"25", "250"} {
		require.NoError(t, os.WriteFile("l.csv", []byte("source,destination,rtt_ms\na,b,10\na,c,20\nb,c,"+rtt+"\n"), 0o666))
		results, err := experiments.Run(`title: A
system: {protocol: vivaldi, preset: paper, pattern: random}
network: {dataset: office}
datasets: {office: {from: l.csv}}
run: {samples: 50}
trials: 1
measure: [median_relative_error]`)
		require.NoError(t, err)
		errors = append(errors, results.Values("median_relative_error"))
	}
	assert.NotEqual(t, errors[0], errors[1])
}
