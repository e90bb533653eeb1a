package figures

import (
	"slices"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/notes"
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
	Notes   []notes.Note
	Figures []Drawing[figure.Figure]
	Tables  []Drawing[table.Table]
	// Pictures are of single trials.
	Pictures []Drawing[Picture]
	// Missing says of each figure, picture and table that could not be drawn, or not
	// wholly, why not, by its name.
	Missing map[string]string

	results  *drawer
	hasMeans bool // among its tables
	means    run.Once[[]Drawing[table.Table]]
}

// Evaluator works out what follows from the stored results of plans: of each once, when
// it is first asked for. It runs no trial.
func Evaluator(project *lab.Project) func(*run.Plan) (*Outcome, error) {
	known := &run.Once[*Outcome]{}
	return func(p *run.Plan) (*Outcome, error) {
		return known.Get(p, func() (*Outcome, error) { return evaluate(project, p) })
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
func evaluate(project *lab.Project, p *run.Plan) (*Outcome, error) {
	loaded, err := project.Runner.Load(p)
	if err != nil {
		return nil, err
	}
	quotes, err := project.Quotes(p.Definition, p.Profile)
	if err != nil {
		return nil, err
	}
	o, err := outcomeWithQuotes(loaded, quotes)
	if err != nil {
		return nil, err
	}
	result, err := project.Judge(p, o.results.Evidence)
	if err != nil {
		return nil, err
	}
	o.Claims, o.Notes = result.Claims, result.Notes
	if o.Numbers, err = o.results.Numbers(); err != nil {
		return nil, err
	}
	if p.Overridden { // and nothing of it goes to paper/
		if o.Tables, err = o.TablesAndMeans(); err != nil {
			return nil, err
		}
		o.hasMeans = true
	}
	o.Pictures, err = o.results.pictures(project)
	return o, err
}

// TablesAndMeans are the tables, followed by the measures' means of what ran and is in none of them.
func (o *Outcome) TablesAndMeans() ([]Drawing[table.Table], error) {
	if o.hasMeans {
		return o.Tables, nil
	}
	means, err := o.means.Get(nil, func() ([]Drawing[table.Table], error) { return o.results.means(o.Tables) })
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
