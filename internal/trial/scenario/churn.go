package scenario

import (
	"errors"
	"fmt"
	"math/bits"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/wiresize"
)

// ChurnFault keeps replacing members for the duration For, or until the trial ends if For is 0. Each time a member
// departs, a new one starts after Down, on the same host and site, and joins through a random member.
type ChurnFault struct {
	// Rate is the mean number of departures per second in the whole cluster. They form a Poisson process, and each
	// takes a random member.
	Rate float64 `key:"rate"`
	// Lifetime is an alternative to Rate: how long each member stays. For the initial members, it counts from the start
	// of the fault.
	Lifetime Distribution `key:"lifetime"`
	Down     Distribution `key:"down"`
	// Leaves is the fraction of departures that are graceful leaves. The others are crashes.
	Leaves Fraction      `key:"leaves"`
	For    time.Duration `key:"for"`

	// turns are drawn before the trial begins, because its log must know the total number of members.
	turns []turn
	span  time.Duration // no member departs later than this after the fault's beginning
}

// turn is one replacement: a member departs at the time at, and its successor starts at the time back. Both count from
// the fault's beginning. Under Lifetime, they count from the host's opening if that is later.
type turn struct {
	host     int    // under Lifetime, whose member departs
	pick     uint64 // under Rate, the random number that chooses among the hosts when the time comes
	at, back time.Duration
	leaves   bool
}

// maxTurns limits a fault's departures, because each membership list has room for every member that ever ran.
const maxTurns = 5000

func (f ChurnFault) check(key string, _ *Scenario) error {
	switch {
	case (f.Rate == 0) == f.Lifetime.Zero():
		return &trial.KeyError{Key: key, Err: errors.New("exactly one of rate and lifetime is required; set rate (departures per second, such as 0.1) or lifetime (such as {exponential: 10m})")}
	case f.Rate < 0 || f.Rate > 0 && f.Rate < 1e-6:
		return &trial.KeyError{Key: key + ".rate", Got: f.Rate, Want: "at least 0.000001 departures per second"}
	}
	return notBelow0(key+".for", f.For)
}

// drawChurn draws the departures of each churn fault from the trial's seed. It copies s.Faults before changing them,
// because other trials share them.
func (s *Scenario) drawChurn() error {
	const churnStream = 0xc4 << 56 // distinct from the random streams that worlds use
	for i, f := range s.Faults {
		if f.Churn == nil {
			continue
		}
		own := *f.Churn
		if own.span = s.Run.Duration - f.At.earliest(); own.For > 0 {
			own.span = min(own.span, own.For)
		}
		spans := slices.Repeat([]time.Duration{own.span}, s.System.Members)
		for _, join := range s.Faults {
			for _, at := range join.earliestJoins() {
				spans = append(spans, own.span-max(at-f.At.latest(), 0))
			}
		}
		own.draw(spans, s.System.Members, rand.New(rand.NewPCG(s.Seed, churnStream+uint64(i))))
		s.Faults = slices.Clone(s.Faults)
		s.Faults[i].Churn = &own
		const advice = ", so reduce the churn or shorten run.duration"
		switch key := fmt.Sprintf("faults.%d.churn", i); {
		case s.System.Wire.Contents != "" && s.Capacity() > wiresize.MaxNamed:
			return &trial.KeyError{Key: key, Err: errors.New("the trial has too many members, including replacements"),
				Want: fmt.Sprintf("at most %d when system.wire.contents is set%s", wiresize.MaxNamed, advice)}
		case len(own.turns) > maxTurns:
			return &trial.KeyError{Key: key, Err: errors.New("too many members depart"), Want: fmt.Sprintf("at most %d per trial%s", maxTurns, advice)}
		}
	}
	return nil
}

