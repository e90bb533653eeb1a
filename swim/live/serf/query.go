package serf

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/guard"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// A member acknowledges a query, answers it, and passes it on. Serf asks every member the
// queries whose names begin with _serf_.

// UserQuery is a question that a user of Serf asks all members, or some.
type UserQuery struct {
	Name    string
	Payload []byte
	From    string // the member that asks
}

// asked is a query that is being answered.
type asked struct {
	ltime   uint64
	id      uint32
	asker   swim.ID
	name    string // the asker's
	addr    netip.AddrPort
	relays  int
	timeout time.Duration
}

// earlyQuery is a query that has overtaken the news of its asker's join.
type earlyQuery struct {
	from             netip.AddrPort
	data             []byte // A decoded query can take far more memory.
	arrived, timeout time.Duration
}

const (
	// maxResponse is the largest answer that Serf's members send, with its header:
	// Serf's QueryResponseSizeLimit.
	maxResponse = 1024
	// maxRelays is the most members that repeat an answer, whatever the asker wants.
	// Consul's users can ask for no more.
	maxRelays = 5
	// maxAnsweringUsers is how many queries of users are answered at a time, and longest
	// for how long; maxAnsweringOwn of Serf's own are, whatever the users' take.
	maxAnsweringUsers = 8192
	maxAnsweringOwn   = Window
	longest           = time.Hour
	// internal is what the names of Serf's own queries begin with.
	internal = "_serf_"
)

// queried takes in a query: it is passed on, and answered if it is for this member.
func (n *Node) queried(q *Query, data []byte, now time.Duration) {
	if n.host.Ended() {
		return
	}
	if len(data) > n.cfg.PacketBytes { // Serf sends 1,024 bytes at the most
		n.host.Refuse(guard.Oversized)
		return
	}
	if !n.admitGossip(&n.seenQueries, q.id(), n.queryClock, &n.queries, now) {
		return
	}
	n.noteQuery(q)
	n.counts.Queries++
	if q.Flags&NoBroadcast == 0 {
		n.passOn(data)
	}
	from := addrPort(q.Addr, q.Port)
	if asker, ok := n.askerOf(from, q.SourceNode); ok {
		n.answer(q, asker, now)
		return
	}
	n.host.Refuse(guard.UnknownMember)
	if len(n.early) == Window {
		n.early = slices.Delete(n.early, 0, 1)
	}
	n.early = append(n.early, earlyQuery{from, slices.Clone(data), now, q.Timeout})
}

// noteQuery advances the query clock, and remembers the query to detect duplicates.
func (n *Node) noteQuery(q *Query) {
	witness(&n.queryClock, q.LTime)
	n.seenQueries.add(q.id(), n.queryClock)
	n.saveClocks()
}

// Joined answers the queries that a member asked before this one listed it, unless their time is over.
func (n *Node) Joined(id swim.ID, now time.Duration) {
	if n == nil || n.host.Ended() {
		return
	}
	addr := n.host.Peer(id).Addr
	n.early = slices.DeleteFunc(n.early, func(e earlyQuery) bool {
		var q Query
		waited := now - e.arrived
		if waited >= e.timeout {
			return true
		}
		if e.from != addr || !n.read(e.data, &q) {
			return false
		}
		q.Timeout -= waited
		asker, ok := n.askerOf(addr, q.SourceNode)
		if ok {
			n.answer(&q, asker, now)
		}
		return ok
	})
}

// answer tells the application of a member's query, and acks and answers it if it is for this member.
func (n *Node) answer(q *Query, asker swim.ID, now time.Duration) {
	p := n.host.Peer(asker)
	own := strings.HasPrefix(q.Name, internal)
	if own { // some have keys in them
		n.host.Queried(q.Name, p.Name, nil)
	} else {
		n.host.Queried(q.Name, p.Name, q.Payload)
	}
	if !n.passes(q.Filters) {
		return
	}
	a := asked{
		ltime: q.LTime, id: q.ID, asker: asker, name: p.Name, addr: p.Addr,
		relays: min(int(q.RelayFactor), maxRelays), timeout: min(q.Timeout, longest),
	}
	n.ack(&a, q.Flags, now)
	switch {
	case a.timeout <= 0:
	case own:
		n.internalQuery(a, q.Name[len(internal):], q.Payload, now)
	default:
		n.userQuery(a, UserQuery{Name: q.Name, Payload: q.Payload, From: p.Name})
	}
}

func (q *Query) id() messageID { return messageID{q.LTime, uint64(q.ID)} }

// ack says that a query has arrived, if its flags ask for that.
func (n *Node) ack(a *asked, flags uint32, now time.Duration) {
	if flags&Ack != 0 {
		n.respond(a, Ack, nil, now)
	}
}

// userQuery has the application answer a query, if it does.
func (n *Node) userQuery(a asked, q UserQuery) {
	if n.cfg.Answer != nil {
		n.later(a, &n.answeringUsers, maxAnsweringUsers, func(ctx context.Context) ([]byte, error) { return n.cfg.Answer(ctx, q) })
	}
}

// askerOf is the member that a query comes from. Serf sends the answers to whatever
// address a query has in it, so that anybody can have a whole group write to a third
// party. Here they go to members only, where the list has them.
func (n *Node) askerOf(at netip.AddrPort, name string) (swim.ID, bool) {
	id, ok := n.host.Find(name)
	if name == "" { // it does not say
		id, ok = n.host.At(at)
	}
	if !ok || id == Self {
		return id, false
	}
	p := n.host.Peer(id)
	return id, p.Addr == at && p.State.InGroup()
}

