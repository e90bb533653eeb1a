// Package wire is the wire format of HashiCorp's memberlist and of Serf on top of it,
// as far as a member needs it that lives among theirs.
//
// A datagram is layers around messages, and a stream is layers around one message:
//
//	datagram                              stream
//	┌ label      envelope.go ┐            ┌ label       (opener only)
//	│┌ encrypted cipher.go   │            │┌ encrypted  framed
//	││┌ checksum packet.go   │            ││┌ compressed
//	│││┌ compressed           │            │││ ping · ack · error     stream.go
//	││││┌ compound            │            │││ user
//	│││││ ping · indirect ping · ack ·     │││ push/pull: header, rows, user state
//	│││││ nack · suspect · dead · alive    │││                        pushpull.go
//	│││││ user             message.go      │││
//
// A [PacketWriter] and a [PacketReader] put on and take off a datagram's layers,
// [Envelope.AppendRequest] and [Envelope.ReadRequest] (for the other direction
// AppendAnswer and ReadAnswer) those of a stream. What all the members of a group
// agree on is in the [Envelope]'s [Options]; keys can be changed while it runs
// ([Keyring]).
//
// # Messages
//
// A message is a type byte and a msgpack map. Those of datagrams have Append and Decode, which
// allocate nothing: they append to the caller's buffer, and give slices of the packet.
//
// A message is the same bytes as memberlist's. The input may be all that memberlist's
// decoder accepts: keys in any order, unknown and missing keys, arrays for maps,
// numbers in any width, newer msgpack's texts and bytes.
//
// The msgpack here is the package's own. These few messages are most of what an idle
// member's processor does. hashicorp/go-msgpack, which memberlist uses, takes 10 to 30 times as
// long to encode them and up to 6 times to decode them, even where its codecs are reused
// (go test -bench . has both in one run). The tests compare the two, value by value
// and byte by byte. Serf's own messages are rare and go through the library. Nothing here is
// recursive except compounds and compressed messages, up to [MaxDepth].
//
// # Trust
//
// No input makes a decoder panic. The memory and time it takes are in proportion to the
// input's size and the limits in limits.go. Faults are [Error]s with a [Reason]. Without keys
// anybody may say anything, which is memberlist's design: this package says what
// was said, not whether it is true.
//
// # Serf
//
// This package has what Serf puts into memberlist's own messages: tags in the metadata of
// alive messages (tags.go), coordinates in the payload of acks (coordinate.go), and clocks in
// the user state of push/pull (serf.go). Serf's own messages are user messages here; package
// serf reads them.
package wire
