package lab_test

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
)

// Verdicts that are read again are those that would come out: for more trials and for
// another definition they are worked out anew.
func TestKeptVerdictsAreThoseThatWouldComeOut(t *testing.T) {
	root := toy.Repository(t, map[string]string{"dice/wait.yaml": toy.Definition})
	judged := func(runs bool) []judge.Claim {
		l := newLab(t, root, nil)
		definitions, err := l.Discover()
		require.NoError(t, err)
		p, err := l.Runner.Lookup(definitions[0], l.Request)
		require.NoError(t, err)
		if runs {
			require.NoError(t, l.Runner.Run(context.Background(), []*run.Plan{p}, &toy.Progress{}))
		}
		claims, err := l.ClaimsOf([]*run.Plan{p})
		require.NoError(t, err)
		r, err := l.Runner.Load(p)
		require.NoError(t, err)
		fresh, err := judge.EvidenceOf(r).Judge()
		require.NoError(t, err)
		assert.Equal(t, fresh, claims)
		return claims
	}
	assert.Equal(t, judge.NotRunVerdict, judged(false)[0].Verdict)
	assert.NoDirExists(t, filepath.Join(root, ".repro"), "looking leaves no trace")
	assert.Equal(t, judge.Reproduced, judged(true)[0].Verdict)
	kept, err := filepath.Glob(filepath.Join(root, ".repro/remembered/results/*.json"))
	require.NoError(t, err)
	assert.Len(t, kept, 1)
	judged(false)
	stricter := strings.Replace(toy.Definition, "published: 6\n", "published: 60\n", 1)
	require.NoError(t, os.WriteFile(filepath.Join(root, "experiments/dice/wait.yaml"), []byte(stricter), 0o644))
	assert.Equal(t, judge.NotReproduced, judged(false)[0].Verdict)
}

// Claims reads verdicts without planning, and still notices all that a plan would.
func TestClaimsFollowResultsDefinitionAndSettings(t *testing.T) {
	root := toy.Repository(t, map[string]string{"dice/wait.yaml": toy.Definition})
	loaded := func(c *labtest.Options) { c.Overrides = []define.Override{{Key: "variant", Value: "loaded"}} }
	open := func(change func(*labtest.Options)) (*labtest.Fixture, []*define.Definition) {
		l := newLab(t, root, change)
		definitions, err := l.Discover()
		require.NoError(t, err)
		return l, definitions
	}
	verdict := func(change func(*labtest.Options)) judge.Verdict {
		l, definitions := open(change)
		claims, err := l.RecallClaims(definitions)
		require.NoError(t, err)
		return claims[0].Verdict
	}
	require.NoError(t, os.MkdirAll(filepath.Join(root, ".repro/results"), 0o755))
	assert.Equal(t, judge.NotRunVerdict, verdict(nil))

	l, definitions := open(nil)
	p, err := l.Plan(definitions[0])
	require.NoError(t, err)
	require.NoError(t, l.Runner.Run(t.Context(), []*run.Plan{p}, &toy.Progress{}))
	assert.Equal(t, judge.Reproduced, verdict(nil))
	assert.Equal(t, judge.Reproduced, verdict(func(c *labtest.Options) { c.Worlds = nil }), "no plan is made, which would need a world")

	changed, _ := open(loaded)
	_, err = changed.Judge(p, nil) // as for the other pages of its report
	require.NoError(t, err)
	assert.Equal(t, judge.NotRunVerdict, verdict(loaded))

	stricter := strings.Replace(toy.Definition, "published: 6\n", "published: 60\n", 1)
	require.NoError(t, os.WriteFile(filepath.Join(root, "experiments/dice/wait.yaml"), []byte(stricter), 0o644))
	assert.Equal(t, judge.NotReproduced, verdict(nil))
}

// The repaired file has the length of the damaged one.
func TestVerdictsFollowADamagedTrialAndItsRepair(t *testing.T) {
	l := newLab(t, toy.Repository(t, map[string]string{"dice/wait.yaml": toy.Definition}), nil)
	definitions, err := l.Discover()
	require.NoError(t, err)
	p, err := l.Plan(definitions[0])
	require.NoError(t, err)
	verdict := func() judge.Verdict {
		claims, err := l.RecallClaims(definitions)
		require.NoError(t, err)
		return claims[0].Verdict
	}
	require.NoError(t, l.Runner.Run(t.Context(), []*run.Plan{p}, &toy.Progress{}))
	assert.Equal(t, judge.Reproduced, verdict())
	for _, file := range l.Runner.Files(p) {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(file, []byte(strings.Replace(string(text), `"trial"`, `"tria1"`, 1)), 0o644))
	}
	l = newLab(t, l.Root, nil)
	assert.Equal(t, judge.NotRunVerdict, verdict())
	require.NoError(t, l.Runner.Run(t.Context(), []*run.Plan{p}, &toy.Progress{}))
	assert.Equal(t, judge.Reproduced, verdict())
}
