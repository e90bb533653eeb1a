//go:build js && figures

package main

import (
	"context"
	"encoding/json"
	"io"
	"net/url"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

// makersOf is given the lineage of each definition.
func makersOf(given io.Reader) (map[string]maker, error) {
	var lineages []define.Lineage
	if err := json.NewDecoder(given).Decode(&lineages); err != nil {
		return nil, err
	}
	var definitions []*define.Definition
	for _, lineage := range lineages {
		d, err := lineage.Parse()
		if err != nil {
			return nil, err
		}
		definitions = append(definitions, d)
	}
	store := datasets.Computed()
	c := run.Config{Worlds: worlds.All("", func(name string) (trial.RTTs, error) { return store.Open(name) }), Datasets: store}
	project := lab.Open(c, lab.Options{Styles: figure.Keys()})
	return map[string]maker{"figures": func(ctx context.Context, query url.Values) ([]byte, error) {
		return publish.Try(ctx, project, definitions, query)
	}}, nil
}
