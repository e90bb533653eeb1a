// Package closedform holds the formulas that measurements are drawn beside and
// judged against. Times are in protocol periods, n is the number of members.
//
// Each function cites where its formula stands. Papers:
//
//   - SWIM: Das, Gupta, Motivala, "SWIM: Scalable Weakly-consistent
//     Infection-style Process Group Membership Protocol", DSN 2002.
//   - Demers et al.: "Epidemic Algorithms for Replicated Database Maintenance",
//     PODC 1987.
//   - Gupta, Chandra, Goldszmidt: "On Scalable and Efficient Distributed Failure
//     Detectors", PODC 2001.
//   - Bailey: "The Mathematical Theory of Infectious Diseases", 1975.
package closedform

import (
	"math"
	"sync"

	"github.com/swimlab/swimlab/internal/trial/portable"
)

// PingTarget is the probability that a given member is chosen as ping target by
// at least one other in a period, with random targets, when the fraction qf of
// n members is up: 1-(1-qf/n)^(n-1). SWIM section 3.1.
func PingTarget(n, qf float64) float64 { return 1 - portable.Pow(1-qf/n, n-1) }

// DetectionTime is the expected time from a crash to its first detection by any
// member, in periods, in a large group of which the fraction qf is up:
// 1/(1-e^-qf), which is e/(e-1) at qf = 1. SWIM section 3.1.
func DetectionTime(qf float64) float64 { return 1 / (1 - portable.Exp(-qf)) }

// DetectionTimeIn is DetectionTime in a group of n members: the mean of the
// geometric distribution with the success probability [PingTarget].
func DetectionTimeIn(n, qf float64) float64 { return 1 / PingTarget(n, qf) }

// FalseDetection is the probability that a member that is up is falsely
// detected as failed in a period: qf (1-qml²) (1-qf qml⁴)^k e^qf/(e^qf-1). qml
// is the probability that a packet arrives in time, k the number of members
// asked to ping indirectly. SWIM section 3.1.
func FalseDetection(qf, qml, k float64) float64 {
	return qf * (1 - float64(qml*qml)) * portable.Pow(1-float64(qf*portable.Pow(qml, 4)), k) * portable.Exp(qf) / portable.Expm1(qf)
}

// Infected is the expected number of n members that have heard of an update t
// periods after the first did: n/(1+(n-1)e^(-(2-1/n)t)). SWIM section 4.1,
// after Bailey.
func Infected(n, t float64) float64 {
	return n / (1 + float64((n-1)*portable.Exp(-(2-1/n)*t)))
}

// InfectionTime is when half of the members have heard of an update:
// [Infected] solved for n/2, ln(n-1)/(2-1/n) periods.
func InfectionTime(n float64) float64 { return portable.Log(n-1) / (2 - 1/n) }

// ProbeBound is the largest number of periods between two pings of one member
// to another with round-robin selection: 2n-1, n being the length of the
// pinging member's list. SWIM section 4.3.
func ProbeBound(n float64) float64 { return 2*n - 1 }

// PiggybackLimit is how often a member sends one update: lambda ceil(ln(n+1)).
// SWIM section 5 sets lambda to 3 and uses the same number of periods as the
// suspicion time-out.
func PiggybackLimit(n, lambda float64) float64 { return lambda * math.Ceil(portable.Log(n+1)) }

// ProbeMessages is the most messages that one ping of a crashed or unreachable
// member causes in the whole group: ping and ack, and for each of k helpers
// ping-req, ping, ack and the relayed ack, 2+4k. From the protocol of SWIM
// section 3.1.
func ProbeMessages(k float64) float64 { return 2 + float64(4*k) }

// OptimalLoad is the fewest messages a time unit with which a member can make itself
// known to be up, whatever the detector: ln(mistake)/ln(loss)/time. A crash must be
// noticed within that time, and a member that is up may be declared faulty within it
// with the probability mistake. Its messages are lost independently with the probability
// loss, and if all of them are, nothing tells it from a crashed one. Gupta et al.
func OptimalLoad(mistake, loss, time float64) float64 {
	return portable.Log(mistake) / portable.Log(loss) / time
}

// Function is a formula under the name that experiment definitions use.
type Function struct {
	Name string
	Args []string
	Of   func(args []float64) float64
}

// Functions lists the formulas that definitions can name.
var Functions = []Function{
	{"ping_target", []string{"n", "qf"}, func(a []float64) float64 { return PingTarget(a[0], a[1]) }},
	{"detection_time", []string{"qf"}, func(a []float64) float64 { return DetectionTime(a[0]) }},
	{"detection_time_in", []string{"n", "qf"}, func(a []float64) float64 { return DetectionTimeIn(a[0], a[1]) }},
	{"false_detection", []string{"qf", "qml", "k"}, func(a []float64) float64 { return FalseDetection(a[0], a[1], a[2]) }},
	{"bailey", []string{"n", "t"}, func(a []float64) float64 { return Infected(a[0], a[1]) }},
	{"infection_time", []string{"n"}, func(a []float64) float64 { return InfectionTime(a[0]) }},
	{"infection_rate", nil, func([]float64) float64 { return PeriodicInfectionRate() }},
	{"infected_periodic", []string{"n", "t"}, func(a []float64) float64 { return InfectedPeriodic(a[0], a[1]) }},
	{"infection_time_periodic", []string{"n"}, func(a []float64) float64 { return InfectionTimePeriodic(a[0]) }},
	{"probe_bound", []string{"n"}, func(a []float64) float64 { return ProbeBound(a[0]) }},
	{"piggyback_limit", []string{"n", "lambda"}, func(a []float64) float64 { return PiggybackLimit(a[0], a[1]) }},
	{"residue", []string{"t"}, func(a []float64) float64 { return Residue(a[0]) }},
	{"retransmit_limit", []string{"n", "lambda"}, func(a []float64) float64 { return RetransmitLimit(a[0], a[1]) }},
	{"update_missed", []string{"n", "sources", "tellings", "fanout"}, func(a []float64) float64 { return UpdateMissed(a[0], a[1], a[2], a[3]) }},
	{"update_incomplete", []string{"n", "sources", "tellings", "fanout"}, func(a []float64) float64 { return UpdateIncomplete(a[0], a[1], a[2], a[3]) }},
	{"gossip_heartbeat_periods", []string{"n", "failed", "arrival", "mistake"}, remembered(GossipHeartbeatRounds)},
	{"early_cut", []string{"observers", "high", "low", "failures"}, remembered(EarlyCut)},
	{"probe_messages", []string{"k"}, func(a []float64) float64 { return ProbeMessages(a[0]) }},
	{"optimal_load", []string{"mistake", "loss", "time"}, func(a []float64) float64 { return OptimalLoad(a[0], a[1], a[2]) }},
}

// remembered is a slow formula that works out each value once: an interval evaluates its
// claim a thousand times.
func remembered(slow func(a, b, c, d float64) float64) func([]float64) float64 {
	var known sync.Map
	return func(a []float64) float64 {
		of := [4]float64(a)
		if value, is := known.Load(of); is {
			return value.(float64)
		}
		value := slow(a[0], a[1], a[2], a[3])
		known.Store(of, value)
		return value
	}
}
