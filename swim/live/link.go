package live

import (
	"errors"
	"net"
	"net/netip"
	"sync/atomic"
	"time"

	"github.com/swimlab/swimlab/swim/live/guard"
)

// link is a stream. The memory that it takes is lent. Where others wait for it, streams whose peers are idle are ended, and if there
// is none, the one that holds most. So those that say little, announce much or do not read the answer keep nobody out.
type link struct {
	net.Conn
	m       *Member
	inbound bool
	since   time.Duration
	got     int          // bytes that came
	counted int          // of them when moved was last set
	held    int          // bytes of memory; m.mu guards it and ended
	list    *listCopy    // the list that it is answered with; m.mu guards it
	ended   bool         // others needed its memory
	moved   atomic.Int64 // when its peer last took or sent as much as is expected in patience, by m.now
	reading atomic.Bool  // the member waits for its peer's bytes
	isRead  atomic.Bool  // its request has arrived in full
	inUse   atomic.Bool  // its message goes to the application's Receive
}

const (
	// places is how many streams of others a member serves at a time.
	places = 64
	// sendBuffer is how much the system keeps of an answer that is not read: by itself it takes megabytes.
	sendBuffer = 256 << 10
	// share is how much memory each stream has for itself.
	share = 32 << 10
	// patience is for how long a peer may be idle, or hold more memory than others, while others wait.
	patience = 250 * time.Millisecond
	// leastPatience is how short that time becomes for peers that send nothing, while more of them keep coming.
	// The system holds some 4,000 streams that wait to be accepted, and each must get its turn within a second.
	leastPatience = 8 * time.Millisecond
	// busy is how many bytes a peer sends in that time, or it is idle: with fewer no long list arrives
	// before the stream's time-out.
	busy = 16 << 10
)

func (l *link) Read(p []byte) (int, error) {
	l.reading.Store(true)
	n, err := l.Conn.Read(p)
	l.reading.Store(false)
	if l.got += n; l.got-l.counted >= busy {
		l.active()
	}
	return n, err
}

// remote is the address of the other end, if the transport knows it. The lock is not held.
func (l *link) remote() (from netip.AddrPort) {
	if a := l.RemoteAddr(); a != nil {
		from, _ = netip.ParseAddrPort(a.String())
	}
	return unmap(from)
}

func (l *link) active() {
	l.counted = l.got
	l.moved.Store(int64(l.m.now()))
}

// Write implements [net.Conn]. Who reads slowly is not idle.
func (l *link) Write(p []byte) (written int, err error) {
	for len(p) > 0 && err == nil {
		n := 0
		n, err = l.Conn.Write(p[:min(len(p), 32<<10)])
		l.active()
		written, p = written+n, p[n:]
	}
	return written, err
}

// Lend implements [wire.Lender]. What streams take beyond their shares is at most one of the largest size while they
// arrive, and the same again for what they turn out to say.
func (l *link) Lend(bytes int, complete bool) error {
	m, most := l.m, l.m.cfg.Limits.StreamBytes
	if complete {
		most *= 2
	}
	for began := m.now(); ; {
		m.mu.Lock()
		fits := l.take(bytes, most)
		if !fits {
			m.evict(patience)
		}
		ended := l.ended
		m.mu.Unlock()
		l.active() // it is not its peer who waits
		switch {
		case ended, !fits && m.now()-began >= patience:
			return noRoomFor(bytes)
		case fits:
			return nil
		case !m.pause(time.Millisecond):
			return net.ErrClosed
		}
	}
}

// take counts memory as the stream's if all streams then hold no more than most, and their lists still
// fit the budget. Lists don't hold up their own encryption or compression, which frees them. The lock is held.
func (l *link) take(bytes, most int) (fits bool) {
	more, lists := max(l.held+bytes, share)-max(l.held, share), l.m.answers.bytes
	if l.list != nil && l.m.env.Wraps() {
		lists = 0
	}
	if lent := l.m.lent + more; more > 0 && (lent > most || lent+lists > 2*l.m.cfg.Limits.StreamBytes) {
		return false
	}
	l.m.lent += more
	l.held += bytes
	return true
}

// lendAtOnce lends memory for an answer if it is free now, and would leave a request of the largest size its room.
func (l *link) lendAtOnce(bytes int) bool {
	l.m.mu.Lock()
	defer l.m.mu.Unlock()
	return l.take(bytes, l.m.cfg.Limits.StreamBytes)
}

// evict ends inbound streams for others that wait: all that are idle, or the one that holds most. Its place and
// memory are there again once its goroutine has noticed. A peer whose bytes are waited for is idle after readPatience;
// evict says whether it ended such a stream. The lock is held.
func (m *Member) evict(readPatience time.Duration) (silent bool) {
	now, leaving := m.now(), false
	var greediest *link
	for l := range m.links {
		switch {
		case l.ended:
			leaving = true
		case !l.inbound:
		case l.reading.Load() && now-time.Duration(l.moved.Load()) >= readPatience:
			m.end(l)
			leaving, silent = true, true
		case now-time.Duration(l.moved.Load()) >= patience:
			m.end(l)
			leaving = true
		case now-l.since >= patience && l.held > share && (greediest == nil || l.held > greediest.held):
			greediest = l
		}
	}
	if !leaving && greediest != nil {
		m.end(greediest)
	}
	return silent
}

// release gives back all the memory of a stream whose request is not needed any more.
func (l *link) release() {
	l.m.mu.Lock()
	defer l.m.mu.Unlock()
	l.m.lent -= max(l.held, share) - share
	l.held = 0
}

// end ends an inbound stream. One whose request is still being read is only interrupted, if it supports deadlines, so that
// serve sends a refusal: to the sender of a message, a close means that it has arrived.
//
// A stream whose message is in Receive ends by itself. Closing it sooner would free nothing, and its sender would send more.
func (m *Member) end(l *link) {
	l.ended = true
	if l.inUse.Load() {
		return
	}
	m.work.Go(func() { // without the lock: the stream may be of the user's transport
		if l.isRead.Load() || l.interrupt() != nil {
			_ = l.Close()
		}
	})
	m.refuse(guard.TooMany)
}

// interrupt ends the reading of a request, and leaves a moment to write a refusal.
func (l *link) interrupt() error {
	return errors.Join(l.SetWriteDeadline(time.Now().Add(patience)), l.SetReadDeadline(time.Now()))
}

// isFull says whether there is no place for another stream, and sees to it that there will be.
func (m *Member) isFull() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.serving < places {
		return false
	}
	// An honest stream that had to wait for its turn has its request there already, and needs no patience.
	now := m.now()
	if now-m.siege.last > 4*patience || m.siege.patience == 0 {
		m.siege.patience = patience
	}
	if m.evict(m.siege.patience) {
		m.siege.last, m.siege.patience = now, max(m.siege.patience/2, leastPatience)
	}
	return true
}
