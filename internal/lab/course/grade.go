package course

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"math"
	"runtime"
	"slices"
	"strconv"

	"golang.org/x/sync/errgroup"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/replay"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds/program"
	"github.com/swimlab/swimlab/internal/worlds/sim"
)

// Grader runs stages. The contexts that it is given name the learner's program; see [program.Allow].
type Grader struct {
	Open    trial.Open
	Workers int // scenes at a time; 0 is one a core
	Trials  int // seeds per scene; 0 means 1
	// ExamStatus receives the exam's status lines, one at a time. It may be nil.
	ExamStatus func(string)
}

// Result is what became of a promise: in the first scene that breaks it, or else in the one that comes closest.
type Result struct {
	Promise
	Finding
	Seed int
	// Remarks are about likely mistakes in that scene; see [program.Remark].
	Remarks []string
}

// Broken says that the value is beyond the bound, or that there is none.
func (r Result) Broken() bool { return !(r.Value <= r.Bound) }

// Format writes a value of the promise's measure, with its unit.
func (p Promise) Format(value float64) string {
	switch {
	case math.IsNaN(value):
		return "-"
	case math.IsInf(value, 1):
		return "never"
	}
	rounded := math.Ceil(float64(value*10)-1e-9) / 10 // upwards, so that a broken promise never shows its bound
	number := strconv.FormatFloat(math.Abs(rounded), 'g', 6, 64)
	if p.Unit == "" || p.Unit == "%" {
		return number + p.Unit
	}
	return number + " " + p.Unit
}

// playedScene is a scene that has run.
type playedScene struct {
	Scene
	*replay.Recording
	seed      int
	isLearner bool
	remarks   []string
	answers   []program.Question
	aftermath Finding
}

var learner = map[string]any{"protocol": scenario.MemberProgram}

// askingWorld is the world of programs, with a scene's questions.
type askingWorld struct {
	program.World
	questions []program.Question
}

func (w askingWorld) Session(spec trial.Spec) (*scenario.Session, error) {
	return w.SessionAsking(spec, w.questions)
}

func (g Grader) worldOf(s *Stage, seed int) askingWorld {
	return askingWorld{program.World{Open: g.Open}, s.Scene(seed).questions()}
}

// SceneError says that a scene could not run to its end.
type SceneError struct {
	Stage *Stage
	Seed  int
	Err   error
}

func (e SceneError) Error() string {
	return fmt.Sprintf("%s, seed %d: %v", e.Stage.Address(), e.Seed, e.Err)
}
func (e SceneError) Unwrap() error { return e.Err }

func playScene(ctx context.Context, w replay.World, s *Stage, seed int, system map[string]any) (playedScene, error) {
	played := playedScene{Scene: s.Scene(seed), seed: seed}
	world, spec := &watchedWorld{World: w, stage: s, seed: seed}, s.spec(seed, system)
	session, err := world.Session(spec)
	if err == nil {
		session.Log.OnEmit(program.Remark, func(e scenario.Emission) { played.remarks = append(played.remarks, e.Text) })
		played.Recording, err = replay.Record(ctx, session)
	}
	if err == nil && world.watcher != nil {
		played.aftermath, err = world.judgeAftermath(ctx, spec, played)
		played.Recording = cutAt(played.Recording, played.Duration)
	}
	if err != nil {
		return played, SceneError{s, seed, err}
	}
	return played, nil
}

func (g Grader) playLearner(ctx context.Context, s *Stage, seed int) (playedScene, error) {
	world := g.worldOf(s, seed)
	played, err := playScene(ctx, world, s, seed, learner)
	played.answers, played.isLearner = world.questions, true
	return played, err
}

