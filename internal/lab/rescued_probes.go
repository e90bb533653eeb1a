package lab

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/closedform"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// This file estimates how many probes succeed only because packet loss spares TCP. The estimate decides whether to warn,
// and is never shown. Where it simplifies, it mostly errs on the high side.

// lossSource is one cause of packet loss.
type lossSource struct {
	key    string  // in the definition
	rate   float64 // on a lossy link
	links  float64 // the fraction of an affected member's links that are lossy
	probes float64 // the fraction of a run's probes that it affects
}

// keyedRule is a rule of the network or of a fault, with the key that sets its loss.
type keyedRule struct {
	scenario.RuleFault
	key string
}

// countRescuedProbes returns how many probes of one run get no answer over UDP and would lose their TCP handshake too,
// and the key whose loss causes most of them.
func countRescuedProbes(s *scenario.Scenario, dataset datasetLinks) (key string, total float64) {
	system, rules := findTCPProber(s), listRules(s)
	var sources []lossSource
	if !blocksTCP(rules, scenario.RuleFault{}) {
		sources = append([]lossSource{{key: "network.loss", links: 1, probes: 1}}, dataset.lossyNodes...)
	}
	for _, r := range rules {
		// A rule about large datagrams spares TCP whatever the key says.
		if r.Lose > 0 && r.LargerThan == 0 && !blocksTCP(rules, r.RuleFault) {
			sources = append(sources, lossSource{r.key, float64(r.Lose), cmp.Or(float64(r.Links), 1), findAffectedProbes(s, r.RuleFault)})
		}
	}
	blocksUDP := slices.ContainsFunc(rules, func(r keyedRule) bool { return r.Block == scenario.Datagrams && r.LargerThan == 0 })
	probes := float64(s.Capacity()) * float64(s.Run.Duration) / float64(system.ProtocolPeriod)
	indirect := countIndirectProbers(s, system, dataset.longestRTT)
	arrives, byKey := 1-float64(s.Network.Loss), map[string]float64{}
	for _, source := range sources {
		failsOverUDP := closedform.FailedProbes(arrives*(1-float64(source.rate*source.links)), indirect)
		if blocksUDP {
			failsOverUDP = 1
		}
		rescued := float64(probes * source.probes * failsOverUDP * closedform.FailedProbes(arrives*(1-source.rate), 0))
		total += rescued
		if byKey[source.key] += rescued; byKey[source.key] > byKey[key] {
			key = source.key
		}
	}
	return key, total
}

// findTCPProber returns the settings of members that repeat a failed ping over TCP, or nil if none do.
func findTCPProber(s *scenario.Scenario) *scenario.System {
	if s.System.StreamFallback {
		return &s.System
	}
	for _, part := range s.System.Mixed {
		if part.Members > 0 && part.System.StreamFallback {
			return part.System
		}
	}
	return nil
}

// countIndirectProbers returns how many indirect probes can make up for a lost ping. On a slow network, they finish too late.
func countIndirectProbers(s *scenario.Scenario, system *scenario.System, datasetRTT time.Duration) float64 {
	rtt := datasetRTT + 2*(s.Network.Latency.Mean()+s.Network.Jitter.Mean()+s.Network.BetweenSites.Mean())
	if limit, _ := closedform.RTTLimit(system.ProtocolPeriod, system.PingTimeout, system.ShortRelay); rtt >= limit {
		return 0
	}
	return float64(max(min(system.PingReqMembers, s.Capacity()-2), 0))
}

// listRules returns a scenario's rules, including those that its loss faults are shorthand for.
func listRules(s *scenario.Scenario) (rules []keyedRule) {
	for i, r := range s.Network.Rules {
		rules = append(rules, keyedRule{r, fmt.Sprintf("network.rules.%d.lose", i)})
	}
	for i, f := range s.Faults {
		if f.Rule != nil {
			rules = append(rules, keyedRule{*f.Rule, fmt.Sprintf("faults.%d.rule.lose", i)})
		} else if f.Loss != nil {
			r := scenario.RuleFault{From: &f.Loss.Target, For: f.Loss.For, Effect: scenario.Effect{Lose: f.Loss.Rate}}
			rules = append(rules, keyedRule{r, fmt.Sprintf("faults.%d.loss", i)})
		}
	}
	return rules
}

// blocksTCP reports whether a rule blocks TCP on a lossy rule's links for at least as long, which is a choice about TCP too.
func blocksTCP(rules []keyedRule, lossy scenario.RuleFault) bool {
	stopsTCP := func(r scenario.RuleFault) bool {
		return r.Block == scenario.Connections || r.Block == scenario.Everything
	}
	// Two rules that draw their members at random get different ones.
	covers := func(t, other *scenario.Target) bool {
		return t == nil || other != nil && t.Named() > 0 && t.Site == other.Site && slices.Equal(t.IDs, other.IDs)
	}
	return stopsTCP(lossy) || slices.ContainsFunc(rules, func(r keyedRule) bool {
		lastsAsLong := r.For == 0 || lossy.For > 0 && r.For >= lossy.For
		return stopsTCP(r.RuleFault) && lastsAsLong && r.Links == 0 && covers(r.From, lossy.From) && covers(r.To, lossy.To)
	})
}

// findAffectedProbes returns the fraction of a run's probes that a rule's members send or receive while it lasts.
func findAffectedProbes(s *scenario.Scenario, r scenario.RuleFault) float64 {
	fraction := 1.0
	for _, t := range []*scenario.Target{r.From, r.To} {
		if t != nil {
			fraction = min(fraction, 2*float64(max(t.Named(), t.Count(s.System.Members)))/float64(s.System.Members))
		}
	}
	if r.For > 0 && r.For < s.Run.Duration {
		fraction *= float64(r.For) / float64(s.Run.Duration)
	}
	return fraction
}

// datasetLinks describes the links between those nodes of a dataset that members may run on.
type datasetLinks struct {
	lossyNodes []lossSource // each with the mean loss of its links
	longestRTT time.Duration
}

func (l *Lab) readDatasetLinks(n *scenario.Network) (d datasetLinks) {
	store, opens := l.Datasets.(*datasets.Store)
	if !opens || n.Dataset == "" {
		return d
	}
	matrix, err := store.WithoutFetching().Open(n.Dataset)
	if err != nil { // The plan reports a dataset that doesn't open.
		return d
	}
	hosts := n.PossibleHosts(matrix)
	for _, i := range hosts {
		sum := 0.0
		for _, j := range hosts {
			out, _ := matrix.Loss(i, j)
			in, _ := matrix.Loss(j, i)
			rtt, _ := matrix.RTT(i, j)
			sum, d.longestRTT = sum+(out+in)/2, max(d.longestRTT, rtt)
		}
		if rate := min(sum/float64(max(len(hosts)-1, 1)), 1); rate > 0 {
			d.lossyNodes = append(d.lossyNodes, lossSource{key: "network.dataset", rate: rate, links: 1, probes: 1 / float64(len(hosts))})
		}
	}
	return d
}
