package scenario

import "time"

// Station is a point on the way of a message.
type Station uint8

// The stations. A message is Written once, also where it is a multicast, and may pass
// each of the others once for every receiver, or twice where the network duplicates.
const (
	Written Station = iota // its sender wants it sent
	Sent                   // it leaves its sender, which a block may have delayed
	Waiting                // it has arrived, and its receiver cannot read it yet
	Read
	Lost
	stations
)

// Message is one message on its way to one receiver.
type Message struct {
	Serial   uint64 // from the trial's beginning, the same for all copies of a multicast
	From, To uint32 // To is Nobody where a multicast is Written
	Written  time.Duration
	// Probe is the probe that the message belongs to, and its first ping begins;
	// the zero Probe if it belongs to none.
	Probe       Probe
	BeginsProbe bool
	Multicast   bool
	// Content is what the protocol sends, such as a *swim.Message. It is valid during
	// the call only.
	Content any
	Bytes   int    // of Content, where its sender says so: SWIM's messages are measured by a codec
	Why     string // of Lost: fits behind "the message was"
}

// Probe names a probe, from its first ping to its last relayed ack.
type Probe struct {
	Prober uint32
	Number uint32 // of the prober's, from 1
}

// OnMessage has f called for every message that comes to a station.
func (l *Log) OnMessage(at Station, f func(now time.Duration, m *Message)) {
	l.followers[at] = append(l.followers[at], f)
}

// Follows says whether anybody wants to know of messages at this station. If not, a
// world need not describe them.
func (l *Log) Follows(at Station) bool { return len(l.followers[at]) > 0 }

// Pass tells that a message has come to a station.
func (l *Log) Pass(now time.Duration, at Station, m *Message) {
	for _, f := range l.followers[at] {
		f(now, m)
	}
}

// MessageRecord is a message and when it came to each station; Never if it did not. Of
// two copies that a network made of one, the first to be read or lost counts.
type MessageRecord struct {
	Message
	Sent, Arrived, Read, Lost time.Duration
}

// Record has those messages recorded for which want returns true. want is called when
// a message is written, for a multicast once for each receiver, and replaces Content by
// what it wants to keep of it. The caller remembers the records for as long as it likes:
// the log only holds those of messages on their way.
func (l *Log) Record(want func(r *MessageRecord) bool) {
	type copyOf struct {
		serial uint64
		to     uint32
	}
	underway := map[copyOf]*MessageRecord{}
	begin := func(m *Message) *MessageRecord {
		r := &MessageRecord{Message: *m, Sent: Never, Arrived: Never, Read: Never, Lost: Never}
		if !want(r) {
			r = nil
		}
		if r != nil || m.Multicast {
			underway[copyOf{m.Serial, m.To}] = r
		}
		return r
	}
	l.OnMessage(Written, func(_ time.Duration, m *Message) {
		if !m.Multicast {
			begin(m)
		}
	})
	for at := Sent; at < stations; at++ {
		l.OnMessage(at, func(now time.Duration, m *Message) {
			this := copyOf{m.Serial, m.To}
			r, known := underway[this]
			if !known && m.Multicast {
				r = begin(m)
			}
			if at == Read || at == Lost {
				delete(underway, this)
			}
			if r != nil {
				r.pass(at, now, m.Why)
			}
		})
	}
}

func (r *MessageRecord) pass(at Station, now time.Duration, why string) {
	switch at {
	case Sent:
		r.Sent = now
	case Waiting:
		r.Arrived = min(r.Arrived, now)
	case Read:
		r.Arrived, r.Read = min(r.Arrived, now), now
	case Lost:
		r.Lost, r.Why = now, why
	}
}