// internalQuery answers what Serf asks of every member.
func (n *Node) internalQuery(a asked, name string, payload []byte, now time.Duration) {
	switch name {
	case "ping": // the ack is all
	case "conflict":
		if string(payload) != n.cfg.Name { // others are to say who it is
			n.respond(&a, 0, Encode(n.listedAs(string(payload), now)), now)
		}
	case "install-key", "use-key", "remove-key", "list-keys":
		n.later(a, &n.answeringOwn, maxAnsweringOwn, func(context.Context) ([]byte, error) { return n.keyQuery(name, payload), nil })
	default:
		n.cfg.Log.Debug("query", "name", internal+name, "error", "is not known")
	}
}

// listedAs is a member as it is listed here; nil if it is not.
func (n *Node) listedAs(name string, now time.Duration) *Member {
	id, ok := n.host.Find(name)
	if !ok {
		return nil
	}
	p, status := n.host.Peer(id), Alive
	switch {
	case p.State == swim.Left:
		status = Left
	case p.State == swim.Faulty:
		status = Failed
	case n.IsLeaving(id, now):
		status = Leaving
	}
	tags, _ := wire.DecodeTags(p.Meta) // what is odd has none
	v := p.Versions
	return &Member{
		Name: p.Name, Addr: p.Addr.Addr().AsSlice(), Port: p.Addr.Port(), Tags: tags, Status: status,
		ProtocolMin: v.PMin, ProtocolMax: v.PMax, ProtocolCur: v.PCur, DelegateMin: v.DMin, DelegateMax: v.DMax, DelegateCur: v.DCur,
	}
}

// later has f find the answer to a query without the lock, unless the most handlers of its kind are running.
// No answer is sent for a nil, for an error, or after the asker's time.
func (n *Node) later(a asked, running *int, most int, f func(context.Context) ([]byte, error)) {
	if *running >= most {
		n.host.Refuse(guard.TooMany)
		n.cfg.Log.Warn("query not answered", "error", fmt.Sprintf("%d handlers of earlier queries are still running", most))
		return
	}
	*running++
	var payload []byte
	var err error
	file, times := n.clockFile, n.clocks()
	n.host.Go(a.timeout, func(ctx context.Context) {
		// The clocks are saved first, or a crash would let the query run again.
		if err = cmp.Or(file.save(times), ctx.Err()); err == nil {
			payload, err = f(ctx)
		}
		err = cmp.Or(err, ctx.Err())
	}, func(now time.Duration) {
		*running--
		switch {
		case err != nil:
			n.cfg.Log.Warn("query not answered", "error", err)
		case payload != nil && !n.host.Ended():
			n.respond(&a, 0, payload, now)
		}
	})
}

// respond sends the asker an answer, and once more through as many others as it wants, so
// that the answer arrives though a datagram is lost.
func (n *Node) respond(a *asked, flags uint32, payload []byte, now time.Duration) {
	// The list may have given the handle to another meanwhile, or the asker have moved.
	if p := n.host.Peer(a.asker); p.Name != a.name || p.Addr != a.addr {
		return
	}
	response := &Response{LTime: a.ltime, ID: a.id, From: n.cfg.Name, Flags: flags, Payload: payload}
	raw := Encode(response)
	if len(raw) > maxResponse {
		n.cfg.Log.Warn("query not answered", "error", fmt.Sprintf("the answer is %d bytes; expected at most %d", len(raw), maxResponse))
		return
	}
	if a.asker == Self {
		n.answered(response, now)
		return
	}
	n.counts.Responses++
	n.host.Send(a.addr, raw)
	if a.relays == 0 || n.host.GroupSize() < a.relays+1 { // as with Serf, a small group does without
		return
	}
	raw = Encode(&Relay{DestAddr: *net.UDPAddrFromAddrPort(a.addr), DestName: a.name, Message: raw})
	if len(raw) > maxResponse {
		return
	}
	const relayVersion = 5 // the first of Serf's versions whose members relay
	left := a.relays
	for _, id := range n.host.Some(a.relays + 1) {
		if p := n.host.Peer(id); left > 0 && id != a.asker && p.Versions.DMax >= relayVersion && n.relays.Take(now) {
			n.host.Send(p.Addr, raw)
			left--
		}
	}
}

// relay sends another's answer on to the asker. Serf sends anything to anywhere, so
// that whoever can reach a member can write in its name. Here it is an answer to a
// query, to a member of the group, where the list has it, and so many in a second.
func (n *Node) relay(r *Relay, now time.Duration) {
	var response Response
	if len(r.Message) > maxResponse || len(r.Message) > 0 && Type(r.Message[0]) != TypeResponse {
		n.host.Refuse(guard.NotValid)
		return
	}
	if !n.read(r.Message, &response) {
		return
	}
	if !n.relays.Take(now) {
		n.host.Refuse(guard.TooMany)
		return
	}
	to, ok := n.askerOf(addrPort(r.DestAddr.IP, uint16(r.DestAddr.Port)), r.DestName)
	if _, member := n.host.Find(response.From); !ok || !member {
		n.host.Refuse(guard.UnknownMember)
		return
	}
	n.counts.Relays++
	n.host.Send(n.host.Peer(to).Addr, r.Message)
}
