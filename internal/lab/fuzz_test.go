package lab_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab"
	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

// Whatever a definition and an expression in it say, to read and check them ends at once: with an error
// that begins with the file, if with any.
func FuzzDefinition(f *testing.F) {
	const file = "experiments/swim2002/fig3a.yaml"
	for _, name := range []string{"swim2002/fig3a", "vivaldi2004/contact", "detectors/crash", "incidents/firewall", "incidents/restart", "agreement/loopback"} {
		text, err := os.ReadFile(filepath.Join("../../experiments", name+".yaml"))
		require.NoError(f, err)
		f.Add(string(text), "update_missed(8, 2, 3, 1) + quantile(first_detection, 0.5)")
	}
	f.Add(slowMembers, `slope(by(false_suspicions, "k"), "k") > 3 ? 1 : exp(-2)`)
	store := datasets.Computed()
	l := newLab(f, f.TempDir(), func(c *labtest.Options) {
		c.Worlds = worlds.All(c.Root, func(name string) (trial.RTTs, error) { return store.Open(name) })
		c.Sources, c.Datasets = run.SourcesOf("github.com/swimlab/swimlab", swimlab.Source), store
	})
	f.Fuzz(func(t *testing.T, text, expression string) {
		d, err := define.Parse(file, []byte(text))
		if err == nil {
			_ = judge.Rehearse(d, nil).Numbers(expression)
			if err = l.Check(d); err == nil {
				_, err = l.Runner.Plan(d, l.Request)
			}
		}
		if err != nil {
			require.True(t, strings.HasPrefix(err.Error(), file), "%q", err)
		}
	})
}

const slowMembers = `id: mine/k
version: 1
title: Does K matter
source: {paper: mine}
question: Does K matter?
method: Slow members.
worlds: [simulation]
system: {protocol: swim, preset: deployed, members: 16, lifeguard: {lha_suspicion: true}}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 5s, slow: {members: 4, blocked: 16s, normal: 1s, for: 40s}}]
run: {duration: 50s}
sweep: {system.lifeguard.k: [1, 6], protocol_period: [1s, 2s]}
trials: {smoke: 1, standard: 1, full: 1}
measure: [false_suspicions]
`
