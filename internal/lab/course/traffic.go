package course

import (
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// This file has the metrics that count messages.

// gossipPerChange is how many gossip messages a member may send for each state change that it reports.
// It covers the update's 15 transmissions, and as many again for confirmations, which members don't report.
const gossipPerChange = 30

// countTimedGossip counts the messages that a gossip timer accounts for, up to [gossipPerChange] per state change.
// The grader can't interpret a message, so it looks for those that aren't a reply and get none. Probes never
// qualify, and neither does a timer that keeps sending when there is no news.
func (s playedScene) countTimedGossip() int {
	type memberInstant struct {
		member uint32
		at     time.Duration
	}
	wrote, read := map[memberInstant]bool{}, map[memberInstant]bool{}
	for _, m := range s.Messages {
		wrote[memberInstant{m.From, m.Written}], read[memberInstant{m.To, m.Read}] = true, true
	}
	var oneWay, changes int
	for _, m := range s.Messages {
		if m.Read != scenario.Never && !read[memberInstant{m.From, m.Written}] && !wrote[memberInstant{m.To, m.Read}] {
			oneWay++
		}
	}
	for _, e := range s.Events {
		if changeFormats[e.Kind] != "" {
			changes++
		}
	}
	return min(oneWay, gossipPerChange*changes)
}

// meanLoad is the messages that a running member sends in a second, up to an instant, less some that don't count.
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
