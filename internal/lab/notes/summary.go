package notes

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/sweep"
	"github.com/swimlab/swimlab/internal/text/number"
)

// Summarize returns the notes of a whole run: the claims that also hold in their controls, the trials that were skipped or
// read from recordings, and last the experiments' own notes. A note that several experiments share appears once.
func Summarize(runner *run.Runner, plans []*run.Plan, claims []judge.Claim, own map[*run.Plan][]Note) (notes []Note) {
	for _, c := range judge.Survivors(claims) {
		notes = append(notes, Note{Level: Doubt, Fact: "no evidence: " + c.ID + " also holds in its control experiment, where it should fail"})
	}
	experiments := run.Experiments(plans)
	notes = slices.Concat(notes, describeUnrecorded(runner, experiments), describeRecordings(experiments))
	for _, why := range runner.Missing(plans) {
		notes = append(notes, Note{Fact: "not run: " + why})
	}
	having := map[Note][]string{}
	for _, p := range experiments {
		for _, n := range own[p] {
			if !slices.Contains(having[n], p.Definition.Address()) {
				having[n] = append(having[n], p.Definition.Address())
			}
		}
	}
	for _, n := range slices.SortedFunc(maps.Keys(having), func(a, b Note) int { return strings.Compare(a.String(), b.String()) }) {
		n.About = number.InShort(having[n])
		notes = append(notes, n)
	}
	return notes
}

func describeUnrecorded(runner *run.Runner, plans []*run.Plan) (notes []Note) {
	for _, p := range plans {
		for _, world := range p.Unrecorded() {
			if p.Request.World == "" && runner.LacksTrials(p, world) { // With --world, the trials ran and need no recording.
				notes = append(notes, Note{Fact: fmt.Sprintf("not run: %s is not recorded in world %s; %s", p.Definition.Address(), world, p.HowToMeasure(world))})
			}
		}
	}
	return notes
}

func describeRecordings(plans []*run.Plan) (notes []Note) {
	drawn := map[string][]string{} // experiments by the world that was recorded
	for _, p := range plans {
		for _, r := range p.Recordings() {
			if !p.Request.HasRecorded {
				drawn[r.World] = append(drawn[r.World], p.Definition.Argument())
			}
		}
	}
	for _, world := range slices.Sorted(maps.Keys(drawn)) {
		fact := fmt.Sprintf("%s: The trials in world %s were read from a recording instead of being run.", number.InShort(drawn[world]), world)
		if len(drawn[world]) == 1 {
			arguments := slices.Concat(drawn[world], plans[0].Request.SetFlags(), []string{sweep.SpotCheckFlags(world)})
			fact += fmt.Sprintf(" To measure a sample again, run `repro run %s`.", strings.Join(arguments, " "))
		}
		notes = append(notes, Note{Fact: fact})
	}
	return notes
}
