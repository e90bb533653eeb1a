package live

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// DefaultPort is the port of an address that has none: memberlist's.
const DefaultPort = 7946

// JoinError says why no address could be joined. If Join gave up because its context ended, each address's error
// also wraps the context's error.
type JoinError struct {
	// Failed are the addresses in the order given.
	Failed []AddressError
}

// AddressError is what went wrong with one address, the last time it was tried.
type AddressError struct {
	Address string
	Tries   int
	Err     error
}

func (e *AddressError) Error() string {
	tries := "once"
	if e.Tries != 1 {
		tries = fmt.Sprintf("%d times", e.Tries)
	}
	return fmt.Sprintf("%s (tried %s): %v", e.Address, tries, e.Err)
}

func (e *AddressError) Unwrap() error { return e.Err }

func (e *JoinError) Error() string {
	parts := make([]string, len(e.Failed))
	for i := range e.Failed {
		parts[i] = e.Failed[i].Error()
	}
	return "live: no member could be joined: " + strings.Join(parts, "; ")
}

// Unwrap gives the errors of the addresses.
func (e *JoinError) Unwrap() []error {
	errs := make([]error, len(e.Failed))
	for i := range e.Failed {
		errs[i] = &e.Failed[i]
	}
	return errs
}

// Join has the member join the groups that it finds at addresses, "host", "host:port" or "ip:port", by a push/pull
// with each; with every address of a host that has several. A host without a port means [DefaultPort].
//
// It returns how many of the arguments answered. Stale addresses do not hold it up: after the first answer it waits
// at most two seconds for the rest. It then tries those that are still open once more in the background, even if ctx
// ends.
//
// If none answers, all are tried again, less and less often, until ctx is done or all fail for a reason that no waiting
// repairs: other keys or none, another label, versions of another family, a state that is too large, another refusal,
// or a malformed address. What went wrong with each is then a [JoinError]. memberlist rejects another label by closing
// the connection without an answer, as do a proxy without a backend and a member that is busy or has left. After such
// a close, Join opens up to six short connections to test whether the label was the reason, and keeps trying if it wasn't.
//
// Without any address, Join returns 0 and no error, so check that your seed list isn't empty.
//
// Join skips Serf's events and queries from before a seed answers, unless the member is joining its own cluster again, which
// it recognizes by the peers that it already knows. At startup, those peers may be newcomers too. So for ten seconds after
// meeting its first peer, a member also skips the old events of a seed that it can't yet place in its cluster. Time in Join
// doesn't count, but this period lasts a minute at most. Only the first call skips what gossip is still spreading, so a
// later Join loses no recent event or query, unless the network loses all gossip about it.
//
// A member that has left cannot join again. If every address is the member's own, as for the first member of a shared
// seed list, Join returns 0 and no error. It then looks the host names among them up again in the background, even if
// ctx ends, until another member answers there.
//
// The member knows the group when Join returns, and not yet the group the member. Gossip
// takes less than a second, but now and then misses somebody. So a member that is no visitor exchanges
// lists with its contact once more, two protocol periods later.
func (m *Member) Join(ctx context.Context, addresses ...string) (int, error) {
	return m.join(ctx, addresses, true)
}

// JoinOnce is [Member.Join] for a caller with its own retry loop. Like memberlist's Join, it returns a [JoinError] as
// soon as every address has failed once. An address that doesn't respond fails after Config.StreamTimeout, or when
// ctx ends. If every address is the member's own, JoinOnce returns 0 and no error, and doesn't look them up again.
func (m *Member) JoinOnce(ctx context.Context, addresses ...string) (int, error) {
	return m.join(ctx, addresses, false)
}

