package wire_test

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live/wire"
)

// recording is one datagram, or all that one side wrote on a stream, of a program that
// speaks the protocol.
type recording struct {
	Source    string   `json:"source"` // the program or its settings
	ID        string   `json:"id"`
	Transport string   `json:"transport"` // udp or tcp
	Hex       string   `json:"hex"`
	Label     string   `json:"label"` // in a header before it
	Nonce     string   `json:"nonce"`
	AAD       string   `json:"aad"`
	KeyHex    string   `json:"key_hex"`
	Layers    []string `json:"layers"`
	Message   *message `json:"message"` // what it says; not in all
	Identical bool     `json:"reencodes_identically"`
	Forged    bool     `json:"forged_by_test_program"` // its keys are not sorted
}

type message struct {
	Type   string         `json:"type"`
	Fields map[string]any `json:"fields"`
	Parts  []*message     `json:"parts"`
}

// leaves are the messages within the layers.
func (m *message) leaves() (all []*message) {
	if len(m.Parts) == 0 {
		return []*message{m}
	}
	for _, part := range m.Parts {
		all = append(all, part.leaves()...)
	}
	return all
}

func (r *recording) has(layer string) bool { return slices.Contains(r.Layers, layer) }

// options are those of a member that sends such a thing.
func (r *recording) options(t *testing.T) wire.Options {
	o := wire.Options{Label: r.Label, Compress: r.has("compress")}
	if r.KeyHex != "" {
		o.Keys = keyring(t, string(unhex(t, r.KeyHex)))
		o.Nonces = bytes.NewReader(unhex(t, r.Nonce))
		at := 0
		if r.Transport == "tcp" {
			const frame = 5
			at = frame
			if o.Label == "" { // an answer: the label is only authenticated
				o.Label = string(unhex(t, r.AAD)[frame:])
			}
		}
		if r.Label != "" {
			at += 2 + len(r.Label)
		}
		o.PaddedCipher = unhex(t, r.Hex)[at] == 0
	}
	return o
}

// check reads the recording, compares what it says if that is known, writes it anew
// and compares the bytes.
func (r *recording) check(t *testing.T) {
	recorded := unhex(t, r.Hex)
	e := envelope(t, r.options(t))
	var said []map[string]any
	var again []byte
	if r.Transport == "udp" {
		said, again = r.packet(t, e, recorded)
	} else {
		said, again = r.stream(t, e, recorded)
	}
	if r.Message != nil {
		var want []map[string]any
		for i, leaf := range r.Message.leaves() {
			want = append(want, leaf.Fields)
			// A long state is recorded in part; the bytes are compared in whole.
			if state, ok := leaf.Fields["user_state"].(string); ok && i < len(said) && strings.HasSuffix(state, "...") {
				said[i]["user_state"] = said[i]["user_state"].(string)[:len(state)-3] + "..."
			}
		}
		assert.Equal(t, asJSON(t, want), asJSON(t, said))
	}
	if r.Identical && !r.Forged && !r.unsignedLengths() {
		assert.Equal(t, r.Hex, hex.EncodeToString(again))
	}
}

// unsignedLengths reports whether the program is built with go-msgpack 0.5.5, which
// writes a Go int over 127 in an unsigned format, and has such a one to write:
// Debian's Serf, whose state is over 500 bytes.
func (r *recording) unsignedLengths() bool {
	return r.Source == "serf_deb094.json" && strings.Contains(r.ID, "pushPull")
}

func (r *recording) packet(t *testing.T, e *wire.Envelope, recorded []byte) (said []map[string]any, again []byte) {
	w, err := e.NewPacketWriter(len(recorded) + wire.MaxExpandedPacket/2)
	require.NoError(t, err)
	require.NoError(t, e.NewPacketReader().Read(recorded, func(typ wire.Type, content []byte) {
		if typ == wire.TypeUser {
			said = append(said, map[string]any{"payload": shown(content)})
			require.True(t, w.Add(wire.AppendUser(nil, content)))
			return
		}
		m := fresh(typ)
		require.NoError(t, m.Decode(content))
		said = append(said, fields(m))
		require.True(t, w.Add(m.Append(nil)))
	}))
	again, err = w.Seal(r.has("hasCrc"))
	require.NoError(t, err)
	return said, again
}

