package logs_test

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/operate/blame"
	"github.com/swimlab/swimlab/internal/operate/blame/logs"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds"
)

var (
	firstSeed = flag.Int("first", 0, "the seed of the first simulated incident")
	incidents = flag.Int("incidents", 100, "how many incidents to simulate")
)

// incident is five minutes of a simulated group with a known cause, and what its members logged.
type incident struct {
	cause   string
	members int
	faults  []any
	system  object
	// truth is what each member has, and whole what the group has.
	truth map[string]blame.FaultKind
	whole blame.FaultKind
	said  []said
	draw  *rand.Rand
}

func host(id int) string { return fmt.Sprintf("web-%d", id+1) }

func (in *incident) between(low, high int) int { return low + in.draw.IntN(high-low+1) }

func (in *incident) seconds(low, high int) string { return fmt.Sprint(in.between(low, high), "s") }

func (in *incident) add(at int, kind string, keys object, has blame.FaultKind, ids ...int) {
	var members []any
	for _, id := range ids {
		members, in.truth[host(id)] = append(members, id), has
	}
	if kind == "rule" {
		keys["from"] = object{"ids": members}
	} else {
		keys["ids"] = members
	}
	in.faults = append(in.faults, object{"at": fmt.Sprint(at, "s"), kind: keys})
}

func (in *incident) slow(id int) {
	in.add(in.between(20, 40), "slow", object{"blocked": in.seconds(3, 20), "normal": fmt.Sprint(in.between(100, 3000), "ms"), "for": in.seconds(120, 280)}, blame.Slow, id)
}

func (in *incident) restarts(has blame.FaultKind, ids ...int) {
	gap := in.between(25, 45)
	for i, id := range ids {
		in.add(20+gap*i, "restart", object{"same_name": true, "down": in.seconds(3, 18)}, has, id)
	}
}

// causes get the members in a random order.
var causes = []struct {
	name  string
	cause func(in *incident, ids []int)
}{
	{"slow", func(in *incident, ids []int) { in.slow(ids[0]) }},
	{"starved", func(in *incident, ids []int) {
		in.add(30, "cpu_exhaustion", object{"stall": object{"uniform": []any{"2s", in.seconds(5, 20)}}, "run": object{"uniform": []any{"1s", "10s"}}, "for": "240s"}, blame.Slow, ids[0])
	}},
	{"two slow", func(in *incident, ids []int) { in.slow(ids[0]); in.slow(ids[1]) }},
	{"dead", func(in *incident, ids []int) { in.add(in.between(20, 200), "crash", object{}, blame.Dead, ids[0]) }},
	{"dead beside slow", func(in *incident, ids []int) {
		in.slow(ids[0])
		in.add(in.between(45, 200), "crash", object{}, blame.Dead, ids[1])
	}},
	{"crash loop", func(in *incident, ids []int) {
		in.restarts(blame.CrashLoop, slices.Repeat(ids[:1], in.between(4, 6))...)
	}},
	{"rolling restart", func(in *incident, ids []int) {
		in.whole = blame.RollingRestart
		in.restarts(blame.RollingRestart, ids[:in.between(3, min(6, len(ids)))]...)
	}},
	{"minority cut off", func(in *incident, ids []int) {
		in.add(30, "partition", object{"for": in.seconds(30, 120)}, blame.Cut, ids[:in.between(1, (len(ids)-1)/2)]...)
	}},
	{"UDP blocked", func(in *incident, ids []int) {
		in.whole = blame.UDPBlocked
		in.add(30, "rule", object{"both_ways": true, "block": "datagrams"}, blame.UDPBlocked, ids[0])
	}},
	{"loss everywhere", func(in *incident, _ []int) {
		in.whole, in.system["stream_fallback"] = blame.Unclear, false
		in.faults = []any{object{"at": "20s", "rule": object{"lose": fmt.Sprint(in.between(15, 35), "%")}}}
	}},
}

