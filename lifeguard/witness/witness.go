// Package witness implements Witnesses, an extension that makes a member check with its peers
// before it declares a suspect dead. It runs alongside package lifeguard, but isn't part of the
// Lifeguard paper. See experiments/witness/README.md for an evaluation. To enable it in a service,
// set live.Config.Witnesses to [Recommended].
//
// Most of Lifeguard's remaining false positives start at a member that is stalled or partitioned
// when its suspicion timeout expires. With Witnesses, the member probes the suspect once more, and
// needs nacks from several indirect probers (the witnesses) to declare it dead. A stalled or
// isolated member doesn't receive those nacks.
//
// The required number of witnesses falls over time, so every crash is still detected. However, the
// member gossips a declaration only if it found the full number. The extension uses memberlist's
// existing messages, so unmodified memberlist members can act as witnesses.
//
// Each request has its own random sequence number, so a duplicated nack counts once and no witness
// can answer for another. A witness that has already removed the suspect reports this in its nack,
// which helps members that missed the gossip. Witnesses share their name and basic idea with Oracle
// Coherence's witness protocol.
//
// # Bounds on detection time
//
// A member never declares a suspect dead before Lifeguard's suspicion timeout expires, and does so
// at most [Delay] afterward, regardless of how the indirect probers respond. The timeout starts
// with the suspicion, and restarts if the suspect directly acks the final probe. If a late
// confirmation would move the timeout into the past, it expires when the confirmation arrives, as
// in Lifeguard.
//
// With the recommended setting, a member of a cluster of n needs min(3, ⌊n/2⌋) witnesses. That number
// drops by one at a fixed interval, which is the shorter of n probe intervals and Lifeguard's longest
// timeout. The bound assumes that nobody forges the suspect's ack.
//
// If no witness ever answers, the extra delay with the LAN defaults is 10 s for 5 members, 130 s for
// 64, and 216 s for 1,000.
//
// If too few peers remain to act as witnesses, the member declares the suspect dead once all of
// them have sent a nack, and doesn't gossip the declaration.
//
// # Rejected alternatives
//
//   - A longer timeout needs no code and does about as well, but it delays the detection of any
//     crash that few members confirm.
//   - Probing again without requiring nacks doesn't help, because a stalled member would miss the
//     second reply too.
//   - If three nacks were always required, the survivors of a mass failure might never remove anyone.
//   - With a new message type for votes, unmodified memberlist agents couldn't act as witnesses.
//   - If a forwarded ack restarted the timeout, one misbehaving indirect prober could keep a crashed
//     member in the cluster forever.
//   - The extension isn't on by default, because it hasn't been peer reviewed, and it delays removal
//     when most of a cluster crashes.
package witness

import (
	"errors"
	"fmt"
	"time"

	"github.com/swimlab/swimlab/lifeguard"
	"github.com/swimlab/swimlab/swim"
)

// Recommended is the number of witnesses that swimlab's experiments evaluate. With fewer, members
// on the small side of a network partition are more likely to spread false positives.
const Recommended = 3

// Validate returns an error if the number of witnesses can't be used with the Lifeguard settings l.
// The number must be between 0 and [swim.MaxWitnesses]. Zero disables the extension, and any other
// number requires l.LHAProbe.
func Validate(witnesses int, l lifeguard.Config) error {
	switch {
	case witnesses < 0 || witnesses > swim.MaxWitnesses:
		return fmt.Errorf("witness: %d witnesses are not valid; expected 0 to %d", witnesses, swim.MaxWitnesses)
	case witnesses > 0 && !l.LHAProbe:
		return errors.New("witness: witnesses answer with nacks, which only LHA-Probe sends; enable LHAProbe, or use 0 witnesses")
	}
	return nil
}

// New returns the Witnesses policy for a member with the protocol settings s and the Lifeguard
// policy l. Pass both l.Policy and the result to [swim.Node.SetPolicy] in one call. Check the
// number of witnesses with [Validate] first. If it is 0, the policy has no effect.
func New(s swim.Config, l *lifeguard.Policy, witnesses int) swim.Policy {
	if witnesses == 0 {
		return swim.Policy{Name: "witness"}
	}
	period := s.ProtocolPeriod
	return swim.Policy{Name: "witness", LastProbe: &swim.LastProbe{
		Demand: func(n int, overdue time.Duration) (int, time.Duration) {
			atFirst, step := demand(period, l, witnesses, n)
			return max(atFirst-int(overdue/step), 0), time.Duration(atFirst) * step
		},
		Lead: period, Lag: period, Spares: 2 * witnesses,
		BackOff: true, KeepUnwitnessed: true, RepeatVerdicts: true,
	}}
}

// Delay returns the longest that Witnesses can postpone declaring a suspect dead after Lifeguard's
// suspicion timeout expires. The argument n is the cluster size when the suspicion began, and the
// other arguments are the same as for [New].
func Delay(s swim.Config, l *lifeguard.Policy, witnesses, n int) time.Duration {
	atFirst, step := demand(s.ProtocolPeriod, l, witnesses, n)
	return time.Duration(atFirst) * step
}

// demand is how many witnesses a verdict needs at first, and after how long it needs one fewer. No more are
// needed than make a majority with the accuser. A step is one pass through the list, which is how long
// Lifeguard takes to notice that most of the group has crashed, and at most an unconfirmed time-out.
func demand(period time.Duration, l *lifeguard.Policy, witnesses, n int) (atFirst int, step time.Duration) {
	step = l.TimeoutAfter(n, 0)
	if int64(n) <= int64(step/period) {
		step = time.Duration(n) * period
	}
	return min(witnesses, n/2), max(step, 1)
}
