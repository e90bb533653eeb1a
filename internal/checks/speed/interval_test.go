//go:build unix

package main

import (
	"maps"
	"path/filepath"
	"runtime/debug"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

// BenchmarkInterval runs ten cells that are spread over the grid of lifeguard2018/interval, which
// is a third of `make repro`. trials/min and events/s are of these cells as they are defined, per
// second of CPU time. memberlist/ours is the CPU time of unmodified memberlist v0.1.0 in virtual
// time, divided by the simulator's. For that ratio both run the cells as [forMemberlist] has them,
// in turns.
func BenchmarkInterval(b *testing.B) {
	root, err := filepath.Abs("../../..")
	require.NoError(b, err)
	defer debug.SetGCPercent(debug.SetGCPercent(400)) // as in memberlist's program, and in repro
	ours, theirs := worlds.NewSimulation(nil), worlds.Memberlist2017.In(root)
	cells := spreadOfInterval(b, root, ours)
	require.NoError(b, theirs.Check(forMemberlist(cells[0], theirs))) // which builds its program
	seed := 0                                                         // Each run of -count takes new seeds.
	b.Run("ten cells", func(b *testing.B) {
		var asDefined, simulated, library time.Duration
		events, number := uint64(0), 0
		timed := func(world trial.World, spec trial.Spec, total *time.Duration) uint64 {
			before := cpuTime(b)
			seen, err := world.Run(b.Context(), spec)
			require.NoError(b, err)
			*total += cpuTime(b) - before
			return seen.Events
		}
		for b.Loop() {
			number, seed = number+1, seed+1
			for _, cell := range cells {
				cell.Seed = run.Seed(seed)
				events += timed(ours, cell, &asDefined)
				timed(ours, forMemberlist(cell, ours), &simulated)
				timed(theirs, forMemberlist(cell, theirs), &library)
			}
		}
		b.ReportMetric(float64(number*len(cells))/asDefined.Minutes(), "trials/min")
		b.ReportMetric(float64(events)/asDefined.Seconds(), "events/s")
		b.ReportMetric(library.Seconds()/simulated.Seconds(), "memberlist/ours")
	})
}

// spreadOfInterval walks all axes at once, so that ten cells have every level of each.
func spreadOfInterval(b *testing.B, root string, simulation trial.World) (spread []trial.Spec) {
	d, err := define.Read(root, "experiments/lifeguard2018/interval.yaml")
	require.NoError(b, err)
	p, err := run.New(run.Config{Root: root, Worlds: []trial.World{simulation}}).Outline(d, run.Standard)
	require.NoError(b, err)
	for i := range 10 {
		levels := map[string][]string{}
		for a, axis := range p.Axes {
			levels[axis.Name] = []string{axis.Levels[(i+2*a)%len(axis.Levels)].Name}
		}
		spread = append(spread, p.Cells[p.Match(p.All(), levels)[0]].Spec)
	}
	return spread
}

// forMemberlist keeps of a cell what the library can do. It has no model of a slow member's costs
// or of Consul's messages. It always has the Buddy System, and its two other components of
// Lifeguard are switched off by their parameters.
func forMemberlist(cell trial.Spec, world trial.World) trial.Spec {
	asked := cell.System["lifeguard"].(map[string]any)
	lifeguard := map[string]any{"lha_probe": true, "lha_suspicion": true, "buddy": true, "s": 0, "beta": 1}
	if asked["lha_probe"] == true {
		lifeguard["s"] = asked["s"]
	}
	if asked["lha_suspicion"] == true {
		delete(lifeguard, "beta")
	}
	cell.System = only(cell.System, "protocol", "preset", "members", "reconnect_interval")
	cell.System["lifeguard"], cell.System["wire"] = lifeguard, map[string]any{"codec": "memberlist", "name_bytes": 8, "meta_bytes": 150, "payload_bytes": 130}
	fault := maps.Clone(cell.Faults[0].(map[string]any))
	fault["slow"] = only(fault["slow"].(map[string]any), "members", "blocked", "normal", "for")
	cell.World, cell.Faults, cell.Measure = world.Name(), []any{fault}, []string{"false_positives"}
	cell.Run = map[string]any{"warmup": "15s", "duration": "120s"}
	return cell
}

func only(section map[string]any, keys ...string) map[string]any {
	kept := map[string]any{}
	for _, key := range keys {
		kept[key] = section[key]
	}
	return kept
}

// cpuTime is what this process has used, with its children that have ended.
func cpuTime(b *testing.B) (total time.Duration) {
	for _, who := range []int{syscall.RUSAGE_SELF, syscall.RUSAGE_CHILDREN} {
		var used syscall.Rusage
		require.NoError(b, syscall.Getrusage(who, &used))
		total += time.Duration(used.Utime.Nano() + used.Stime.Nano())
	}
	return total
}
