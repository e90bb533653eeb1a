package serf

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"net"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/guard"
)

// Question is a query that a member asks all members, or some: Serf's users know it as
// serf query.
type Question struct {
	// Name says what is asked, to whoever answers; it does not begin with _serf_. With
	// payload, filters and what goes round them it may take 1,024 bytes.
	Name    string
	Payload []byte
	// Nodes are the names of those who are asked; none is everybody.
	Nodes []string
	// Tags has for a tag the expression that must have a match in it: only those are asked
	// of whom all have. A tag that a member has not is empty.
	Tags map[string]string
	// NoAcks leaves out that everybody says at once that the question has arrived.
	NoAcks bool
	// Relays is through how many others each answer is to come once more, for networks
	// that lose datagrams; 0 to 255. Serf's agents do so up to the size of the group, a
	// swimlab's up to 5.
	Relays int
	// Timeout is how long answers are waited for, which those asked know; 0 is as long as
	// in Serf: 16 rounds of gossip for each power of ten that the group is large.
	Timeout time.Duration
}

// Answer is a member's answer to a [Question].
type Answer struct {
	From string
	// Ack says that this is none yet: the question has arrived.
	Ack     bool
	Payload []byte
	// After is how long after the question it came.
	After time.Duration
}

// maxQuery is the largest query that Serf's members send, with all that goes round it:
// Serf's QuerySizeLimit.
const maxQuery = 1024

// asking is a question that is not over.
type asking struct {
	at  time.Duration
	c   chan Answer
	has map[answered]bool // relays bring what has come
}

// answered is one's ack, or one's answer.
type answered struct {
	from string
	ack  bool
}

// Asks says whether the member with a name and these tags is one of those who are asked.
func (q *Question) Asks(name string, tags map[string]string) bool {
	if len(q.Nodes) > 0 && !slices.Contains(q.Nodes, name) {
		return false
	}
	work := maxWork
	for tag, expr := range q.Tags {
		if ok, err := matches(expr, tags[tag], &work); err != nil || !ok {
			return false
		}
	}
	return true
}

// filters are as Serf sends them.
func (q *Question) filters() (filters [][]byte) {
	if len(q.Nodes) > 0 {
		filters = append(filters, NodeFilter(q.Nodes...))
	}
	for _, tag := range slices.Sorted(maps.Keys(q.Tags)) {
		filters = append(filters, TagFilter(tag, q.Tags[tag]))
	}
	return filters
}

// Validate says what is wrong with the question, if anything.
func (q *Question) Validate() error {
	switch {
	case q.Name == "":
		return errors.New(`live: the query has no name; set Name, for example to "load"`)
	case strings.HasPrefix(q.Name, internal):
		return fmt.Errorf("live: query name %q is not valid: Serf reserves the prefix %s; use another name", q.Name, internal)
	case q.Relays < 0 || q.Relays > math.MaxUint8:
		return fmt.Errorf("live: query %s: %d relays is not valid; expected 0 to %d", q.Name, q.Relays, math.MaxUint8)
	case q.Timeout < 0:
		return fmt.Errorf("live: query %s: a timeout of %v is not valid; expected a positive duration, or 0 for Serf's default", q.Name, q.Timeout)
	}
	for tag, expr := range q.Tags {
		if _, err := regexp.Compile(expr); err != nil {
			return fmt.Errorf("live: query %s: tag %s: %w", q.Name, tag, err)
		}
	}
	return nil
}

// Ask asks all members, or some, a question. Their acks and answers come over the channel,
// each once and this member's own among them; it is closed when the question's time is
// over, ctx is done, or the member is shut down. There is room in it for all of them.
func (n *Node) Ask(ctx context.Context, q Question, now time.Duration) (<-chan Answer, error) {
	if n.host.Ended() {
		return nil, net.ErrClosed
	}
	timeout := q.Timeout
	if timeout == 0 {
		timeout = n.queryTime()
	}
	query := &Query{
		LTime: max(n.queryClock, 1), ID: n.cfg.Rand.Uint32(), Addr: n.cfg.Addr.Addr().AsSlice(), Port: n.cfg.Addr.Port(), SourceNode: n.cfg.Name,
		Filters: q.filters(), RelayFactor: uint8(q.Relays), Timeout: timeout, Name: q.Name, Payload: q.Payload,
	}
	if !q.NoAcks {
		query.Flags = Ack
	}
	raw := Encode(query)
	if most := min(maxQuery, n.cfg.PacketBytes); len(raw) > most {
		return nil, fmt.Errorf("live: query %s takes %d bytes with its filters; expected at most %d", q.Name, len(raw), most)
	}
	if n.answeringUsers >= maxAnsweringUsers/2 { // The others are likely to be as busy, and need room for what is on its way.
		return nil, fmt.Errorf("live: query %s: %d handlers of earlier queries are still running; try again later", q.Name, n.answeringUsers)
	}
	// New queries are gossiped first, so a short timeout needs no shorter backlog than the default one.
	if err := n.cfg.QueueQuery(raw, max(timeout, n.queryTime())); err != nil {
		return nil, fmt.Errorf("live: query %s: %w", q.Name, err)
	}
	n.noteQuery(query)
	a, id := &asking{at: now, has: map[answered]bool{}, c: make(chan Answer, 2*n.host.Known())}, query.id()
	n.asking[id] = a
	n.host.Go(timeout, func(over context.Context) {
		select {
		case <-ctx.Done():
		case <-over.Done():
		}
	}, func(time.Duration) {
		delete(n.asking, id)
		close(a.c)
	})

	n.counts.Asked++
	if n.passes(query.Filters) {
		own := asked{ltime: query.LTime, id: query.ID, asker: Self, name: n.cfg.Name, addr: n.cfg.Addr, timeout: min(timeout, longest)}
		n.ack(&own, query.Flags, now)
		n.userQuery(own, UserQuery{Name: q.Name, Payload: slices.Clone(q.Payload), From: n.cfg.Name})
	}
	return a.c, nil
}

// queryTime is for how long Serf waits for answers: its QueryTimeoutMult rounds of gossip
// for each power of ten.
func (n *Node) queryTime() time.Duration {
	const rounds = 16
	powers := math.Ceil(math.Log10(float64(n.host.GroupSize() + 1)))
	return time.Duration(rounds*powers) * max(n.cfg.GossipInterval, time.Millisecond)
}

// answered takes in an answer to one of this member's questions. Answers of members not on
// the list are dropped, and so is what exceeds the room there is.
func (n *Node) answered(r *Response, now time.Duration) {
	a := n.asking[messageID{r.LTime, uint64(r.ID)}]
	if a == nil {
		n.host.Refuse(guard.Unsolicited) // or too late
		return
	}
	if id, ok := n.host.Find(r.From); !ok || n.host.Peer(id).State == swim.Unknown {
		n.host.Refuse(guard.UnknownMember)
		return
	}
	x := answered{r.From, r.Flags&Ack != 0}
	if a.has[x] {
		return
	}
	answer := Answer{From: x.from, Ack: x.ack, After: now - a.at}
	if !x.ack {
		answer.Payload = r.Payload
	}
	select {
	case a.c <- answer:
		a.has[x] = true
		n.counts.Answers++
	default:
		n.host.Refuse(guard.TooMany)
	}
}
