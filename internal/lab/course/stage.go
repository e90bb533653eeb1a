// Package course grades a member's program in the stages of experiments/course.
//
// A stage in stages.yaml has scenes and promises. A scene is one trial, with a fault that is made for one idea or
// one common bug; learners know it by its seed. A promise bounds a measure (measures.go, membership.go, traffic.go, sizes.go,
// aftermath.go), which sees only what members say and how much they send. So every design passes that keeps the promises.
// Prescribing the messages that members exchange would reject correct designs that differ from ours.
//
// Stages aren't experiments, because a stage passes or fails, and needs no confidence intervals, lockfile, or scorecard.
package course

import (
	"bytes"
	_ "embed"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"go.yaml.in/yaml/v3"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds/program"
)

// Stage is one step of the course.
type Stage struct {
	Number int `yaml:"-"`
	// Name is that of its lesson and its solution, such as "3-helpers".
	Name  string
	Title string
	// Ours has the keys of system with which our own SWIM runs the scenes, for comparison.
	Ours     map[string]any
	Scenes   []Scene
	Promises []Promise
	// Optional stages aren't needed for later ones.
	Optional bool
	// Exam is the number of random fault histories that a member must survive after it passes the scenes.
	Exam int
}

// Scene is one trial of a stage. Network and Faults are those of a definition.
type Scene struct {
	Story    string
	Members  int
	Duration time.Duration
	// From is when grading starts, for the metrics that count wrong states or wait for complete lists.
	From    time.Duration
	Network map[string]any
	Faults  []any
	// Sides are two sets of members that the faults keep apart, for the measures that compare them.
	Sides [2][]uint32
	// Asks has every pair's round trip estimated by a third member when the trial ends.
	Asks bool
}

// Promise is an upper bound on a measure.
type Promise struct {
	// Says is the promise in words, with BOUND in place of the bound and its unit.
	Says    string
	Measure string
	Bound   float64
	Unit    string
	// Seeds are the scenes in which it must hold, from 1; none means all.
	Seeds []int
	// Rules makes those scenes run on after their duration, until these rules of the exam hold (aftermath.go).
	Rules []string
	Hint  string
}

// concerns reports whether the promise must hold in the scene with a number.
func (p Promise) concerns(scene int) bool { return p.Seeds == nil || slices.Contains(p.Seeds, scene) }

// Statement is the promise in words.
func (p Promise) Statement() string { return strings.ReplaceAll(p.Says, "BOUND", p.Format(p.Bound)) }

//go:embed stages.yaml
var stagesFile []byte

// Stages returns the stages in their order.
var Stages = sync.OnceValue(func() []*Stage {
	var stages []*Stage
	decoder := yaml.NewDecoder(bytes.NewReader(stagesFile))
	decoder.KnownFields(true)
	if err := decoder.Decode(&stages); err != nil {
		panic(err) // the file is part of the program
	}
	for i, s := range stages {
		s.Number = i + 1
	}
	return stages
})

// Find returns the stage with an address such as "course/3", or all for "course/...".
func Find(address string) ([]*Stage, error) {
	if address == "course/..." {
		return Stages(), nil
	}
	for _, s := range Stages() {
		if address == s.Address() || address == "course/"+s.Name {
			return []*Stage{s}, nil
		}
	}
	return nil, fmt.Errorf("the course has no stage %q; use course/1 to course/%d, or course/... for all stages", address, len(Stages()))
}

// Address is how commands name the stage.
func (s *Stage) Address() string { return fmt.Sprint("course/", s.Number) }

// Lesson is the stage's lesson in a learner's folder.
func (s *Stage) Lesson() string { return "lessons/" + s.Name + ".md" }

// Scene returns the scene that a seed runs. Higher seeds cycle through the scenes again with new random numbers.
func (s *Stage) Scene(seed int) Scene { return s.Scenes[s.sceneNumber(seed)-1] }

func (s *Stage) sceneNumber(seed int) int { return (seed-1)%len(s.Scenes) + 1 }

// spec is the trial of the scene with a seed, for a system.
func (s *Stage) spec(seed int, system map[string]any) trial.Spec {
	scene := s.Scene(seed)
	if s.endRules(seed) != nil {
		scene.Duration += longestAftermath
	}
	system = maps.Clone(system)
	system["members"], system["protocol_period"] = scene.Members, "1s"
	return trial.Spec{
		Experiment: s.Address(), World: "simulation", Seed: run.Seed(seed),
		System: system, Network: scene.Network, Faults: scene.Faults, Run: map[string]any{"duration": scene.Duration.String()},
	}
}

// Capacity is the number of members in the scene, including those that join.
func (s Scene) Capacity() int {
	members := s.Members
	for _, fault := range s.Faults {
		if join, is := fault.(map[string]any)["join"].(map[string]any); is {
			members += join["members"].(int)
		}
	}
	return members
}

// questions deals the pairs of members out to the members that are on neither side, and so can reach everybody.
func (s Scene) questions() (questions []program.Question) {
	if !s.Asks {
		return nil
	}
	members, asked := uint32(s.Members), uint32(0)
	for b := range members {
		for a := range b {
			asked = (asked + 1) % members
			for asked == a || asked == b || s.sideOf(asked) >= 0 {
				asked = (asked + 1) % members
			}
			questions = append(questions, program.Question{Member: asked, A: a, B: b})
		}
	}
	return questions
}

// sideOf is the index of a member's side, or -1.
func (s Scene) sideOf(id uint32) int {
	return slices.IndexFunc(s.Sides[:], func(side []uint32) bool { return slices.Contains(side, id) })
}
