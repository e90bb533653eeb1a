//go:build js && !figures

package main

import (
	"io"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/serve"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds/sim"
)

// makersOf is given the cells that have replays.
func makersOf(given io.Reader) (map[string]maker, error) {
	cells, err := serve.ReadCells(given)
	store := datasets.Computed()
	return serve.Environment{
		World:   sim.NewWorld(func(name string) (trial.RTTs, error) { return store.Open(name) }),
		Open:    store.Open,
		Resolve: cells.Resolver(run.Seed),
		Seed:    run.Seed,
	}.Replays(), err
}
