package figures

import (
	"slices"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/text/provenance"
	"github.com/swimlab/swimlab/internal/text/table"
)

// Outcome is everything that follows from the results of one experiment.
type Outcome struct {
	Plan    *run.Plan
	Claims  []judge.Claim
	Numbers []judge.Claim // for prose
	Figures []Drawing[figure.Figure]
	Tables  []Drawing[table.Table]
	// Pictures are of single trials.
	Pictures []Drawing[Picture]
	// Missing says of each figure, picture and table that could not be drawn, or not
	// wholly, why not, by its name.
	Missing map[string]string

	results  *drawer
	hasMeans bool // among its tables
}

// Evaluator works out what follows from the stored results of plans: of each once, when
// it is first asked for. It runs no trial.
func Evaluator(l *lab.Lab) func(*run.Plan) (*Outcome, error) {
	known := &run.Once[*Outcome]{}
	return func(p *run.Plan) (*Outcome, error) {
		return known.Get(p, func() (*Outcome, error) { return evaluate(l, p) })
	}
}

// OutcomeOf draws the figures and fills the tables of results. It is the only way to them: the
// report, paper/, the terminal, notebooks and a reader's own trials all take it.
func OutcomeOf(results *run.Results) (*Outcome, error) { return outcomeWithQuotes(results, nil) }

func outcomeWithQuotes(results *run.Results, quotes map[string]lab.Quote) (o *Outcome, err error) {
	r := &drawer{Evidence: judge.EvidenceOf(results), missing: map[string]string{}, quotes: quotes}
	o = &Outcome{Plan: results.Plan, results: r, Missing: r.missing}
	if o.Figures, err = r.figures(); err != nil {
		return nil, err
	}
	if o.Tables, err = r.tables(); err != nil {
		return nil, err
	}
	return o, r.addComparison(o)
}

// evaluate is the outcome of stored results, with their claims, numbers and pictures.
func evaluate(l *lab.Lab, p *run.Plan) (*Outcome, error) {
	loaded, err := l.Load(p)
	if err != nil {
		return nil, err
	}
	quotes, err := l.Quotes(p.Definition)
	if err != nil {
		return nil, err
	}
	o, err := outcomeWithQuotes(loaded, quotes)
	if err != nil {
		return nil, err
	}
	verdicts, err := l.Verdicts(p, o.results.Evidence)
	if err != nil {
		return nil, err
	}
	o.Claims = verdicts.Claims
	if o.Numbers, err = o.results.Numbers(); err != nil {
		return nil, err
	}
	if p.Overridden { // and nothing of it goes to paper/
		if o.Tables, err = o.TablesAndMeans(); err != nil {
			return nil, err
		}
		o.hasMeans = true
	}
	o.Pictures, err = o.results.pictures(l)
	return o, err
}

// TablesAndMeans are the tables, followed by the measures' means of what ran and is in none of them.
func (o *Outcome) TablesAndMeans() ([]Drawing[table.Table], error) {
	if o.hasMeans {
		return o.Tables, nil
	}
	means, err := o.results.means(o.Tables)
	return slices.Concat(o.Tables, means), err
}

// PlainFigures are figures without their provenance, for whoever has just run their trials.
func PlainFigures(drawn []Drawing[figure.Figure]) (figures []figure.Figure) {
	for _, d := range drawn {
		d.What.Provenance = provenance.Record{}
		figures = append(figures, d.What)
	}
	return figures
}

// PlainTables is [PlainFigures] for tables.
func PlainTables(filled []Drawing[table.Table]) (tables []table.Table) {
	for _, d := range filled {
		d.What.Provenance = provenance.Record{}
		tables = append(tables, d.What)
	}
	return tables
}

// Evidence returns the trial results that the outcome was computed from.
func (o *Outcome) Evidence() *judge.Evidence { return o.results.Evidence }
