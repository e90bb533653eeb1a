package tune

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"gonum.org/v1/gonum/stat/distuv"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial/portable"
)

// Answer is what the trials say.
type Answer struct {
	Members int `json:"members"`
	// Slow is how many of them are slow.
	Slow     int           `json:"slow_members"`
	Deadline time.Duration `json:"deadline_ns"`
	// RTT is the mean round-trip time that the network's latency, jitter and between_sites add up to.
	RTT time.Duration `json:"-"`
	// ShortRelay says whether indirect probers give up after the probe timeout.
	ShortRelay bool `json:"-"`
	// MissesRefutations says whether the group gossips so little that a refutation can miss a member.
	MissesRefutations bool `json:"-"`
	// LosesRefutations says whether the group evicts healthy members without any slow one, and could gossip more.
	LosesRefutations bool `json:"-"`
	// Settings are those tried, the fastest first.
	Settings []Outcome `json:"settings"`
	// Now is the one that the group has.
	Now Outcome `json:"now"`
	// Advice is the one to have: in time, and safe by [Outcome.canReplace]. It is nil if there is none.
	Advice *Outcome `json:"advice"`
	// Repaired is the same for the group without its slow members.
	Repaired *Outcome `json:"advice_without_slow_members"`
	// Kept is the advice that leaves the suspicion multiplier as it is. Alertmanager cannot set it.
	Kept *Outcome `json:"advice_with_the_same_suspicion_mult"`
	// Counted is the size of the simulated group in which false verdicts were counted, and
	// CountedSlow how many slow members it had.
	Counted     int `json:"members_simulated"`
	CountedSlow int `json:"slow_members_simulated"`
}

// Outcome is what came of one setting.
type Outcome struct {
	Setting
	// DisablesAdaptiveTimeout says whether the multiplier is too large for so few members.
	DisablesAdaptiveTimeout bool `json:"-"`

	Crashes int `json:"crashes"`
	InTime  int `json:"crashes_in_time"`
	// Typical and Late are the median, and what 95 % of the crashes stay below, in seconds;
	// infinite, and null in JSON, if too many were not declared by the end.
	Typical Seconds `json:"verdict_s_median"`
	Late    Seconds `json:"verdict_s_95"`
	// Quiet are the false verdicts in the group without slow members, Slow those with them, and Lossless those
	// with them on a fast network that loses nothing.
	Quiet    False `json:"false_verdicts_without_slow_members"`
	Slow     False `json:"false_verdicts"`
	Lossless False `json:"false_verdicts_without_loss"`
	// Bytes is what a member sends in a second, uncompressed, without slow members.
	Bytes float64 `json:"bytes_a_second"`
}

// False counts running members that are declared failed.
type False struct {
	// Hour is how many the group has in an hour, as a healthy member sees them.
	Hour float64 `json:"an_hour"`
	// AtMost is what they stay below, with 95 % certainty, where none was seen.
	AtMost float64 `json:"an_hour_at_most,omitempty"`
	// Healthy is the share of them that hit healthy members, in the simulated group.
	Healthy float64 `json:"share_of_healthy_members"`

	seen float64
}

// Seconds may be infinite.
type Seconds float64

// MarshalJSON writes null for what never came.
func (s Seconds) MarshalJSON() ([]byte, error) {
	if math.IsInf(float64(s), 0) {
		return []byte("null"), nil
	}
	return fmt.Appendf(nil, "%.3f", float64(s)), nil
}

// Sure is the share of crashes in time that the trials prove with 95 % certainty (Clopper and
// Pearson, one-sided).
func (o Outcome) Sure() float64 {
	if o.InTime == 0 {
		return 0
	}
	return distuv.Beta{Alpha: float64(o.InTime), Beta: float64(o.Crashes-o.InTime) + 1}.Quantile(1 - judge.Confidence)
}

// InTimeEnough says whether the [Share] of crashes was declared in time.
func (o Outcome) InTimeEnough() bool { return float64(o.InTime) >= Share*float64(o.Crashes) }

// MeetsTarget reports whether the setting is in time, and may be advised.
func (o Outcome) MeetsTarget() bool { return o.InTimeEnough() && o.IsAdvisable() }

