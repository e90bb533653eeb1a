package faults

import (
	"context"
	"fmt"
	"math"
	"regexp"
	"slices"
	"sort"
	"strings"
	"time"

	"github.com/spf13/viper"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/events"
	"github.com/swimlab/swimlab/internal/worlds"
)

const never = time.Duration(math.MaxInt64 / 4)

var simulator = worlds.NewSimulation(openDataset)

func parseSpec(yaml string, seed int) trial.Spec {
	v := viper.New()
	v.SetConfigType("yaml")
	if err := v.ReadConfig(strings.NewReader(yaml)); err != nil {
		panic(fmt.Sprintf("%v in\n%s", err, yaml))
	}
	faults, _ := v.Get("faults").([]any)
	return trial.Spec{
		Seed: uint64(seed), System: v.GetStringMap("system"), Network: v.GetStringMap("network"), Run: v.GetStringMap("run"),
		Faults: faults, Measure: v.GetStringSlice("measure"),
	}
}

// A moment is a point between two rows: the index of the row that follows it.
type moment int

// A row is one line of docs/events.md.
type row struct {
	events.Event
	at      time.Duration
	moment  moment   // just before the row
	process *process // the latest process of the row's member, or of the sender of a message_send
}

// rows is an events.Sink that keeps everything.
type rows []*row

func (*rows) Start(events.Header) error { return nil }

func (r *rows) Write(e *events.Event) error {
	kept := &row{Event: *e, at: time.Duration(math.Round(e.Time * 1e9)), moment: moment(len(*r))}
	if e.Coordinate != nil {
		coordinate := *e.Coordinate
		kept.Coordinate = &coordinate
	}
	*r = append(*r, kept)
	return nil
}

func (r rows) where(match func(*row) bool) (matches rows) {
	for _, candidate := range r {
		if match(candidate) {
			matches = append(matches, candidate)
		}
	}
	return matches
}

func (r rows) ofKind(kinds ...string) rows {
	return r.where(func(candidate *row) bool { return slices.Contains(kinds, candidate.Kind) })
}

func (r rows) members() (members []int) {
	for _, each := range r {
		members = append(members, each.Member)
	}
	return members
}

// runTrial returns what the commands run and trace would report. The error is set if the definition is rejected.
func runTrial(ctx context.Context, spec trial.Spec) (seen trial.Observations, all rows, err error) {
	if err = simulator.Check(spec); err != nil {
		return seen, nil, err
	}
	if seen, err = simulator.Run(ctx, spec); err != nil {
		return seen, nil, err
	}
	err = simulator.Events(ctx, spec, spec.System["protocol"] != "vivaldi", &all)
	return seen, all, err
}

var keyPattern = regexp.MustCompile(`(faults|network\.rules)\.\d+`)

// keyIn returns the fault or permanent rule that a message is about, such as "faults.2".
func keyIn(message string) string { return keyPattern.FindString(message) }

type host struct {
	site      string
	processes []*process
}

// current returns the latest process that has started on the host, or nil.
func (h *host) current(m moment) (latest *process) {
	for _, p := range h.processes {
		if p.start.moment < m {
			latest = p
		}
	}
	return latest
}

type process struct {
	member      int
	host        *host
	start, stop *row
	rows        rows // all that have it as their process
}

func (p *process) runsAt(m moment) bool {
	return p != nil && p.start.moment < m && (p.stop == nil || p.stop.moment >= m)
}

func (p *process) stopTime() time.Duration {
	if p.stop == nil {
		return never
	}
	return p.stop.at
}

func (p *process) did(before moment, match func(*row) bool) bool {
	return slices.ContainsFunc(p.rows, func(r *row) bool { return r.moment < before && match(r) })
}

func isLeave(r *row) bool      { return r.Kind == "leave" }
func isLeaveFault(r *row) bool { return r.Kind == "leave" && r.Fault == "leave" }

func isCrash(r *row) bool {
	return r.Kind == "process_stop" && slices.Contains([]string{"crash", "join_timeout", "layer_crash"}, r.Reason)
}

// A timeline arranges a trial's rows by host and process.
type timeline struct {
	rows      rows
	end       time.Duration
	hosts     []*host
	processes []*process
	hostOf    map[int]*host
}

func newTimeline(d definition, all rows) *timeline {
	t := &timeline{rows: all, end: d.duration, hostOf: map[int]*host{}}
	latest := map[int]*process{}
	for _, r := range all {
		if r.Kind == "process_start" {
			h := t.hostOf[r.Member]
			if r.Replaces != events.None {
				h = t.hostOf[r.Replaces]
			}
			if h == nil {
				h = &host{site: d.siteOf(r.Member)}
				t.hosts = append(t.hosts, h)
			}
			p := &process{member: r.Member, host: h, start: r}
			t.hostOf[r.Member], latest[r.Member] = h, p
			h.processes, t.processes = append(h.processes, p), append(t.processes, p)
		}
		if r.process = latest[r.Member]; r.Kind == "message_send" {
			r.process = latest[r.Sender]
		}
		if p := r.process; p != nil {
			if p.rows = append(p.rows, r); r.Kind == "process_stop" && p.stop == nil {
				p.stop = r
			}
		}
	}
	return t
}

// siteOf returns the site of an initial member, or of one that a join fault adds.
func (d definition) siteOf(member int) string {
	for i, members := range d.network.sites {
		if member -= members; member < 0 {
			return siteNames[i]
		}
	}
	return siteNames[0]
}

// momentOf returns when a fault acts at a time. Faults that start together act in the order of the list.
func (t *timeline) momentOf(faultIndex int, at time.Duration) moment {
	i := sort.Search(len(t.rows), func(i int) bool { return t.rows[i].at >= at })
	for i < len(t.rows) && t.rows[i].at == at && t.rows[i].FaultIndex < faultIndex {
		i++
	}
	return moment(i)
}

// current returns the latest process of each host that matches, in order of the members' numbers.
func (t *timeline) current(m moment, match func(*process) bool) (matches []*process) {
	for _, h := range t.hosts {
		if p := h.current(m); p != nil && match(p) {
			matches = append(matches, p)
		}
	}
	slices.SortFunc(matches, byMember)
	return matches
}

func (t *timeline) running(m moment) []*process {
	running := filter(t.processes, func(p *process) bool { return p.runsAt(m) })
	slices.SortFunc(running, byMember)
	return running
}

// latest returns the latest process with a member's name, or nil.
func (t *timeline) latest(member int, m moment) (latest *process) {
	if h := t.hostOf[member]; h != nil {
		for _, p := range h.processes {
			if p.member == member && p.start.moment < m {
				latest = p
			}
		}
	}
	return latest
}

func byMember(a, b *process) int { return a.member - b.member }

func membersOf(processes []*process) (members []int) {
	for _, p := range processes {
		members = append(members, p.member)
	}
	return members
}

func filter[T any](items []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(items), func(item T) bool { return !keep(item) })
}
