package serve

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"net/url"
	"strconv"
	"time"

	"github.com/swimlab/swimlab/internal/operate/blame"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/replay"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds/settings"
)

// GroupOptions choose what group of members to replay: a trial of an experiment's
// definition, or one put together from a few circumstances.
type GroupOptions struct {
	Experiment string `json:"experiment,omitempty"`
	Cell       string `json:"cell,omitempty"` // "members=16 config=swim"; empty is the first
	Seed       int    `json:"seed"`           // number of the trial, from 1

	Members   int           `json:"members"`
	Preset    string        `json:"preset"`
	Lifeguard bool          `json:"lifeguard"`
	Dataset   string        `json:"dataset,omitempty"` // round trips; empty is a LAN
	Loss      float64       `json:"loss"`              // share of messages
	Crash     int           `json:"crash"`             // members that crash
	Slow      int           `json:"slow"`              // members that are slow, in cycles
	Blocked   time.Duration `json:"blocked_ns"`        // how long in each cycle
	Partition int           `json:"partition"`         // members cut off
	Duration  time.Duration `json:"duration_ns"`
}

// The bounds of a replay of a group.
const (
	maxMembers     = 512
	maxDuration    = 30 * time.Minute
	maxMessages    = 300_000 // that are kept, one in so many
	maxConclusions = 4_000_000
)

// onset is when the circumstances of a group without a definition begin.
const onset = 10 * time.Second

// ParseGroup reads options from the query of an address. Its error is a
// *[trial.KeyError].
func ParseGroup(query url.Values) (GroupOptions, error) {
	r := read(query)
	o := GroupOptions{Experiment: r.text("experiment", ""), Seed: r.whole("seed", 1, 1, math.MaxInt32)}
	if o.Experiment != "" {
		o.Cell = r.text("cell", "")
		return o, r.done()
	}
	o.Members = r.whole("members", 64, 3, maxMembers)
	o.Preset = r.one("preset", "deployed", "paper", "deployed", "recommended", "patient")
	o.Lifeguard = r.one("lifeguard", "false", "true", "false") == "true"
	o.Dataset = r.text("dataset", "")
	o.Loss = r.fraction("loss", 0, 0.9)
	o.Crash = r.whole("crash", 0, 0, o.Members-1)
	o.Slow = r.whole("slow", 0, 0, o.Members-1)
	o.Blocked = r.duration("blocked", 16*time.Second, time.Millisecond, time.Minute)
	o.Partition = r.whole("partition", 0, 0, o.Members-1)
	o.Duration = r.duration("duration", time.Minute, onset+time.Second, 10*time.Minute)
	if needed := o.Slow + o.Crash + o.Partition; needed > o.Members {
		r.blame("members", strconv.Itoa(o.Members), fmt.Sprintf("at least %d, because the overloaded, crashing, and partitioned members are all different", needed))
	}
	return o, r.done()
}

// spec is the trial that the circumstances describe.
func (o GroupOptions) spec(seed uint64) trial.Spec {
	spec := trial.Spec{
		Experiment: "live", World: "simulation", Seed: seed,
		System:  map[string]any{"protocol": "swim", "preset": o.Preset, "members": o.Members},
		Network: map[string]any{"latency": map[string]any{"uniform": []any{"100us", "500us"}}},
		Run:     map[string]any{"duration": o.Duration.String()},
	}
	if o.Lifeguard {
		spec.System["lifeguard"] = map[string]any{"lha_probe": true, "lha_suspicion": true, "buddy": true}
	}
	if o.Dataset != "" {
		spec.Network = map[string]any{"dataset": o.Dataset}
		if o.Preset == "paper" {
			spec.System["ping_timeout"] = "500ms" // the preset's 100 ms is a LAN's
		}
	}
	if o.Loss > 0 {
		spec.Network["loss"] = fmt.Sprintf("%g%%", o.Loss*100)
	}
	at := onset.String()
	if o.Slow > 0 {
		spec.Faults = append(spec.Faults, map[string]any{"at": at, "slow": map[string]any{
			"members": o.Slow, "blocked": o.Blocked.String(), "normal": "64ms", "for": (o.Duration - onset).String(),
		}})
	}
	if o.Crash > 0 {
		spec.Faults = append(spec.Faults, map[string]any{"at": at, "crash": map[string]any{"members": o.Crash}})
	}
	if o.Partition > 0 {
		if o.Preset != "paper" {
			spec.System["reconnect_interval"] = "30s" // as Serf and Consul; memberlist alone stays split
		}
		spec.Faults = append(spec.Faults, map[string]any{"at": at, "partition": map[string]any{"members": o.Partition, "for": ((o.Duration - onset) / 2).String()}})
	}
	return spec
}

// CheckGroup rejects a trial of another world or protocol, which a replay would silently simulate as SWIM. Its error is a
// *[trial.KeyError].
func CheckGroup(spec trial.Spec) error {
	if protocol := settings.NewSetup(spec).Protocol; protocol != "swim" {
		return &trial.KeyError{Key: "system.protocol", Got: protocol, Want: "swim, the only protocol that this page can replay"}
	}
	return checkSimulated(spec)
}

func checkSimulated(spec trial.Spec) error {
	if spec.World != "simulation" {
		return &trial.KeyError{Key: "world", Got: spec.World, Want: "simulation, the only world that can be replayed"}
	}
	return nil
}

