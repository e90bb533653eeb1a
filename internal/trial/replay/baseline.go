package replay

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// compare runs the trial again with all of Lifeguard on, for the difference that would
// have made to the false positives among some incidents. It does not where there is
// none, all of Lifeguard was on, or the protocol does not suspect. Seed, schedule and
// phases are the same; what is drawn after members first act otherwise is not.
func (t *Incidents) compare(ctx context.Context, w World, spec trial.Spec, told []*incident) error {
	if p := t.session.Protocol; !p.Suspicion || p.AllOfLifeguard || !slices.ContainsFunc(told, (*incident).isFalsePositive) {
		return nil
	}
	section, _ := spec.System["lifeguard"].(map[string]any)
	all := maps.Clone(section)
	if all == nil {
		all = map[string]any{}
	}
	for _, component := range []string{"lha_probe", "lha_suspicion", "buddy"} {
		all[component] = true
	}
	spec.System = maps.Clone(spec.System)
	spec.System["lifeguard"] = all
	s, err := w.Session(spec)
	if err != nil {
		return fmt.Errorf("with all of Lifeguard on: %w", err)
	}
	s.Log.Keep(scenario.Of(scenario.Faulty))
	t.baseline, t.ofBaseline = s.Log, countFalsePositives(s.Log)
	_, err = s.Run(ctx)
	return err
}

// countFalsePositives counts, while a trial runs, how often a member lists a healthy one as faulty.
func countFalsePositives(log *scenario.Log) *int {
	count := 0
	log.Listen(func(e *scenario.Event) {
		if e.Kind == scenario.Faulty && e.SubjectHealthy {
			count++
		}
	})
	return &count
}

// withLifeguard tells what became of a declaration in the trial with all of Lifeguard on.
func (t *Incidents) withLifeguard(by, about uint32) string {
	const lead = "In the same trial with all of Lifeguard on, "
	var another *scenario.Event
	for i, e := range t.baseline.Events {
		switch {
		case e.Subject != about || e.Source != e.Observer: // hearsay
		case e.Observer == by:
			return fmt.Sprintf(lead+"%d declares %d dead anyway, at %s.", by, about, seconds(e.At))
		case another == nil:
			another = &t.baseline.Events[i]
		}
	}
	if another != nil {
		return fmt.Sprintf(lead+"%d does not declare %d dead, but %d does, at %s.", by, about, another.Observer, seconds(another.At))
	}
	return fmt.Sprintf(lead+"nobody declares %d dead.", about)
}
