package blame

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"time"
)

// This file keeps `repro blame` from blaming a member only because its log was supplied and others were not.
//
// A candidate (type suspect) is a member that takes part in many false suspicions, either by raising them or by being
// their target. A member whose log we have always takes part in more of the known suspicions than one whose log is
// missing. So each candidate is first checked for an innocent explanation, and the rest are then compared with the cluster.

// blameRatio is how many times more false suspicions a candidate must have than the members it is compared with.
const blameRatio = 4

// confirmCandidates returns the candidates that the evidence supports, which may be none. Those that may have been cut
// off instead of slow are returned separately. It modifies the slice.
func (g *graph) confirmCandidates(candidates []suspect, all []*accusation, t *timeline) (slow []suspect, isolated []string) {
	isCandidate := nameSet(candidates)
	stats := collectSuspicionStats(all, isCandidate, t)
	timers := t.timers[""]
	manyCandidates := len(candidates) >= fewest

	candidates = slices.DeleteFunc(candidates, func(c suspect) bool {
		s := stats[c.name]
		logMissing := !g.seesSuspicionsBy(c.name)
		onlyRelays := logMissing && s.corroborated == 0 || g.tells[c.name] && !g.allTell && len(s.raised) > 0 && len(s.raisedAt) == 0
		switch {
		case manyCandidates && c.wrong < 2*fewest:
			return true // With cluster-wide packet loss, a few members stand out by chance.
		case (logMissing || !g.allTell && !g.refutes[c.name]) && len(s.raised) == 0:
			// One absence, or one short burst of suspicions against it, could be a restart.
			return len(t.of[c.name]) == 1 || s.last.Sub(s.first) <= timers.together()
		case onlyRelays && s.lastRaised.Sub(s.firstRaised) <= settling:
			// When a partition heals, the first member to reconnect relays all of its side's suspicions under its own name.
			return true
		case c.wrong < 3*fewest && g.needsMoreLogs(c.name, s):
			return true
		default:
			return !mostPeersLookHealthy(c, stats, isCandidate)
		}
	})
	if len(candidates) > 0 && !g.candidatesStandOut(candidates, stats, len(t.by) > 0) {
		return nil, nil
	}
	for _, c := range candidates {
		if stats[c.name].looksPartitioned(timers, t.of[c.name]) {
			isolated = append(isolated, c.name)
		} else {
			slow = append(slow, c)
		}
	}
	return slow, isolated
}

// suspicionStats summarizes the false suspicions that involve one member.
type suspicionStats struct {
	raised   map[string]int // how often it suspected each peer
	received map[string]int // how often each peer suspected it
	// corroborated counts the received suspicions that came from a known non-candidate, or that several members shared.
	corroborated int

	first, last             time.Time // the span of all suspicions, raised or received
	firstRaised, lastRaised time.Time

	// The remaining fields come from the member's own log.
	raisedAt      []time.Time // when it suspected a peer, in order
	refutedAt     []time.Time // when it refuted a suspicion against itself, in order
	firstPeerBack time.Time   // when a peer that it suspected first responded again; zero if none did
}

// collectSuspicionStats returns the statistics of every member that takes part in a false suspicion, by name.
func collectSuspicionStats(all []*accusation, isCandidate map[string]bool, t *timeline) map[string]*suspicionStats {
	stats := map[string]*suspicionStats{}
	for _, a := range all {
		if !a.wrong {
			continue
		}
		for _, name := range []string{a.by, a.of} {
			if stats[name] == nil {
				stats[name] = &suspicionStats{raised: map[string]int{}, received: map[string]int{}, first: a.at}
			}
			stats[name].last = a.at
		}
		source, target := stats[a.by], stats[a.of]
		if len(source.raised) == 0 {
			source.firstRaised = a.at
		}
		source.lastRaised = a.at
		source.raised[a.of]++
		target.received[a.by]++
		if a.agreed || (a.by != somebody && !isCandidate[a.by]) {
			target.corroborated++
		}

		switch a.observer {
		case a.by:
			source.raisedAt = append(source.raisedAt, a.at)
			ep := t.at(a.of, a.at)
			if ep != nil && ep.answered() && (source.firstPeerBack.IsZero() || ep.until.Before(source.firstPeerBack)) {
				source.firstPeerBack = ep.until
			}
		case a.of:
			target.refutedAt = append(target.refutedAt, a.at)
		}
	}
	return stats
}

// looksPartitioned reports whether the member suspected several peers in one unbroken run, and heard from nobody
// until the run ended. That indicates a network partition, because a slow member still receives some messages.
// absences are the periods in which others couldn't reach it.
func (s *suspicionStats) looksPartitioned(t timers, absences []*episode) bool {
	if len(s.raised) < 2 {
		return false
	}
	maxGap := t.together()
	firstContact := cmp.Or(s.firstPeerBack, never)
	if n := len(s.refutedAt); n > 0 {
		if s.refutedAt[n-1].Sub(s.refutedAt[0]) > maxGap {
			return false
		}
		if s.refutedAt[0].Before(firstContact) {
			firstContact = s.refutedAt[0]
		}
	}
	for _, ep := range absences { // A refutation of a suspicion that its source logged isn't in refutedAt.
		if ep.end == Refuted && ep.until.Before(firstContact) && s.firstRaised.Sub(ep.until) <= maxGap {
			firstContact = ep.until
		}
	}
	for i := 1; i < len(s.raisedAt); i++ {
		if s.raisedAt[i].Sub(s.raisedAt[i-1]) > maxGap {
			return false
		}
	}
	// Allow one later suspicion, because a probe may have been in flight when the partition healed.
	beforeContact, _ := slices.BinarySearchFunc(s.raisedAt, firstContact, time.Time.Compare)
	// A paused member also fails probes just as it resumes, so two must have failed earlier than that.
	return beforeContact >= max(2, len(s.raisedAt)-1) && firstContact.Sub(s.raisedAt[1]) > t.period
}

