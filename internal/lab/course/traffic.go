package course

import (
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// This file has the metrics that count messages.

// gossipPerChange is how many gossip messages a member may send for each state change that it reports.
// It covers the update's 15 transmissions, and a few more for confirmations, which members don't report.
const gossipPerChange = 20

// mostAtOnce is the most messages that a member can send in one instant without making it a broadcast.
const mostAtOnce = 6

// findTimedGossip returns the messages that look as if a gossip timer sent them. The grader can't interpret a message,
// so it looks for those that aren't a reply, get none, and aren't part of a broadcast.
func (s playedScene) findTimedGossip() map[*scenario.MessageRecord]bool {
	type memberInstant struct {
		member uint32
		at     time.Duration
	}
	wrote, read := map[memberInstant]int{}, map[memberInstant]int{}
	for _, m := range s.Messages {
		wrote[memberInstant{m.From, m.Written}]++
		read[memberInstant{m.To, m.Read}]++
	}
	gossip := map[*scenario.MessageRecord]bool{}
	for _, m := range s.Messages {
		sending, reading := memberInstant{m.From, m.Written}, memberInstant{m.To, m.Read}
		if m.Read != scenario.Never && read[sending] == 0 && wrote[reading] == 0 && wrote[sending] <= mostAtOnce {
			gossip[m] = true
		}
	}
	return gossip
}

// countAllowedGossip is the number of messages that the limits on load leave out.
// A timer that keeps sending when there is no news exceeds it.
func (s playedScene) countAllowedGossip() int {
	changes := 0
	for _, e := range s.Events {
		if changeFormats[e.Kind] != "" {
			changes++
		}
	}
	return min(len(s.findTimedGossip()), gossipPerChange*changes)
}

// meanLoad is the messages that a running member sends per second before until, leaving out the uncounted messages.
func (s playedScene) meanLoad(until time.Duration, uncounted int) Finding {
	sent, memberSeconds := -uncounted, 0.0
	for _, m := range s.Messages {
		if m.Written < until {
			sent++
		}
	}
	for _, h := range s.Histories {
		memberSeconds += max(0, min(h.Crashed, until)-h.Started).Seconds()
	}
	return Finding{Value: float64(sent) / memberSeconds, Evidence: s.largestBurst(0, until).Evidence}
}

// largestBurst is the most messages that one member sends in one second of the clock.
func (s playedScene) largestBurst(from, until time.Duration) Finding {
	type memberSecond struct {
		member uint32
		second time.Duration
	}
	var busiest memberSecond
	sent := map[memberSecond]float64{}
	for _, m := range s.Messages {
		if from <= m.Written && m.Written < until {
			this := memberSecond{m.From, m.Written.Truncate(time.Second)}
			if sent[this]++; sent[this] > sent[busiest] {
				busiest = this
			}
		}
	}
	return Finding{Value: sent[busiest], Evidence: func() Evidence { return evidenceOf(s.DrawTraffic(busiest.member, busiest.second)) }}
}
