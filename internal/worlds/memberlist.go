package worlds

import (
	"context"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/measure"
	"github.com/swimlab/swimlab/internal/worlds/external"
)

// Library is a version of HashiCorp's memberlist that runs, unmodified, as two worlds: in virtual
// time and as processes. Their programs are built from internal/peer, a module of its own.
type Library struct {
	World   string
	Version string
	// Preset is the simulator's model of this version.
	Preset string
	// ModFile, in internal/peer, requires this version. One program cannot hold two.
	ModFile string
}

// The library as it is today, and as it was when Lifeguard was measured.
var (
	Memberlist     = Library{World: "memberlist", Version: "v0.7.0", Preset: "memberlist", ModFile: "go.mod"}
	Memberlist2017 = Library{World: "memberlist-2017", Version: "v0.1.0", Preset: "memberlist-2017", ModFile: "2017.mod"}
)

// IsModeledBy reports whether a preset stands for this version. The deployed preset is a simpler model of v0.7.0.
func (l Library) IsModeledBy(preset string) bool {
	return preset == l.Preset || l == Memberlist && preset == "deployed"
}

// MemberlistMeasures are what can be observed of the library: it tells of suspicions only when they time out, and of
// messages only that they are sent.
func MemberlistMeasures() []trial.Measure {
	return measure.List(measure.Reasons | measure.Timeouts | measure.Sending)
}

// In is the library's world in the repository at root.
func (l Library) In(root string) trial.World {
	digest := digestPeer(root)
	return &external.World{
		Called:     l.World,
		Runs:       "hashicorp/memberlist " + l.Version + ", unmodified, in virtual time",
		Observes:   map[string][]trial.Measure{"swim": MemberlistMeasures()},
		Digest:     digest,
		Program:    l.program(root, "./memberlist", l.World, digest),
		Supports:   checkWithin(l.Limits),
		IsRealTime: func(spec trial.Spec) bool { return spec.Given("system.peer.real_time") == true },
	}
}

// ProcessWorld is the name of the world in which each member is a process.
func (l Library) ProcessWorld() string { return l.World + "-processes" }

// ProcessMeasures are what those processes tell.
func ProcessMeasures() []trial.Measure {
	told := []string{"false_positives", "false_positives_at_healthy", "probe_failures", "probe_failures_at_healthy", "refutations"}
	return slices.DeleteFunc(MemberlistMeasures(), func(m trial.Measure) bool { return !slices.Contains(told, m.Name) })
}

// ProcessesIn is that world in the repository at root. The processes mostly sleep, so trials may
// run side by side.
func (l Library) ProcessesIn(root string) trial.World {
	digest := digestPeer(root)
	return &external.World{
		Called:     l.ProcessWorld(),
		Runs:       "hashicorp/memberlist " + l.Version + ", unmodified, a process for each member, on loopback",
		Observes:   map[string][]trial.Measure{"swim": ProcessMeasures()},
		Digest:     digest,
		Program:    l.program(root, "./processes", l.ProcessWorld(), digest),
		Supports:   checkWithin(l.ProcessLimits),
		IsRealTime: always,
	}
}

func always(trial.Spec) bool { return true }

// program builds a world's program in a directory that is named after its source, so that a run of other source can't
// replace it during a recording.
func (l Library) program(root, pkg, name string, digest func() string) func(context.Context) (string, error) {
	if runtime.GOOS == "windows" {
		name += ".exe"
	}
	build := sync.OnceValue(func() func(context.Context) (string, error) {
		return external.GoProgram(filepath.Join(root, "internal", "peer"), pkg, filepath.Join(root, ".repro", "bin", digest(), name), "-modfile="+l.ModFile)
	})
	return func(ctx context.Context) (string, error) { return build()(ctx) }
}

// digestPeer identifies the source of the programs in internal/peer. They are built from the checkout, including its
// other packages, so they can differ from the code that repro embeds.
func digestPeer(root string) func() string {
	return sync.OnceValue(func() string { return external.DigestFolder(root, isPeerSource) })
}

func isPeerSource(name string) bool {
	isUnused := name == "source.go" || strings.HasSuffix(name, "_test.go") || strings.Contains(name, "/testdata/")
	return !isUnused && slices.Contains([]string{".go", ".mod", ".s"}, filepath.Ext(name))
}
