package main

import (
	"context"
	"encoding/json"
	"os"
	"slices"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

// printLines computes the part of an experiment, and prints the lines that its trials alone give.
func printLines(experiment string) error {
	p, err := partOf(experiment)
	if err != nil {
		return err
	}
	d, err := define.Read(".", "experiments/"+experiment+".yaml")
	if err != nil {
		return err
	}
	if !p.whole {
		d.Claims = slices.DeleteFunc(d.Claims, func(c define.ClaimSpec) bool { return c.Kind == define.Agrees })
	}
	results, err := compute(d, p.set)
	if err != nil {
		return err
	}
	var named []string
	for _, line := range d.Scorecard {
		named = slices.Concat(named, line.Effect, line.Numbers)
	}
	d.Claims = d.ClaimsNamed(named)
	results.Plan.Overridden = false // the checks are meant to be judged on this part
	claims, err := judge.EvidenceOf(results).Judge()
	if err != nil {
		return err
	}
	return json.NewEncoder(os.Stdout).Encode(scorecard.Of([]*define.Definition{d}, claims))
}

// compute runs trials into a cache of their own, and reads no reference results.
func compute(d *define.Definition, set []string) (*run.Results, error) {
	store, err := datasets.Default()
	if err != nil {
		return nil, err
	}
	cache, err := os.MkdirTemp("", "planted")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(cache)
	c := run.Config{
		Root: ".", Results: cache, Datasets: store,
		Worlds: worlds.All(".", func(name string) (trial.RTTs, error) { return store.Open(name) }),
	}
	request := run.Request{Profile: define.Standard, NoReference: true}
	for _, text := range set {
		o, err := define.ParseOverride(text)
		if err != nil {
			return nil, err
		}
		request.Overrides = append(request.Overrides, o)
	}
	runner := run.New(c)
	plan, err := runner.Plan(d, request)
	if err != nil {
		return nil, err
	}
	if err := runner.Run(context.Background(), []*run.Plan{plan}, silent{}); err != nil {
		return nil, err
	}
	return runner.Load(plan)
}

type silent struct{}

func (silent) Begin(string, int, int) {}
func (silent) Advance(string)         {}
