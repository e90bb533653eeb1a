package search

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/rules"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds/program"
)

// IgnoredNetworkKeys are left out of the network. They describe faults that never end, so the cluster couldn't recover.
var IgnoredNetworkKeys = []string{"loss", "rules"}

// spec turns a history into a trial that continues for the recovery time after the last fault.
func (s *searcher) spec(h history, recovery ticks) trial.Spec {
	spec := trial.Spec{
		Experiment: s.Base.Experiment, World: s.Base.World, Datasets: s.Base.Datasets, Seed: run.Seed(1),
		System: maps.Clone(s.Base.System), Network: maps.Clone(s.Base.Network),
		Run: section{"duration": seconds(s.duration(h.end()+h.watch+recovery)) + "s", "seed_offset": h.seed},
	}
	spec.System["members"] = h.members
	for _, key := range IgnoredNetworkKeys {
		delete(spec.Network, key)
	}
	if sites, _ := spec.Network["sites"].([]any); len(sites) > 0 {
		spec.Network["sites"] = shareMembers(sites[:min(len(sites), 2)], h.members)
	}
	if parts, _ := spec.System["mixed"].([]any); len(parts) > 0 { // one share is left for the system's own preset
		spec.System["mixed"] = shareMembers(parts, h.members*len(parts)/(len(parts)+1))
	}
	for _, f := range h.faults {
		entry, _ := s.encodeFault(f)
		spec.Faults = append(spec.Faults, entry)
	}
	return spec
}

// shareMembers copies a list of sections, and divides the members evenly between them.
func shareMembers(sections []any, members int) (shared []any) {
	for i, old := range sections {
		resized := maps.Clone(old.(section))
		resized["members"] = (members + i) / len(sections)
		shared = append(shared, resized)
	}
	return shared
}

// outcome is the result of one history. Rule is empty if the cluster recovered.
type outcome struct {
	rules.Violation
	crash   error   // set if a member's error ended the trial
	history history // the one that ran, which may be the first steps of a longer one
	// exercised and doubted are those of [rules.Watcher].
	exercised, doubted map[string]bool
	recurrence         Recurrence
	deadline           time.Duration // by which a late removal should have happened; 0 for any other outcome
}

func (o outcome) hung() bool { return errors.Is(o.crash, program.ErrNoAnswer) }

// panicked is a panic in Go code under test, such as a layer.
type panicked struct{ error }

// newSession sets up a trial whose Run returns a panic as an error.
func (s *searcher) newSession(h history, recovery ticks) (session *scenario.Session, err error) {
	defer catchPanic(&err)
	if session, err = s.World.Session(s.spec(h, recovery)); err != nil {
		return nil, err
	}
	simulate := session.Run
	session.Run = func(ctx context.Context) (_ uint64, err error) {
		defer catchPanic(&err)
		return simulate(ctx)
	}
	return session, nil
}

func catchPanic(err *error) {
	if r := recover(); r != nil {
		*err = panicked{added.Panic(r)}
	}
}

// calmLimit returns the limit of the calms rule in a history.
func (s *searcher) calmLimit(h history) rules.Traffic {
	if h.depleted {
		return rules.Traffic{Messages: 2 * s.limit.Messages, Payload: 2 * s.limit.Payload}
	}
	return s.limit
}

func (s *searcher) watch(session *scenario.Session, h history, names []string) *rules.Watcher {
	limit := s.calmLimit(h)
	check := scenario.RecoveryCheck{
		Rules: names, After: s.duration(h.end()), Watch: s.duration(h.watch),
		MaxMessages: limit.Messages, MaxPayload: limit.Payload, QuietMessages: s.quietLimit.Messages, QuietPayload: s.quietLimit.Payload,
	}
	return rules.Watch(session.Log, check, session.At, session.Stop)
}

// try runs one history. Its steps follow each other at fixed times, so a cluster that hasn't recovered from
// one step may only need longer. To find out, try runs the history up to that step with the whole recovery time.
func (s *searcher) try(ctx context.Context, h history, recovery ticks) (outcome, error) {
	session, err := s.newSession(h, recovery)
	if err != nil {
		return outcome{}, err
	}
	watcher, removals := s.watch(session, h, s.Rules), TimeRemovals(session.Log)
	var unmet []int
	for _, step := range h.steps {
		watcher.Checkpoint(s.duration(h.faults[step].at-1), func() { unmet = append(unmet, step) })
	}
	_, err = session.Run(ctx)
	o, err := s.judge(ctx, watcher, removals, err)
	if err != nil {
		return o, err
	}
	h.steps = nil
	o.history, o.exercised, o.doubted = h, watcher.Exercised, watcher.Doubted
	for _, step := range unmet {
		prefix := h
		prefix.faults, prefix.watch = h.faults[:step], 0
		if early, err := s.try(ctx, prefix, recovery); err != nil || early.Rule != "" {
			return early, err
		}
	}
	return o, nil
}

// judge is [outcomeOf], except that a late removal also breaks the removes rule if the options say so.
func (s *searcher) judge(ctx context.Context, watcher *rules.Watcher, removals *Removals, err error) (outcome, error) {
	o, err := outcomeOf(watcher, err)
	if err != nil || o.Rule != "" || !s.LimitRemovalTime || !slices.Contains(s.Rules, "removes") {
		return o, err
	}
	return s.findLateRemoval(ctx, removals)
}

// outcomeOf separates the bugs of the system under test from errors that keep the search from working.
func outcomeOf(watcher *rules.Watcher, err error) (outcome, error) {
	member := scenario.Nobody
	mistake, isMistake := errors.AsType[program.Mistake](err)
	_, isPanic := errors.AsType[panicked](err)
	switch {
	case err == nil && len(watcher.Broken()) > 0:
		return outcome{Violation: watcher.Broken()[0]}, nil
	case isMistake && !errors.Is(err, program.ErrNotRepeatable):
		member = mistake.Member
	case !isPanic:
		return outcome{}, err
	}
	symptom, _, _ := strings.Cut(err.Error(), "\n")
	symptom = capitalize(strings.TrimSuffix(symptom, "."))
	return outcome{Violation: rules.Violation{Rule: "runs", Symptom: symptom, By: member, About: scenario.Nobody}, crash: err}, nil
}

func capitalize(text string) string { return strings.ToUpper(text[:1]) + text[1:] }
