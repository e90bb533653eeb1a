package closedform

import (
	"fmt"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/portable"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/lifeguard"
	"github.com/swimlab/swimlab/swim"
)

// Group is a group whose behaviour can be told beforehand. Time-outs, limits and intervals
// come from the protocol's own code, as a member of the group would have them.
type Group struct {
	system    scenario.System
	members   int
	swim      swim.Config
	lifeguard lifeguard.Config
	policy    *lifeguard.Policy
	loss      float64
}

// Expectation is one quantity of a group.
type Expectation struct {
	Quantity string  `json:"quantity"`
	Value    float64 `json:"value"`
	Unit     string  `json:"unit"`
	// Formula is how the value comes about; [Group.Symbols] explains its symbols.
	Formula string `json:"formula"`
	// Experiment holds the formula against measurements.
	Experiment string `json:"experiment"`
}

// Words name the quantity for people. Programs find it in JSON by Quantity, which therefore never changes.
func (e Expectation) Words() string {
	return strings.NewReplacer(
		"time-out", "timeout",
		"over a stream", "over TCP",
		"95 %", "95%",
		"its first verdict", "first being declared dead",
		"nobody confirming", "unconfirmed",
		"an update to half the group", "time until half the cluster has an update",
		"messages in the group for a failed probe", "messages in all for one failed probe",
		"in the group", "in the cluster",
		"messages of one member that carry one update", "transmissions of one update per member",
		"between a member's push/pulls", "push/pull interval",
		"period of a member that doubts itself most", "probe interval at the worst health score",
	).Replace(e.Quantity)
}

// NewGroup returns the group of the `system` section of a definition. loss is the share of
// datagrams that are lost, from 0 to below 1. Errors are *trial.KeyError.
func NewGroup(system map[string]any, loss float64) (*Group, error) {
	var s scenario.System
	if err := s.Read(system); err != nil {
		return nil, err
	}
	if s.Members < 2 {
		return nil, &trial.KeyError{Key: "system.members", Got: s.Members, Want: "2 or more"}
	}
	if !(loss >= 0 && loss < 1) {
		return nil, &trial.KeyError{Key: "network.loss", Got: loss, Want: "a fraction that is at least 0 and less than 1"}
	}
	return GroupOf(s, loss), nil
}

// GroupOf is like [NewGroup] for a decoded section and a loss that are known to be valid.
func GroupOf(s scenario.System, loss float64) *Group {
	g := &Group{system: s, members: s.Members, swim: s.Config(), lifeguard: s.Lifeguard.Config(), loss: loss}
	g.policy = lifeguard.New(g.swim, g.lifeguard)
	return g
}

// Expect works out what can be said of the group beforehand: means in a quiet group
// without slow members, unless the quantity says otherwise.
func (g *Group) Expect() []Expectation {
	c, n := g.swim, float64(g.members)
	period := c.ProtocolPeriod.Seconds()
	var all []Expectation
	add := func(quantity string, value float64, unit, formula, experiment string) {
		all = append(all, Expectation{quantity, value, unit, formula, experiment})
	}

	add("crash to its first failed probe", g.failedProbe(1).Seconds(), "s", "(2 − 1/n)·T'", "swim2002/fig3a")
	if c.Suspicion {
		formula := "α·⌈ln(n+1)⌉·T'"
		if c.Log10 {
			formula = "α·max(1, log10 n)·T'"
		}
		longest, shortest := g.policy.TimeoutAfter(g.members, 0), g.policy.TimeoutAfter(g.members, g.confirmations())
		if longest > shortest {
			add("suspicion time-out once confirmed", shortest.Seconds(), "s", formula, "swim2002/fig3c")
			add("suspicion time-out, nobody confirming", longest.Seconds(), "s", "β times as long", "lifeguard2018/threshold")
		} else {
			add("suspicion time-out", shortest.Seconds(), "s", formula, "swim2002/fig3c")
		}
	}
	add("crash to its first verdict", g.verdict(g.failedProbe(1)).Seconds(), "s", "failed probes and suspicion", "lifeguard2018/threshold")
	add("95 % of crashes are declared within", g.VerdictWithin(0.95).Seconds(), "s", "after a late first probe", "lifeguard2018/threshold")
	switch {
	case c.Dissemination != swim.Infection:
	case c.GossipInterval > 0:
		// A round of gossip can't reach more members than there are, or than a member tells of one update.
		fanout, interval := float64(min(c.GossipNodes, g.members-1, c.RetransmitLimit(g.members))), c.GossipInterval.Seconds()/period
		periods := GossipInfectionTime(n, fanout, interval) + gossipStartDelay(fanout, interval)
		add("an update to half the group", periods*period, "s", "wait + ln(n−1)/(g/G+1.63/T')", "agreement/dissemination")
	default:
		add("an update to half the group", InfectionTimePeriodic(n)*period, "s", "ln(n−1)/1.63·T'", "swim2002/infection")
	}
	if c.Selection == swim.RoundRobin {
		add("longest wait for a probe by a given member", ProbeBound(n)*period, "s", "(2n−1)·T'", "swim2002/probe-bound")
	}

	add("messages that an idle member sends", 2/period, "a second", "a ping and an ack each T'", "swim2002/fig2")
	helpers := min(c.PingReqMembers, g.members-2)
	add("messages in the group for a failed probe", ProbeMessages(float64(helpers)), "at most", "2 + 4k", "swim2002/load-under-failure")
	if c.Dissemination == swim.Infection {
		formula := "λ·⌈ln(n+1)⌉"
		if c.Log10 {
			formula = "λ·⌈log10(n+1)⌉"
		}
		add("messages of one member that carry one update", float64(c.RetransmitLimit(g.members)), "at most", formula, "swim2002/infection")
	}
	if c.PushPullInterval > 0 {
		formula := "P"
		if c.PushPullEvery(g.members) > c.PushPullInterval {
			formula = "P·(⌈log2 n − 5⌉ + 1)"
		}
		add("between a member's push/pulls", c.PushPullEvery(g.members).Seconds(), "s", formula, "agreement/load")
	}
	failed, formula := n*FailedProbes(1-g.loss, float64(helpers))*3600/period, "n·(1−q²)(1−q⁴)^k·3600 s/T'"
	if c.StreamFallback {
		add("pings repeated over a stream, by loss alone", n*FailedProbes(1-g.loss, 0)*3600/period, "an hour", "n·(1−q²)·3600 s/T'", "swim2002/false-detection")
		failed, formula = failed*(1-g.rescuedByTCP()), "n(1−q²)(1−q⁴)^k(1−r)·3600 s/T'"
	}
	add("failed probes of healthy members, by loss", failed, "an hour", formula, "swim2002/false-detection")
	if g.lifeguard.LHAProbe {
		doubtful := lifeguard.New(g.swim, g.lifeguard)
		doubtful.AdjustHealth(g.lifeguard.S)
		longest, _ := doubtful.Probe()
		add("period of a member that doubts itself most", longest.Seconds(), "s", "(S+1)·T'", "lifeguard2018/interval")
	}
	return all
}

