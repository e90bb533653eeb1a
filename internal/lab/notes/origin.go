package notes

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/run/reference"
	"github.com/swimlab/swimlab/internal/text/number"
)

// OriginOfTrials says how many trials were computed here and how many were read. The plans must have
// all their trials. Those of controls are not counted, because no figure draws on them.
func OriginOfTrials(plans []*run.Plan) string {
	switch origins := run.OriginsOf(run.Experiments(plans)); {
	case origins.Referenced()+origins.Recorded > 0:
		return "Trials: " + origins.String() + "."
	case origins.Computed > 0:
		return "All trials were computed here."
	}
	return ""
}

// OfOrigin says how many trials were computed on this machine and how many were read, followed by the
// [OfStoredResults].
func OfOrigin(runner *run.Runner, plans []*run.Plan) (notes []string) {
	if origin := OriginOfTrials(plans); origin != "" {
		notes = append(notes, origin)
	}
	return append(notes, OfStoredResults(runner, plans)...)
}

// OfStoredResults warns about stored results that are unchecked or incomplete.
func OfStoredResults(runner *run.Runner, plans []*run.Plan) (notes []string) {
	if unchecked := DescribeUnchecked(runner, plans); unchecked != "" {
		notes = append(notes, unchecked)
	}
	if lacking := LackingReference(plans); len(lacking) > 0 && plans[0].Request.Publishes() {
		notes = append(notes, "some trials are not stored (run `repro reference` to store them): "+number.InShort(lacking))
	}
	return notes
}

// DescribeUnchecked returns a one-line warning if the plans read stored results that haven't been fully checked since the
// code changed. Otherwise, it returns "".
func DescribeUnchecked(runner *run.Runner, plans []*run.Plan) string {
	var names []string
	remedy := "To check them, run `repro reference --check`"
	for _, p := range plans {
		if !runner.ReadsUnchecked(p) {
			continue
		}
		if name := cmp.Or(p.Definition.ControlOf(), p.Definition).Address(); !slices.Contains(names, name) {
			names = append(names, name)
		}
		if runner.Borrowed || slices.ContainsFunc(p.References(), func(f *reference.File) bool { return f.Foreign }) {
			remedy = "To compute every trial instead, add --no-reference"
		}
	}
	if names == nil {
		return ""
	}
	if len(names) > 1 {
		names[0] = number.Counted(len(names), "experiment")
	}
	return fmt.Sprintf("The stored results of %s are unchecked, because the code has changed since their last full check. %s.", names[0], remedy)
}

// LackingReference lists the experiments that use stored results, but have trials that aren't stored.
func LackingReference(plans []*run.Plan) (addresses []string) {
	for _, p := range plans {
		if p.LacksReference() {
			addresses = append(addresses, p.Definition.Address())
		}
	}
	return addresses
}