// draw fills f.turns. spans has, for each host, the longest time for which it can take part in the churn. draw gives up
// after maxTurns+1, so that the caller can tell that there are too many.
func (f *ChurnFault) draw(spans []time.Duration, founders int, rng *rand.Rand) {
	depart := func(t turn) (back time.Duration) {
		t.back = t.at + max(f.Down.Sample(rng), time.Millisecond) // so that the departure is logged before the join
		t.leaves = rng.Float64() < float64(f.Leaves)
		f.turns = append(f.turns, t)
		return t.back
	}
	if f.Rate == 0 {
		for host, span := range spans {
			if span <= 0 {
				continue
			}
			for at := f.Lifetime.Sample(rng); at < span && len(f.turns) <= maxTurns; {
				at = depart(turn{host: host, at: at}) + max(f.Lifetime.Sample(rng), time.Millisecond)
			}
		}
		return
	}
	grows := slices.ContainsFunc(spans[founders:], func(span time.Duration) bool { return span > 0 })
	gap := Distribution{exponential, float64(time.Second) / f.Rate, 0}
	var vacantUntil []time.Duration
	for at := gap.Sample(rng); at < f.span && len(f.turns) <= maxTurns; at += gap.Sample(rng) {
		vacantUntil = slices.DeleteFunc(vacantUntil, func(back time.Duration) bool { return back < at })
		if len(vacantUntil) == founders && !grows { // nobody is left to depart
			at = slices.Min(vacantUntil)
			continue
		}
		vacantUntil = append(vacantUntil, depart(turn{pick: rng.Uint64(), at: at}))
	}
}

// churn schedules a churn fault's departures and joins. New members are numbered from step.joiner.
func (s *Schedule) churn(step faultStep) {
	f, began := step.Churn, s.Environment.Now()
	s.locked(func() { s.idleChurn = append(s.idleChurn, step.key) })
	vacantUntil := make([]time.Duration, len(s.table.hosts)) // from the fault's beginning
	for k, t := range f.turns {
		origin := began
		if f.Rate == 0 {
			s.locked(func() { origin = max(began, s.table.hosts[t.host].opensAt) })
		}
		if origin+t.at >= began+f.span {
			continue
		}
		s.locked(func() { s.churnUntil = max(s.churnUntil, origin+t.back) })
		s.actAt(origin+t.at, func() {
			host := t.host
			if f.Rate > 0 {
				s.locked(func() { host = s.pickHost(t, vacantUntil) })
			}
			if host >= 0 {
				s.replace(step, &s.table.hosts[host], step.joiner+uint32(k), t.leaves, origin+t.back)
			}
		})
	}
}

// pickHost chooses a host that is open and isn't waiting for a successor, and marks it as waiting. It returns -1 if
// there is none. The log must be locked.
func (s *Schedule) pickHost(t turn, vacantUntil []time.Duration) int {
	var occupied []int
	for i, h := range s.table.hosts {
		if h.current.member != Nobody && vacantUntil[i] < t.at {
			occupied = append(occupied, i)
		}
	}
	n := uint64(len(occupied))
	if n == 0 {
		return -1
	}
	// This is how rand.IntN reduces a random number, so a seed chooses the hosts that it always has.
	chosen, _ := bits.Mul64(t.pick, n)
	if n&(n-1) == 0 {
		chosen = t.pick & (n - 1)
	}
	vacantUntil[occupied[chosen]] = t.back
	return occupied[chosen]
}

// replace stops a host's member now, and starts the member successor there at the time back. A member that is already
// down still gets its successor, unless another fault starts a process on the host first.
func (s *Schedule) replace(step faultStep, h *host, successor uint32, leaves bool, back time.Duration) {
	var before host
	s.locked(func() {
		before, s.idleChurn = *h, slices.DeleteFunc(s.idleChurn, func(key string) bool { return key == step.key })
	})
	old := before.current.member
	if old == Nobody { // a real process can be late
		return
	}
	wasRunning := s.history(old).Running()
	if wasRunning {
		s.stopMember(step, old, leaves)
	}
	s.actAt(back, func() {
		var after host
		s.locked(func() { after = *h })
		if after.current != before.current {
			s.warn(step.name() + " skipped a replacement, because another fault had already started a member on its host. Run the faults at different times.")
			return
		}
		if !wasRunning || before.keptDownBy != nil || after.keptDownBy.Index != step.index {
			s.warn(step.name() + " replaced a member that had stopped for another reason, such as another fault. " +
				"To keep such members down, end the churn before they stop.")
		}
		s.join(step, successor, old, "random", &RestartFault{})
	})
}
