package closedform

import (
	"math"

	"github.com/swimlab/swimlab/internal/trial/portable"
)

// This file is about an update that every member which has it sends a fixed number of
// times, to members drawn at random whether or not they have it. Demers et al. call
// that rumour mongering which is blind, for it does not matter what the other has,
// and counts (section 1.4, "Complex Epidemics"). It is how SWIM piggybacks (section
// 4.1) and how memberlist gossips.

// Residue is the share of a large group that such an update never reaches, when each
// member that has it tells it t times: the root s < 1 of s = e^(-t(1-s)), and 1
// for t up to 1. Derived here: the (1-s)n members that it does reach tell it t(1-s)n
// times, and of so many tellings to one of n at random none is to a given member with
// probability (1-1/n)^(t(1-s)n). Residue is Demers et al.'s word.
func Residue(t float64) float64 {
	if !(t > 1) {
		return 1
	}
	s := 0.0
	for range 1000 { // from below, each step comes nearer by the factor ts < 1
		next := portable.Exp(-t * (1 - s))
		if next-s < 1e-16 {
			break
		}
		s = next
	}
	return s
}

// RetransmitLimit is how often a member of a group of n sends one update in
// memberlist: lambda ceil(log10(n+1)) (util.go: retransmitLimit).
func RetransmitLimit(n, lambda float64) float64 { return lambda * math.Ceil(math.Log10(n+1)) }

// Unreached is the distribution of the number of members that an update never reaches in
// a group of n: element k is the probability that exactly k do not have it in the
// end. At first the given number of members have it. Each that has it tells it
// tellings times, in rounds of fanout tellings to members that differ, the last
// round having what is left; a round's members are drawn at random from the n-1
// others, those that have it included.
//
// It is exact, and no matter of time: whom a member tells does not depend on when,
// so those that have the update may send it one after the other, all rounds of the one
// before any of the next, and only how many have it needs to be known.
func Unreached(n, sources, tellings, fanout int) []float64 {
	fanout = max(1, min(fanout, n-1))
	// told[i] is the probability that i members have it when so many have told.
	told := make([]float64, n+1)
	told[min(sources, n)] = 1
	unreached := make([]float64, n)
	for tellers := 0; tellers <= n; tellers++ {
		if tellers >= 1 { // all that have it have told it
			unreached[n-tellers] += told[tellers]
		}
		told[tellers] = 0
		for left := tellings; left > 0; left -= fanout {
			told = round(told, n, min(fanout, left))
		}
	}
	return unreached
}

// round has one member tell so many others: told[i] is the probability that i of n
// members have the update.
func round(told []float64, n, others int) []float64 {
	next := make([]float64, len(told))
	for have, p := range told {
		if p == 0 {
			continue
		}
		for fresh := 0; fresh <= min(others, n-have); fresh++ {
			next[have+fresh] += float64(p * hypergeometric(n-1, n-have, others, fresh))
		}
	}
	return next
}

// hypergeometric is the probability that of drawn out of all, without putting back,
// k are among the marked.
func hypergeometric(all, marked, drawn, k int) float64 {
	if k > marked || drawn-k > all-marked {
		return 0
	}
	p := 1.0
	for i := range k { // the marked ones first, then the others, in any order
		p *= float64(marked-i) / float64(all-i) * float64(drawn-i) / float64(i+1)
	}
	for i := range drawn - k {
		p *= float64(all-marked-i) / float64(all-k-i)
	}
	return p
}

// UpdateMissed is the expected number of members that [Unreached] is about.
func UpdateMissed(n, sources, tellings, fanout float64) float64 {
	mean := 0.0
	for k, p := range unreachedOf(n, sources, tellings, fanout) {
		mean += float64(float64(k) * p)
	}
	return mean
}

// UpdateIncomplete is the probability that the update of [Unreached] does not reach
// everybody.
func UpdateIncomplete(n, sources, tellings, fanout float64) float64 {
	some := 0.0
	for k, p := range unreachedOf(n, sources, tellings, fanout) {
		if k > 0 {
			some += p
		}
	}
	return some
}

// unreachedOf rounds to whole members. It has no value outside of what can be, and none that
// takes longer than a second or so: the steps are as many as all four factors together.
func unreachedOf(n, sources, tellings, fanout float64) []float64 {
	const mostSteps = 1 << 23
	if !(n >= 1 && sources >= 1 && tellings >= 0 && fanout >= 1 && n*n*max(tellings, 1)*min(fanout, n) <= mostSteps) {
		return []float64{math.NaN(), math.NaN()}
	}
	return Unreached(int(math.Round(n)), int(math.Round(min(sources, n))), int(math.Round(tellings)), int(math.Round(min(fanout, n))))
}

