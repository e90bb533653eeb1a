package scenario

import (
	"slices"

	"github.com/swimlab/swimlab/lifeguard"
)

// Lifeguard is the `system.lifeguard` section: which components are on, and
// their parameters. See lifeguard.Config.
type Lifeguard struct {
	LHAProbe     bool `key:"lha_probe"`
	LHASuspicion bool `key:"lha_suspicion" when:"suspicion"`
	Buddy        bool `key:"buddy" when:"suspicion"`

	S           int     `key:"s" when:"lha_probe"`
	Acked       int     `key:"score_acked" when:"lha_probe"`
	Failed      int     `key:"score_failed" when:"lha_probe"`
	MissedNack  int     `key:"score_missed_nack" when:"lha_probe"`
	Refuted     int     `key:"score_refuted" when:"lha_probe"`
	EveryNack   bool    `key:"every_nack" when:"lha_probe"`
	NacksExcuse bool    `key:"nacks_excuse" when:"lha_probe"`
	NackShare   float64 `key:"nack_share" when:"lha_probe"`
	KeepTimeout bool    `key:"keep_timeout" when:"lha_probe"`
	Beta        float64 `key:"beta" when:"lha_suspicion"`
	K           int     `key:"k" when:"lha_suspicion,k_from_alpha!=true"`
	KFromAlpha  bool    `key:"k_from_alpha" when:"lha_suspicion"`

	OwnPingsOnly bool `key:"own_pings_only" when:"buddy"`
}

// Config is the configuration of a member's Lifeguard.
func (l Lifeguard) Config() (c lifeguard.Config) {
	copySame(&c, &l)
	return c
}

// On says whether any component is.
func (l Lifeguard) On() bool { return l.LHAProbe || l.LHASuspicion || l.Buddy }

// HasAllOfLifeguard reports whether all three components are on, also in each part of a mixed cluster.
func (s *System) HasAllOfLifeguard() bool {
	isAllOn := s.Lifeguard.LHAProbe && s.Lifeguard.LHASuspicion && s.Lifeguard.Buddy
	return isAllOn && !slices.ContainsFunc(s.Mixed, func(p Part) bool { return !p.System.HasAllOfLifeguard() })
}

func (l Lifeguard) check() error {
	if err := l.Config().Validate(); err != nil {
		return blameKey(err)
	}
	return nil
}
