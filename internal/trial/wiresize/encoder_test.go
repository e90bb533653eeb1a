package wiresize

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// someMessage is any message that one of so many members may send.
func someMessage(t *rapid.T, members int) (from uint32, m swim.Message) {
	id := func(what string) swim.ID { return swim.ID(rapid.IntRange(0, members-1).Draw(t, what)) }
	m.Kind = rapid.SampledFrom([]swim.Kind{
		swim.Ping, swim.PingReq, swim.Ack, swim.Nack, swim.Gossip, swim.Join, swim.Welcome, swim.PushPull, swim.PushPullReply,
	}).Draw(t, "kind")
	m.Seq = rapid.SampledFrom([]uint32{0, 127, 128, 255, 256, 65535, 65536}).Draw(t, "seq") + uint32(id("more"))
	m.Target = id("target")
	m.Nack = rapid.Bool().Draw(t, "nack")
	m.Stream = (m.Kind == swim.Ping || m.Kind == swim.Ack) && rapid.Bool().Draw(t, "stream")
	most := 12
	if isList(m.Kind) {
		most, m.Stream = members, true
	}
	if m.Stream && !isList(m.Kind) {
		return uint32(id("from")), m // without updates
	}
	least := 0
	if m.Kind == swim.Gossip {
		least = 1
	}
	for range rapid.IntRange(least, most).Draw(t, "updates") {
		u := swim.Update{Member: id("member"), From: id("author"), Incarnation: uint32(rapid.IntRange(0, 300).Draw(t, "incarnation"))}
		u.State = rapid.SampledFrom([]swim.State{swim.Alive, swim.Suspect, swim.Faulty, swim.Left}).Draw(t, "state")
		m.Updates = append(m.Updates, u)
	}
	return uint32(id("from")), m
}

// Without compression, sizes are those that the sizes alone give: for the messages in
// which those know all.
func TestContentsHaveTheSizesThatTheyStandFor(t *testing.T) {
	const members = 150
	for name, p := range programs {
		var coordinate func(uint32) wire.Coordinate
		if p.serf {
			coordinate = func(uint32) wire.Coordinate { return wire.Coordinate{} }
		}
		e := newEncoder(p, false, members, coordinate)
		s := newSizes(Wire{Codec: "memberlist", Contents: name}.sizes())
		rapid.Check(t, func(t *rapid.T) {
			from, m := someMessage(t, members)
			if m.Stream && m.Kind == swim.Ack {
				return // without its payload
			}
			if m.Kind == swim.Ack {
				m.Target = swim.ID(from) // and not a helper's
			}
			want := s.Bytes(&m)
			if isList(m.Kind) && len(e.serfState) > 0 {
				full, empty := wire.PushPullHeader{UserStateLen: len(e.serfState)}, wire.PushPullHeader{}
				want += len(e.serfState) + len(full.Append(nil)) - len(empty.Append(nil))
			}
			if got := e.Bytes(from, &m); got != want {
				t.Fatalf("%s: %d bytes, want %d", name, got, want)
			}
		})
	}
}

// golden is a recording of unmodified memberlist, by internal/peer/wire.
type golden struct {
	Vectors []struct{ ID, Transport, Hex string }
}

