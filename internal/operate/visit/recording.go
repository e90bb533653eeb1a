package visit

import (
	"bytes"
	"cmp"
	"context"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/spreadsheet"
	"github.com/swimlab/swimlab/internal/trial/quantile"
	"github.com/swimlab/swimlab/swim/live"
)

// writable says whether files can be written to a folder, which it makes, so that a long
// recording does not end with the error that they cannot.
func writable(dir string) error {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	probe, err := os.MkdirTemp(dir, ".writable-")
	if err != nil {
		return err
	}
	return os.Remove(probe)
}

// Recording is what a member sees of a group, to be written as a dataset.
type Recording struct {
	parent, name, address, licence string
	visit                          Visit
	began                          time.Time
	lasted                         time.Duration
	self                           string
	load                           string // of the machine, at the end

	rtts    map[string][]time.Duration // by name
	peers   map[string]live.Peer
	dropped uint64
	Witness *Witness
	// estimated are the pairs' round trips at the end.
	estimated map[[2]string]time.Duration

	samples, coordinates, events bytes.Buffer // lines of JSON
}

// NewRecording prepares a recording in the folder place, whose name becomes the dataset's.
func NewRecording(place, address, licence string, j Visit) *Recording {
	return &Recording{
		parent: filepath.Dir(place), name: filepath.Base(place), address: address, licence: licence, visit: j,
		rtts: map[string][]time.Duration{}, peers: map[string]live.Peer{}, estimated: map[[2]string]time.Duration{},
	}
}

// CheckPlace refuses a folder in which the recording could not be written at its end.
func (r *Recording) CheckPlace() error {
	for _, set := range []datasets.Dataset{r.set(), r.estimatedSet()} {
		if err := datasets.CheckRecording(r.parent, set); err != nil {
			return err
		}
	}
	if err := writable(r.parent); err != nil {
		return fmt.Errorf("%w; choose a writable directory", err)
	}
	return nil
}

// Watch takes in what a member sees until ctx ends.
func (r *Recording) Watch(ctx context.Context, m *live.Member, events *live.Subscription) {
	r.began, r.self, r.Witness = time.Now(), m.Name(), NewWitness(m)
	// Members are probed once a period, and each keeps its last round trip only.
	look := time.NewTicker(100 * time.Millisecond)
	defer look.Stop()
	place := time.NewTicker(10 * time.Second)
	defer place.Stop()
	r.look(m)
	r.place(m)
	for {
		select {
		case <-ctx.Done():
			r.look(m)
			r.place(m)
			r.estimate(m)
			r.lasted, r.dropped = time.Since(r.began), events.Dropped()
			load, _ := os.ReadFile("/proc/loadavg")
			r.load = strings.TrimSpace(string(load))
			return
		case e, more := <-events.C:
			if more {
				r.Witness.hear(e)
				line(&r.events, map[string]any{
					"at_s": time.Since(r.began).Seconds(), "kind": e.Kind.String(), "member": e.Member, "by": e.By, "incarnation": e.Incarnation, "text": e.String(),
				})
			}
		case <-look.C:
			r.look(m)
		case <-place.C:
			r.place(m)
		}
	}
}

// look takes in the round trips that are new. Two in a row that do not differ by a
// nanosecond are taken for one.
func (r *Recording) look(m *live.Member) {
	for _, p := range m.Members() {
		r.peers[p.Name] = p
		known := r.rtts[p.Name]
		if p.RTT > 0 && p.Name != r.self && (len(known) == 0 || p.RTT != known[len(known)-1]) {
			r.rtts[p.Name] = append(known, p.RTT)
			line(&r.samples, map[string]any{"at_s": time.Since(r.began).Seconds(), "member": p.Name, "rtt_us": float64(p.RTT) / 1e3})
		}
	}
}

func (r *Recording) place(m *live.Member) {
	for _, p := range m.Members() {
		if p.HasCoordinate {
			c := p.Coordinate
			line(&r.coordinates, map[string]any{
				"at_s": time.Since(r.began).Seconds(), "member": p.Name, "vec_s": c.Vec, "height_s": c.Height, "adjustment_s": c.Adjustment, "error": c.Error,
			})
		}
	}
}

func (r *Recording) estimate(m *live.Member) {
	members := m.Members()
	for _, a := range members {
		for _, b := range members {
			if rtt, err := m.RTT(a.Name, b.Name); err == nil && a.Name != b.Name {
				r.estimated[[2]string{a.Name, b.Name}] = rtt
			}
		}
	}
}

func line(b *bytes.Buffer, value any) {
	_ = json.NewEncoder(b).Encode(value) // numbers and strings
}

func (r *Recording) set() datasets.Dataset {
	return datasets.Dataset{
		Name: r.name, Title: "Round trips from one member of a running group, by its own probes", Kind: datasets.KindRecording,
		Licence: r.licence, Unit: datasets.Microsecond, Quantity: datasets.RTT, Format: datasets.FormatTable,
		Shape: datasets.Shape{Directed: true}, Missing: []float64{0}, Measured: r.how(),
		Traps: []string{
			"One row is measured: the recorder's, by the probes of its protocol. All others are missing.",
			"A round trip includes what the other took to answer; on a busy machine that is most of it.",
		},
	}
}

