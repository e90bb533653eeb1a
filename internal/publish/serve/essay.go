package serve

import (
	"context"
	"encoding/json"
	"net/url"

	"github.com/swimlab/swimlab/internal/publish/serve/essay"
	"github.com/swimlab/swimlab/internal/trial"
)

// runEssayFigure simulates one of the start page's interactive figures with the reader's actions, and returns the run as
// JSON.
func runEssayFigure(_ context.Context, query url.Values) ([]byte, error) {
	r := read(query)
	figure, actions := r.one("figure", "", essay.Figures()...), r.text("actions", "")
	if err := r.done(); err != nil {
		return nil, err
	}
	run, err := essay.Run(figure, actions)
	if err != nil {
		return nil, err
	}
	return json.Marshal(run)
}

// runAttack returns the replay of the essay's attack with one remedy, in the format of [Environment.Group].
func (e Environment) runAttack(ctx context.Context, query url.Values) ([]byte, error) {
	r := read(query)
	remedy := r.one("remedy", "none", essay.Remedies...)
	if err := r.done(); err != nil {
		return nil, err
	}
	e.Resolve = func(_, _ string, number int) (trial.Spec, error) {
		return essay.AttackTrial(remedy, e.Seed(number)), nil
	}
	return e.Group(ctx, GroupOptions{Experiment: essay.AttackExperiment, Cell: "lifeguard=" + remedy, Seed: 1})
}

// runTradeoff returns the curve of the essay's trade-off figure for one loss rate, as JSON.
func runTradeoff(ctx context.Context, query url.Values) ([]byte, error) {
	r := read(query)
	loss := r.whole("loss", 0, 0, essay.MaxLossPercent)
	if err := r.done(); err != nil {
		return nil, err
	}
	curve, err := essay.MeasureTradeoff(ctx, loss)
	if err != nil {
		return nil, err
	}
	return json.Marshal(curve)
}