// Three members of unmodified memberlist that say what Consul's do, and compress: what
// the encoder finds for each of their messages is the size of the datagram or stream.
func TestBytesAreThoseThatMemberlistSent(t *testing.T) {
	text, err := os.ReadFile("../../../swim/live/wire/testdata/golden/consul-compressed.json")
	require.NoError(t, err)
	var recorded golden
	require.NoError(t, json.Unmarshal(text, &recorded))
	p := programs["consul-0.8"]
	p.source = true // the library of today
	var place wire.Coordinate
	e := newEncoder(p, true, 3, func(uint32) wire.Coordinate { return place })
	e.buddy = true
	plain := newEncoder(p, false, 3, func(uint32) wire.Coordinate { return place })
	envelope, err := wire.NewEnvelope(wire.Options{})
	require.NoError(t, err)

	id := func(name []byte) swim.ID {
		i := slices.IndexFunc(e.members, func(m identity) bool { return bytes.Equal(m.name, name) })
		require.GreaterOrEqual(t, i, 0, "%q", name)
		return swim.ID(i)
	}
	compared := map[swim.Kind]int{}
	smaller := 0
	for _, v := range recorded.Vectors {
		b, err := hex.DecodeString(v.Hex)
		require.NoError(t, err)
		var m swim.Message
		var from swim.ID
		other := false // something that the simulator's members do not say
		if v.Transport == "tcp" {
			in, err := envelope.ReadRequest(bytes.NewReader(b))
			require.NoError(t, err)
			m.Stream = true
			switch in.Type {
			case wire.TypePing:
				m.Kind, m.Seq, m.Target, from = swim.Ping, in.Ping.SeqNo, id(in.Ping.Node), id(in.Ping.SourceNode)
			case wire.TypeAck:
				m.Kind, m.Seq = swim.Ack, in.Ack.SeqNo
			case wire.TypePushPull:
				m.Kind = swim.PushPull
				if in.PushPull.Join {
					m.Kind = swim.Join
				}
				if len(in.PushPull.UserState) != len(e.serfState) {
					t.Errorf("%s: state of %d bytes, want %d", v.ID, len(in.PushPull.UserState), len(e.serfState))
				}
				for row := range in.PushPull.Rows() {
					state := map[wire.State]swim.State{
						wire.StateAlive: swim.Alive, wire.StateSuspect: swim.Suspect, wire.StateDead: swim.Faulty, wire.StateLeft: swim.Left,
					}[row.State]
					m.Updates = append(m.Updates, swim.Update{Member: id(row.Name), Incarnation: row.Incarnation, State: state})
				}
			default:
				other = true
			}
		} else {
			m.Kind = swim.Gossip
			require.NoError(t, envelope.NewPacketReader().Read(b, func(typ wire.Type, body []byte) {
				var ping wire.Ping
				var indirect wire.IndirectPing
				var ack wire.Ack
				var nack wire.Nack
				var alive wire.Alive
				var suspect wire.Suspect
				var dead wire.Dead
				switch typ {
				case wire.TypePing:
					require.NoError(t, ping.Decode(body))
					m.Kind, m.Seq, m.Target, from = swim.Ping, ping.SeqNo, id(ping.Node), id(ping.SourceNode)
				case wire.TypeIndirectPing:
					require.NoError(t, indirect.Decode(body))
					m.Kind, m.Seq, m.Target, m.Nack, from = swim.PingReq, indirect.SeqNo, id(indirect.Node), indirect.Nack, id(indirect.SourceNode)
				case wire.TypeAck:
					require.NoError(t, ack.Decode(body))
					m.Kind, m.Seq, m.Target = swim.Ack, ack.SeqNo, 1 // as a helper of 0
					if ack.Payload != nil {
						m.Target = 0
						require.NoError(t, place.Decode(ack.Payload))
					}
				case wire.TypeNack:
					require.NoError(t, nack.Decode(body))
					m.Kind, m.Seq = swim.Nack, nack.SeqNo
				case wire.TypeAlive:
					require.NoError(t, alive.Decode(body))
					m.Updates = append(m.Updates, swim.Update{State: swim.Alive, Member: id(alive.Node), Incarnation: alive.Incarnation})
				case wire.TypeSuspect:
					require.NoError(t, suspect.Decode(body))
					m.Updates = append(m.Updates, swim.Update{State: swim.Suspect, Member: id(suspect.Node), From: id(suspect.From), Incarnation: suspect.Incarnation})
				case wire.TypeDead:
					require.NoError(t, dead.Decode(body))
					m.Updates = append(m.Updates, swim.Update{State: swim.Faulty, Member: id(dead.Node), From: id(dead.From), Incarnation: dead.Incarnation})
				default:
					other = true
				}
			}))
			// Whether a ping that leads with a suspicion is the Buddy System's shows in its checksum.
			e.buddy = wire.Type(b[0]) == wire.TypeHasCRC
		}
		if other {
			continue
		}
		assert.Equal(t, len(b), e.Bytes(uint32(from), &m), v.ID)
		compared[m.Kind]++
		if len(b) < plain.Bytes(uint32(from), &m) {
			smaller++
		}
	}
	for _, kind := range []swim.Kind{swim.Ping, swim.PingReq, swim.Ack, swim.Nack, swim.Gossip, swim.Join, swim.PushPull} {
		assert.Positive(t, compared[kind], "%v", kind)
	}
	assert.Greater(t, smaller, 20, "messages that compression made smaller")
}