// simulate runs an incident, and writes what memberlist and Serf would have logged, to the second.
func simulate(t testing.TB, seed int) *incident {
	t.Helper()
	c := causes[seed%len(causes)]
	in := &incident{cause: c.name, truth: map[string]blame.FaultKind{}, draw: rand.New(rand.NewPCG(uint64(seed), 31))}
	in.members = in.between(5, 12)
	in.system = object{
		"protocol": "swim", "preset": "deployed", "members": in.members, "reconnect_interval": "30s",
		"lifeguard": object{"lha_probe": true, "lha_suspicion": true, "buddy": true},
	}
	c.cause(in, in.draw.Perm(in.members))
	s, err := worlds.NewSimulation(nil).Session(trial.Spec{
		Experiment: "blame", World: "simulation", Seed: uint64(seed), System: in.system, Faults: in.faults,
		Network: object{"latency": "300us"}, Run: object{"duration": "300s"},
	})
	require.NoError(t, err)
	begin := time.Date(2026, time.December, 31, 23, 58, 0, 0, time.UTC)
	say := func(at time.Duration, by int, format string, args ...any) {
		in.said = append(in.said, said{begin.Add(at).Truncate(time.Second), host(by), fmt.Sprintf(format, args...)})
	}
	event := func(at time.Duration, by int, what string, id int) {
		say(at, by, "serf: EventMember%s: %s 10.0.0.%d", what, host(id), id+1)
	}
	start := func(at time.Duration, id int) {
		say(at, id, "agent: Serf agent starting")
		event(at, id, "Join", id)
	}
	for id := range in.members * in.draw.IntN(2) { // half of the logs begin with the agents' start
		start(0, id)
		for _, other := range in.draw.Perm(in.members) {
			if other != id {
				event(0, id, "Join", other)
			}
		}
	}
	confirmations := map[[2]int]int{}
	s.Log.Listen(func(e *scenario.Event) {
		by, id := int(e.Observer), int(e.Subject)
		switch e.Kind {
		case scenario.ProbeFailed:
			say(e.At, by, "memberlist: Suspect %s has failed, no acks received", host(id))
		case scenario.Suspected:
			confirmations[[2]int{by, id}] = 0
		case scenario.Confirmation:
			confirmations[[2]int{by, id}]++
		case scenario.Faulty:
			if e.Source == e.Observer {
				say(e.At, by, "memberlist: Marking %s as failed, suspect timeout reached (%d peer confirmations)", host(id), confirmations[[2]int{by, id}])
			}
			event(e.At, by, "Failed", id)
		case scenario.Joined:
			event(e.At, by, "Join", id)
		case scenario.Refuted:
			say(e.At, by, "memberlist: Refuting a suspect message (from: %s)", host(int(e.Source)))
		case scenario.StreamAcked:
			say(e.At, by, "memberlist: Was able to connect to %s over TCP but UDP probes failed, network may be misconfigured", host(id))
		case scenario.Started:
			start(e.At, id)
		}
	})
	_, err = s.Run(t.Context())
	require.NoError(t, err)
	return in
}

func (in *incident) logsOf(members ...string) []said {
	return slices.DeleteFunc(slices.Clone(in.said), func(s said) bool { return !slices.Contains(members, s.by) })
}

// writers are the members that have logged anything, in a random order.
func (in *incident) writers() []string {
	set := map[string]bool{}
	for _, s := range in.said {
		set[s.by] = true
	}
	names := slices.Sorted(maps.Keys(set))
	in.draw.Shuffle(len(names), func(i, j int) { names[i], names[j] = names[j], names[i] })
	return names
}

// agrees has, for each kind that a verdict gives a member, the kinds that make it true. Slow stands for
// poorly connected, too, and flapping leaves open why a member comes and goes.
var agrees = map[blame.FaultKind][]blame.FaultKind{
	blame.Slow: {blame.Slow, blame.Cut, blame.UDPBlocked}, blame.Flapping: {blame.Slow, blame.CrashLoop, blame.Cut},
	blame.Dead: {blame.Dead}, blame.CrashLoop: {blame.CrashLoop}, blame.RollingRestart: {blame.RollingRestart},
}

// grade is "wrong" if a report gives a member or the group a fault that it has not, "right" if it has all
// faults, and otherwise "undecided".
func (in *incident) grade(r blame.Report) string {
	found, whole := map[string]bool{}, false
	for _, f := range r.Faults {
		switch {
		case f.Kind == in.whole || f.Kind == blame.Cut && in.cause == "minority cut off":
			whole = true
		case f.Kind == blame.Cut || f.Kind == blame.UDPBlocked || f.Kind == blame.RollingRestart:
			return "wrong"
		}
		for _, name := range f.Members {
			if has := in.truth[name]; f.Kind == blame.Restart && (has == blame.CrashLoop || has == blame.RollingRestart) {
				continue
			} else if !slices.Contains(agrees[f.Kind], has) {
				return "wrong"
			}
			found[name] = true
		}
	}
	if whole || in.whole == "" && len(found) == len(in.truth) {
		return "right"
	}
	return "undecided"
}

