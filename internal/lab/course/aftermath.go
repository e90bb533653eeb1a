package course

import (
	"context"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/lab/search"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/replay"
	"github.com/swimlab/swimlab/internal/trial/rules"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// This file lets a scene run on after its duration. A scene is made for one mistake and ends soon after it, so a
// suspicion that is stuck looks like one that is still open. The aftermath has no new faults, and tells them apart.

// longestAftermath is how long a cluster may take to satisfy the rules. Most need only the first evaluation, after 15 s.
const longestAftermath = 300 * time.Second

// endRules returns the rules that must hold after the scene with a seed, or nil if that scene doesn't run on.
func (s *Stage) endRules(seed int) []string {
	for _, p := range s.Promises {
		if p.Rules != nil && p.concerns(s.sceneNumber(seed)) {
			return p.Rules
		}
	}
	return nil
}

// watchedWorld runs one scene, and ends its aftermath as soon as the rules hold.
type watchedWorld struct {
	replay.World
	stage *Stage
	seed  int

	watcher  *rules.Watcher // nil if the scene doesn't run on
	removals *search.Removals
}

func (w *watchedWorld) Session(spec trial.Spec) (*scenario.Session, error) {
	session, err := w.World.Session(spec)
	if names := w.stage.endRules(w.seed); err == nil && names != nil {
		check := scenario.RecoveryCheck{Rules: names, After: w.stage.Scene(w.seed).Duration}
		w.watcher, w.removals = rules.Watch(session.Log, check, session.At, session.Stop), search.TimeRemovals(session.Log)
	}
	return session, err
}

// judgeAftermath counts the rules that a scene has broken. As in the exam, a late removal breaks the removes rule.
func (w *watchedWorld) judgeAftermath(ctx context.Context, spec trial.Spec, whole playedScene) (Finding, error) {
	broken := w.watcher.Broken()
	if len(broken) == 0 {
		late, err := w.removals.FindLate(ctx, search.Options{World: w.World, Base: spec})
		if late == nil {
			return Finding{}, err
		}
		broken = append(broken, *late)
	}
	return Finding{Value: float64(len(broken)), Evidence: func() Evidence { return whole.explainViolation(broken[0]) }}, nil
}

// explainViolation draws a broken rule, and quotes the cause of the state that the member was left with.
func (s playedScene) explainViolation(v rules.Violation) Evidence {
	if v.About == scenario.Nobody {
		return evidenceOf(s.DrawLastMessages(v.Symptom))
	}
	e := evidenceOf(s.DrawOpinions(v.By, v.About, v.Symptom))
	if last := s.LastWord(v.By, v.About); last.Kind != 0 {
		e.Cause = s.describeCause(last)
	}
	if v.Rule == "agrees" || v.Rule == "heals" { // the stages' own hints are about removals
		e.Hint = ExamHints[v.Rule]
	}
	return e
}

// cutAt returns a recording as it was at an earlier time, so that the aftermath doesn't change what other promises measure.
// It keeps the members' histories, because no member starts or stops in the aftermath.
func cutAt(whole *replay.Recording, end time.Duration) *replay.Recording {
	cut, log := *whole, *whole.Log
	cut.Log, cut.Messages, log.End = &log, nil, min(end, whole.End)
	if i := slices.IndexFunc(log.Events, func(e scenario.Event) bool { return e.At > end }); i >= 0 {
		log.Events = log.Events[:i]
	}
	for _, m := range whole.Messages {
		if m.Written > end {
			break
		}
		record := *m
		for _, at := range []*time.Duration{&record.Sent, &record.Arrived, &record.Read, &record.Lost} {
			if *at > end {
				*at = scenario.Never
			}
		}
		cut.Messages = append(cut.Messages, &record)
	}
	return &cut
}
