package lab

import (
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/run/reference"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// WarnOfBlindSpots returns the warnings about what a default or a metric leaves out, although the author probably means to
// include it. They need nothing new from the trials, so they also work on stored results and recordings.
func (l *Lab) WarnOfBlindSpots(r *run.Results) []string {
	return l.warnOfUncountedTargets(r)
}

func isUnchangedBuiltIn(p *run.Plan) bool { return p.IsBuiltIn && !p.Overridden }

// editWouldOrphan reports whether a new key or metric would separate a definition from its recording or stored results.
// An extension can do without the built-in stored results of configurations other than the one that needs the edit.
func (l *Lab) editWouldOrphan(p *run.Plan, needsEdit run.Cell) bool {
	isSaved := func(c run.Cell) bool {
		return c.Source == run.Recorded || c.Source == run.Referenced && !c.Reference().Foreign
	}
	if needsEdit.Source == run.Referenced || slices.ContainsFunc(p.Cells, isSaved) {
		return true
	}
	skipsStoredResults := l.Profile != define.Standard || l.NoReference
	if p.Overridden { // A user can't edit a built-in definition, only extend it.
		skipsStoredResults = !p.IsBuiltIn
	}
	_, err := os.Stat(filepath.Join(l.RootOf(p.Definition), reference.PathOf(p.Definition.Home())))
	return skipsStoredResults && err == nil
}

// decodeScenario returns a cluster's scenario, and how many runs make one of its trials. For protocols other than SWIM,
// the system section has only the keys that all protocols share. Planning has already reported any real error.
func decodeScenario(spec trial.Spec) (s *scenario.Scenario, runs int) {
	spec, runs, _ = trial.Unpool(spec)
	spec.System, spec.Decoded = maps.Clone(spec.System), nil
	delete(spec.System, "peer") // Only real memberlist reads it.
	s, err := scenario.Decode(spec)
	if err != nil || spec.System["protocol"] != "swim" {
		s, _ = scenario.DecodeGroup(spec, &anyProtocol{scenario.NewGroup()})
	}
	return s, runs
}

// anyProtocol reads a cluster's size and period, and skips the rest of its system section.
type anyProtocol struct{ scenario.Group }

func (a *anyProtocol) Read(section map[string]any) error {
	maps.DeleteFunc(section, func(key string, _ any) bool { return key != "members" && key != "protocol_period" })
	return trial.Decode("system", section, &a.Group)
}
