package faults

import (
	"cmp"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/swim"
)

type tagKeys struct {
	Value int `key:"value"`
}

// layers make two faults visible in the rows. A stopwatch reports its member's clock, and a tag reports each packet
// that passes through it.
var layers = []added.Addition{
	added.Layer("stopwatch", struct{}{}, func(_ *struct{}, env *swim.Env) (swim.Layer, error) {
		var report func()
		report = func() {
			env.Emit("clock", swim.Nobody, float64(env.Now()))
			env.AfterFunc(stopwatchInterval, report)
		}
		env.AfterFunc(stopwatchInterval, report)
		return swim.Layer{}, nil
	}),
	added.Layer("tag", tagKeys{}, func(keys *tagKeys, env *swim.Env) (swim.Layer, error) {
		return swim.Layer{Send: func(p swim.Packet, next func(swim.Packet)) {
			env.Emit("tag", swim.Nobody, float64(keys.Value))
			next(p)
		}}, nil
	}),
}

const stopwatchInterval = 730*time.Millisecond + 11

// faultsIn returns the faults of some kinds that have targeted a process.
func (a *audit) faultsIn(p *process, kinds ...string) []*injection {
	return filter(a.injected, func(f *injection) bool {
		return slices.Contains(kinds, f.kind) && slices.Contains(f.targets, p)
	})
}

// expectedStalls returns when faults of some kinds stall a process.
func (a *audit) expectedStalls(p *process, kinds ...string) (stalls []span) {
	for _, f := range a.faultsIn(p, kinds...) {
		if f.kind == "pause" {
			stalls = append(stalls, span{f.start, f.end})
			continue
		}
		for at := f.start; at < min(f.end, a.end); at += f.stall + f.run {
			stalls = append(stalls, span{at, min(at+f.stall, f.end)})
		}
	}
	return union(stalls, min(p.stopTime(), a.horizon))
}

// union merges the spans that touch, and cuts them off at a time.
func union(spans []span, end time.Duration) (merged []span) {
	slices.SortFunc(spans, func(x, y span) int { return cmp.Compare(x.least, y.least) })
	for _, s := range spans {
		s.most = min(s.most, end)
		switch last := len(merged) - 1; {
		case s.least >= s.most:
		case last >= 0 && s.least <= merged[last].most:
			merged[last].most = max(merged[last].most, s.most)
		default:
			merged = append(merged, s)
		}
	}
	return merged
}

func isInside(spans []span, at time.Duration) bool {
	return slices.ContainsFunc(spans, func(s span) bool { return s.least < at && at < s.most })
}

// stalls returns when the rows say that a process is stalled.
func (p *process) stalls() (stalls []span) {
	for _, r := range p.rows.ofKind("pause", "block", "resume") {
		isStalled := len(stalls) > 0 && stalls[len(stalls)-1].most == never
		if r.Kind == "resume" && isStalled {
			stalls[len(stalls)-1].most = r.at
		} else if r.Kind != "resume" && !isStalled {
			stalls = append(stalls, span{r.at, never})
		}
	}
	return stalls
}

// checkStalls checks that exactly the targeted processes stall, and that a paused one does nothing.
func (a *audit) checkStalls() {
	for _, p := range a.processes {
		got, want := union(p.stalls(), min(p.stopTime(), a.horizon)), a.expectedStalls(p, stallingKinds...)
		if !slices.Equal(got, want) {
			a.failf("stalls", "process %d of member %d has the stalls %v instead of %v", p.start.Process, p.member,
				filter(got, func(s span) bool { return !slices.Contains(want, s) }), filter(want, func(s span) bool { return !slices.Contains(got, s) }))
		}
		paused := a.expectedStalls(p, "pause", "cpu_exhaustion")
		for _, r := range p.rows.ofKind("message_send", "emit", "add", "suspect", "remove", "probe_fail") {
			if isInside(paused, r.at) && !p.did(r.moment, isLeave) {
				a.failf("stalls", "member %d is paused at %v, but has a %s row", p.member, r.at, r.Kind)
				break
			}
		}
		for _, f := range a.faultsIn(p.host.current(p.start.moment), processKinds...) {
			if p.start.Reason == "restart" && p.start.at < f.end {
				a.cover("restart during", f.kind)
			}
		}
	}
}

// checkClocks compares the time between two reports of a stopwatch with the faults in its process.
func (a *audit) checkClocks() {
	for _, p := range a.processes {
		reports := p.rows.where(func(r *row) bool { return r.Name == "clock" && r.at < a.horizon })
		for i := 1; i < len(reports); i++ {
			from, to := reports[i-1], reports[i]
			got, want := time.Duration(to.Value-from.Value), a.ownTime(p, from, to)
			if (got - want).Abs() > 20*time.Nanosecond {
				a.failf("clocks", "the clock of member %d advances by %v instead of %v from %v to %v", p.member, got, want, from.at, to.at)
				break
			}
			if want != to.at-from.at {
				a.cover("wrong clock")
			}
		}
	}
}

// ownTime returns how far a process's clock advances between two rows.
func (a *audit) ownTime(p *process, from, to *row) (elapsed time.Duration) {
	faults, times := a.faultsIn(p, "clock", "pause"), []time.Duration{from.at, to.at}
	for _, f := range faults {
		if times = append(times, f.start, f.end); from.moment < f.moment && f.moment < to.moment {
			elapsed += f.jump
		}
	}
	times = filter(times, span{from.at, to.at}.contains)
	slices.Sort(times)
	for i, start := range times[:len(times)-1] {
		speed := 1.0
		for _, f := range faults {
			if f.start <= start && start < f.end {
				if f.suspend {
					speed = 0
				} else if f.speed > 0 {
					speed *= f.speed
				}
			}
		}
		elapsed += time.Duration(speed * float64(times[i+1]-start))
	}
	return elapsed
}

// checkLayers checks that a behave fault's layer sees the pings of its targets while it lasts, and nothing else.
func (a *audit) checkLayers() {
	for _, f := range filter(a.injected, func(f *injection) bool { return f.kind == "behave" }) {
		for _, p := range a.processes {
			isInForce := func(r *row) bool { return slices.Contains(f.targets, p) && span{f.start, f.end}.contains(r.at) }
			tagged := map[time.Duration]bool{}
			for _, r := range p.rows.where(func(r *row) bool { return r.Name == "tag" && int(r.Value) == f.tag && r.at < a.horizon }) {
				if tagged[r.at] = true; !isInForce(r) {
					a.failf(f.key, "its layer runs in member %d at %v", p.member, r.at)
					break
				}
				a.cover("extra layer")
			}
			for _, r := range p.rows.ofKind("message_send") {
				if r.Message == "ping" && isInForce(r) && r.at < min(f.end, a.horizon) && r.at > f.start && !tagged[r.at] {
					a.failf(f.key, "its layer misses the ping of member %d at %v", p.member, r.at)
					break
				}
			}
		}
	}
}
