package lifeguard

import (
	"time"

	"github.com/swimlab/swimlab/swim"
)

// MaxK is the largest K: swim counts no more confirmations than these.
const MaxK = swim.MaxConfirmations

// Policy is one member's Lifeguard. What it embeds is for [swim.Node.SetPolicy].
type Policy struct {
	swim.Policy
	swim   swim.Config
	cfg    Config
	health Health
}

// New returns the policy of one member whose protocol is configured by s. cfg
// must be valid.
func New(s swim.Config, cfg Config) *Policy {
	p := &Policy{swim: s, cfg: cfg}
	p.Policy = swim.Policy{Name: "lifeguard", TellSuspect: cfg.Buddy, TellSuspectForOthers: cfg.Buddy && !cfg.OwnPingsOnly}
	if cfg.LHAProbe {
		p.health = NewHealth(cfg.S)
		p.Probe, p.ProbeEnded, p.Refuted = p.probe, p.probeEnded, p.refuted
		p.NackAfter = time.Duration(cfg.NackShare * float64(s.PingTimeout))
	}
	if cfg.LHASuspicion {
		p.Confirmations, p.Confirmed = p.k, p.confirmed
	}
	return p
}

// Health is the member's present estimate of itself.
func (p *Policy) Health() Health { return p.health }

// AdjustHealth adds evidence of the caller's own to the member's score, beyond the
// paper's: a shell over real sockets knows, for one, when it was woken late. It
// does nothing where LHA-Probe is off.
func (p *Policy) AdjustHealth(delta int) { p.health.Add(delta) }

// probe is ProbeInterval and ProbeTimeout: their base values times LHM + 1 (§IV-A).
func (p *Policy) probe() (period, timeout time.Duration) {
	m := time.Duration(p.health.Multiplier())
	period, timeout = p.swim.ProtocolPeriod*m, p.swim.PingTimeout*m
	if p.cfg.KeepTimeout {
		timeout = p.swim.PingTimeout
	}
	return period, timeout
}

func (p *Policy) probeEnded(r swim.ProbeResult) {
	s := p.cfg.Scores
	if r.Acked {
		p.health.Add(s.Acked)
		return
	}
	missed := r.Helpers - r.Nacks
	if !s.NacksExcuse || r.Helpers == 0 {
		p.health.Add(s.Failed)
	}
	switch {
	case missed <= 0:
	case s.EveryNack:
		p.health.Add(missed * s.MissedNack)
	default:
		p.health.Add(s.MissedNack)
	}
}

func (p *Policy) refuted() { p.health.Add(p.cfg.Scores.Refuted) }

// confirmed is how long a suspicion lasts (§IV-B). Its shortest time-out is SWIM's own.
func (p *Policy) confirmed(shortest time.Duration, n, confirmations int) time.Duration {
	return ConfirmedTimeout(shortest, time.Duration(p.cfg.Beta*float64(shortest)), confirmations, p.k(n))
}

// TimeoutAfter is how long a suspicion lasts beside SWIM's own time-out, in a group
// that was of n members when it began, once so many have confirmed it.
func (p *Policy) TimeoutAfter(n, confirmations int) time.Duration {
	shortest := p.swim.SuspicionTimeout(n)
	if !p.cfg.LHASuspicion {
		return shortest
	}
	return p.confirmed(shortest, n, confirmations)
}

// k is K in a group of n. There are n − 2 members beside the suspect and its accuser,
// and no more than that can confirm.
func (p *Policy) k(n int) int {
	others := max(n-2, 0)
	if !p.cfg.KFromAlpha {
		return min(p.cfg.K, others)
	}
	k := min(max(int(p.swim.SuspicionMult)-2, 0), MaxK)
	if others < k {
		return 0
	}
	return k
}
