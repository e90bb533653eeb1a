package paper

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/publish/figures"
)

// begun is a `repro run --accept` that has run its trials. It publishes when its end is called.
func begun(t *testing.T, root, address string) (end func() Updated) {
	t.Helper()
	l := labtest.New(t, root, nil)
	definitions, err := l.Discover()
	require.NoError(t, err)
	d, err := lab.Find(definitions, address)
	require.NoError(t, err)
	p, err := l.Plan(d)
	require.NoError(t, err)
	l.RunAll(t, p)
	r := Run{Project: l.Project, Request: l.Request, Definitions: definitions, Plans: []*run.Plan{p}, Evaluate: figures.Evaluator(l.Project)}
	r.Request.Accepts = true
	return func() (done Updated) {
		r.Claims, err = l.ClaimsOf(r.Plans)
		assert.NoError(t, err)
		assert.NoError(t, r.Exclusively(t.Context(), func(now Run) (err error) {
			done, err = Update(t.Context(), now)
			return err
		}))
		return done
	}
}

func small(players string) string {
	return `version: 1
title: Small
source: {paper: pascal1654}
question: How long?
method: Players throw.
worlds: [toy]
system: {protocol: dice, sides: 6, players: ` + players + `}
trials: {smoke: 1, standard: 4, full: 4}
measure: [wait]
values: [{id: mean, value: mean(wait)}]
`
}

func TestTwoRunsAtOnceGiveWhatTheyGiveInTurn(t *testing.T) {
	paperAfter := func(runs func(root string)) string {
		root := toy.Repository(t, map[string]string{"dice/long.yaml": small("3")})
		runs(root)
		values, err := os.ReadFile(filepath.Join(root, "paper/values.json"))
		require.NoError(t, err)
		lock, err := os.ReadFile(filepath.Join(root, lockfile.Path))
		require.NoError(t, err)
		return string(values) + string(lock)
	}
	short := func(root, players string) func() Updated {
		require.NoError(t, os.WriteFile(filepath.Join(root, "experiments/dice/short.yaml"), []byte(small(players)), 0o644))
		return begun(t, root, "dice/short")
	}
	inTurn := paperAfter(func(root string) {
		begun(t, root, "dice/long")()
		short(root, "2")()
	})
	require.Contains(t, inTurn, "dice/short.mean")
	assert.Equal(t, inTurn, paperAfter(func(root string) {
		end := begun(t, root, "dice/long")
		short(root, "2")()
		end()
	}), "a definition that is written and run during a long run")
	assert.Equal(t, inTurn, paperAfter(func(root string) {
		short(root, "9")()
		end := begun(t, root, "dice/long")
		short(root, "2")()
		end()
	}), "one that is changed")
	assert.Equal(t, inTurn, paperAfter(func(root string) {
		ends := []func() Updated{short(root, "2"), begun(t, root, "dice/long")}
		_, _ = run.Each(ends, func(end func() Updated) (Updated, error) { return end(), nil })
	}), "runs that end together")
}

func TestACloneWithCRLFVerifiesAndChangesNothing(t *testing.T) {
	root := toy.Repository(t, map[string]string{"dice/wait.yaml": toy.Definition})
	readme := filepath.Join(root, "README.md")
	page := "![](paper/figures/dice-wait.svg)\n" + claimsBegin + "\n" + claimsEnd + "\n"
	require.NoError(t, os.WriteFile(readme, []byte(page), 0o644))
	require.Contains(t, begun(t, root, "dice/wait")().Changed.Written, "paper/figures/dice-wait.svg")
	require.NoError(t, os.RemoveAll(filepath.Join(root, ".repro")))
	require.NoError(t, filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		return os.WriteFile(path, bytes.ReplaceAll(text, lf, crlf), 0o644)
	}))
	assert.Empty(t, begun(t, root, "dice/wait")().Changed.Written)

	l := labtest.New(t, root, nil)
	definitions, err := l.Discover()
	require.NoError(t, err)
	p, err := l.Plan(definitions[0])
	require.NoError(t, err)
	o, err := figures.Evaluator(l.Project)(p)
	require.NoError(t, err)
	v, err := Verify(l.Project, definitions, []*figures.Outcome{o})
	require.NoError(t, err)
	assert.Empty(t, v.Different)

	require.NoError(t, os.WriteFile(readme, bytes.ReplaceAll([]byte(page), lf, crlf), 0o644))
	assert.Equal(t, []string{"README.md"}, begun(t, root, "dice/wait")().Changed.Written)
	text, err := os.ReadFile(readme)
	require.NoError(t, err)
	assert.Equal(t, bytes.Count(text, lf), bytes.Count(text, crlf), "the page keeps its line ends")
}
