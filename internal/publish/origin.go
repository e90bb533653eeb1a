package publish

import (
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/text/number"
)

// The sentences in this file tell what this machine computed from what it only read: stored results,
// recorded runs, and the committed values of experiments that have not run here.

// OriginOfTrials says how many trials were computed here and how many were read. The plans must have
// all their trials. Those of controls are not counted, because no figure draws on them.
func OriginOfTrials(plans []*run.Plan) string {
	switch origins := run.OriginsOf(lab.Experiments(plans)); {
	case origins.Referenced()+origins.Recorded > 0:
		return "Trials: " + origins.String() + "."
	case origins.Computed > 0:
		return "All trials were computed here."
	}
	return ""
}

// OriginOfCard is for a scorecard that is shown without a run. It counts experiments, because
// counting trials would need their plans.
func OriginOfCard(l *lab.Lab, definitions []*define.Definition, card scorecard.Card) string {
	committed, judged := card.ExperimentsByOrigin()
	reading := 0
	for _, d := range definitions {
		readsTrials := d.Recompute != define.Recompute{} || l.MayBeRecorded(d)
		if readsTrials && slices.Contains(judged, d.Address()) {
			reading++
		}
	}
	var sentences []string
	if n := len(judged) - reading; n > 0 {
		sentences = append(sentences, fmt.Sprintf("This machine computed all trials of %s.", number.Counted(n, "experiment")))
	}
	if reading > 0 {
		sentences = append(sentences, fmt.Sprintf("For %s, some or all trials are read from stored results or recordings.", number.Counted(reading, "experiment")))
	}
	return joinSentences(append(sentences, describeCommitted(len(committed)))...)
}

// originOfReport is for a report. The plans in ran have all their trials, and the others have what
// the cache holds.
func originOfReport(l *lab.Lab, ran, others []*run.Plan, claims []judge.Claim) (string, error) {
	complete := lab.Experiments(ran)
	for _, p := range lab.Experiments(others) {
		size, err := l.Size(p.Definition)
		if err != nil {
			return "", err
		}
		if size.Pending == 0 {
			complete = append(complete, p)
		}
	}
	committed := map[string]bool{}
	for _, c := range claims {
		if c.Locked {
			committed[c.Experiment] = true
		}
	}
	if len(committed) == 0 {
		return OriginOfTrials(complete), nil
	}
	var computed []string
	for _, p := range complete {
		if origins := p.Origins(); origins.Computed+origins.Recomputed > 0 {
			computed = append(computed, p.Definition.Address())
		}
	}
	named := ""
	if computed != nil {
		named = "This machine has run " + InShort(computed) + "."
	}
	return joinSentences(named, "Trials: "+run.OriginsOf(complete).String()+".", describeCommitted(len(committed))), nil
}

func describeCommitted(experiments int) string {
	if experiments == 0 {
		return ""
	}
	return fmt.Sprintf("For %s that did not run here, you see the committed results; `repro all` runs every experiment.", number.Counted(experiments, "experiment"))
}

func joinSentences(sentences ...string) string {
	return strings.Join(strings.Fields(strings.Join(sentences, " ")), " ")
}
