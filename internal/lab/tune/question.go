// Package tune finds the settings with which a group declares crashes in time, and what they
// cost. It asks the simulation:
//
//	Question ──▶ Settings that could do ──▶ experiments, run by the lab ──▶ Answer
//
// Candidates differ in the probe interval and the suspicion multiplier alone. These two decide
// when a crash is declared, and whether a slow member has read of its suspicion, and refuted it,
// before that ends.
//
// Crashes and false verdicts come from trials of their own, because many crashes in a short time
// cause false verdicts. Groups stand for larger ones; see [Question.plans].
package tune

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"reflect"
	"slices"
	"time"

	"go.yaml.in/yaml/v3"

	"github.com/swimlab/swimlab/internal/lab/closedform"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/sweep"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/lifeguard"
)

// Question is what somebody wants of a group.
type Question struct {
	// Spec is the group: its system with members and the settings that it has now, its network, and
	// as its only fault, if any, what befalls so many slow members.
	Spec trial.Spec
	// Deadline is how soon after a crash half of the members are to have declared it.
	Deadline time.Duration

	// system and network are the sections of Spec, once [Question.read] has decoded them.
	system  scenario.System
	network scenario.Network
}

// LAN returns the network section of a fast network that loses the given share of packets.
func LAN(loss float64) map[string]any {
	return map[string]any{"latency": map[string]any{"uniform": []any{"200us", "1ms"}}, "loss": loss}
}

// read decodes the question, and returns the setting that the group has now.
func (q *Question) read() (Setting, error) {
	_, err := closedform.NewGroup(q.Spec.System, 0)
	if err := cmp.Or(err, q.system.Read(q.Spec.System), trial.Decode("network", q.Spec.Network, &q.network)); err != nil {
		return Setting{}, err
	}
	own := Setting{q.system.ProtocolPeriod, q.system.PingTimeout, int(math.Round(q.system.SuspicionMult))}
	if float64(own.SuspicionMult) != q.system.SuspicionMult {
		return own, &trial.KeyError{Key: "system.suspicion_mult", Got: q.system.SuspicionMult, Want: "a whole number, which memberlist requires"}
	}
	return own, nil
}

// Share is the share of crashes that have to be declared within the deadline.
const Share = 0.95

// Setting is what may be set.
type Setting struct {
	ProbeInterval time.Duration `json:"probe_interval_ns"`
	ProbeTimeout  time.Duration `json:"probe_timeout_ns"`
	SuspicionMult int           `json:"suspicion_mult"`
}

func (s Setting) String() string { return fmt.Sprintf("%v-x%d", s.ProbeInterval, s.SuspicionMult) }

// LeastPatient is the smallest suspicion multiplier that is advised. memberlist waits for two confirmations fewer than the
// multiplier, so a smaller one turns off the adaptive timeout. The few slow hosts of these trials may not show the harm.
const LeastPatient = 3

// mostPatient is the largest suspicion multiplier that is tried.
const mostPatient = 8

// IsAdvisable reports whether the setting may be advised. Only the one that a group has now can fail this test.
func (s Setting) IsAdvisable() bool { return s.SuspicionMult >= LeastPatient }

// with is the group's system with a setting.
func (q *Question) with(s Setting) scenario.System {
	system := q.system
	system.ProtocolPeriod, system.PingTimeout, system.SuspicionMult = s.ProbeInterval, s.ProbeTimeout, float64(s.SuspicionMult)
	return system
}

// candidates are the settings to try, the group's own first: others around it, and for its
// probe interval, a half and a quarter of it the most patient one that should be in time.
func (q *Question) candidates(own Setting) []Setting {
	all := []Setting{own}
	add := func(s Setting) {
		if s.IsAdvisable() && s.SuspicionMult <= max(mostPatient, own.SuspicionMult) && !slices.Contains(all, s) {
			all = append(all, s)
		}
	}
	for _, mult := range []int{LeastPatient, own.SuspicionMult - 1, own.SuspicionMult + 2} {
		add(Setting{own.ProbeInterval, own.ProbeTimeout, mult})
	}
	for _, part := range q.speedups(own) {
		s := q.lowerUntilInTime(Setting{own.ProbeInterval / part, own.ProbeTimeout / part, mostPatient})
		add(s)
		if q.disablesAdaptiveTimeout(s) {
			add(q.lowerUntilInTime(Setting{s.ProbeInterval, s.ProbeTimeout, q.members()}))
		}
		if kept := max(own.SuspicionMult, LeastPatient); s.SuspicionMult > kept { // Alertmanager's multiplier cannot be set
			add(Setting{s.ProbeInterval, s.ProbeTimeout, kept})
		}
		if s.IsAdvisable() && part > 1 && q.members() > smallest {
			break // trials of shorter intervals take long, and those cost more and gain nothing
		}
	}
	return all
}

