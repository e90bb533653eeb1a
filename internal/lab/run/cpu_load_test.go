package run

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/toy"
)

func TestTheLoadCoversTheTrialsBeforeAndAfterAnInterruption(t *testing.T) {
	stat, sums := filepath.Join(t.TempDir(), "stat"), filepath.Join(t.TempDir(), "sums")
	setTicks := func(line string) { require.NoError(t, os.WriteFile(stat, []byte("cpu  "+line+"\ncpu0 1\n"), 0o644)) }
	m := openLoadMeter(stat, sums)
	setTicks("100 0 0 100 0 0 0 0 0 0")
	m.beginTrial()
	m.beginTrial()
	setTicks("130 0 10 140 10 0 0 10 30 0") // 50 of 100
	m.endTrial()

	m = openLoadMeter(stat, sums)
	setTicks("9000 0 10 140 10 0 0 10 30 0")
	m.beginTrial()
	setTicks("9030 0 10 410 10 0 0 10 30 0") // 30 of 300
	m.endTrial()

	assert.Equal(t, ", CPU 20 % busy on average, up to 2 trials at a time", m.load().describe())
}

func TestALoadThatIsNotKnownIsLeftOut(t *testing.T) {
	m := openLoadMeter(filepath.Join(t.TempDir(), "none"), filepath.Join(t.TempDir(), "sums"))
	m.beginTrial()
	m.endTrial()
	assert.Equal(t, ", one trial at a time", m.load().describe())
	assert.Equal(t, "recorded on Monday with dice, on a table", Provenance{Date: "Monday", With: "dice", Machine: "a table"}.String())
}

func TestARecordingCountsTheTrialsThatRanAtOnceAndNotTheWorkers(t *testing.T) {
	root, w := toy.Repository(t, map[string]string{"dice/wait.yaml": toy.SideBySide}), toy.NewTaped()
	w.Solitary = true
	l, p := sideLab(t, root, w, func(c *options) { c.Rerecord, c.Workers = true, 4 })
	require.NoError(t, l.Record(t.Context(), []*Plan{p}, false, &toy.Progress{}))

	_, p = sideLab(t, root, w, nil)
	assert.Contains(t, p.Recording("table").String(), ", one trial at a time")
}
