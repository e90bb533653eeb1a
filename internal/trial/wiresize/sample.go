package wiresize

import (
	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/swim"
)

// Sampler estimates compressed sizes. Messages of one shape compress nearly alike, so it encodes
// one in so many of each shape, and gives those that follow the same size.
type Sampler struct {
	// Payloads says that messages may have payloads of layers.
	Payloads bool

	encoder *Encoder
	every   int32
	// datagrams has the samples by kind, then by the updates that say Alive, then by the others.
	datagrams [2 * (swim.PushPullReply + 1)][][]sample
	// attached has, for each shape that was seen with payloads of layers, the samples by the bytes of those.
	attached []map[int]*sample
	streams  map[[2]int]*sample // by kind and number of rows
}

// sample is the last size measured of a shape, and for how many more messages it stands.
type sample struct {
	bytes, left  int32
	withPayloads int32 // the place of this shape in Sampler.attached, from 1
}

// Sampled returns a Sampler that encodes one message in every.
func (e *Encoder) Sampled(every int) *Sampler {
	return &Sampler{encoder: e, every: int32(every), streams: map[[2]int]*sample{}}
}

// Bytes is the estimated size of a message that a member sends.
func (s *Sampler) Bytes(from uint32, m *swim.Message) int {
	last := s.sampleOf(from, m)
	if s.Payloads {
		last = s.sampleWithPayloads(last, m)
	}
	if last.left == 0 {
		last.bytes, last.left = int32(s.encoder.Bytes(from, m)), s.every
	}
	last.left--
	return int(last.bytes)
}

func (s *Sampler) sampleOf(from uint32, m *swim.Message) *sample {
	if m.Stream || isList(m.Kind) {
		shape := [2]int{int(m.Kind), len(m.Updates)}
		if s.streams[shape] == nil {
			s.streams[shape] = &sample{}
		}
		return s.streams[shape]
	}
	kind, alive := 2*int(m.Kind), 0
	if m.Kind == swim.Ack && uint32(m.Target) == from { // it has a payload, unlike a helper's
		kind++
	}
	for i := range m.Updates {
		if m.Updates[i].State == swim.Alive {
			alive++
		}
	}
	return at(at(&s.datagrams[kind], alive), len(m.Updates)-alive)
}

// sampleWithPayloads is the sample of the messages that have the shape of plain, and as many bytes of payloads as m.
func (s *Sampler) sampleWithPayloads(plain *sample, m *swim.Message) *sample {
	a := shell.AttachmentOf(m)
	if a == nil || m.Stream {
		return plain
	}
	if plain.withPayloads == 0 {
		s.attached = append(s.attached, map[int]*sample{})
		plain.withPayloads = int32(len(s.attached))
	}
	byBytes, bytes := s.attached[plain.withPayloads-1], payloadBytes(a, m.Updates)
	if byBytes[bytes] == nil {
		byBytes[bytes] = &sample{}
	}
	return byBytes[bytes]
}

// at is a list's element, for which it grows.
func at[T any](list *[]T, i int) *T {
	if i >= len(*list) {
		*list = append(*list, make([]T, i+1-len(*list))...)
	}
	return &(*list)[i]
}
