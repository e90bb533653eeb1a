package lab

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/closedform"
	"github.com/swimlab/swimlab/internal/trial/portable"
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
	bypass float64 // the fraction of indirect probers whose path avoids the lossy links
}

// keyedRule is a rule of the network or of a fault, with the key that sets its loss.
type keyedRule struct {
	scenario.RuleFault
	key   string
	start time.Duration
}

// countRescuedProbes returns how many probes of one run get no answer over UDP and would lose their TCP handshake too,
// and the key whose loss causes most of them. The run ends after elapsed.
func countRescuedProbes(s *scenario.Scenario, dataset datasetLinks, elapsed time.Duration) (key string, total float64) {
	system, rules := findTCPProber(s), listRules(s)
	arrives, indirect := 1-float64(s.Network.Loss), countIndirectProbers(s, system, dataset.meanRTT)
	failsOverUDP := func(source lossSource) float64 {
		q := arrives * (1 - float64(source.rate*source.links))
		relayed := float64(source.bypass*portable.Pow(arrives, 4)) + float64((1-source.bypass)*portable.Pow(q, 4))
		return float64(source.probes * closedform.FailedProbes(q, 0) * portable.Pow(1-relayed, indirect))
	}
	var sources []lossSource
	if !blocksTCP(s, rules, keyedRule{}) {
		sources = append([]lossSource{{key: "network.loss", links: 1, probes: 1}}, dataset.lossyNodes...)
	}
	blocked := 0.0 // the fraction of probes that need TCP because a rule blocks UDP
	for _, r := range rules {
		if r.LargerThan > 0 { // A rule about large datagrams spares TCP whatever the key says.
			continue
		}
		if r.Block == scenario.Datagrams {
			blocked += failsOverUDP(measureRule(s, r, 1, elapsed))
		}
		if r.Lose > 0 && !blocksTCP(s, rules, r) {
			sources = append(sources, measureRule(s, r, float64(r.Lose), elapsed))
		}
	}
	probes, byKey := float64(s.Capacity())*float64(elapsed)/float64(system.ProtocolPeriod), map[string]float64{}
	for _, source := range sources {
		needTCP := min(failsOverUDP(source)+blocked, source.probes)
		rescued := float64(probes * needTCP * closedform.FailedProbes(arrives*(1-source.rate), 0))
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
		rules = append(rules, keyedRule{r, fmt.Sprintf("network.rules.%d.lose", i), 0})
	}
	for i, f := range s.Faults {
		if f.Rule != nil {
			rules = append(rules, keyedRule{*f.Rule, fmt.Sprintf("faults.%d.rule.lose", i), f.At.Mean()})
		} else if f.Loss != nil {
			r := scenario.RuleFault{From: &f.Loss.Target, For: f.Loss.For, Effect: scenario.Effect{Lose: f.Loss.Rate}}
			rules = append(rules, keyedRule{r, fmt.Sprintf("faults.%d.loss", i), f.At.Mean()})
		}
	}
	return rules
}

// blocksTCP reports whether a rule blocks TCP on a lossy rule's links for at least as long, which is a choice about TCP too.
// The block must be in effect halfway through the loss.
func blocksTCP(s *scenario.Scenario, rules []keyedRule, lossy keyedRule) bool {
	halfway := lossy.start + min(cmp.Or(lossy.For, s.Run.Duration), s.Run.Duration-lossy.start)/2
	stopsTCP := func(r keyedRule) bool {
		return r.Block == scenario.Connections || r.Block == scenario.Everything
	}
	// Two rules that draw their members at random get different ones.
	covers := func(t, other *scenario.Target) bool {
		return t == nil || other != nil && t.Named() > 0 && t.Site == other.Site && slices.Equal(t.IDs, other.IDs)
	}
	return stopsTCP(lossy) || slices.ContainsFunc(rules, func(r keyedRule) bool {
		lastsToTheEnd := r.For == 0 || r.start+r.For >= s.Run.Duration
		lastsAsLong := lastsToTheEnd || lossy.For > 0 && r.For >= lossy.For
		isOnHalfway := r.start <= halfway && (r.For == 0 || r.start+r.For > halfway)
		return stopsTCP(r) && isOnHalfway && lastsAsLong && r.Links == 0 && covers(r.From, lossy.From) && covers(r.To, lossy.To)
	})
}

// measureRule describes a rule that loses a given fraction of the packets on its links.
func measureRule(s *scenario.Scenario, r keyedRule, rate float64, elapsed time.Duration) lossSource {
	members, pairs, involved := float64(s.System.Members), 2.0, 0.0 // A probe can cross a link in either direction.
	for _, t := range []*scenario.Target{r.From, r.To} {
		count := members
		if t != nil {
			count = float64(max(t.Named(), t.Count(s.Capacity())))
		}
		pairs, involved = pairs*count/members, involved+count
	}
	probes := min(pairs, 1)
	if r.For > 0 && r.For < elapsed {
		probes *= float64(r.For) / float64(elapsed)
	}
	return lossSource{r.key, rate, cmp.Or(float64(r.Links), 1), probes, max(members-involved, 0) / max(members-2, 1)}
}

// datasetLinks describes the links between those nodes of a dataset that members may run on.
type datasetLinks struct {
	lossyNodes []lossSource // each with the mean loss of its links
	meanRTT    time.Duration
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
	others := max(len(hosts)-1, 1)
	for _, i := range hosts {
		sum := 0.0
		for _, j := range hosts {
			out, _ := matrix.Loss(i, j)
			in, _ := matrix.Loss(j, i)
			rtt, _ := matrix.RTT(i, j)
			sum, d.meanRTT = sum+(out+in)/2, d.meanRTT+rtt/time.Duration(len(hosts)*others)
		}
		if rate := min(sum/float64(others), 1); rate > 0 {
			d.lossyNodes = append(d.lossyNodes, lossSource{key: "network.dataset", rate: rate, links: 1, probes: 1 / float64(len(hosts))})
		}
	}
	return d
}
