package live

import (
	"errors"
	"fmt"
	"io"
	"net/netip"
	"strconv"
	"strings"
	"time"

	"github.com/swimlab/swimlab/swim/live/guard"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// This file counts and logs rejected input. Over TCP, it also sends the reason to the peer.

// refuse counts and logs an incoming message that was rejected for reason r.
func (m *Member) refuse(r guard.Refusal) { m.refuseAbout(r, nil) }

// refuseAbout counts and logs a rejected message, with the name of the member that it was about.
func (m *Member) refuseAbout(r guard.Refusal, member []byte) {
	m.stats.refused[r]++
	m.logRefusal(refusal{why: r, from: m.inbound.from, member: member})
}

// unread counts and logs an error in decoding the current UDP packet.
func (m *Member) unread(err error) { m.unreadFrom(m.inbound.from, err) }

// unreadFrom counts and logs input from an address that couldn't be read or
// decoded. The caller must hold the lock.
func (m *Member) unreadFrom(from netip.AddrPort, err error) {
	r := refusal{why: guard.Unread, from: from, err: err}
	m.stats.refused[guard.Unread]++
	var e *wire.Error
	if errors.As(err, &e) && e.Reason < wire.NumReasons {
		r.codec = e.Reason
		m.stats.unread[e.Reason]++
	}
	m.logRefusal(r)
}

// refusalOf encodes err as an error response to a TCP request.
func refusalOf(err error) []byte { return (&wire.ErrorResponse{Text: []byte(err.Error())}).Append(nil) }

// linger is how long to keep reading and discarding an oversized request. Closing a connection with unread
// bytes resets it, so the peer would never see the error response.
const linger = time.Second

// refuseStream logs a TCP request that couldn't be read, and sends the peer
// the reason. It discards the rest of the request meanwhile, because the peer
// reads the response only after it has finished writing.
func (m *Member) refuseStream(l *link, err error) {
	from := l.remote()
	m.mu.Lock()
	m.unreadFrom(from, err)
	ended := l.ended
	m.mu.Unlock()
	l.release()
	if ended {
		err = noRoomFor(l.got)
		_ = l.SetDeadline(time.Now().Add(patience))
	}
	drained := make(chan struct{})
	m.work.Go(func() { // the asker reads only after it has written everything
		defer close(drained)
		_, _ = io.Copy(io.Discard, l.Conn)
	})
	if !isTooLarge(err) {
		m.reply(l, m.envelopeFor(err), refusalOf(err))
		return
	}
	err = fmt.Errorf("%w (Limits.StreamBytes of %s)", err, m.cfg.Name)
	m.reportTooLarge(from, err)
	m.reply(l, m.env, refusalOf(err))
	_ = l.SetReadDeadline(time.Now().Add(linger))
	<-drained
}

// envelopeFor returns the envelope for an error response, which uses the peer's label if the labels differ.
// Encryption authenticates the label, so a response with our own label would look like a key mismatch to
// the peer.
func (m *Member) envelopeFor(err error) *wire.Envelope {
	var e *wire.Error
	if !errors.As(err, &e) || e.Reason != wire.WrongLabel {
		return m.env
	}
	theirs := m.env.Options
	if theirs.Label, err = strconv.Unquote(fmt.Sprint(e.Got)); err == nil {
		if env, err := wire.NewEnvelope(theirs); err == nil {
			return env
		}
	}
	return m.env
}

// refused is the text of an error response from a peer.
type refused string

func (e refused) Error() string { return "refused: " + string(e) }

// Is lets errors.Is recognize wire.WrongLabel and wire.TooLarge in the text that another swim/live member sends.
func (e refused) Is(target error) bool {
	return (target == wire.WrongLabel || target == wire.TooLarge) && strings.Contains(string(e), ": "+target.Error()+": ")
}

// whileBusy is the text that identifies a wire.TooLarge error as temporary: other connections have used up
// the shared TCP budget.
const whileBusy = "less while others bring as much"

// noRoomFor is the error for a connection that can't have so many bytes of the shared TCP budget.
func noRoomFor(bytes int) error {
	return &wire.Error{Reason: wire.TooLarge, What: "stream", Got: bytes, Want: whileBusy}
}

// isBusy reports whether a request failed because either end's shared TCP budget was used up. A retry may succeed.
func isBusy(err error) bool { return err != nil && strings.Contains(err.Error(), whileBusy) }

// isTooLarge reports whether a message exceeded either end's size limit, in which case retrying won't help.
func isTooLarge(err error) bool { return errors.Is(err, wire.TooLarge) && !isBusy(err) }

// checkOwnSize returns an error if an outgoing push/pull is too large for peers with the same
// Limits.StreamBytes as this member.
func (m *Member) checkOwnSize(size int) error {
	if most := m.cfg.Limits.StreamBytes; size > most {
		return fmt.Errorf("state and list of %s: %w: %d bytes; expected at most %d (Limits.StreamBytes)", m.cfg.Name, wire.TooLarge, size, most)
	}
	return nil
}

// reportTooLarge publishes a TooLarge event about a connection, at most once per second. The caller must
// not hold the lock.
func (m *Member) reportTooLarge(with netip.AddrPort, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if now := m.now(); m.limits.sizes.Take(now) {
		id, _ := m.dir.byAddr(with)
		m.publish(Event{Kind: TooLarge, Member: string(m.dir.name(id)), Addr: with, Err: err}, now)
	}
}