func (r *Recording) estimatedSet() datasets.Dataset {
	d := r.set()
	d.Name += "-estimated"
	d.Title = "Round trips of all pairs of a running group, as their coordinates estimate them"
	d.Traps = []string{
		"Nothing here was measured: every value is the distance of two Vivaldi coordinates.",
		"It fits coordinates by construction, so it says nothing about how well they fit.",
	}
	return d
}

func (r *Recording) how() string {
	flags := r.visit.Family
	if r.visit.Preset != "" {
		flags += " --preset " + r.visit.Preset
	}
	if r.visit.FullMember {
		flags += " --full-member"
	}
	if r.visit.PassEvents {
		flags += " --pass-events"
	}
	return fmt.Sprintf("`repro capture %s --family %s --for %v --out %s`, begun %s, for %v",
		r.address, flags, r.visit.For, r.name, r.began.UTC().Format(time.RFC3339), r.lasted.Round(time.Second))
}

// Write writes the measured and the estimated dataset, and returns their folders.
func (r *Recording) Write() ([]string, error) {
	names := []string{r.self}
	for name := range r.rtts {
		names = append(names, name)
	}
	slices.Sort(names[1:])
	if len(names) < 2 {
		return nil, fmt.Errorf("no RTT was measured in %v, so nothing was written; increase --for, because only one member is probed per second", r.lasted.Round(time.Second))
	}
	var written []string
	save := func(set datasets.Dataset, names []string, between func(a, b string) time.Duration, files map[string][]byte) error {
		var matrix bytes.Buffer
		for _, a := range names {
			for i, b := range names {
				if i > 0 {
					matrix.WriteByte(' ')
				}
				fmt.Fprintf(&matrix, "%.3f", float64(between(a, b))/1e3)
			}
			matrix.WriteByte('\n')
		}
		set.Shape.Nodes = len(names)
		files["raw/matrix"], files["members.json"], files["nodes.csv"] = matrix.Bytes(), r.members(names), nodeTable(names)
		written = append(written, filepath.Join(r.parent, set.Name))
		return datasets.WriteRecording(r.parent, set, files)
	}
	measured := func(a, b string) time.Duration {
		if a != r.self || b == r.self {
			return 0
		}
		return quantile.Median(slices.Clone(r.rtts[b]))
	}
	err := save(r.set(), names, measured, map[string][]byte{
		"rtts.jsonl": r.samples.Bytes(), "coordinates.jsonl": r.coordinates.Bytes(), "events.jsonl": r.events.Bytes(), "RECORDING.md": r.words(len(names)),
	})
	placed := map[string]bool{} // whose coordinates were known at the end
	for pair := range r.estimated {
		placed[pair[0]] = true
	}
	if err != nil || len(placed) < 2 {
		return written, err
	}
	estimated := func(a, b string) time.Duration { return r.estimated[[2]string{a, b}] }
	return written, save(r.estimatedSet(), slices.Sorted(maps.Keys(placed)), estimated, map[string][]byte{})
}

// nodeTable names a dataset's nodes. Their locations are unknown.
func nodeTable(names []string) []byte {
	rows := [][]string{{"name", "region", "latitude", "longitude"}}
	for _, name := range names {
		rows = append(rows, []string{spreadsheet.Text(name), "", "", ""})
	}
	var b bytes.Buffer
	_ = csv.NewWriter(&b).WriteAll(rows) // A buffer can't fail.
	return b.Bytes()
}

func (r *Recording) members(names []string) []byte {
	type member struct {
		Name    string            `json:"name"`
		Address string            `json:"address"`
		Status  string            `json:"status"` // at the end
		Tags    map[string]string `json:"tags,omitempty"`
		Samples int               `json:"samples"` // round trips measured
	}
	list := make([]member, len(names))
	for i, name := range names {
		p := r.peers[name]
		list[i] = member{name, p.Addr.String(), p.Status(), p.Tags, len(r.rtts[name])}
	}
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetIndent("", "  ")
	enc.SetEscapeHTML(false)
	_ = enc.Encode(list) // numbers and strings
	return b.Bytes()
}

// words say how the recording was made and what it is worth.
func (r *Recording) words(members int) []byte {
	samples := 0
	for _, rtts := range r.rtts {
		samples += len(rtts)
	}
	return fmt.Appendf(nil, `# %s

Made by %s.

- The recorder, `+"`%s`"+`, was one member of the group and ran on %s.
- That machine's load averages at the end (1, 5 and 15 minutes, running/all, last process): %s.
- The protocol's own probes measured %s to %s, in real time: a repetition gives others.
- Row 1 of raw/matrix holds their medians. What two other members measured between them, nobody told; those values are 0, for missing.
- Whoever was never probed is not in the matrix. Events that were lost because they came too fast: %d.
`, r.name, r.how(), r.self, run.Machine(), cmp.Or(r.load, "not known"), number.Counted(samples, "round trip"), number.Counted(members-1, "member"), r.dropped)
}