// lowerUntilInTime lowers the multiplier until the formulas expect the setting to be in time, or it isn't advisable.
func (q *Question) lowerUntilInTime(s Setting) Setting {
	for ; s.IsAdvisable(); s.SuspicionMult-- {
		if within := q.within(s); within+within/10 <= q.Deadline { // until half of the members have heard of it
			break
		}
	}
	return s
}

// disablesAdaptiveTimeout reports whether the multiplier asks for more confirmations than the group can give, so that
// every suspicion gets the short timeout. It is false if no multiplier would help, as with two members or without Lifeguard.
// The trials wouldn't show the harm, because they block no links.
func (q *Question) disablesAdaptiveTimeout(s Setting) bool {
	isAdaptive := func(mult int) bool {
		system := q.with(Setting{s.ProbeInterval, s.ProbeTimeout, mult})
		c := system.Config()
		return lifeguard.New(c, system.Lifeguard.Config()).TimeoutAfter(system.Members, 0) > c.SuspicionTimeout(system.Members)
	}
	return s.SuspicionMult > q.members() && !isAdaptive(s.SuspicionMult) && isAdaptive(LeastPatient)
}

// fastest returns the settings among which the fastest advisable one is. That is usually the shortest interval with the
// smallest multiplier. But a group with fewer members than the multiplier waits for no confirmations, so there a larger
// multiplier can be faster.
func (q *Question) fastest(own Setting) []Setting {
	part := slices.Max(q.speedups(own))
	all := []Setting{{own.ProbeInterval / part, own.ProbeTimeout / part, LeastPatient}}
	if mult := q.members() + 1; LeastPatient < mult && mult <= mostPatient {
		all = append(all, Setting{own.ProbeInterval / part, own.ProbeTimeout / part, mult})
	}
	return all
}

// within is how soon the formulas have crashes declared.
func (q *Question) within(s Setting) time.Duration {
	return closedform.GroupOf(q.with(s), 0).VerdictWithin(Share)
}

// in are the keys of a setting for a group of another size that has the time-outs, the
// transmissions and the push/pulls of the whole one.
func (q *Question) in(s Setting, members int) map[string]any {
	whole := q.with(s)
	set := map[string]any{"system.protocol_period": s.ProbeInterval.String(), "system.ping_timeout": s.ProbeTimeout.String(), "system.suspicion_mult": s.SuspicionMult}
	if members == whole.Members {
		return set
	}
	c := whole.Config()
	set["system.suspicion_mult"] = float64(s.SuspicionMult) * float64(c.SuspicionTimeout(whole.Members)) / float64(c.SuspicionTimeout(members))
	const rounding = 1e-9 // a limit is cut to a whole number
	set["system.retransmit_mult"] = c.RetransmitMult*float64(c.RetransmitLimit(whole.Members))/float64(c.RetransmitLimit(members)) + rounding
	if c.PushPullInterval > 0 {
		set["system.push_pull_interval"] = time.Duration(float64(c.PushPullInterval) * float64(c.PushPullEvery(whole.Members)) / float64(c.PushPullEvery(members))).String()
	}
	if confirmations := lifeguard.New(c, whole.Lifeguard.Config()).Confirmations; confirmations != nil {
		set["system.lifeguard.k_from_alpha"], set["system.lifeguard.k"] = false, confirmations(whole.Members)
	}
	return set
}

// plan is an experiment: so many trials of a group with slow members, in each of which some others
// crash.
type plan struct {
	name                           string
	members, slow, crashes, trials int
	warmup, window                 time.Duration // until counting begins, and for how long members crash or are counted
	network                        map[string]any
}

const (
	// smallest and largest are how many members of a larger group are simulated. They have the
	// time-outs of the whole group, which decide when crashes are declared. Those are timed in the
	// smallest.
	smallest, largest = 128, 1024
	// enoughSlow is how many slow members keep everybody's gossip busy. A slow member is then declared
	// failed about as often in a larger group, which has more of them.
	enoughSlow = 20
	// atLeast is how many crashes each setting has to declare.
	atLeast = 100
)

