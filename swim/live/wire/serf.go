package wire

import "iter"

// serfPushPull begins Serf's part of a push/pull.
const serfPushPull = 2

// NodeTime is a member and the logical time of its last join or leave.
type NodeTime struct {
	Node  []byte
	LTime uint64
}

// SerfEvent is a user event as a push/pull repeats it.
type SerfEvent struct {
	LTime         uint64
	Name, Payload []byte
}

// SerfPushPull is Serf's state in a push/pull. Decode reads its clocks, and [SerfHistory] the rest.
type SerfPushPull struct {
	LTime, EventLTime, QueryLTime uint64
	StatusLTimes                  []NodeTime // sent in the order given
	// EventBuffer is how many places for recent events are sent, all of them empty;
	// Serf has 512. With 0 there is no buffer.
	EventBuffer int
	// Events are sent in place of that buffer.
	Events []SerfEvent
}

// Append appends the state, with Serf's type before it, to b: it is the user state
// of a push/pull.
func (m *SerfPushPull) Append(b []byte) []byte {
	b = append(b, serfPushPull, mpFixMap|6)
	b = appendUint(appendKey(b, "EventLTime"), m.EventLTime)
	b = m.appendEvents(appendKey(b, "Events"))
	b = appendUint(appendKey(b, "LTime"), m.LTime)
	b = append(appendKey(b, "LeftMembers"), mpFixArray)
	b = appendUint(appendKey(b, "QueryLTime"), m.QueryLTime)
	b = appendMapHeader(appendKey(b, "StatusLTimes"), len(m.StatusLTimes))
	for _, status := range m.StatusLTimes {
		b = appendUint(appendText(b, status.Node), status.LTime)
	}
	return b
}

func (m *SerfPushPull) appendEvents(b []byte) []byte {
	if len(m.Events) == 0 {
		if m.EventBuffer > 0 {
			b = appendArrayHeader(b, m.EventBuffer)
		}
		for range max(1, m.EventBuffer) {
			b = append(b, mpNil)
		}
		return b
	}
	// Serf reads every place of the buffer, so each event may have one of its own.
	b = appendArrayHeader(b, len(m.Events))
	for _, e := range m.Events {
		b = append(appendKey(append(b, mpFixMap|2), "Events"), mpFixArray|1, mpFixMap|2)
		b = appendText(appendKey(b, "Name"), e.Name)
		b = appendBytes(appendKey(b, "Payload"), e.Payload)
		b = appendUint(appendKey(b, "LTime"), e.LTime)
	}
	return b
}

// Decode reads the state from what follows Serf's type.
func (m *SerfPushPull) Decode(body []byte) error {
	*m = SerfPushPull{}
	return decode("serf push/pull", body, field{"LTime", &m.LTime}, field{"StatusLTimes", nil}, field{"LeftMembers", nil},
		field{"EventLTime", &m.EventLTime}, field{"Events", nil}, field{"QueryLTime", &m.QueryLTime})
}

// SerfHistory is what Serf's state in a push/pull says of the past. It is read anew at each use, so that it takes
// no memory of its own; the bytes that it gives lie in the state. Each sequence ends at its first fault.
type SerfHistory struct{ statusTimes, left, events encoded }

// Decode reads the history from what follows Serf's type.
func (h *SerfHistory) Decode(body []byte) error {
	*h = SerfHistory{}
	return decode("serf push/pull", body, field{"LTime", nil}, field{"StatusLTimes", &h.statusTimes}, field{"LeftMembers", &h.left},
		field{"EventLTime", nil}, field{"Events", &h.events}, field{"QueryLTime", nil})
}

// Left gives the names of the members that have left, or were forced to.
func (h *SerfHistory) Left() iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		r := reader{b: h.left}
		for range r.count(array) {
			if name := r.bytes(); r.err != nil || !yield(name) {
				return
			}
		}
	}
}

// StatusTimes gives the time of each member's last intent.
func (h *SerfHistory) StatusTimes() iter.Seq[NodeTime] {
	return func(yield func(NodeTime) bool) {
		r := reader{b: h.statusTimes}
		for range r.count(pairs) {
			if status := (NodeTime{r.bytes(), r.uint(64)}); r.err != nil || !yield(status) {
				return
			}
		}
	}
}

// Events gives the recent user events.
func (h *SerfHistory) Events() iter.Seq[SerfEvent] {
	return func(yield func(SerfEvent) bool) {
		places := reader{b: h.events}
		for range places.count(array) {
			var e SerfEvent
			var events encoded
			if places.fields([]field{{"LTime", &e.LTime}, {"Events", &events}}); places.err != nil {
				return
			}
			if events == nil {
				continue
			}
			r := reader{b: events}
			for range r.count(array) {
				e.Name, e.Payload = nil, nil
				if r.fields([]field{{"Name", &e.Name}, {"Payload", &e.Payload}}); r.err != nil || !yield(e) {
					return
				}
			}
		}
	}
}
