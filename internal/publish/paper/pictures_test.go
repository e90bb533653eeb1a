package paper

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/publish/figures"
	"github.com/swimlab/swimlab/internal/trial"
)

// gallery is the toy world, as one whose trials can be drawn.
type gallery struct {
	toy.World
	drawn int
}

func (g *gallery) SpaceTimePackage() string { return g.Package("") }

func (g *gallery) SpaceTime(_ context.Context, spec trial.Spec, members []int) (trial.SpaceTime, error) {
	g.drawn++
	return trial.SpaceTime{
		Title: "1 accuses 2", To: time.Second, Members: []trial.SpaceTimeMember{{ID: 1, Role: "accuser"}},
		Messages: []trial.SpaceTimeMessage{{From: 2, To: 1, Label: "ack", Read: trial.Never, Arrived: trial.Never, LostAt: trial.Never}},
		Story:    []string{fmt.Sprintf("With %v sides, seed %d, members %v:", spec.System["sides"], spec.Seed, members), "    1 accuses 2."},
	}, nil
}

const dicePicture = `pictures:
  - {name: quarrel, title: A quarrel, caption: Two of them., where: {sides: 4, variant: fair}, seed: 3, members: [2]}
tables:`

func withPicture(t *testing.T, old, new string) (*labtest.Fixture, *run.Plan, *gallery) {
	t.Helper()
	text := strings.Replace(strings.Replace(toy.Definition, "\ntables:", "\n"+dicePicture, 1), old, new, 1)
	g := &gallery{}
	l := labtest.New(t, toy.Repository(t, map[string]string{"dice/wait.yaml": text}), func(c *labtest.Options) { c.Worlds = []trial.World{g} })
	definitions, err := l.Discover()
	require.NoError(t, err)
	p, err := l.Plan(definitions[0])
	require.NoError(t, err)
	return l, p, g
}

func TestAPictureIsDrawnOnceAndPublishedLikeAFigure(t *testing.T) {
	l, p, g := withPicture(t, "", "")
	outcomes, err := run.Each([]*run.Plan{p}, figures.Evaluator(l.Project))
	require.NoError(t, err)
	assert.Contains(t, outcomes[0].Missing["dice-wait-quarrel"], "`repro run dice/wait`", "evaluating runs nothing")
	assert.Zero(t, g.drawn)

	l.RunAll(t, p)
	l.RunAll(t, p)
	assert.Equal(t, 1, g.drawn)
	outcomes, err = run.Each([]*run.Plan{p}, figures.Evaluator(l.Project))
	require.NoError(t, err)
	writePaper(t, l.Root, `#plot("dice-wait-quarrel", [A quarrel])  // in words: figures/dice-wait-quarrel.txt`)
	require.NoError(t, write(l, []*define.Definition{p.Definition}, outcomes))
	svg := read(t, l, "paper/figures/dice-wait-quarrel.svg")
	assert.True(t, strings.Contains(svg, "<svg"))
	assert.Equal(t, fmt.Sprintf("With 4 sides, seed %d, members [2]:\n    1 accuses 2.\n", run.Seed(3)), read(t, l, "paper/figures/dice-wait-quarrel.txt"))

	v, err := Verify(l.Project, []*define.Definition{p.Definition}, outcomes)
	require.NoError(t, err)
	assert.Empty(t, v.Different)
	assert.Contains(t, v.Same, "paper/figures/dice-wait-quarrel.svg")
	require.NoError(t, os.WriteFile(filepath.Join(l.Root, "paper/figures/dice-wait-quarrel.txt"), []byte("otherwise\n"), 0o644))
	v, err = Verify(l.Project, []*define.Definition{p.Definition}, outcomes)
	require.NoError(t, err)
	assert.Equal(t, []FileProblem{{"paper/figures/dice-wait-quarrel.txt", "differs from the regenerated file, first at line 1"}}, v.Different)

	picture := outcomes[0].Pictures[0].What
	assert.Equal(t, "Two of them. sides=4 variant=fair.", picture.Caption)
	assert.Equal(t, "3", picture.Provenance.Seeds)
	d, found := define.FindArtifact([]*define.Definition{p.Definition}, "dice-wait-quarrel.svg")
	assert.True(t, found)
	assert.Equal(t, p.Definition, d)
}

func TestATornCaseIsWatchedAgain(t *testing.T) {
	l, p, g := withPicture(t, "", "")
	l.RunAll(t, p)
	cases, err := filepath.Glob(filepath.Join(l.Results, "*", "*.case.json"))
	require.NoError(t, err)
	require.Len(t, cases, 1)
	path := cases[0]
	data, err := os.ReadFile(path)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(path, data[:len(data)-9], 0o644))
	l.RunAll(t, p)
	assert.Equal(t, 2, g.drawn)
}

func TestAProfileMayLeaveAPicturedCellOut(t *testing.T) {
	l, p, _ := withPicture(t, "where: {sides: 4, variant: fair}", "where: {sides: 6, variant: fair}")
	l.Request.Profile = define.Smoke
	p, err := l.Plan(p.Definition)
	require.NoError(t, err)
	l.RunAll(t, p)
	outcomes, err := run.Each([]*run.Plan{p}, figures.Evaluator(l.Project))
	require.NoError(t, err)
	assert.Equal(t, "profile smoke has no configuration with sides=6 variant=fair", outcomes[0].Missing["dice-wait-quarrel"])
}

func TestAPictureIsOfOneTrial(t *testing.T) {
	whole := strings.Replace(toy.Definition, "\ntables:", "\n"+dicePicture, 1)
	for _, c := range []struct{ old, new, want string }{
		{"{sides: 4, variant: fair}", "{sides: 4}", "pictures.0.where: a picture shows a single trial; select exactly one value of variant from fair, loaded"},
		{"{sides: 4, variant: fair}", "{sides: [2, 4], variant: fair}", "pictures.0.where: a picture shows a single trial; select exactly one value of sides from 2, 4, 6"},
		{"{sides: 4, variant: fair}", "{sides: 5, variant: fair}", "sides has no value 5; expected one of 2, 4, 6"},
		{"name: quarrel", "name: total", `pictures.0.name: "total" is not valid; expected a lowercase name that no other figure or picture uses`},
		{"seed: 3", "seed: -3", "pictures.0.seed: -3 is not valid; expected a trial number, starting at 1"},
		{"seed: 3", "sede: 3", "pictures.0.sede"},
	} {
		l := labtest.New(t, toy.Repository(t, map[string]string{"dice/wait.yaml": strings.Replace(whole, c.old, c.new, 1)}), nil)
		_, err := l.Discover()
		assert.ErrorContains(t, err, c.want, c.new)
	}
	l := labtest.New(t, toy.Repository(t, map[string]string{"dice/wait.yaml": whole}), nil)
	definitions, err := l.Discover()
	require.NoError(t, err)
	_, err = l.Plan(definitions[0])
	assert.ErrorContains(t, err, "pictures: world toy does not support space-time diagrams; remove pictures, or use another world")
}
