package figures

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

// StampQuotes returns a cache key for the claims of other experiments that d's figures and tables quote. The key changes
// whenever their values do.
func StampQuotes(project *lab.Project, d *define.Definition, profile define.Profile) (stamp string) {
	quotes, err := project.Quotes(d, profile)
	if err != nil {
		return err.Error() // The cache misses, and the evaluation then reports the error.
	}
	for _, id := range slices.Sorted(maps.Keys(quotes)) {
		q := quotes[id]
		stamp += fmt.Sprintln(id, q.Version, q.Measured, q.Low, q.High)
		for _, axis := range q.Axes { // a figure takes its x from them
			for _, level := range axis.Levels {
				stamp += fmt.Sprintln(axis.Name, level.Name)
			}
		}
	}
	return stamp
}

// findQuote returns a quoted claim, or a [run.NotRun] error if its experiment has no result for it.
func (r *drawer) findQuote(id string) (lab.Quote, error) {
	q := r.quotes[id]
	if q.Verdict == judge.NotRunVerdict || q.Measured == nil {
		return q, &run.NotRun{Reason: fmt.Sprintf("it quotes %s, which has no value; `repro run %s` measures it", id, q.Experiment)}
	}
	return q, nil
}

// drawQuoted adds a line for each claim under the figure's `quoted` key. Its x values come from the sweep of the quoted
// experiment.
func (s *sketch) drawQuoted() error {
	if s.quotes == nil || s.spec.IsList() { // A list has already made rows of them.
		return nil
	}
	for _, spec := range s.spec.Quoted {
		q, err := s.findQuote(spec.Claim)
		if err != nil {
			return err
		}
		at, err := q.Axes.Find(s.spec.X)
		if err != nil {
			return fmt.Errorf("%s: %w", spec.Claim, err)
		}
		line := figure.Series{Name: spec.Label, Key: spec.Style, Role: figure.Measured, Kind: figure.Line}
		for _, level := range q.Axes[at].Levels {
			x, numeric := level.Number()
			if s.scale != nil {
				x, numeric = s.scale.place(level)
			}
			if !numeric {
				return fmt.Errorf("%s has the non-numeric value %s on axis %s; quote a claim with a numeric axis, "+
					"or for durations or percentages, set `continuous: true` under x_axis", spec.Claim, level.Name, s.spec.X)
			}
			line.X = append(line.X, x)
		}
		line.Y, _ = q.Measured.([]float64)
		if len(line.Y) != len(line.X) {
			return fmt.Errorf("%s does not have %d numbers; expected one for each value of %s", spec.Claim, len(line.X), s.spec.X)
		}
		if s.spec.Shows("interval") {
			line.Low, _ = q.Low.([]float64)
			line.High, _ = q.High.([]float64)
		}
		s.series = append(s.series, inOrder(line))
		s.noteQuoted(spec)
	}
	return nil
}

// noteQuoted names a quoted claim in the caption.
func (s *sketch) noteQuoted(spec define.QuotedSpec) {
	s.note = strings.TrimSpace(s.note + " " + upperFirst(spec.Label) + ": " + spec.Claim + ".")
}

// fillQuoted fills a table's `quoted` columns with the claims' values. It stores them as published values, so that
// [drawer.comparable] removes them from rows whose setup has changed.
func (r *drawer) fillQuoted(spec define.TableSpec) (define.TableSpec, error) {
	var columns []define.ColumnSpec
	for _, c := range spec.Columns {
		if c.Quoted != nil && (r.quotes == nil || len(c.Quoted) == 0) {
			continue
		}
		for _, row := range c.Quoted {
			q, err := r.findQuote(define.ClaimOfRow(row))
			if err != nil {
				return spec, err
			}
			value, single := q.Measured.(float64)
			if !single {
				return spec, fmt.Errorf("column %q: %s is not one number; expected a claim that measures one", c.Label, q.ID)
			}
			c.Published = append(c.Published, append(slices.Clone(row[:len(row)-1]), value))
		}
		columns = append(columns, c)
	}
	spec.Columns = columns
	return spec, nil
}
