package serve

import (
	"context"
	"net/url"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/replay"
)

// Environment is what replays are made with.
type Environment struct {
	World replay.World
	Open  func(name string) (*datasets.Matrix, error)
	// Resolve finds the trial of a definition's cell, with the seed of the
	// numbered trial.
	Resolve func(experiment, cell string, number int) (trial.Spec, error)
	// Seed is the seed of the numbered trial.
	Seed func(number int) uint64
}

// Replays makes replays of each kind from the query of an address, for [Config].
func (e Environment) Replays() map[string]func(context.Context, url.Values) ([]byte, error) {
	return map[string]func(context.Context, url.Values) ([]byte, error){
		"essay":      runEssayFigure,
		"attack":     e.runAttack,
		"tradeoff":   runTradeoff,
		"accusation": e.traceAccusation,
		"embedding": func(ctx context.Context, query url.Values) ([]byte, error) {
			o, err := ParseEmbedding(query)
			if err != nil {
				return nil, err
			}
			r, err := RecordEmbedding(ctx, o, e)
			if err != nil {
				return nil, err
			}
			return r.Encode()
		},
		"cluster": func(ctx context.Context, query url.Values) ([]byte, error) {
			o, err := ParseGroup(query)
			if err != nil {
				return nil, err
			}
			return e.Group(ctx, o)
		},
	}
}
