package course

import (
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// This file has the metrics that look at who is on each member's membership list.

func isRemoval(e scenario.Event) bool { return e.Kind == scenario.Faulty || e.Kind == scenario.Left }
func isRevival(e scenario.Event) bool { return e.Kind == scenario.Joined || e.Kind == scenario.Cleared }

// listingAt reports whether one member lists another just before a time, and since when that has been so.
// A suspect counts as listed.
func (s playedScene) listingAt(by, about uint32, at time.Duration) (listed bool, since time.Duration) {
	listed = int(max(by, about)) < s.Members
	for _, e := range s.Events {
		switch {
		case e.At >= at:
			return listed, since
		case e.Kind == scenario.Started && e.Subject == by:
			listed, since = false, e.At
		case e.Observer == by && e.Subject == about && (listed && isRemoval(e) || !listed && e.Kind == scenario.Joined):
			listed, since = !listed, e.At
		}
	}
	return listed, since
}

// wasListedAt reports whether any of the surviving members listed a member just before a time.
func (s playedScene) wasListedAt(id uint32, at time.Duration) bool {
	return slices.ContainsFunc(s.Running(), func(by uint32) bool {
		listed, _ := s.listingAt(by, id, at)
		return listed
	})
}

// reportUnlisted fails a check that times a member's removal, because the member was already missing when it stopped.
func (s playedScene) reportUnlisted(id uint32, verb string, at time.Duration) Finding {
	return Finding{Value: math.Inf(1), Evidence: func() Evidence {
		title := fmt.Sprintf("Nobody lists member %d when it %s at %.1f s, so there is no removal to time", id, verb, at.Seconds())
		by := s.Running()[0]
		e := evidenceOf(s.DrawOpinions(by, id, title))
		if last := s.LastWord(by, id); isRemoval(last) {
			e.Cause = s.describeCause(last)
		}
		return e
	}}
}

// timeCompleteLists is the time from [Scene.From] until all running members list each other for good.
func (s playedScene) timeCompleteLists() (slowest Finding) {
	for _, by := range s.Running() {
		for _, about := range s.Running() {
			listed, since := s.listingAt(by, about, scenario.Never)
			took, when := (since - s.From).Seconds(), fmt.Sprintf("until %.1f s", since.Seconds())
			if !listed {
				took, when = math.Inf(1), "at the end"
			}
			if by == about || took <= slowest.Value {
				continue
			}
			slowest = Finding{Value: took, Evidence: func() Evidence {
				e := evidenceOf(s.DrawOpinions(by, about, fmt.Sprintf("Member %d is running, but is missing from member %d's list %s", about, by, when)))
				if last := s.LastWord(by, about); isRemoval(last) && last.At == since {
					e.Cause = s.describeCause(last) + " " + s.describeLastMessage(about, by, since, s.End)
				}
				return e
			}}
		}
	}
	return slowest
}

// timeLeaves is the longest time from a leave event until every running member has removed that member for good.
func (s playedScene) timeLeaves() (slowest Finding) {
	for id, h := range s.Histories {
		if h.Leaving == scenario.Never {
			continue
		}
		if !s.wasListedAt(uint32(id), h.Leaving) {
			return s.reportUnlisted(uint32(id), "leaves", h.Leaving)
		}
		for _, by := range s.Running() {
			listed, since := s.listingAt(by, uint32(id), scenario.Never)
			took, when := (since - h.Leaving).Seconds(), fmt.Sprintf("at %.1f s", since.Seconds())
			if listed {
				took, when = math.Inf(1), "at the end"
			}
			if took <= slowest.Value {
				continue
			}
			slowest = Finding{Value: took, Evidence: func() Evidence {
				title := fmt.Sprintf("Member %d leaves at %.1f s, but member %d still lists it %s", id, h.Leaving.Seconds(), by, when)
				e := evidenceOf(s.DrawOpinions(by, uint32(id), title))
				e.Cause = s.explainLastRevival(by, uint32(id), h.Leaving)
				return e
			}}
		}
	}
	return slowest
}

// countRevivals counts how often a member that has stopped is added to a list or cleared of suspicion. Its evidence is the first.
func (s playedScene) countRevivals() (f Finding) {
	for _, e := range slices.Backward(s.Events) {
		if e.At < s.From || e.SubjectRunning || !isRevival(e) {
			continue
		}
		f = Finding{Value: f.Value + 1, Evidence: func() Evidence {
			title := fmt.Sprintf("At %.1f s, %s, but member %d stopped running at %.1f s",
				e.At.Seconds(), describeChange(e), e.Subject, s.Histories[e.Subject].Gone.Seconds())
			evidence := evidenceOf(s.DrawOpinions(e.Observer, e.Subject, title))
			evidence.Cause = s.describeCause(e)
			return evidence
		}}
	}
	return f
}

// gossipLifetime is the number of messages after which a member must have stopped gossiping an update.
// It allows for twice the lessons' 15 transmissions, or for gossip on pings only.
const gossipLifetime = 40

// countMergeVerdicts counts the false positives from the first one that a merged list causes. Earlier ones come from
// gossip that was still queued when the partition ended, which happens to correct members with a health score.
func (s playedScene) countMergeVerdicts() Finding {
	first := slices.IndexFunc(s.Events, func(e scenario.Event) bool {
		return e.At >= s.From && e.Kind == scenario.Faulty && e.SubjectRunning && s.comesFromList(e)
	})
	if first < 0 {
		return Finding{}
	}
	s.From = s.Events[first].At
	return s.countEvents(func(e scenario.Event) bool { return e.Kind == scenario.Faulty })
}

// comesFromList reports whether a member declares another dead on reading a list. The grader can't interpret
// a message, so it looks for a sender that declared the same member dead too long ago to be gossiping about it.
func (s playedScene) comesFromList(verdict scenario.Event) bool {
	return slices.ContainsFunc(s.Messages, func(m *scenario.MessageRecord) bool {
		if m.To != verdict.Observer || m.Read != verdict.At {
			return false
		}
		// The sender may have declared it dead in the same instant.
		listed, since := s.listingAt(m.From, verdict.Subject, m.Written+1)
		sent := 0
		for _, earlier := range s.Messages {
			if earlier.From == m.From && since <= earlier.Written && earlier.Written < m.Written {
				sent++
			}
		}
		return !listed && sent >= gossipLifetime
	})
}
