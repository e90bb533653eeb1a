package run

import (
	"encoding/json"
	"fmt"
	"maps"

	"github.com/swimlab/swimlab/internal/trial"
)

// trialReader reads one configuration's trials, whatever their [Source]. A trial's number counts from 1.
type trialReader interface {
	// list returns the numbers of the trials that needn't run, without decoding them.
	list() (map[int]bool, error)
	read() (map[int]trial.Observations, error)
}

func (l *Runner) readerOf(p *Plan, c Cell) trialReader {
	switch c.Source {
	case Recorded:
		return recordedTrials{p.recordings[c.Spec.World].file, c.recorded}
	case Referenced:
		return storedTrials{cachedTrials{l.Store, c}}
	}
	return cachedTrials{l.Store, c}
}

// ListPending returns how many trials of a configuration are at hand, and the numbers of those that would run.
func (l *Runner) ListPending(p *Plan, c Cell) (atHand int, pending []int, err error) {
	if c.Source == Unavailable || c.Source == Unrecorded && !p.Request.MayRun(c) {
		return 0, nil, nil
	}
	has, err := l.readerOf(p, c).list()
	for number := 1; number <= p.Trials; number++ {
		if !has[number] {
			pending = append(pending, number)
		}
	}
	return p.Trials - len(pending), pending, err
}

type cachedTrials struct {
	store *Store
	cell  Cell
}

func (t cachedTrials) list() (map[int]bool, error) {
	finished, _, err := t.store.Finished(t.cell)
	return finished, err
}

func (t cachedTrials) read() (map[int]trial.Observations, error) { return t.store.Load(t.cell) }

type recordedTrials struct {
	file string
	*recordedCell
}

func (t recordedTrials) list() (map[int]bool, error) {
	has := map[int]bool{}
	for number := range t.lines {
		has[number] = true
	}
	return has, nil
}

func (t recordedTrials) read() (map[int]trial.Observations, error) {
	return decodeTrials(t.file, t.lines)
}

// storedTrials are stored results. The cache has the sample that is rerun, and any seeds that the file lacks.
type storedTrials struct{ cachedTrials }

func (t storedTrials) list() (map[int]bool, error) {
	cached, err := t.cachedTrials.list()
	has := map[int]bool{}
	maps.Copy(has, cached)
	for number := 1; number <= t.cell.reference.trials; number++ {
		has[number] = has[number] || t.cell.Reads(number)
	}
	return has, err
}

// read prefers the stored trials to the rerun ones, which may have fields that an older file lacks, because results must
// not depend on which trials were sampled.
func (t storedTrials) read() (map[int]trial.Observations, error) {
	trials, err := t.cachedTrials.read()
	if err != nil {
		return nil, err
	}
	from := t.cell.reference
	lines, err := from.file.Lines(from.id)
	if err != nil {
		return nil, err
	}
	for i, line := range lines[:from.trials] {
		var seen trial.Observations
		if !t.cell.Reads(i + 1) {
			seen.Events, seen.Virtual = trials[i+1].Events, trials[i+1].Virtual // no file has these
		}
		if err := json.Unmarshal(line, &seen); err != nil {
			return nil, fmt.Errorf("%s: seed %d of configuration %s: %w", from.file.Path, i+1, from.id, err)
		}
		trials[i+1] = seen
	}
	return trials, nil
}
