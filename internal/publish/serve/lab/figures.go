//go:build js && figures

package main

import (
	"context"
	"encoding/json"
	"io"
	"net/url"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

// makersOf is given the texts of definitions by their files.
func makersOf(given io.Reader) (map[string]maker, error) {
	var texts map[string]string
	if err := json.NewDecoder(given).Decode(&texts); err != nil {
		return nil, err
	}
	var definitions []*define.Definition
	for file, text := range texts {
		d, err := define.Parse(file, []byte(text))
		if err != nil {
			return nil, err
		}
		definitions = append(definitions, d)
	}
	store := datasets.Computed()
	c := run.Config{Worlds: worlds.All("", func(name string) (trial.RTTs, error) { return store.Open(name) }), Datasets: store}
	return map[string]maker{"figures": func(ctx context.Context, query url.Values) ([]byte, error) {
		return publish.Try(ctx, c, definitions, query)
	}}, nil
}
