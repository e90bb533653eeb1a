package search

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/replay"
	"github.com/swimlab/swimlab/internal/trial/rules"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// Finding is a history that breaks a rule.
type Finding struct {
	rules.Violation
	Label            // of the history that failed
	Members int      // the initial cluster size
	Faults  []string // one sentence per fault, without a final period
	Details []string // lines that show the member's error output, or its last state changes and their causes
	Spec    trial.Spec
	Diagram trial.SpaceTime
	// Recurrence is that of the history before it was shrunk.
	Recurrence Recurrence
}

// describe returns a finding without its details and diagram, which need another trial.
func (s *searcher) describe(h history, label Label, o outcome) *Finding {
	f := &Finding{Violation: o.Violation, Label: label, Members: h.members, Spec: s.spec(h, s.recovery), Recurrence: o.recurrence}
	check := section{"rules": s.Rules, "after": seconds(s.duration(h.end())) + "s"}
	if slices.Contains(s.Rules, "calms") {
		limit := s.calmLimit(h)
		check["max_messages"], check["max_payload"] = limit.Messages, limit.Payload
	}
	if slices.Contains(s.Rules, "quiets") {
		check["quiet_messages"], check["quiet_payload"] = s.quietLimit.Messages, s.quietLimit.Payload
	}
	if h.watch > 0 {
		check["watch"] = seconds(s.duration(h.watch)) + "s"
	}
	if after := o.deadline - s.duration(window); after >= s.duration(h.end()) {
		// The removal does happen in the end, so the definition fails only if the trial stops when the removal is overdue.
		check = section{"rules": []string{o.Rule}, "after": seconds(after) + "s"}
		f.Spec.Run["duration"] = seconds(o.deadline) + "s"
	}
	f.Spec.Run["check"] = check
	for _, fault := range h.faults {
		_, sentence := s.encodeFault(fault)
		f.Faults = append(f.Faults, sentence)
	}
	return f
}

// confirm runs a history again and records it. It fails unless the history breaks the same rule.
func (s *searcher) confirm(ctx context.Context, h history, label Label, rule string) (*Finding, error) {
	session, err := s.newSession(h, s.recovery)
	if err != nil {
		return nil, err
	}
	watcher, removals, simulate := s.watch(session, h, s.Rules), TimeRemovals(session.Log), session.Run
	session.Run = func(ctx context.Context) (steps uint64, _ error) {
		steps, err = simulate(ctx)
		return steps, err
	}
	recording, _ := replay.Record(ctx, session) // a recording that is cut short still shows the finding
	o, err := s.judge(ctx, watcher, removals, cmp.Or(ctx.Err(), err))
	switch {
	case err != nil:
		return nil, err
	case o.Rule != rule && s.isProgram():
		return nil, fmt.Errorf("%s broke the rule %q, but %w", label.Name(), rule, blameDifference(ctx))
	case o.Rule != rule:
		return nil, fmt.Errorf("%s broke the rule %q, but not when it ran again. "+
			"Check your code for global variables, map iteration, the real clock, and unseeded random numbers", label.Name(), rule)
	}
	f := s.describe(h, label, o)
	switch {
	case f.Rule == "runs":
		f.Diagram = recording.DrawLastMessages(f.Symptom)
	case f.About == scenario.Nobody:
		f.Diagram = recording.DrawTraffic(f.By, s.duration(h.end()+2*window))
	default:
		f.Diagram, f.Details = recording.DrawOpinions(f.By, f.About, f.Symptom), describeChanges(recording, f.By, f.About)
	}
	if o.crash != nil {
		f.Details = strings.Split(o.crash.Error(), "\n")[1:]
	}
	return f, nil
}

var stateNames = map[scenario.Kind]string{
	scenario.Joined:  "added to the list", // which a program can also do by reporting a suspicion
	scenario.Cleared: "alive", scenario.Suspected: "suspect", scenario.Faulty: "dead", scenario.Left: "left",
}

// describeChanges lists the last few states that one member gave another since the first fault, with their causes where known.
func describeChanges(r *replay.Recording, by, about uint32) []string {
	const shown = 4
	start := max(0, slices.IndexFunc(r.Events, func(e scenario.Event) bool { return e.Observer == scenario.Nobody }))
	changes := slices.DeleteFunc(slices.Clone(r.Events[start:]), func(e scenario.Event) bool {
		return e.Observer != by || e.Subject != about || stateNames[e.Kind] == ""
	})
	if len(changes) == 0 {
		return []string{fmt.Sprintf("Member %d didn't change the state of member %d after that.", by, about)}
	}
	lines := []string{fmt.Sprintf("The last states that member %d gave member %d:", by, about)}
	for _, e := range changes[max(0, len(changes)-shown):] {
		line := fmt.Sprintf("  At %.3f s: %s", e.At.Seconds(), stateNames[e.Kind])
		if cause := r.Cause(e); cause != "" {
			line += ", caused by " + cause
		} else if e.Source != by && e.Source != scenario.Nobody {
			line += fmt.Sprintf(", as reported by member %d", e.Source)
		}
		lines = append(lines, line)
	}
	return lines
}