// rescuedByTCP is the probability that a TCP ping is answered before its probe ends, despite packet loss.
func (g *Group) rescuedByTCP() float64 {
	return scenario.ExchangesWithin(g.loss, g.swim.ProtocolPeriod-g.swim.PingTimeout)
}

// failedProbe is when the j-th member's probe of a crashed one fails, on average and counted
// from the crash: each of n−1 others probes it at a random moment of n−1 periods, and waits
// for a period.
func (g *Group) failedProbe(j int) time.Duration {
	n := float64(g.members)
	return time.Duration((float64(float64(j)*(1-1/n)) + 1) * float64(g.swim.ProtocolPeriod))
}

// confirmations is how many confirmations of a suspicion count.
func (g *Group) confirmations() int {
	if g.policy.Confirmations == nil {
		return 0
	}
	return min(g.policy.Confirmations(g.members), swim.MaxConfirmations)
}

// VerdictWithin is how long after a crash such a share of them has been declared by somebody.
func (g *Group) VerdictWithin(share float64) time.Duration {
	others := float64(g.members - 1)
	wait := float64(others * (1 - portable.Pow(1-share, 1/others))) // none of the others has probed it until then
	return g.verdict(time.Duration((wait + 1) * float64(g.swim.ProtocolPeriod)))
}

// verdict is when the first member declares a crashed one faulty, the first probe having
// failed at an instant. Each further failed probe confirms the suspicion, and shortens its
// time-out.
func (g *Group) verdict(first time.Duration) time.Duration {
	if !g.swim.Suspicion {
		return first
	}
	verdict := first + g.policy.TimeoutAfter(g.members, 0)
	for c := 1; c <= g.confirmations(); c++ {
		confirmed := first + g.failedProbe(1+c) - g.failedProbe(1)
		verdict = min(verdict, max(confirmed, first+g.policy.TimeoutAfter(g.members, c)))
	}
	return verdict
}

// Symbols explains the symbols in the formulas of Expect, with their values in this group,
// a line each.
func (g *Group) Symbols() []string {
	c := g.swim
	symbols := []string{
		fmt.Sprintf("n = %d members", g.members),
		fmt.Sprintf("T' = %v s, the protocol period", c.ProtocolPeriod.Seconds()),
		fmt.Sprintf("k = %d, the number of indirect probers", min(c.PingReqMembers, g.members-2)),
		fmt.Sprintf("q = %s, the fraction of packets that arrive", number.Rounded(1-g.loss, 4)),
	}
	add := func(has bool, format string, value any) {
		if has {
			symbols = append(symbols, fmt.Sprintf(format, value))
		}
	}
	add(c.Suspicion, "α = %v, the suspicion multiplier", c.SuspicionMult)
	add(c.Suspicion && g.confirmations() > 0, "β = %v, the ratio of the longest to the shortest suspicion timeout", g.lifeguard.Beta)
	add(c.Dissemination == swim.Infection, "λ = %v, the retransmit multiplier", c.RetransmitMult)
	add(c.GossipInterval > 0, "g = %v, the gossip fanout", c.GossipNodes)
	add(c.GossipInterval > 0, "G = %v s, the gossip interval", c.GossipInterval.Seconds())
	add(c.PushPullInterval > 0, "P = %v s, the push/pull interval in clusters of up to 32 members", c.PushPullInterval.Seconds())
	add(c.StreamFallback, "r = %s, the fraction of TCP pings that are answered in time", number.Rounded(g.rescuedByTCP(), 4))
	add(g.lifeguard.LHAProbe, "S = %v, the maximum local health score", g.lifeguard.S)
	return symbols
}
