package cli

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestServeKeepsEachPageWithTheProfileThatDrewIt(t *testing.T) {
	h := newHistory(t, 1)
	h.write(h.dir, "mine/experiments/mine/other.yaml", "{extends: mine/near, version: 1, title: Other}")
	h.execute(h.dir, []string{"run", "mine/near"})
	standard := h.read(filepath.Join(h.dir, "mine/report"), ".")["mine/near.html"]
	require.NotEmpty(t, standard)
	h.execute(h.dir, []string{"run", "mine/other", "--profile", "smoke"})

	served := h.read(h.completeReport(h.dir), ".")
	assert.Equal(t, standard, served["mine/near.html"])
	assert.Contains(t, served["mine/other.html"], "This is a smoke run")
	assert.Contains(t, served["all-experiments.html"], "a run with --profile smoke")
}
