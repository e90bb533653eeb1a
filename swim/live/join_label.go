package live

import (
	"context"
	"errors"
	"net/netip"
	"os"
	"time"

	"github.com/swimlab/swimlab/swim/live/wire"
)

// rejectsLabel reports whether a peer that closed a connection without an answer is memberlist with another label.
// A wrong yes would end a Join that could still succeed, whereas a wrong no only costs retries. The peer must
// therefore show two behaviors of memberlist, and anything else counts as no, including a failed dial:
//
//   - It closes as soon as it has read our label. A member with our label waits for the rest of the request, even if
//     it is busy or has left.
//   - It waits after the first byte of a label header, and closes once the second byte says that the label is empty.
//     A proxy without a backend closes regardless of what these bytes mean.
//
// A proxy whose closing time varies can match both by chance, and Join would offer it that chance on every retry.
// The peer must therefore pass several rounds in a row.
func (m *Member) rejectsLabel(ctx context.Context, to netip.AddrPort) bool {
	const rounds = 3
	request, err := m.env.AppendRequest(nil, (&wire.Ping{}).Append(nil))
	if err != nil {
		return false
	}
	opening := request[:1] // Without a label, the first byte shows that there is none.
	if m.cfg.Label != "" {
		opening = request[:2+len(m.cfg.Label)] // The header has a type and a length before the label.
	}
	for range rounds {
		if !m.closesAfterLast(ctx, to, opening) || !m.closesAfterLast(ctx, to, []byte{byte(wire.TypeHasLabel)}, []byte{0}) {
			return false
		}
	}
	return true
}

// closesAfterLast sends parts over a new connection, with pauses between them. It reports whether the peer stays
// silent through the pauses, and closes promptly after the last part.
func (m *Member) closesAfterLast(ctx context.Context, to netip.AddrPort, parts ...[]byte) bool {
	const margin = 100 * time.Millisecond
	began, isClosed := time.Now(), false
	err := m.connect(ctx, to, func(l *link) error {
		promptly := 2*time.Since(began) + margin // The dial took one round trip.
		for i, part := range parts {
			isLast, wait := i == len(parts)-1, 2*promptly
			if isLast {
				wait = promptly
			}
			_ = l.SetDeadline(time.Now().Add(wait))
			if _, err := l.Write(part); err != nil {
				return err
			}
			_, err := l.Read(make([]byte, 1))
			if isLast {
				isClosed = err != nil && errors.Is(m.explainStreamError(ctx, err), errClosedUnanswered)
			} else if !errors.Is(err, os.ErrDeadlineExceeded) {
				break
			}
		}
		return nil
	})
	return err == nil && isClosed
}