func (m *Member) join(ctx context.Context, addresses []string, retries bool) (int, error) {
	ctx, done := m.whileMember(ctx)
	defer done()
	if len(addresses) == 0 {
		return 0, endedBy(ctx)
	}
	defer m.extendStartup(time.Now())
	failed := make([]AddressError, len(addresses))
	for i, a := range addresses {
		failed[i].Address = a
	}
	const first, longest = 100 * time.Millisecond, 5 * time.Second
	for wait := first; ; wait = min(2*wait, longest) {
		errs, open := m.joinEach(ctx, addresses, joining, retries)
		joined := 0
		for i, err := range errs {
			failed[i].Tries, failed[i].Err = failed[i].Tries+1, err
			if err == nil {
				joined++
			}
		}
		if joined > 0 {
			m.joined()
			m.joinLater(open)
			return joined, nil
		}
		if endedBy(ctx) == nil && all(errs, isOwnAddress) {
			if retries {
				m.watchSeedNames(addresses)
			}
			return 0, nil
		}
		if wait == first && endedBy(ctx) == nil {
			for _, a := range failed {
				m.log.Warn("join failed", "addr", a.Address, "error", a.Err)
			}
		}
		if !retries || all(errs, isLasting) || !m.backOff(ctx, wait) {
			break
		}
	}
	for i := range failed {
		failed[i].Err = withContextError(ctx, failed[i].Err)
	}
	return 0, &JoinError{Failed: failed}
}

// withContextError returns the error to report for an address whose last try failed with err.
func withContextError(ctx context.Context, err error) error {
	switch {
	case endedBy(ctx) != nil:
		return errEnded
	case ctx.Err() == nil || errors.Is(err, ctx.Err()):
		return err
	}
	return fmt.Errorf("%w (gave up: %w)", err, ctx.Err())
}

// joinGrace is how long Join waits for the other addresses after the first answer.
const joinGrace = 2 * time.Second

// backOff waits for about so long, and says whether to try again.
func (m *Member) backOff(ctx context.Context, wait time.Duration) bool {
	m.mu.Lock()
	t := time.NewTimer(wait/2 + time.Duration(m.rng.Int64N(int64(wait))))
	m.mu.Unlock()
	defer t.Stop()
	select {
	case <-t.C:
		return true
	case <-ctx.Done():
		return false
	}
}

// hostError has an error for each address of a host.
type hostError struct{ each []error }

func (e *hostError) Error() string   { return errors.Join(e.each...).Error() }
func (e *hostError) Unwrap() []error { return e.each }

var errOwnAddress = errors.New("is this member itself")

func all(errs []error, is func(error) bool) bool {
	return !slices.ContainsFunc(errs, func(err error) bool { return !is(err) })
}

// isOwnAddress says whether a host has no address but this member's.
func isOwnAddress(err error) bool {
	if host, is := err.(*hostError); is {
		return all(host.each, isOwnAddress)
	}
	return err == errOwnAddress
}

// lasting marks an error that another try would only repeat.
type lasting struct{ error }

func (e lasting) Unwrap() error { return e.error }

// isLasting says whether it takes another configuration, or address, to join. For a host that must hold of all addresses.
func isLasting(err error) bool {
	if host, is := err.(*hostError); is {
		return all(host.each, isLasting)
	}
	var no refused
	var final lasting
	return errors.Is(err, wire.NotDecrypted) || errors.Is(err, wire.Incompatible) || isTooLarge(err) ||
		errors.As(err, &no) && !isBusy(err) || errors.As(err, &final) || err == errOwnAddress
}

// whileMember is a context that also ends when Leave or Shutdown begins.
func (m *Member) whileMember(parent context.Context) (_ context.Context, done func()) {
	ctx, cancel := context.WithCancelCause(parent)
	m.mu.Lock()
	m.joins = append(m.joins, &cancel)
	ended := m.isLeaving || m.hasEnded()
	m.mu.Unlock()
	if ended {
		cancel(errEnded)
	}
	return ctx, func() {
		cancel(nil)
		m.mu.Lock()
		defer m.mu.Unlock()
		m.joins = slices.DeleteFunc(m.joins, func(c *context.CancelCauseFunc) bool { return c == &cancel })
	}
}

// endedBy is errEnded if that has ended a context of whileMember, and otherwise nil.
func endedBy(ctx context.Context) error {
	if context.Cause(ctx) == errEnded {
		return errEnded
	}
	return nil
}

// endJoins ends the contexts of whileMember. The lock is not held.
func (m *Member) endJoins() {
	m.mu.Lock()
	joins := slices.Clone(m.joins)
	m.mu.Unlock()
	for _, cancel := range joins {
		(*cancel)(errEnded)
	}
}

// joinLater tries addresses once in the background: the members there may not know those that have answered.
func (m *Member) joinLater(addresses []string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if len(addresses) == 0 || m.isEnd {
		return
	}
	m.work.Go(func() {
		ctx, done := m.whileMember(context.Background())
		defer done()
		if errs, _ := m.joinEach(ctx, addresses, lateJoin, false); slices.Contains(errs, nil) {
			m.joined()
		}
	})
}

