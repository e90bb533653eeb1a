package main

import (
	"math/rand/v2"
	"slices"
)

const (
	screenedPerGeneration = 40
	promotedPerGeneration = 8
	keptSettings          = 16
)

// seeds is a range of trial numbers.
type seeds struct{ first, last int }

var screeningSeeds, finalSeeds = seeds{1, 1}, seeds{2, 5}

type candidate struct {
	setting
	result
}

// chooser picks up to n of the candidates that follow the first `fixed`, given that those are already available.
type chooser func(candidates []candidate, fixed, n int) []candidate

type search struct {
	evaluate func(setting, seeds) (result, error)
	choose   chooser
	knobs    []knob
	rng      *rand.Rand

	tried map[string]bool
	// The same settings are in both lists. Results are only ever compared with others from the same seeds.
	screened, finalists []candidate
}

func (s *search) start(settings []setting) error {
	s.tried = map[string]bool{}
	for _, setting := range settings {
		c, err := s.screen(setting)
		if err != nil {
			return err
		}
		if err := s.promote(c); err != nil {
			return err
		}
	}
	return nil
}

func (s *search) screen(of setting) (candidate, error) {
	s.tried[of.String()] = true
	r, err := s.evaluate(of, screeningSeeds)
	return candidate{of, r}, err
}

func (s *search) promote(c candidate) error {
	r, err := s.evaluate(c.setting, finalSeeds)
	s.screened, s.finalists = append(s.screened, c), append(s.finalists, candidate{c.setting, r})
	return err
}

func (s *search) chooseBest() []candidate { return s.choose(s.finalists, 0, keptSettings) }

func (s *search) runGeneration() error {
	parents, pool := s.chooseBest(), slices.Clone(s.screened)
	pick := func() setting { return parents[s.rng.IntN(len(parents))].setting }
	for len(pool) < len(s.screened)+screenedPerGeneration {
		child := pick().mutate(pick(), s.knobs, s.rng)
		if s.tried[child.String()] || !child.leavesTimeForIndirectProbes() {
			continue
		}
		c, err := s.screen(child)
		if err != nil {
			return err
		}
		pool = append(pool, c)
	}
	for _, c := range s.choose(pool, len(s.screened), promotedPerGeneration) {
		if err := s.promote(c); err != nil {
			return err
		}
	}
	return nil
}
