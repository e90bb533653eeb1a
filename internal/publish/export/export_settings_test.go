package export

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/run"
)

func TestExportAppendsTheParametersOfSet(t *testing.T) {
	l, p := labtest.Dice(t, func(c *labtest.Options) {
		c.Overrides = []define.Override{{Key: "run.throws", Value: "3,5"}, {Key: "players", Value: "2"}, {Key: "trials", Value: "1"}}
	})
	results, err := l.Runner.Try(t.Context(), p)
	require.NoError(t, err)
	var csv, jsonl strings.Builder
	require.NoError(t, Results(&csv, []*run.Results{results}, false))
	require.NoError(t, Results(&jsonl, []*run.Results{results}, true))
	assert.Regexp(t, "^experiment,version,sides,variant,seed,measure,unit,at,value,results,throws,players\n.*,3,2\n", csv.String())
	assert.Regexp(t, `"throws":5,"players":2}\n$`, jsonl.String())
}
