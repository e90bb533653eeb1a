package worlds

import (
	"path/filepath"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/measure"
	"github.com/swimlab/swimlab/internal/worlds/external"
)

// MemberlistVersion is that of the library, as internal/peer requires it.
const MemberlistVersion = "v0.7.0"

// MemberlistMeasures are what can be observed of the library: it tells of no suspicions, and of
// messages only that they are sent.
func MemberlistMeasures() []trial.Measure { return measure.List(measure.Sending) }

// Memberlist is the world "memberlist" of the repository at root: HashiCorp's library,
// unmodified, in virtual time. The program that runs it is built from internal/peer, a
// module of its own.
func Memberlist(root string) trial.World {
	return &external.World{
		Called:   "memberlist",
		Runs:     "hashicorp/memberlist " + MemberlistVersion + ", unmodified, in virtual time",
		Observes: map[string][]trial.Measure{"swim": MemberlistMeasures()},
		Program:  external.GoProgram(filepath.Join(root, "internal", "peer"), "./memberlist", filepath.Join(root, ".repro", "bin", "memberlist")),
	}
}