// Grade runs the learner's program in all scenes of a stage, and returns a result for each promise.
// It repeats the scenes with new seeds until it has run g.Trials rounds or a promise is broken.
func (g Grader) Grade(ctx context.Context, s *Stage) ([]Result, error) {
	worst, err := g.gradeRound(ctx, s, 1)
	for round := 1; round < g.Trials && err == nil && !slices.ContainsFunc(worst, Result.Broken); round++ {
		var results []Result
		results, err = g.gradeRound(ctx, s, 1+round*len(s.Scenes))
		for i, r := range results {
			if r.Broken() || r.Value > worst[i].Value {
				worst[i] = r
			}
		}
	}
	return worst, err
}

// gradeRound runs each scene once. If several scenes fail to run, it returns the error of the lowest seed.
func (g Grader) gradeRound(ctx context.Context, s *Stage, firstSeed int) ([]Result, error) {
	scenes, errs := make([]playedScene, len(s.Scenes)), make([]error, len(s.Scenes))
	var group errgroup.Group
	group.SetLimit(cmp.Or(g.Workers, runtime.GOMAXPROCS(0)))
	for i := range scenes {
		own := ctx
		later, cancelLater := context.WithCancel(own)
		defer cancelLater()
		ctx = later
		group.Go(func() error {
			if scenes[i], errs[i] = g.playLearner(own, s, firstSeed+i); errs[i] != nil {
				cancelLater()
			}
			return errs[i]
		})
	}
	if group.Wait() != nil {
		return nil, cmp.Or(errs...)
	}
	return s.judge(scenes), nil
}

// GradeOurs is [Grader.Grade] for our own SWIM. A value is NaN where its measure needs a program.
func (g Grader) GradeOurs(ctx context.Context, s *Stage) (results []Result, err error) {
	world, scenes := sim.NewWorld(g.Open), make([]playedScene, len(s.Scenes))
	for i := range scenes {
		if scenes[i], err = playScene(ctx, world, s, i+1, s.Ours); err != nil {
			return nil, err
		}
	}
	results = s.judge(scenes)
	for i, r := range results {
		if r.Measure != "estimates" {
			continue
		}
		// Our members cannot be asked, but the simulator measures the same median on their coordinates.
		spec := s.spec(r.Seed, s.Ours)
		spec.Measure = []string{"coordinate_error"}
		seen, err := world.Run(ctx, spec)
		if err != nil {
			return nil, err
		}
		results[i].Value = 100 * seen.Samples["coordinate_error"][0]
	}
	return results, nil
}

// judge leaves out the promises that concern none of the scenes.
func (s *Stage) judge(scenes []playedScene) (results []Result) {
	for _, p := range s.Promises {
		var worst Result
		for _, scene := range scenes {
			if !p.concerns(s.sceneNumber(scene.seed)) || worst.Broken() {
				continue
			}
			r := Result{p, measures[p.Measure](scene), scene.seed, scene.remarks}
			if worst.Seed == 0 || r.Broken() || r.Value > worst.Value {
				worst = r
			}
		}
		if worst.Seed > 0 {
			results = append(results, worst)
		}
	}
	return results
}

// Trace writes down what happens in a scene.
func (g Grader) Trace(ctx context.Context, s *Stage, seed int, options trial.TraceOptions, out io.Writer) error {
	world := &watchedWorld{World: g.worldOf(s, seed), stage: s, seed: seed}
	if err := replay.Trace(ctx, world, s.spec(seed, learner), options, out); err != nil {
		return SceneError{s, seed, err}
	}
	return nil
}

// Illustrate finds what to draw of a scene: its first broken promise, or else its estimates or an accusation.
// With members, it is an accusation or a crash that concerns one of them.
func (g Grader) Illustrate(ctx context.Context, s *Stage, seed int, members []int) (Evidence, error) {
	scene, err := g.playLearner(ctx, s, seed)
	if err != nil {
		return Evidence{}, err
	}
	if members == nil {
		results := s.judge([]playedScene{scene})
		if i := slices.IndexFunc(results, Result.Broken); i >= 0 {
			return results[i].Evidence(), nil
		}
		if scene.Asks {
			return errorOf(scene.answers).Evidence(), nil
		}
	}
	diagram, err := scene.Diagram(members)
	return evidenceOf(diagram), err
}
