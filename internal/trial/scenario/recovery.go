package scenario

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
)

// RecoveryCheck is the run.check section: the rules that a cluster must satisfy once its faults are over.
// Package rules evaluates it.
type RecoveryCheck struct {
	Rules []string `key:"rules"`
	// After is when the rules start to apply. Reading a definition postpones it until every fault has ended.
	After time.Duration `key:"after"`
	// Watch keeps the trial running for at least this long after that, to catch a cluster that recovers and then breaks again.
	Watch time.Duration `key:"watch"`
	// MaxMessages and MaxPayload limit traffic per member and protocol period under the calms rule. Zero means no limit.
	MaxMessages float64 `key:"max_messages"`
	MaxPayload  float64 `key:"max_payload"`
	// QuietMessages and QuietPayload are the same for the quiets rule.
	QuietMessages float64 `key:"quiet_messages"`
	QuietPayload  float64 `key:"quiet_payload"`
}

// RecoveryRules lists the rules' names. If several rules are broken, the first is reported, because it tends to explain the rest.
var RecoveryRules = []string{"runs", "removes", "settles", "joins", "agrees", "heals", "calms", "rejoins", "spares", "relays", "buries", "spreads", "quiets"}

// RecoveryWindow is the number of protocol periods between two evaluations of the rules.
const RecoveryWindow = 15

// maxChecked limits the cluster size, because the rules keep a copy of every membership list.
const maxChecked = 256

// validate checks the section, and postpones After so that the trial can't end before its faults.
func (c *RecoveryCheck) validate(s *Scenario) error {
	if c == nil {
		return nil
	}
	unknown := func(name string) bool { return !slices.Contains(RecoveryRules, name) }
	latest := s.Run.Duration - RecoveryWindow*s.System.ProtocolPeriod // leaves time for one evaluation
	switch {
	case len(c.Rules) == 0 || slices.ContainsFunc(c.Rules, unknown):
		return &trial.KeyError{Key: "run.check.rules", Got: fmt.Sprint(c.Rules), Want: "one or more of " + strings.Join(RecoveryRules, ", ")}
	case c.After < 0:
		return &trial.KeyError{Key: "run.check.after", Got: c.After, Want: "0s or more (omit the key to start when the last fault ends)"}
	case c.After > latest || slices.ContainsFunc(s.Faults, func(f Fault) bool { return f.At.earliest() > latest }):
		want := fmt.Sprintf("at least %d protocol periods more than run.check.after and the start of the last fault", RecoveryWindow)
		return &trial.KeyError{Key: "run.duration", Got: s.Run.Duration, Want: want}
	case c.MaxMessages < 0 || c.MaxPayload < 0:
		return &trial.KeyError{Key: "run.check", Got: min(c.MaxMessages, c.MaxPayload), Want: "max_messages and max_payload of 0 or more"}
	case c.QuietMessages < 0 || c.QuietPayload < 0:
		return &trial.KeyError{Key: "run.check", Got: min(c.QuietMessages, c.QuietPayload), Want: "quiet_messages and quiet_payload of 0 or more"}
	case slices.Contains(c.Rules, "quiets") && c.QuietMessages == 0 && c.QuietPayload == 0:
		return &trial.KeyError{Key: "run.check.rules", Got: "quiets without a limit", Want: "run.check.quiet_messages or quiet_payload as well"}
	case c.Watch < 0 || c.Watch > s.Run.Duration:
		return &trial.KeyError{Key: "run.check.watch", Got: c.Watch, Want: "a time from 0s to run.duration"}
	case s.Run.StopWhen != "":
		return &trial.KeyError{Key: "run.stop_when", Got: s.Run.StopWhen, Want: "no stop_when, because run.check decides when the trial ends"}
	case s.Capacity() > maxChecked:
		return &trial.KeyError{Key: "system.members", Got: s.Capacity(), Want: fmt.Sprintf("at most %d when run.check is set", maxChecked)}
	}
	for _, f := range s.Faults {
		c.After = max(c.After, min(f.latestEnd(s), latest))
	}
	return nil
}

// Lasts returns the fault's duration. It is 0 if the fault is instantaneous or never ends.
func (f *Fault) Lasts() time.Duration { return f.kind().lasts }

// latestEnd returns a time by which the fault has taken its last step in every trial, or [Never] if there is no such time.
// The last step of a permanent fault is its start.
func (f *Fault) latestEnd(s *Scenario) time.Duration {
	at, width, bounded := f.At.Span()
	kind := f.kind()
	end := at + width + kind.lasts + time.Duration(max(kind.steps-1, 0))*kind.every
	switch {
	case f.Join != nil:
		end += f.Join.GiveUpAfter
	case f.Restart != nil:
		members := max(f.Restart.Named()+f.Restart.addedHosts, f.Restart.Count(s.Capacity()))
		end += time.Duration(cmp.Or(members, s.Capacity())-1)*f.Restart.Every + f.Restart.Down
	case f.Churn != nil:
		down, spread, known := f.Churn.Down.Span()
		end, bounded = end+down+spread, bounded && known && f.Churn.For > 0
	}
	if !bounded {
		return Never
	}
	return end
}
