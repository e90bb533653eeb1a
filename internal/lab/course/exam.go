package course

import (
	"context"

	"github.com/swimlab/swimlab/internal/lab/search"
	"github.com/swimlab/swimlab/internal/worlds/program"
)

// The exam lists its rules and faults, so that it doesn't change when the search gains new ones.
// The spreads rule is only advice, because the lessons allow a join or a restart more time.
var (
	examRules  = []string{"runs", "removes", "settles", "calms", "agrees", "heals", "joins", "rejoins", "spares", "relays", "buries", "quiets"}
	examFaults = []string{"crash", "leave", "join", "restart", "rejoin", "pause", "slow", "partition", "one_way", "loss", "delay", "duplicate"}
)

// ExamHints has advice for each rule that a member can break in the exam.
var ExamHints = map[string]string{
	"runs": "Any message can mention a member that you don't know yet, or answer a probe from before your restart. " +
		"Also check what happens when you have no live member to pick.",
	"removes": "Probe every member that you add to your list, and give every suspicion a timer, including one that came from push/pull. " +
		"Keep your probe timer running while you have nobody to probe. An update that doesn't win must not cancel or restart a timer. " +
		"If the removal only comes late, look for something that an earlier failure left behind in your probe order, period or timeouts.",
	"settles": "Ignore updates that don't win, keep tombstones, and give every suspicion a timer. " +
		"A list entry must not turn a dead member back into a suspect.",
	"calms":  "Look for a retry that never stops, a periodic timer that was started twice, or an update whose count keeps being reset.",
	"agrees": "Gossip can miss a member. Keep exchanging full lists with live members too, and merge them in both directions.",
	"heals": "Keep contacting dead members, even when you have no live member left. Pick one at random, because some really are dead. " +
		"Refute any entry that says that you are dead.",
	"joins":   "Repeat your join request until the seed member replies. When you hear that an unknown member is alive, add it and call say with \"alive\".",
	"rejoins": "After a restart, find your own entry in the seed member's list, and refute it with that incarnation plus one.",
	"spares":  "A suspect must refute with a higher incarnation, and the refutation must make every timer of that suspicion harmless.",
	"relays":  "Ask other members to probe the target before you suspect it, and accept the ack that they forward.",
	"buries":  "Keep a tombstone for each dead member. Only a higher incarnation overrides it, and a member that is leaving must not refute.",
	"quiets":  "Stop sending an update once it reaches its limit, and don't reset the count when you hear the same update again.",
	"spreads": "Gossip every update that is new to you, including your own refutations and what you learn from push/pull. " +
		"Otherwise, news has to wait for the next exchange of lists.",
}

// ExamHistories is the number of random histories that [Grader.RunExam] tries.
func (g Grader) ExamHistories(s *Stage) int { return s.Exam * max(1, g.Trials) }

// RunExam runs the random bug search on the learner's program with fixed seeds. If the program passes,
// found is nil, and advice may be a repeatable failure of the spreads rule.
func (g Grader) RunExam(ctx context.Context, s *Stage) (found, advice *search.Finding, err error) {
	found, list, err := search.RunWithChecklist(ctx, g.ExamOptions(s))
	if found != nil || err != nil {
		return found, nil, err
	}
	for _, r := range list.Rules {
		if r.Rule == "spreads" && r.IsBroken() {
			advice = r.Failure
		}
	}
	return nil, advice, nil
}

// ExamOptions describes the search that [Grader.RunExam] runs.
func (g Grader) ExamOptions(s *Stage) search.Options {
	return search.Options{
		World: program.World{Open: g.Open}, Base: s.spec(1, learner), Workers: g.Workers,
		Histories: g.ExamHistories(s), Seed: 1, Rules: examRules, Faults: examFaults, Progress: g.ExamStatus,
		LimitRemovalTime: true,
	}
}