// Ask answers the question with trials on all the runner's workers.
func (q *Question) Ask(ctx context.Context, l *run.Runner, progress run.Progress) (*Answer, error) {
	own, err := q.read()
	if err != nil {
		return nil, err
	}
	plans := q.plans()
	all, err := q.tryAll(ctx, l, progress, plans, q.candidates(own))
	if err != nil {
		return nil, err
	}
	counted := plans[1]
	if q.Slow() > 0 {
		counted = plans[2]
	}
	a := &Answer{Members: q.members(), Slow: q.Slow(), Deadline: q.Deadline, Now: all[0], Counted: counted.members, CountedSlow: counted.slow}
	a.RTT, a.ShortRelay, a.MissesRefutations = q.meanRTT(), q.system.ShortRelay, q.missesRefutations()
	a.LosesRefutations = a.Now.Quiet.Hour >= tolerable && q.couldGossipMore()
	a.Repaired, a.Advice = choose(all, false), choose(all, true)
	a.Kept = choose(slices.DeleteFunc(slices.Clone(all), func(o Outcome) bool { return o.SuspicionMult != own.SuspicionMult }), true)
	slices.SortStableFunc(all, func(x, y Outcome) int {
		return cmp.Or(cmp.Compare(x.Late, y.Late), cmp.Compare(x.Typical, y.Typical))
	})
	a.Settings = all
	return a, nil
}

// tryAll returns the outcome of each setting. The formulas that chose the settings ignore slow hosts, so none of them may
// be in time, or only those without the adaptive timeout. It then tries the fastest settings too, which either meet the
// target or show how far off it is.
func (q *Question) tryAll(ctx context.Context, l *run.Runner, progress run.Progress, plans []plan, settings []Setting) ([]Outcome, error) {
	var all []Outcome
	for _, s := range settings {
		all = append(all, Outcome{Setting: s})
	}
	suffices := func(o Outcome) bool {
		return o.MeetsTarget() && (!o.DisablesAdaptiveTimeout || o.Setting == settings[0])
	}
	if err := q.try(ctx, l, progress, plans, all); err != nil || slices.ContainsFunc(all, suffices) {
		return all, err
	}
	for _, s := range q.fastest(settings[0]) {
		if !slices.Contains(settings, s) {
			all = append(all, Outcome{Setting: s})
		}
	}
	return all, q.try(ctx, l, progress, plans, all) // The trials of the other settings are cached.
}

// try runs the experiments, and writes down what came of each setting.
func (q *Question) try(ctx context.Context, l *run.Runner, progress run.Progress, plans []plan, all []Outcome) error {
	settings := make([]Setting, len(all))
	for i, o := range all {
		settings[i] = o.Setting
		all[i].DisablesAdaptiveTimeout = q.disablesAdaptiveTimeout(o.Setting)
	}
	planned := make([]*run.Plan, len(plans))
	for i, p := range plans {
		d, err := q.definition(p, settings)
		if err != nil {
			return err
		}
		if planned[i], err = l.Plan(d, run.Standard); err != nil {
			return err
		}
	}
	if err := l.Run(ctx, planned, progress); err != nil {
		return err
	}
	for i, p := range plans {
		results, err := l.Load(planned[i])
		if err != nil {
			return err
		}
		for cell := range all {
			if err := results.Need([]int{cell}); err != nil {
				return err
			}
			samples := func(measure string) (values []float64) {
				for _, seen := range results.Trials[cell] {
					values = append(values, seen.Samples[measure]...)
				}
				return values
			}
			switch o := &all[cell]; {
			case p.crashes > 0:
				o.time(samples("verdict_s"), p.crashes*p.trials, q.Deadline)
			case p.slow > 0:
				// The lossless plan is the last one with slow members, and the only one if the given network is lossless too.
				if o.Lossless = q.count(p, samples, float64(q.Slow())/float64(p.slow)); p.name == "slow-hosts" {
					o.Slow = o.Lossless
				}
			default:
				o.Quiet = q.count(p, samples, float64(q.members())/float64(p.members))
				o.Bytes = portable.Sum(samples("bytes_sent")) / (float64(p.members*p.trials) * p.window.Seconds())
			}
		}
	}
	return nil
}

// time writes down after how many seconds crashes were declared, unless an earlier experiment had a worse result.
func (o *Outcome) time(verdicts []float64, crashes int, deadline time.Duration) {
	for len(verdicts) < crashes {
		verdicts = append(verdicts, math.Inf(1))
	}
	slices.Sort(verdicts)
	by := func(share float64) Seconds { return Seconds(verdicts[int(math.Ceil(share*float64(crashes)))-1]) }
	if by(Share) < o.Late {
		return
	}
	o.InTime, _ = slices.BinarySearch(verdicts, math.Nextafter(deadline.Seconds(), math.Inf(1)))
	o.Crashes, o.Typical, o.Late = crashes, by(0.5), by(Share)
}