// GossipInfectionTime is when half of n members have heard of an update that is
// gossiped to fanout members every interval, and also rides on pings and acks. The
// interval and the result are in protocol periods.
//
// A member that has heard gossips first after a share U of the interval, uniform
// between 0 and 1, and then once an interval. The expected number of those it has
// told grows as e^(rt) where fanout·E[e^(-rU)]/(1-e^(-r)) = fanout/r = 1, so the growth
// per interval is the fanout itself. Adding [PeriodicInfectionRate] for the probes is an
// approximation; the rest is the logistic curve of SWIM section 4.1. Not in the
// paper; derived here.
func GossipInfectionTime(n, fanout, interval float64) float64 {
	return portable.Log(n-1) / (fanout/interval + PeriodicInfectionRate())
}

// gossipStartDelay is what [GossipInfectionTime] leaves out by assuming steady growth from the start: nothing spreads until the
// first member's next probe or round of gossip. It is the mean of that wait, less the time that steady growth would need to
// reach as many members as the first transmission does. It matters with a large fanout. Weighting it by the chance that gossip
// comes first is an approximation, chosen after comparing with the simulator. Not in the paper.
func gossipStartDelay(fanout, interval float64) float64 {
	probes := PeriodicInfectionRate()
	gossipsFirst := (1 - portable.Exp(-probes*interval)) / (probes * interval)
	wait := (1 - gossipsFirst) / probes
	growth := float64(gossipsFirst*portable.Log(1+fanout)) + float64((1-gossipsFirst)*portable.Log(2))
	return max(0, gossipsFirst*(wait-growth/(fanout/interval+probes)))
}

// FailedProbes is the expected number of failed probes in a period of a member that
// is up, with q the probability that a datagram arrives in time and k helpers:
// (1-q²)(1-q⁴)^k. It is FalseDetection without the factor e^q/(e^q-1) and the share
// of members that are up: a member is picked once a period on average. Derived here;
// swim2002/false-detection measures it.
func FailedProbes(q, k float64) float64 {
	return (1 - float64(q*q)) * portable.Pow(1-portable.Pow(q, 4), k)
}

// PeriodicInfectionRate is how fast the number of informed members grows at first, per protocol period,
// when members ping at fixed intervals: r in e^(rt). Bailey's model, which SWIM
// section 4.1 takes over, has 2 (for large n), as if a member that has just heard
// were as likely as any other to ping in the next instant. A member that heard
// from an ack, however, has just pinged, and waits a whole period. With pings
// received at rate 1 and sent every period, the expected numbers of members
// infected by a ping (phase of their own next ping uniform) and by an ack (a whole
// period before it) grow as e^(rt) where
//
//	(1/r - 1)² = e^(-r) / (r (1 - e^(-r)))
//
// which the Euler-Lotka equation of this two-type branching process gives. Not in
// the paper; derived here.
func PeriodicInfectionRate() float64 {
	excess := func(r float64) float64 {
		return float64((1/r-1)*(1/r-1)) - portable.Exp(-r)/(r*-portable.Expm1(-r))
	}
	low, high := 1.0, 2.0 // excess is negative at 1, positive at 2
	for high-low > 1e-13 {
		mid := (low + high) / 2
		if excess(mid) < 0 {
			low = mid
		} else {
			high = mid
		}
	}
	return (low + high) / 2
}

// InfectedPeriodic is [Infected] with the growth of [PeriodicInfectionRate]. It
// is exact for the early growth and an approximation for the rest.
func InfectedPeriodic(n, t float64) float64 {
	return n / (1 + float64((n-1)*portable.Exp(-PeriodicInfectionRate()*t)))
}

// InfectionTimePeriodic is when half of the members have heard by
// [InfectedPeriodic]: ln(n-1)/r periods.
func InfectionTimePeriodic(n float64) float64 { return portable.Log(n-1) / PeriodicInfectionRate() }

// GossipHeartbeatRounds is how many protocol periods a gossiped heartbeat counter may stand
// still in a group of n, failed of which have crashed, until the probability that anybody
// wrongly takes its owner for failed is below mistake. arrival is the probability that a
// message arrives. It is the model of van Renesse, Minsky and Hayden (Middleware 1998,
// section 3): in a round one member at random gossips to another one at random, and n
// rounds are a period. It is NaN where that takes too many steps.
func GossipHeartbeatRounds(n, failed, arrival, mistake float64) float64 {
	live := int(n - failed)
	if !(n >= 2 && n <= 1000 && live >= 2 && failed >= 0 && arrival > 0 && arrival <= 1 && mistake >= 1e-12 && mistake < 1) {
		return math.NaN()
	}
	knows := make([]float64, live+1) // the probability that so many know the counter
	knows[1] = 1
	for round := 1; round <= 400*int(n); round++ {
		for k := live; k > 1; k-- {
			rises := float64(k-1) / n * float64(live-k+1) / (n - 1) * arrival
			stays := 1 - float64(float64(k)/n*float64(live-k)/(n-1)*arrival)
			knows[k] = float64(knows[k]*stays) + float64(knows[k-1]*rises)
		}
		knows[1] *= 1 - float64(1/n*float64(live-1)/(n-1)*arrival)
		missing := 0.0 // summed from the small ones: 1 − knows[live] would lose them
		for _, p := range knows[:live] {
			missing += p
		}
		if float64(live)*missing <= mistake {
			return float64(round) / n
		}
	}
	return math.NaN()
}
