package search

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// Checklist says what a search without a finding has shown.
type Checklist struct {
	Batches []Batch
	Watched time.Duration // how long the long histories continued after their last fault
	Rules   []RuleResult  // in the order of [scenario.RecoveryRules]
}

// RuleResult is one line of a [Checklist].
type RuleResult struct {
	Rule      string
	Selected  bool // breaking it would have failed the search
	Exercised int  // the number of histories in which the rule's situation arose
	// Symptom is empty if the rule held. Otherwise, BrokenIn is the first history that broke it.
	Symptom  string
	BrokenIn Label
}

// RunWithChecklist is like [Run], but also tries the rules that o doesn't select. It returns either a finding or a checklist.
func RunWithChecklist(ctx context.Context, o Options) (*Finding, *Checklist, error) {
	s, err := newSearcher(o)
	if err != nil {
		return nil, nil, err
	}
	ctx = withReusedProcesses(ctx)
	list := &Checklist{Batches: s.plan()}
	for _, rule := range scenario.RecoveryRules {
		list.Rules = append(list.Rules, RuleResult{Rule: rule, Selected: rule == "runs" || slices.Contains(s.Rules, rule)})
	}
	doubts := map[int]map[string]bool{}
	found, err := s.search(ctx, func(index int, o outcome) {
		for i, r := range list.Rules {
			if o.exercised[r.Rule] || o.doubted[r.Rule] {
				list.Rules[i].Exercised++
			}
		}
		if len(o.doubted) > 0 {
			doubts[index] = o.doubted
		}
	})
	if found == nil && err == nil {
		found, err = s.resolveDoubts(ctx, list, doubts)
	}
	if found != nil || err != nil {
		return found, nil, err
	}
	list.Watched = s.duration(s.recovery)
	return nil, list, nil
}

// resolveDoubts completes the checklist. A history ends when the selected rules hold, so another rule that failed then
// may only have needed more time. Those histories run again, under all the rules that no earlier history has broken.
func (s *searcher) resolveDoubts(ctx context.Context, list *Checklist, doubts map[int]map[string]bool) (*Finding, error) {
	indexes := slices.Sorted(maps.Keys(doubts))
	for {
		var open []string
		for _, r := range list.Rules {
			if !r.Selected && r.Symptom == "" {
				open = append(open, r.Rule)
			}
		}
		indexes = slices.DeleteFunc(indexes, func(i int) bool {
			return !slices.ContainsFunc(open, func(rule string) bool { return doubts[i][rule] })
		})
		strict := *s
		strict.Rules = slices.Concat(s.Rules, open)
		first, failed, err := s.findFirstFailure(ctx, len(indexes),
			func(i int) (outcome, error) { return strict.tryPlanned(ctx, indexes[i]) },
			func(i int, _ outcome) {
				s.Progress(fmt.Sprintf("Trying the rules that aren't selected: %d histories left", len(indexes)-i-1))
			})
		if err != nil || failed.Rule == "" {
			return nil, err
		}
		label := s.label(indexes[first])
		if r := &list.Rules[slices.Index(scenario.RecoveryRules, failed.Rule)]; !r.Selected {
			r.Symptom, r.BrokenIn, indexes = failed.Symptom, label, indexes[first:]
			continue
		}
		// The extra time exposed a problem with a selected rule. It's a finding if it also fails as a long history.
		failed.history.watch, indexes = s.recovery, indexes[first+1:]
		if failed, err = s.try(ctx, failed.history, s.recovery); err != nil {
			return nil, err
		} else if failed.Rule != "" {
			return s.explain(ctx, label, failed)
		}
	}
}
