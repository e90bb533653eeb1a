package worlds

import (
	"path/filepath"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/measure"
	"github.com/swimlab/swimlab/internal/worlds/external"
)

// Library is a version of HashiCorp's memberlist that runs as a world: unmodified, in
// virtual time. The program that runs it is built from internal/peer, a module of its own.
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
	Memberlist     = Library{World: "memberlist", Version: "v0.7.0", Preset: "deployed", ModFile: "go.mod"}
	Memberlist2017 = Library{World: "memberlist-2017", Version: "v0.1.0", Preset: "memberlist-2017", ModFile: "2017.mod"}
)

// MemberlistMeasures are what can be observed of the library: it tells of no suspicions, and of
// messages only that they are sent.
func MemberlistMeasures() []trial.Measure { return measure.List(measure.Sending) }

// In is the library's world in the repository at root.
func (l Library) In(root string) trial.World {
	return &external.World{
		Called:   l.World,
		Runs:     "hashicorp/memberlist " + l.Version + ", unmodified, in virtual time",
		Observes: map[string][]trial.Measure{"swim": MemberlistMeasures()},
		Program:  external.GoProgram(filepath.Join(root, "internal", "peer"), "./memberlist", filepath.Join(root, ".repro", "bin", l.World), "-modfile="+l.ModFile),
	}
}
