package live

import (
	"context"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/swimlab/swimlab/internal/shell"
)

// Faults are what experiments do to a member's traffic, without root
// and without a traffic shaper. Only CutStreams and Opens affect streams.
type Faults struct {
	// LossOut and LossIn are the share of datagrams lost on their way out and in,
	// 0 to 1.
	LossOut, LossIn float64
	// Delay holds every outgoing datagram back for so long.
	Delay time.Duration
	// Cut says to whom no datagram is sent, and CutStreams to whom no stream is opened:
	// who tries waits in vain. nil is nobody. A partition cuts on both sides.
	Cut, CutStreams func(netip.AddrPort) bool
	// Network takes the place of all these: it says how long an outgoing datagram takes, and each
	// copy of it; nothing if it is lost. Opens says how long a stream takes to be opened; false if
	// it never is. The member calls one of these four functions at a time, without its lock.
	Network func(to netip.AddrPort, bytes int) (takes []time.Duration)
	Opens   func(to netip.AddrPort) (takes time.Duration, ever bool)
}

// faults is Faults at work.
type faults struct {
	Faults
	active  bool // there is something to do for each datagram
	blocked bool
	gap     gap
	delayed []parcel   // in the order of time
	outbox  []parcel   // what it wanted to send while blocked
	bytes   int        // of both
	calling sync.Mutex // held while one of the user's functions runs, and never with the member's lock
}

// gap is the latest time between two stalls of an experiment's slow fault.
type gap struct {
	number        int // from 1
	since, length time.Duration
}

func init() {
	shell.UnblockLiveMemberFor = func(member any, length time.Duration) {
		m := member.(*Member)
		m.mu.Lock()
		defer m.mu.Unlock()
		m.unblock()
		m.faults.gap = gap{m.faults.gap.number + 1, m.now(), length}
	}
}

// parcel is a datagram that waits.
type parcel struct {
	at     time.Duration
	to     netip.AddrPort
	packet []byte
}

// maxHeldBytes bounds what waits: more is lost, as it is where a network is full.
const maxHeldBytes = 4 << 20

// SetFaults has the member's traffic suffer from now on. The zero Faults ends it;
// what is delayed still goes.
func (m *Member) SetFaults(f Faults) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.faults.Faults = f
	m.faults.activate()
}

func (f *faults) activate() {
	f.active = f.blocked || f.LossOut > 0 || f.LossIn > 0 || f.Delay > 0 || f.Cut != nil || f.Network != nil
}

// Block holds up all that the member sends and reads, as a blocked system call
// would, while its timers go on: the anomaly that Lifeguard's authors injected
// (see [swim.Node.BlockSends]). Unblock ends it: at one instant what waited is sent and the
// tasks of the protocol go on, and then what came is read. A ping that waited is thus
// judged before its ack can come, and updates are read only after it was judged, as in
// the simulator.
func (m *Member) Block() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.block()
}

func (m *Member) block() {
	m.faults.blocked = true
	m.faults.activate()
	m.node.BlockSends()
}

// Unblock ends a Block.
func (m *Member) Unblock() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.unblock()
}

func (m *Member) unblock() {
	if !m.faults.blocked || m.isEnd {
		return
	}
	f := &m.faults
	f.blocked = false
	f.activate()
	now := m.now()
	for _, p := range f.outbox {
		f.bytes -= len(p.packet)
		if !f.active || !f.take(m, p.packet, p.to, now) {
			m.write(p.packet, p.to)
		}
	}
	f.outbox = nil
	m.node.UnblockSends(now, &m.out)
	m.settle(now)
	m.unblocked.Broadcast()
}

// waitWhileBlocked has a goroutine that wants to send wait.
func (m *Member) waitWhileBlocked() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.passBlock()
}

