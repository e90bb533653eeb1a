package define

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestShortDefinitionGetsDefaults(t *testing.T) {
	d, err := Parse("experiments/mine/x.yaml", []byte("title: t\nsystem: {protocol: swim}\ntrials: {standard: 6}\nmeasure: [sent]\n"))
	require.NoError(t, err)
	assert.Equal(t, 1, d.Version)
	assert.Equal(t, "mine", d.Source.Paper)
	assert.Equal(t, []string{"simulation"}, d.Worlds)
	assert.Equal(t, map[string]int{"smoke": 1, "standard": 6, "full": 6}, d.Trials)
	assert.False(t, d.States("method"))
}

func TestMissingKeysAreReportedTogether(t *testing.T) {
	_, err := Parse("x.yaml", []byte("run: {duration: 1s}\ntables: [{name: a, columns: [{value: sent}]}]\n"))
	missing := []string{"1: title", "1: system", "1: measure", "1: trials.standard", "2: tables.0.columns.0.label"}
	for _, key := range missing {
		require.ErrorContains(t, err, "x.yaml:"+key+": missing; expected ")
	}
	assert.Len(t, strings.Split(err.Error(), "\n"), len(missing))
}

func TestBuiltInDefinitionsUseNoDefaults(t *testing.T) {
	const root = "../../.."
	require.NotEmpty(t, Files(root))
	for _, file := range Files(root) {
		d, err := Read(root, file)
		require.NoError(t, err)
		for _, key := range []string{"source.paper", "question", "method", "worlds", "trials.smoke", "trials.full"} {
			assert.True(t, d.States(key), "%s is published, so it must state %s", file, key)
		}
	}
}
