package notes_test

import (
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/notes"
	"github.com/swimlab/swimlab/internal/lab/run"
)

// notesOf returns all of a plan's notes.
func notesOf(l *labtest.Fixture, p *run.Plan) ([]string, error) {
	result, err := l.Judge(p, nil)
	return notes.Texts(result.Notes), err
}

func ofTrials(r *run.Results) []string { return notes.Texts(notes.OfTrials(run.New(run.Config{}), r)) }

// leftOut returns the notes about the trials that a statistic skips.
func leftOut(r *run.Results) (texts []string) {
	r.Absent = make([]string, len(r.Trials))
	for _, n := range notes.OfResults(run.New(run.Config{}), judge.EvidenceOf(r), nil) {
		if n.Metric != "" {
			texts = append(texts, n.String())
		}
	}
	return texts
}
