package coordinates

import (
	"time"

	"github.com/swimlab/swimlab/internal/trial"
)

// Sections returns pointers to a trial's decoded sections by name, with the defaults filled in.
// findUnread returns those keys of a spec that the trial's method ignores, beyond what [trial.CheckUnread] finds.
func Sections(spec trial.Spec) (sections map[string]any, findUnread func(trial.Spec) trial.Unread, err error) {
	p, err := decode(spec)
	if err != nil {
		return nil, nil, err
	}
	switch {
	case p.clock == byFrames:
		p.Passes = new(p.turns / (p.Frames * p.frame))
	case p.clock == bySeconds:
		p.Every = new(time.Duration(p.every) * time.Second)
	case !p.inRounds:
		p.Samples = &p.turns
	case p.Samples == nil:
		p.Rounds = &p.turns
	}
	if p.Dataset != "" && p.Frames == 0 && p.Asymmetric == "" {
		p.Asymmetric = "mean"
	}
	return map[string]any{"system": &p.system, "network": &p.network, "run": &p.run}, p.unreadByMethod, nil
}