// check reads a trial and says whether it is small enough for a page.
func check(spec trial.Spec) (*scenario.Scenario, error) {
	s, err := scenario.Decode(spec)
	switch {
	case err != nil:
		return nil, err
	case s.System.Members > maxMembers:
		return nil, &trial.KeyError{Key: "system.members", Got: s.System.Members, Want: fmt.Sprintf("at most %d for a replay", maxMembers)}
	case s.Run.Duration > maxDuration:
		return nil, &trial.KeyError{Key: "run.duration", Got: s.Run.Duration, Want: fmt.Sprintf("at most %v for a replay", maxDuration)}
	}
	return s, nil
}

// groupHead is the header of a group's replay. Times are seconds.
type groupHead struct {
	Kind        string            `json:"kind"`
	Options     GroupOptions      `json:"options"`
	Title       string            `json:"title"`
	Founders    int               `json:"founders"` // who are there at time 0
	Members     int               `json:"members"`  // that there ever are
	Period      float64           `json:"period"`
	End         float64           `json:"end"`
	OneIn       int               `json:"one_in"` // how many messages there were for each that is shown
	Lifeguard   bool              `json:"lifeguard"`
	Suspicion   bool              `json:"suspicion"`
	Sites       []site            `json:"sites,omitempty"`
	Replaces    map[uint32]uint32 `json:"replaces,omitempty"` // see [recorder]
	Places      []Place           `json:"places,omitempty"`
	X           []float64         `json:"x,omitempty"`
	Y           []float64         `json:"y,omitempty"`
	FaultEvents []faultEvent      `json:"faultEvents"`
	Cases       []replay.Incident `json:"cases"`
	Blame       blame.Report      `json:"blame"`
}

// site is where so many founders are: the first ones at the first site, and so on.
type site struct {
	Name    string `json:"name"`
	Members int    `json:"members"`
}

// faultEvent is something that the schedule did to a member.
type faultEvent struct {
	At      float64 `json:"at"`
	ID      uint32  `json:"id"`
	What    string  `json:"what"`
	Touched bool    `json:"touched,omitempty"` // from now on the member does not count as healthy
	// Until is when the fault that begins here ends, if it does. The log has no end for a member that is down at that time.
	Until float64 `json:"until,omitempty"`
	// Site is the site that the fault names, if any. The log has no event for a member that starts there later.
	Site string `json:"site,omitempty"`
}

// resolveGroup finds the trial that the options choose, and checks it.
func (e Environment) resolveGroup(o GroupOptions) (trial.Spec, *scenario.Scenario, error) {
	spec := o.spec(e.Seed(o.Seed))
	if o.Experiment != "" {
		var err error
		if spec, err = e.Resolve(o.Experiment, o.Cell, o.Seed); err != nil {
			return spec, nil, err
		}
	}
	given, err := check(spec)
	return spec, given, cmp.Or(CheckGroup(spec), err)
}

// Group runs a trial of a group and returns its replay for the page.
func (e Environment) Group(ctx context.Context, o GroupOptions) ([]byte, error) {
	spec, given, err := e.resolveGroup(o)
	if err != nil {
		return nil, err
	}
	s, err := e.World.Session(spec)
	if err != nil {
		return nil, err
	}
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	r := record(s, maxMessages, stop)
	incidents, accusations := replay.Follow(s), blame.Watch(s.Log)
	if _, err := s.Run(ctx); err != nil {
		return nil, cmp.Or(context.Cause(ctx), err)
	}
	h := groupHead{
		Kind: "cluster", Options: o, Title: titleOf(o.Experiment, o.Cell), Founders: r.founders, Members: len(s.Log.Histories),
		Period: s.Log.Period.Seconds(), End: s.Log.End.Seconds(), OneIn: r.oneIn,
		Suspicion: given.System.Suspicion, Lifeguard: given.System.Lifeguard.On(), Replaces: r.replaces,
		FaultEvents: append([]faultEvent{}, r.faultEvents...), Cases: incidents.List(), Blame: accusations.Report(),
	}
	for _, at := range given.Network.Sites {
		h.Sites = append(h.Sites, site(at))
	}
	if o.Experiment == "" {
		h.Title = number.Counted(r.founders, "member")
	}
	if h.Places, h.X, h.Y, err = e.places(ctx, spec, s.Hosts); err != nil {
		return nil, err
	}
	return encode(h, r.tracks())
}

// places are who the members' hosts are, and where a plane embedding of the hosts puts
// them, in ms; nil without a dataset, or with too large a one.
func (e Environment) places(ctx context.Context, spec trial.Spec, hosts []int) (places []Place, x, y []float64, err error) {
	name := settings.NewSetup(spec).Dataset
	if name == "" || hosts == nil {
		return nil, nil, nil, nil
	}
	m, err := e.Open(name)
	if err != nil || m.Len() > maxHosts {
		return nil, nil, nil, err
	}
	plane, err := RecordEmbedding(ctx, EmbeddingOptions{
		Seed: 1, Dataset: name, Hosts: m.Len(), Space: "2D", Radius: time.Second, TimeStep: "adaptive", Delta: 0.05, Cc: 0.25,
		Neighbours: 32, Samples: 400,
	}, e)
	if err != nil || len(plane.Nodes) != m.Len() { // some were left out
		return nil, nil, nil, err
	}
	last := plane.Coordinates[(frameCount-1)*m.Len()*2:]
	for _, host := range hosts {
		places, x, y = append(places, plane.Nodes[host]), append(x, float64(last[2*host])), append(y, float64(last[2*host+1]))
	}
	return places, x, y, nil
}
