package course

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/text/table"
	"github.com/swimlab/swimlab/internal/trial/replay"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// quietEnd is the last part of a scene, when messages should no longer carry updates.
const quietEnd = 5 * time.Second

type sizedMessage struct {
	body         []byte // empty if the recording was too full to keep it
	bytes, words int
}

func bytesOf(m sizedMessage) int { return m.bytes }

// sizeMessages returns the messages sent in an interval, ordered by their number of words.
func (s playedScene) sizeMessages(from, until time.Duration) (sent []sizedMessage) {
	for _, m := range s.Messages {
		if from <= m.Written && m.Written < until {
			content, _ := m.Content.(scenario.ProgramMessage)
			sent = append(sent, sizedMessage{content.Body, m.Bytes, replay.CountWords(m)})
		}
	}
	slices.SortStableFunc(sent, func(a, b sizedMessage) int { return cmp.Compare(a.words, b.words) })
	return sent
}

// routineMessages leaves out the messages that look like push/pull, so that a member from lesson 8 still passes stage 4:
// a minority that exceeds the median by at least one word for every two members.
func (s playedScene) routineMessages(from, until time.Duration) []sizedMessage {
	sent := s.sizeMessages(from, until)
	firstList := slices.IndexFunc(sent, func(m sizedMessage) bool { return m.words >= sent[len(sent)/2].words+s.Members/2 })
	if firstList > len(sent)*3/5 {
		return sent[:firstList]
	}
	return sent
}

// meanSize is the mean size of the chosen messages in an interval. Its evidence quotes the longest.
func (s playedScene) meanSize(from, until time.Duration, choose func(from, until time.Duration) []sizedMessage, sizeOf func(sizedMessage) int) Finding {
	if !s.isLearner {
		return Finding{Value: math.NaN()}
	}
	sent, total := choose(from, until), 0
	for _, m := range sent {
		total += sizeOf(m)
	}
	if total == 0 {
		return Finding{}
	}
	return Finding{Value: float64(total) / float64(len(sent)), Evidence: func() Evidence {
		e := s.largestBurst(from, until).Evidence()
		if longest := string(sent[len(sent)-1].body); longest != "" {
			e.Sentence = fmt.Sprintf("After %.0f s, members still send messages such as %.300s", from.Seconds(), table.Escape(longest))
		}
		return e
	}}
}

// messageGrowth compares messages at the end with those just before the first crash. It counts words and numbers, because
// bytes also grow with the digits of sequence numbers and coordinates.
func (s playedScene) messageGrowth() Finding {
	words := func(m sizedMessage) int { return m.words }
	last := s.meanSize(s.End-quietEnd, s.End, s.routineMessages, words)
	last.Value = max(0, last.Value-s.meanSize(s.firstCrash()/2, s.firstCrash(), s.routineMessages, words).Value)
	return last
}

// meanBytesWithLists is the mean size of all messages at the end, or of those besides gossip if that is more.
// A burst of small gossip messages would otherwise hide large acks.
func (s playedScene) meanBytesWithLists() Finding {
	all, gossip := s.meanSize(s.End-quietEnd, s.End, s.sizeMessages, bytesOf), s.findTimedGossip()
	recording := *s.Recording
	recording.Messages = slices.DeleteFunc(slices.Clone(s.Messages), func(m *scenario.MessageRecord) bool { return gossip[m] })
	s.Recording = &recording
	if others := s.meanSize(s.End-quietEnd, s.End, s.sizeMessages, bytesOf); others.Value > all.Value {
		return others
	}
	return all
}