// needsMoreLogs reports whether the missing logs could clear a candidate whose own log we have.
func (g *graph) needsMoreLogs(name string, s *suspicionStats) bool {
	if g.allTell || !g.tells[name] || s.mostlyRaises() {
		return false
	}
	if len(s.raised) > 0 {
		// If a third of the logs are missing, a few suspicions in both directions could be a partition.
		return 3*len(g.tells) <= 2*len(g.members)
	}
	// A refutation names the peer that relayed the suspicion. Only that peer's log shows whether it also raised it.
	for peer := range s.received {
		if peer != somebody && !g.tells[peer] {
			return true
		}
	}
	return false
}

// mostPeersLookHealthy reports whether most of the non-candidates that c suspected, or was suspected by, are rarely
// suspected by anyone else. In a partition they would be, by the other members on c's side.
func mostPeersLookHealthy(c suspect, stats map[string]*suspicionStats, isCandidate map[string]bool) bool {
	var healthy, unhealthy int
	for _, peers := range []map[string]int{stats[c.name].raised, stats[c.name].received} {
		for peer := range peers {
			if isCandidate[peer] {
				continue
			}
			if blameRatio*stats[peer].corroborated < c.wrong {
				healthy++
			} else {
				unhealthy++
			}
		}
	}
	return healthy > unhealthy
}

// candidatesStandOut reports whether pairs of members that include a candidate average at least blameRatio times as
// many false suspicions as the other pairs. If the logs cover no other pair, there is nothing to compare with, so
// each candidate's own log must show a symptom instead.
func (g *graph) candidatesStandOut(candidates []suspect, stats map[string]*suspicionStats, showsProbes bool) bool {
	isCandidate := nameSet(candidates)
	otherPairs := g.countVisiblePairs(isCandidate)
	if otherPairs == 0 {
		for _, c := range candidates {
			if s := stats[c.name]; g.tells[c.name] && !s.isOneSided() && !s.looksStalled() {
				return false
			}
		}
		return true
	}
	candidatePairs := g.countVisiblePairs(nil) - otherPairs

	var candidateSuspicions, otherSuspicions int
	for p, row := range g.pairs {
		if isCandidate[p.by] || isCandidate[p.of] {
			candidateSuspicions += row.Wrong
		} else if p.by != somebody || !showsProbes { // Logs at level WARN show only refutations, which prove no accuser.
			otherSuspicions += row.Wrong
		}
	}
	// Penalize each extra candidate, because a larger set is more likely to cover most suspicions by chance.
	otherSuspicions += len(candidates) - 1
	return candidateSuspicions*otherPairs >= blameRatio*otherSuspicions*candidatePairs
}

// countVisiblePairs counts the pairs of members, neither of them excluded, in which we see the suspicions of at least one.
func (g *graph) countVisiblePairs(excluded map[string]bool) int {
	var members, unseen int
	for name := range g.members {
		if name == somebody || excluded[name] {
			continue
		}
		members++
		if !g.seesSuspicionsBy(name) {
			unseen++
		}
	}
	return members*(members-1)/2 - unseen*(unseen-1)/2
}

// seesSuspicionsBy reports whether the input shows the suspicions that a member raises, in its own log or in observed gossip.
func (g *graph) seesSuspicionsBy(name string) bool { return g.allTell || g.tells[name] }

// mostlyRaises reports whether the member raised at least three times as many suspicions as it received.
func (s *suspicionStats) mostlyRaises() bool { return sumCounts(s.raised) >= 3*sumCounts(s.received) }

// isOneSided reports whether the member suspects many peers and is rarely suspected, or the reverse.
// If the network were bad for everyone, the two counts would be similar.
func (s *suspicionStats) isOneSided() bool {
	raised, received := sumCounts(s.raised), sumCounts(s.received)
	if raised <= received {
		// The ratio is higher in this direction, because peers relay each suspicion.
		return len(s.received) >= fewest && received >= 8*raised
	}
	if len(s.raised) < fewest || !s.mostlyRaises() {
		return false
	}
	// If two peers account for 85% of many suspicions, those peers are the slow ones.
	counts := slices.Sorted(maps.Values(s.raised))
	topTwo := counts[len(counts)-1] + counts[len(counts)-2]
	return raised < 3*fewest || 100*topTwo < 85*raised
}

// looksStalled reports whether the member raises and refutes suspicions at the same moment more often than chance
// explains, by four standard deviations of a binomial distribution. A paused process does both when it resumes.
func (s *suspicionStats) looksStalled() bool {
	const tolerance = time.Second
	coincidences := 0
	for _, at := range s.raisedAt {
		next, _ := slices.BinarySearchFunc(s.refutedAt, at.Add(-tolerance), time.Time.Compare)
		if next < len(s.refutedAt) && s.refutedAt[next].Sub(at) <= tolerance {
			coincidences++
		}
	}
	// With timestamps in whole seconds, three different timestamps match each refutation.
	p := 3 * tolerance.Seconds() * float64(len(s.refutedAt)) / s.last.Sub(s.first).Seconds()
	expected := float64(len(s.raisedAt)) * p
	return coincidences >= fewest && p < 1 && float64(coincidences) > expected+4*math.Sqrt(expected*(1-p))
}

func nameSet(candidates []suspect) map[string]bool {
	names := map[string]bool{}
	for _, c := range candidates {
		names[c.name] = true
	}
	return names
}

func sumCounts(counts map[string]int) (sum int) {
	for _, n := range counts {
		sum += n
	}
	return sum
}
