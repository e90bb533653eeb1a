package publish

import "github.com/swimlab/swimlab/internal/publish/figures"

// Outcome has moved to package figures.
type Outcome = figures.Outcome

// These functions have moved to package figures.
var (
	OutcomeOf      = figures.OutcomeOf
	Evaluator      = figures.Evaluator
	PlainFigures   = figures.PlainFigures
	PlainTables    = figures.PlainTables
	DrawAccusation = figures.DrawAccusation
)
