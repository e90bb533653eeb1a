package run

import (
	"bytes"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAPlanThatWasCompleteRunsWhatIsDamagedOrNewlyWanted(t *testing.T) {
	l, p := diceLab(t, nil)
	countRun := func() int {
		progress := runAll(t, newLab(t, l.Root, nil), p)
		return progress.Total - progress.Cached
	}
	require.Positive(t, countRun())
	require.Zero(t, countRun())

	file := l.Store.path(p.Cells[0].Key)
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(file, bytes.Replace(text, []byte(`"trial":2,`), []byte(`"trial":3,`), 1), 0o644))
	assert.Equal(t, 1, countRun())
	require.Zero(t, countRun())

	p.Trials++
	assert.Equal(t, len(p.Cells), countRun())
}

func TestStoredResultsThatAreReplacedAfterPlanningAreRefused(t *testing.T) {
	root, _ := withReference(t, "1 repetition")
	_, planned := planOn(t, root, "wait.yaml", nil)
	l, p := planOn(t, root, "wait.yaml", func(c *options) { c.NoReference = true })
	p.Trials--
	runAll(t, l, p)
	_, err := l.WriteReference("0123abcd", p)
	require.NoError(t, err)
	_, err = planned.References()[0].Lines("")
	assert.ErrorContains(t, err, "was replaced while repro ran")
}
