package view

import (
	"bufio"
	"bytes"
	"cmp"
	"fmt"
	"io"
	"net"

	"github.com/hashicorp/go-msgpack/v2/codec"
	"github.com/hashicorp/raft"
)

// Raft doesn't check who answers at an address, and keeps a working connection for good. If the address has passed to
// another server, of this cluster or of another, that server would get the wrong log, and its votes and acks would count
// twice. So each connection begins with a greeting that names the server that it is for.
//
// The greeting has the form of a Raft request that changes nothing, with one more field, which Raft skips.

// addressee identifies a server among all clusters.
type addressee struct{ Label, Name string }

// greeting is a request for a pre-vote from nobody. Raft declines it, and that answer shows that the greeting was accepted.
type greeting struct {
	ProtocolVersion raft.ProtocolVersion
	For             addressee
}

// preVoteRequest is the byte that precedes such a request in [raft.NetworkTransport].
const preVoteRequest = 4

// greet begins a new connection, and fails unless the right server is at its other end.
func greet(conn net.Conn, to addressee) error {
	var format codec.MsgpackHandle
	request := bytes.NewBuffer([]byte{preVoteRequest})
	if err := codec.NewEncoder(request, &format).Encode(greeting{raft.ProtocolVersionMax, to}); err != nil {
		return err
	}
	if _, err := request.WriteTo(conn); err != nil {
		return err
	}
	var problem string
	var answer raft.RequestPreVoteResponse
	in := codec.NewDecoder(bufio.NewReader(conn), &format) // Nothing follows the answer, so the buffer keeps none of Raft's bytes.
	if err := cmp.Or(in.Decode(&problem), in.Decode(&answer)); err != nil {
		return fmt.Errorf("no answer to the greeting, as when another server has the address: %w", err)
	}
	return nil
}

// screened is an inbound connection that fails if its greeting is for another server. The check waits for the first Read,
// so that a silent peer holds up no other connection.
type screened struct {
	net.Conn
	self   addressee
	passed io.Reader // the whole stream, once it has passed the check
}

func (c *screened) Read(p []byte) (int, error) {
	if c.passed == nil {
		var seen bytes.Buffer
		if err := checkGreeting(io.TeeReader(c.Conn, &seen), c.self); err != nil {
			return 0, err
		}
		c.passed = io.MultiReader(&seen, c.Conn)
	}
	return c.passed.Read(p)
}

// checkGreeting reads the start of a connection, which must be a greeting for this server.
func checkGreeting(conn io.Reader, self addressee) error {
	in := bufio.NewReader(conn)
	kind, err := in.ReadByte()
	if err != nil {
		return err
	}
	var g greeting
	if kind == preVoteRequest {
		if err := codec.NewDecoder(in, &codec.MsgpackHandle{}).Decode(&g); err != nil {
			return err
		}
	}
	if g.For != self {
		return fmt.Errorf("view: %s: rejected a connection for server %q with the label %q", self.Name, g.For.Name, g.For.Label)
	}
	return nil
}