func report(files map[string]string) (blame.Report, error) {
	var reader logs.Reader
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if err := reader.Read(name, strings.NewReader(files[name])); err != nil {
			return blame.Report{}, err
		}
	}
	return reader.Report("")
}

// The shares of right, undecided and wrong verdicts, from logs in a random form and order. A refusal is undecided.
// swim/live/BLAME.md has those of -first 500000 -incidents 1000 -v.
func TestVerdictsOnSimulatedIncidents(t *testing.T) {
	parts := []string{"all logs", "half of them", "one log"}
	grades := map[[3]string]int{}
	for seed := *firstSeed; seed < *firstSeed+*incidents; seed++ {
		in := simulate(t, seed)
		writers := in.writers()
		for i, n := range []int{len(writers), (len(writers) + 1) / 2, min(len(writers), 1)} {
			f := forms[in.draw.IntN(len(forms))]
			r, err := report(f.files(disorder(in.logsOf(writers[:n]...), in.draw)))
			grade := "undecided"
			if err == nil {
				grade = in.grade(r)
			}
			grades[[3]string{parts[i], in.cause, grade}]++
			grades[[3]string{parts[i], "all", grade}]++
			if grade == "wrong" || err != nil || grade != "right" && i == 0 {
				t.Logf("seed %d, %s %v of %d, %s %v: %s: %s%v", seed, in.cause, in.truth, in.members, parts[i], writers[:min(n, 2)], grade, r.Verdict, err)
			}
		}
	}
	text := fmt.Sprintf("right, undecided and wrong with %s\n", strings.Join(parts, " | "))
	for i := range len(causes) + 1 {
		cause := "all"
		if i < len(causes) {
			cause = causes[i].name
		}
		text += fmt.Sprintf("%-18s", cause)
		for _, part := range parts {
			text += fmt.Sprintf(" | %4d %4d %4d", grades[[3]string{part, cause, "right"}], grades[[3]string{part, cause, "undecided"}], grades[[3]string{part, cause, "wrong"}])
		}
		text += "\n"
	}
	t.Log(text)
	for _, part := range parts {
		assert.Less(t, 100*grades[[3]string{part, "all", "wrong"}], *incidents, "wrong verdicts with %s", part)
	}
	assert.GreaterOrEqual(t, 100*grades[[3]string{parts[0], "all", "right"}], 85**incidents, "right verdicts with all logs")
}

// When a cut ends, a healthy member may pass on the other side's verdicts in its own name. Under loss
// everywhere, some members have bad luck.
func TestAPartOfTheLogsBlamesNoHealthyMember(t *testing.T) {
	for _, seed := range []int{100007, 100097, 100777, 200029, 200147, 200219, 200907} {
		in := simulate(t, seed)
		writers := in.writers()
		r, err := report(forms[0].files(in.logsOf(writers[:(len(writers)+1)/2]...)))
		require.NoError(t, err)
		assert.NotEqual(t, "wrong", in.grade(r), "seed %d: %s", seed, r.Verdict)
	}
}

// An incident gets the same verdict in every form and order, across New Year, and with a member in another
// zone, or else a warning about that zone.
func TestTheVerdictDoesNotDependOnTheForm(t *testing.T) {
	gist := func(r blame.Report) (faults []string) {
		for _, f := range r.Faults {
			faults = append(faults, fmt.Sprint(f.Kind, f.Members))
		}
		return faults
	}
	warned := 0
	for seed := *firstSeed; seed < *firstSeed+*incidents/10; seed++ {
		in := simulate(t, seed)
		want, err := report(forms[0].files(in.said))
		require.NoError(t, err, "seed %d", seed)
		for _, f := range forms {
			got, err := report(f.files(disorder(elsewhere(in.said, in.writers()[0], in.draw), in.draw)))
			require.NoError(t, err, "seed %d, %s", seed, f.name)
			if strings.Contains(strings.Join(got.Notes, " "), "If their zones differ") { // it shares too few events to tell
				warned++
			} else if assert.Equal(t, gist(want), gist(got), "seed %d, %s: %s\n%v", seed, f.name, got.Verdict, got.Notes) {
				assert.Equal(t, want.Rows, got.Rows, "seed %d, %s: %v", seed, f.name, got.Notes)
			}
		}
	}
	assert.LessOrEqual(t, warned, *incidents/10*len(forms)/50, "reports that only warn of another zone")
}
