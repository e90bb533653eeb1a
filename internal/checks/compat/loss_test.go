package compat_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// In the stored results, the recording and the lockfile of 0.9.0, packet loss spared TCP.
func TestUDPOnlyTrialsNeedTheirKey(t *testing.T) {
	const line = "`loss_harms_streams: false` under `network`"
	w := openWorkspace(t, "testdata/releases/4fbc3c6c", "stored.zip")
	assert.Contains(t, w.fail("export gate/lossy-real"), line)
	assert.Contains(t, w.fail("export gate/lossy"), line)
	stored := w.exportValues("experiments/gate/reference/lossy.jsonl.gz")
	assert.NotEqual(t, stored, w.exportValues("gate/lossy --no-reference"))

	w.edit("experiments/gate/lossy-real.yaml", "loss: 40%", "loss: 40%, loss_harms_streams: false")
	w.edit("experiments/gate/lossy.yaml", "recompute: 2 trials", "")
	assert.Contains(t, w.fail("verify"), "With "+line+" in its definition, gate/lossy gives the lockfile's results again")

	w.edit("experiments/gate/lossy.yaml", "loss: 40%", "loss: 40%, loss_harms_streams: false", "measure:", "recompute: 2 trials\nmeasure:")
	assert.Contains(t, w.run("why gate/lossy"), "lossy.jsonl.gz")
	assert.Equal(t, stored, w.exportValues("gate/lossy"))
	w.run("verify")
}