// count makes false verdicts of what trials counted at their healthy members. The whole group has
// so many times as many members that they hit.
func (q *Question) count(p plan, samples func(string) []float64, times float64) False {
	healthy := float64(p.members - p.slow)
	// A member that is too slow ever to return is declared failed only once, usually during the warm-up.
	stayedOut := math.Floor(portable.Sum(samples("absence_s")) / p.window.Seconds())
	f := False{seen: max(portable.Sum(samples("wrong_verdicts"))/healthy, stayedOut)}
	hours := float64(p.trials) * p.window.Hours() / times
	if f.seen == 0 {
		f.AtMost = 3 / hours
		return f
	}
	f.Hour = f.seen / hours
	f.Healthy = min(1, portable.Sum(samples("false_positives_at_healthy"))/healthy/f.seen)
	return f
}

// tolerable is below how many false verdicts an hour a setting counts as having none.
const tolerable = 1

// Worse returns the false verdicts with slow members on the given network or without loss, whichever are more.
func (o Outcome) Worse() False {
	if o.Lossless.Hour > o.Slow.Hour {
		return o.Lossless
	}
	return o.Slow
}

// canReplace reports whether the setting has tolerable false verdicts, or no more than the setting now, in each
// condition by itself. Without withSlow, the slow members count as repaired.
//
// For a setting that probes more often or waits less, "no more than now" proves nothing about slow members. One that
// can't keep up at all is rarely listed, and so rarely declared failed. Once it is a little less overloaded, it flaps
// under that setting, but not under the current one. Such a setting also gives a lost refutation less time, so if
// packet loss alone evicts members, a count that is lower only by chance doesn't show that it is as safe.
func (o Outcome) canReplace(now Outcome, withSlow bool) bool {
	isNoWorse := func(f, current False) bool { return f.Hour < tolerable || f.seen <= current.seen }
	isHastier := o.ProbeInterval < now.ProbeInterval || o.SuspicionMult < now.SuspicionMult
	sparesSlow := isNoWorse(o.Slow, now.Slow) && isNoWorse(o.Lossless, now.Lossless) && (!isHastier || o.Lossless.Hour < tolerable)
	sparesHealthy := isNoWorse(o.Quiet, now.Quiet) && (!isHastier || o.Quiet.Hour < tolerable || clearlyMore(now.Quiet, o.Quiet))
	return sparesHealthy && (sparesSlow || !withSlow)
}

// choose picks among the advisable settings that are in time and can replace the setting that the group has now, which
// stands first. Where that is in time and tolerable, nothing is to be gained. Otherwise it keeps the adaptive timeout if
// it can, unless that costs false verdicts that aren't tolerable. It then takes the fewest false verdicts with slow
// members, by each setting's worse result, and of equals the setting that gives suspects the most time.
func choose(all []Outcome, withSlow bool) *Outcome {
	isTolerable := func(o Outcome) bool { return o.Quiet.Hour < tolerable && (o.Worse().Hour < tolerable || !withSlow) }
	now := all[0]
	if now.MeetsTarget() && isTolerable(now) {
		return &now
	}
	safe := slices.DeleteFunc(slices.Clone(all), func(o Outcome) bool { return !o.MeetsTarget() || !o.canReplace(now, withSlow) })
	if len(safe) == 0 {
		return nil
	}
	fewest := fewestFalse(safe)
	adaptive := slices.DeleteFunc(slices.Clone(safe), func(o Outcome) bool {
		return o.DisablesAdaptiveTimeout || !isTolerable(o) && clearlyMore(o.Worse(), fewest)
	})
	if len(adaptive) > 0 {
		safe, fewest = adaptive, fewestFalse(adaptive)
	}
	safe = slices.DeleteFunc(safe, func(o Outcome) bool { return clearlyMore(o.Worse(), fewest) })
	best := slices.MaxFunc(safe, func(x, y Outcome) int {
		return cmp.Or(cmp.Compare(x.patience(), y.patience()), cmp.Compare(x.ProbeInterval, y.ProbeInterval))
	})
	return &best
}

// fewestFalse returns the lowest count of false verdicts with slow members.
func fewestFalse(all []Outcome) False {
	return slices.MinFunc(all, func(x, y Outcome) int { return cmp.Compare(x.Worse().seen, y.Worse().seen) }).Worse()
}

// patience is what a suspicion lasts, in proportion.
func (s Setting) patience() time.Duration { return time.Duration(s.SuspicionMult) * s.ProbeInterval }

// clearlyMore says whether two counts over the same time differ by more than two standard errors.
func clearlyMore(a, b False) bool { return a.seen-b.seen > 2*math.Sqrt(a.seen+b.seen) }
