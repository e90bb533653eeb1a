package swim

import (
	"fmt"
	"math"
	"time"
)

// Selection is how a member picks whom to ping.
type Selection uint8

const (
	// RoundRobin walks the list in a random order that is redrawn after each pass; joining members enter
	// at a random place (§4.3). Two selections of a member are at most 2n−1 periods apart,
	// plus one for each member that joins or returns meanwhile.
	RoundRobin Selection = iota
	// RandomTarget picks uniformly at random every period (§3.1): detection has no worst case.
	RandomTarget
)

// Dissemination is how updates spread.
type Dissemination uint8

const (
	Infection       Dissemination = iota // piggybacked on the failure detector's messages (§4.1)
	Multicast                            // each once, alone, to everybody: SWIM:Basic (§3.2)
	NoDissemination                      // not at all: the failure detector by itself (§3.1)
)

// Config is the protocol's parameters. All members of a group should agree on it.
type Config struct {
	// ProtocolPeriod is T', the time between two probes by one member. It must exceed PingTimeout plus two round trips,
	// or indirect probes finish too late. Load falls and detection time rises with it, both in proportion.
	ProtocolPeriod time.Duration
	// PingTimeout is how long a direct ack is waited for before helpers are asked: in §5 the average
	// round trip. Shorter asks more often for help; longer leaves helpers less of the period.
	PingTimeout time.Duration
	// PingReqMembers is k, the number of helpers of an indirect probe. Each one divides false
	// detections by about 1/(1−q⁴) (§3.1) and adds four messages to a failed probe.
	PingReqMembers int

	Selection     Selection
	Dissemination Dissemination
	// Suspicion lets a member that failed a probe clear itself before it is
	// declared faulty (§4.2). Without it the first failed probe is final.
	Suspicion bool

	// SuspicionMult sets the suspicion time-out: SuspicionMult·⌈ln(n+1)⌉
	// protocol periods, 3·⌈ln(n+1)⌉ in §5. Longer forgives more and detects later.
	SuspicionMult float64
	// RetransmitMult is λ, 3 in §5: one member piggybacks one update on at most λ·⌈ln(n+1)⌉
	// messages. After λ·ln n periods all but n^−(2λ−2) members have heard it (§4.1).
	RetransmitMult float64
	// FixedSuspicionTimeout and FixedRetransmitLimit, unless 0, hold in a group of any size, in
	// place of the two formulas.
	FixedSuspicionTimeout time.Duration
	FixedRetransmitLimit  int
	// MaxUpdates is the most updates one message carries, 6 in §5.
	MaxUpdates int
	// Balanced takes as many updates about failed members as about live ones (§5), so that
	// neither kind starves the other. A kind that has too few leaves its room to the other.
	Balanced bool
	// PingerClears lets any member that gets an ack from a suspect clear it and spread Alive (§4.2).
	// Who has heard the suspicion needs the suspect's own refutation, with a higher incarnation.
	PingerClears bool
	// StopWhenExcluded ends a member's protocol when it hears that it was declared faulty:
	// going on to probe a group that has dropped it, it can only accuse others.
	StopWhenExcluded bool

	// What the paper leaves out, and what only memberlist does.
	Deployment
	Memberlist
}

// Paper is the configuration of §5: the full protocol, SWIM+Inf.+Susp., with T' = 2 s and k = 1.
// The ping time-out there is not published; 100 ms is far above any LAN's round trip.
func Paper() Config {
	return Config{
		ProtocolPeriod:   2 * time.Second,
		PingTimeout:      100 * time.Millisecond,
		PingReqMembers:   1,
		Selection:        RoundRobin,
		Dissemination:    Infection,
		Suspicion:        true,
		SuspicionMult:    3,
		RetransmitMult:   3,
		MaxUpdates:       6,
		Balanced:         true,
		PingerClears:     true,
		StopWhenExcluded: true,
	}
}

// longest bounds every duration of a Config, and what is computed from them, so far below the end
// of time.Duration that a policy may multiply them and a deadline add the caller's time.
const longest = 365 * 24 * time.Hour

// validator keeps the first thing that is wrong with a configuration.
type validator struct{ err error }

// refuse says what is wrong if it is.
func (v *validator) refuse(wrong bool, what string, args ...any) {
	if wrong && v.err == nil {
		v.err = fmt.Errorf("swim: "+what, args...)
	}
}

// Validate says what is wrong with the configuration, if anything.
func (c Config) Validate() error {
	var v validator
	infection := c.Dissemination == Infection
	v.refuse(c.ProtocolPeriod <= 0 || c.ProtocolPeriod > longest, "protocol period %v is not valid; expected more than 0 and at most %v", c.ProtocolPeriod, longest)
	v.refuse(c.PingTimeout <= 0 || c.PingTimeout >= c.ProtocolPeriod, "ping timeout %v is not valid; expected more than 0 and less than the protocol period %v", c.PingTimeout, c.ProtocolPeriod)
	v.refuse(c.PingReqMembers < 0 || c.PingReqMembers > math.MaxUint8, "%d ping-req members is not valid; expected 0 to %d", c.PingReqMembers, math.MaxUint8)
	v.refuse(c.Selection > RandomTarget, "selection %d is not valid; expected RoundRobin or RandomTarget", c.Selection)
	v.refuse(c.Dissemination > NoDissemination, "dissemination %d is not valid; expected Infection, Multicast or NoDissemination", c.Dissemination)
	v.refuse(c.Suspicion && !positive(c.SuspicionMult), "suspicion multiplier %v is not valid; expected a number above 0", c.SuspicionMult)
	v.refuse(c.Suspicion && c.SuspicionMult*logCeil(math.MaxUint32)*float64(c.ProtocolPeriod) > float64(longest),
		"suspicion multiplier %v is not valid; lower it so that suspicions time out within %v at any cluster size, given the protocol period of %v", c.SuspicionMult, longest, c.ProtocolPeriod)
	v.refuse(infection && !positive(c.RetransmitMult), "retransmit multiplier %v is not valid; expected a number above 0", c.RetransmitMult)
	v.refuse(infection && (c.MaxUpdates < 1 || c.MaxUpdates > maxUpdates), "%d updates per message is not valid; expected 1 to %d", c.MaxUpdates, maxUpdates)
	v.refuse(c.FixedSuspicionTimeout < 0 || c.FixedSuspicionTimeout > longest, "fixed suspicion timeout %v is not valid; expected 0 to %v", c.FixedSuspicionTimeout, longest)
	v.refuse(c.FixedRetransmitLimit < 0 || c.FixedRetransmitLimit > maxSent, "fixed retransmit limit %d is not valid; expected 0 to %d", c.FixedRetransmitLimit, maxSent)
	c.validateDeployment(&v)
	return v.err
}

func positive(x float64) bool { return x > 0 && !math.IsInf(x, 0) }

// logCeil is ⌈ln(n+1)⌉. Figure 3(c) steps where the natural logarithm does.
func logCeil(n float64) float64 { return math.Ceil(math.Log(n + 1)) }