// plans are the experiments: crashes, false verdicts without slow members, and with them. Those that can be worse on a
// network that has recovered are repeated there. Each lost packet is one that a slow member doesn't have to read, and
// loss can get a member suspected before it crashes.
func (q *Question) plans() []plan {
	members, slow, network := q.members(), q.Slow(), q.Spec.Network
	n := min(members, smallest)
	crashes := max(1, n/12)
	all := []plan{{"crashes", n, (slow*n + members - 1) / members, crashes, (atLeast + crashes - 1) / crashes, 20 * time.Second, 60 * time.Second, network}}
	if slow == 0 {
		all = append(all, plan{"no-slow-hosts", n, 0, 0, 20, 30 * time.Second, 60 * time.Second, network})
	} else {
		n = min(members, max(smallest, min(largest, enoughSlow*members/slow)))
		hit := min(slow, max(enoughSlow, slow*n/members))
		trials := min(100, max(2, 4000/(n+25*hit))) // a slow member takes as long to simulate as many others
		all = append(all,
			plan{"no-slow-hosts", n, 0, 0, trials, 30 * time.Second, 60 * time.Second, network},
			plan{"slow-hosts", n, hit, 0, trials, 30 * time.Second, 60 * time.Second, network})
	}
	for _, p := range all {
		if p.crashes+p.slow > 0 && !reflect.DeepEqual(network, LAN(0)) {
			p.name, p.network = p.name+"-without-loss", LAN(0)
			all = append(all, p)
		}
	}
	return all
}

// definition is the experiment that compares settings.
func (q *Question) definition(p plan, settings []Setting) (*define.Definition, error) {
	duration := p.warmup + p.window
	longest := q.Deadline
	var bundles []any
	for _, s := range settings {
		longest = max(longest, q.within(s))
		bundles = append(bundles, map[string]any{"name": s.String(), "set": q.in(s, p.members)})
	}
	measures := []string{"wrong_verdicts", "false_positives_at_healthy", "absence_s", "bytes_sent"}
	if p.crashes > 0 {
		duration += longest + longest/4
		measures = []string{"verdict_s"}
	}
	system := maps.Clone(sweep.WithCountOnly(q.Spec).System)
	system["members"] = p.members
	var faults []any
	if p.slow > 0 {
		for _, fault := range q.Spec.Faults {
			faults = append(faults, hitting(fault, p.slow, duration))
		}
	}
	for range p.crashes {
		faults = append(faults, map[string]any{"at": map[string]any{"uniform": []string{p.warmup.String(), (p.warmup + p.window).String()}}, "crash": map[string]any{"members": 1}})
	}
	text, err := yaml.Marshal(map[string]any{
		"id": p.name, "version": 1, "title": "Settings that declare crashes in time", "source": map[string]any{"paper": "tune"},
		"question": "Which settings declare crashes in time, at which price?", "method": "Members crash, or others are slow.",
		"worlds": []string{"simulation"}, "system": system, "network": p.network, "faults": faults,
		"run":   map[string]any{"warmup": p.warmup.String(), "duration": duration.String()},
		"sweep": map[string]any{"setting": bundles}, "trials": map[string]any{"smoke": p.trials, "standard": p.trials, "full": p.trials},
		"measure": measures,
	})
	if err != nil {
		return nil, err
	}
	return define.Parse("tune", text)
}

// hitting is a fault that hits so many members, and goes on to the end of the trial unless it says
// for how long.
func hitting(fault any, members int, duration time.Duration) any {
	changed := maps.Clone(fault.(map[string]any))
	for name, what := range changed {
		if section, is := what.(map[string]any); is && name != "at" {
			section = maps.Clone(section)
			section["members"] = members
			if section["for"] == nil {
				section["for"] = duration.String()
			}
			changed[name] = section
		}
	}
	return changed
}

func (q *Question) members() int { n, _ := q.Spec.System["members"].(int); return n }

// Slow is how many members the first fault hits.
func (q *Question) Slow() int {
	for _, fault := range q.Spec.Faults {
		for _, what := range fault.(map[string]any) {
			if section, is := what.(map[string]any); is {
				if n, given := section["members"].(int); given {
					return n
				}
			}
		}
	}
	return 0
}
