package swim

import (
	"slices"
	"time"
)

// This file lets a node's layers change the timing of its probes, and tells the simulator what they did to them.

// timeout is what the layers make of a wait.
func (s *stack) timeout(t TimeoutKind, peer ID, d time.Duration) time.Duration {
	for _, e := range s.envs {
		if hook := e.layer.Timeout; hook != nil {
			e.run(func() { d = e.checkWait(hook, t.String(), hook(t, peer, d), d) })
		}
	}
	return d
}

// timeProbeOf sets the end of the period that begins now, and returns its ping time-out.
func (s *stack) timeProbeOf(target ID, period, timeout, now time.Duration) time.Duration {
	n := s.node
	if changed := s.timeout(ProtocolPeriod, target, period); changed != period {
		// With KeepPace, an acked probe ends at the next tick, which Lifeguard doesn't delay. It moves by the layers' factor.
		untilTick := time.Duration(float64(changed) * (float64(n.cfg.ProtocolPeriod) / float64(period)))
		n.nextPeriod, n.nextTick = now+changed, now+min(untilTick, changed)
	}
	changed := s.timeout(PingTimeout, target, timeout)
	s.pingTimeout = 0
	if changed != timeout || slices.ContainsFunc(s.envs, func(e *Env) bool { return e.layer.Policy.Probe != nil }) {
		s.pingTimeout = changed
	}
	return changed
}

func (s *stack) PingTimeout() time.Duration { return s.pingTimeout }

// keptRelays is how many of its pings for other members a simulated member's stack remembers at least.
const keptRelays = 64

// keepRelay remembers for whom the node sends a ping. The node itself forgets that after a protocol period, and a
// layer may delay the ping for longer.
func (s *stack) keepRelay(seq uint32) {
	if r, exists := findRelay(s.node.relays, seq); exists {
		if len(s.relays) == 2*keptRelays {
			s.relays = slices.Delete(s.relays, 0, keptRelays)
		}
		s.relays = append(s.relays, r)
	}
}

func findRelay(relays []relay, seq uint32) (relay, bool) {
	at := slices.IndexFunc(relays, func(r relay) bool { return r.seq == seq })
	if at < 0 {
		return relay{}, false
	}
	return relays[at], true
}

// RelayOf is for the simulator, which reaches it through internal/shell.
func (forShells) RelayOf(n *Node, seq uint32) (origin ID, originSeq uint32, isRelay bool) {
	r, isRelay := findRelay(n.relays, seq)
	if !isRelay && n.layers != nil {
		r, isRelay = findRelay(n.layers.relays, seq)
	}
	return r.origin, r.originSeq, isRelay
}