func (r *recording) stream(t *testing.T, e *wire.Envelope, recorded []byte) (said []map[string]any, again []byte) {
	read, wrap := e.ReadAnswer, e.AppendAnswer
	if r.Label != "" {
		read, wrap = e.ReadRequest, e.AppendRequest
	}
	in, err := read(bytes.NewReader(recorded))
	require.NoError(t, err)
	var plain []byte
	switch in.Type {
	case wire.TypePing:
		said, plain = append(said, fields(&in.Ping)), in.Ping.Append(nil)
	case wire.TypeAck:
		said, plain = append(said, fields(&in.Ack)), in.Ack.Append(nil)
	case wire.TypeError:
		said, plain = append(said, fields(&in.Error)), in.Error.Append(nil)
	case wire.TypeUser:
		said = append(said, map[string]any{"header": map[string]any{"UserMsgLen": len(in.User.Data)}, "payload": shown(in.User.Data)})
		plain = in.User.Append(nil)
	case wire.TypePushPull:
		p := &in.PushPull
		header := wire.PushPullHeader{Nodes: p.Nodes, UserStateLen: len(p.UserState), Join: p.Join}
		plain = header.Append(nil)
		var nodes []map[string]any
		for row := range p.Rows() {
			plain = row.Append(plain)
			f := fields(&wire.Alive{Incarnation: row.Incarnation, Addr: row.Addr, Meta: row.Meta, Vsn: row.Vsn})
			delete(f, "Node")
			f["Name"], f["State"] = string(row.Name), row.State
			nodes = append(nodes, f)
		}
		plain = append(plain, p.UserState...)
		said = append(said, map[string]any{
			"header": map[string]any{"Join": p.Join, "Nodes": p.Nodes, "UserStateLen": len(p.UserState)},
			"nodes":  nodes, "user_state": shown(p.UserState),
		})
	}
	again, err = wrap(nil, plain)
	require.NoError(t, err)
	return said, again
}

// shown writes bytes as the recordings do.
func shown(b []byte) any {
	if b == nil {
		return nil
	}
	for _, c := range b {
		if c < ' ' || c > '~' {
			return fmt.Sprintf("0x%x", b)
		}
	}
	return string(b)
}

// fields gives a message's fields as the recordings do.
func fields(m body) map[string]any {
	f := map[string]any{}
	source := func(addr netip.AddrPort, node []byte) {
		if addr.Addr().IsValid() {
			f["SourceAddr"] = shown(addr.Addr().AsSlice())
		}
		if addr.Port() != 0 {
			f["SourcePort"] = addr.Port()
		}
		if len(node) > 0 {
			f["SourceNode"] = string(node)
		}
	}
	switch m := m.(type) {
	case *wire.Ping:
		f["SeqNo"], f["Node"] = m.SeqNo, string(m.Node)
		source(m.Source, m.SourceNode)
	case *wire.IndirectPing:
		f["SeqNo"], f["Node"], f["Nack"] = m.SeqNo, string(m.Node), m.Nack
		f["Target"], f["Port"] = shown(m.Target.Addr().AsSlice()), m.Target.Port()
		source(m.Source, m.SourceNode)
	case *wire.Ack:
		f["SeqNo"], f["Payload"] = m.SeqNo, shown(m.Payload)
	case *wire.Nack:
		f["SeqNo"] = m.SeqNo
	case *wire.Suspect:
		f["Incarnation"], f["Node"], f["From"] = m.Incarnation, string(m.Node), string(m.From)
	case *wire.Dead:
		f["Incarnation"], f["Node"], f["From"] = m.Incarnation, string(m.Node), string(m.From)
	case *wire.Alive:
		f["Incarnation"], f["Node"], f["Meta"], f["Vsn"] = m.Incarnation, string(m.Node), shown(m.Meta), shown(m.Vsn)
		f["Addr"], f["Port"] = shown(m.Addr.Addr().AsSlice()), m.Addr.Port()
	case *wire.ErrorResponse:
		f["Error"] = string(m.Text)
	}
	return f
}

func asJSON(t *testing.T, v any) string {
	t.Helper()
	b, err := json.MarshalIndent(v, "", " ")
	require.NoError(t, err)
	return string(b)
}

func checkAll(t *testing.T, file string) {
	b, err := os.ReadFile(file)
	require.NoError(t, err)
	var all struct {
		Vectors []recording `json:"vectors"`
	}
	require.NoError(t, json.Unmarshal(b, &all))
	require.NotEmpty(t, all.Vectors)
	for i := range all.Vectors {
		r := &all.Vectors[i]
		t.Run(strings.TrimSuffix(r.Source, ".json")+"/"+r.ID, r.check)
	}
}

// The recordings are made by internal/peer/wire, which says how.
func TestWhatMemberlistWritesIsReadAndWrittenAnewIdentically(t *testing.T) {
	files, err := filepath.Glob("testdata/golden/*.json")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		checkAll(t, file)
	}
}

func TestCapturesOfRunningProgramsAreReadAndWrittenAnewIdentically(t *testing.T) {
	shared := os.Getenv("SWIMLAB_SHARED")
	if shared == "" {
		t.Skip("SWIMLAB_SHARED is not set: the captures are not here")
	}
	file := filepath.Join(shared, "vectors", "golden.json")
	if _, err := os.Stat(file); err != nil {
		t.Skip("SWIMLAB_SHARED has no vectors/golden.json")
	}
	checkAll(t, file)
}