// passBlock waits while the member is blocked. The caller must hold the lock. A member that is busy with its backlog ends
// a gap here, on time, and a goroutine that waits goes on in the next gap, even if that is over before it runs.
func (m *Member) passBlock() {
	g := m.faults.gap
	if g.number > 0 && !m.isEnd && m.now()-g.since >= g.length {
		m.block()
	}
	for m.faults.blocked && m.faults.gap.number == g.number && !m.isEnd {
		m.unblocked.Wait()
	}
}

// opens waits until a stream to an address can be opened; an error if that is never.
func (m *Member) opens(ctx context.Context, to netip.AddrPort) error {
	m.mu.Lock()
	set := m.faults.Faults
	m.mu.Unlock()
	if set.CutStreams == nil && set.Opens == nil {
		return nil
	}
	m.faults.calling.Lock()
	takes, ever := time.Duration(0), set.CutStreams == nil || !set.CutStreams(to)
	if set.Opens != nil {
		takes, ever = set.Opens(to)
	}
	m.faults.calling.Unlock()
	if ever && takes == 0 {
		return nil
	}
	if !ever {
		<-ctx.Done()
		return ctx.Err()
	}
	t := time.NewTimer(takes)
	defer t.Stop()
	select {
	case <-t.C:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// take says whether an outgoing datagram was lost, or is kept for later.
func (f *faults) take(m *Member, packet []byte, to netip.AddrPort, now time.Duration) bool {
	switch {
	case f.blocked:
		f.keep(&f.outbox, parcel{to: to, packet: packet})
		return true
	case f.LossOut > 0 && m.rng.Float64() < f.LossOut:
		m.stats.lost++
		return true
	case f.Cut != nil || f.Network != nil:
		set, kept := f.Faults, copied(packet)
		if !m.outgoing.calls.add(maxOutgoing, func() { f.route(m, set, kept, to) }) {
			m.stats.lost++
		}
		return true
	case f.Delay > 0:
		f.keep(&f.delayed, parcel{now + f.Delay, to, packet})
		return true
	}
	return false
}

// route does with a datagram what the user's functions say. The lock is not held.
func (f *faults) route(m *Member, set Faults, packet []byte, to netip.AddrPort) {
	copies := []time.Duration{set.Delay}
	f.calling.Lock()
	if set.Cut != nil && set.Cut(to) {
		copies = nil
	} else if set.Network != nil {
		copies = slices.Clone(set.Network(to, len(packet)))
	}
	f.calling.Unlock()
	m.mu.Lock()
	defer m.mu.Unlock()
	if len(copies) == 0 {
		m.stats.lost++
	}
	now := m.now()
	for _, takes := range copies {
		if takes > 0 {
			f.keep(&f.delayed, parcel{now + takes, to, packet})
		} else {
			m.write(packet, to)
		}
	}
	m.arm(now)
}

// keep has a copy of a datagram wait, behind those that are due no later.
func (f *faults) keep(queue *[]parcel, p parcel) {
	if f.bytes+len(p.packet) > maxHeldBytes {
		return
	}
	p.packet = append([]byte(nil), p.packet...)
	f.bytes += len(p.packet)
	q := append(*queue, p)
	for i := len(q) - 1; i > 0 && q[i-1].at > q[i].at; i-- {
		q[i-1], q[i] = q[i], q[i-1]
	}
	*queue = q
}

// loses says whether an incoming datagram is lost.
func (f *faults) loses(m *Member, from netip.AddrPort) bool {
	if f.LossIn > 0 && m.rng.Float64() < f.LossIn {
		m.stats.lost++
		return true
	}
	return false
}

// deadline is when a delayed datagram is due.
func (f *faults) deadline() time.Duration {
	if len(f.delayed) == 0 {
		return never
	}
	return f.delayed[0].at
}

// release sends what is due, also during a block: it is on its way.
func (f *faults) release(m *Member, now time.Duration) {
	for len(f.delayed) > 0 && f.delayed[0].at <= now {
		p := f.delayed[0]
		f.delayed = f.delayed[1:]
		f.bytes -= len(p.packet)
		m.write(p.packet, p.to)
	}
}