// joinRound is one try of all addresses.
type joinRound struct {
	m        *Member
	why      purpose
	own      list
	pace     *pace
	answered func()
	// testsLabel is set if the caller would stop retrying an address that rejects its label.
	testsLabel bool

	mu   sync.Mutex
	open []string // addresses whose attempt was cut short
}

// joinEach tries each address once, and gives its error. While Join waits, it ends the attempts that remain
// joinGrace after the first answer, and returns their addresses as open.
func (m *Member) joinEach(ctx context.Context, addresses []string, why purpose, testsLabel bool) (errs []error, open []string) {
	grace := never
	if why == joining {
		grace = joinGrace
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	cutOff := time.AfterFunc(never, cancel)
	defer cutOff.Stop()
	r := &joinRound{m: m, why: why, testsLabel: testsLabel, own: m.joiningList(), pace: newPace(m.cfg.Limits.Outbound)}
	r.answered = sync.OnceFunc(func() { cutOff.Reset(grace) })
	errs = inParallel(addresses, func(address string) error { return r.joinHost(ctx, address) })
	return errs, r.open
}

func inParallel[T any](all []T, try func(T) error) []error {
	errs := make([]error, len(all))
	var wg sync.WaitGroup
	for i, x := range all {
		wg.Go(func() { errs[i] = try(x) })
	}
	wg.Wait()
	return errs
}

// joiningList is this member's part in the push/pull of a join; it has no message if the member is leaving.
func (m *Member) joiningList() list {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.isLeaving || m.hasEnded() {
		return list{}
	}
	now := m.now()
	m.node.PushPull(now, stranger, &m.out)
	m.settle(now)
	own := m.takeList()
	own.before = m.recallPeers(now)
	return own
}

// joinHost joins whoever is at each of a host's addresses: seeds behind one name may not know each other yet.
// One answer is a success.
func (r *joinRound) joinHost(ctx context.Context, address string) error {
	var addrs []netip.AddrPort
	err := r.attempt(ctx, address, func(func()) (err error) {
		addrs, err = resolve(ctx, address)
		return err
	})
	if err != nil {
		return err
	}
	r.m.noteSeeds(addrs)
	errs := inParallel(addrs, func(to netip.AddrPort) error {
		if to == r.m.advertise {
			return errOwnAddress
		}
		return r.attempt(ctx, to.String(), func(connected func()) error { return r.joinAddress(ctx, to, connected) })
	})
	if len(errs) == 0 || slices.Contains(errs, nil) {
		return nil
	}
	return &hostError{errs}
}

// joinAddress runs the push/pull with one address.
func (r *joinRound) joinAddress(ctx context.Context, to netip.AddrPort, connected func()) error {
	ctx, cancel := context.WithTimeout(ctx, r.m.cfg.StreamTimeout)
	defer cancel()
	err := r.m.exchange(ctx, to, &r.own, r.why, connected)
	switch {
	case err == nil:
		r.answered()
	case r.testsLabel && errors.Is(err, errClosedUnanswered) && r.m.rejectsLabel(ctx, to):
		return lasting{err}
	}
	return err
}

// attempt takes one step towards an address in its turn, and notes the address as open if ctx cuts the step short.
func (r *joinRound) attempt(ctx context.Context, address string, step func(connected func()) error) (err error) {
	if r.own.message == nil {
		return errEnded
	}
	r.pace.run(func(connected func()) {
		if err = ctx.Err(); err == nil {
			err = step(connected)
		}
	})
	if err != nil && ctx.Err() != nil {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.open = append(r.open, address)
	}
	return err
}

// joined tells Serf's members, which else might go on taking this one for one that
// is about to leave, by a former life's intent.
func (m *Member) joined() {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.isLeaving || m.isEnd {
		return
	}
	now := m.now()
	m.arrival.hasJoined = true
	m.serf.Join()
	m.tellEach(swim.Alive, now)
	m.settle(now)
}

// announceAgain takes the member to its next incarnation, with which others take
// its address and metadata as they are now.
func (m *Member) announceAgain(now time.Duration) {
	m.node.BumpIncarnation(now, &m.out)
	m.announce = now
}
