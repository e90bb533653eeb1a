package lockfile

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/run"
)

// Group summarizes the configurations of an experiment that share a world and datasets. A machine that lacks a
// dataset can update the other groups and leave that dataset's group unchanged.
type Group struct {
	Of             string `yaml:"of"` // such as "simulation on seattle99"
	Recorded       bool   `yaml:"recorded,omitempty"`
	Configurations int    `yaml:"configurations"`
	Parameters     string `yaml:"parameters"` // see [run.Plan.DigestParameters]
	Results        string `yaml:"results"`    // see [run.Results.Digest]

	// Cells are known only for a group that [GroupsOf] has made. The file leaves them out, since their keys depend on the code.
	Cells []Cell `yaml:"-" json:"-"`
}

// Name returns an identifier that changes whenever the group's parameters or results do.
func (g Group) Name() string { return g.Parameters + "-" + g.Results }

// GroupOf returns the label of a configuration's group, such as "simulation on seattle99".
func GroupOf(c run.Cell) string {
	datasets := slices.AppendSeq(slices.Clone(c.Missing), maps.Keys(c.Spec.Datasets))
	if len(datasets) == 0 {
		return c.Spec.World
	}
	slices.Sort(datasets)
	return c.Spec.World + " on " + strings.Join(slices.Compact(datasets), " and ")
}

// splitCells returns the indexes of a plan's available configurations, by group. lacking marks the groups in which a
// configuration is unavailable on this machine or hasn't been recorded.
func splitCells(p *run.Plan) (places map[string][]int, lacking map[string]bool) {
	places, lacking = map[string][]int{}, map[string]bool{}
	for i, c := range p.Cells {
		if of := GroupOf(c); c.Source == run.Unavailable || c.Source == run.Unrecorded {
			lacking[of] = true
		} else {
			places[of] = append(places[of], i)
		}
	}
	return places, lacking
}

// GroupsOf computes the lockfile's groups from results, leaving out configurations that this machine can't provide.
func GroupsOf(r *run.Results) (groups []Group) {
	p := r.Plan
	places, _ := splitCells(p)
	for _, of := range slices.Sorted(maps.Keys(places)) {
		cells := places[of]
		g := Group{
			Of: of, Recorded: p.Cells[cells[0]].IsRecorded(), Configurations: len(cells),
			Parameters: p.DigestParameters(cells), Results: r.Digest(cells),
		}
		for _, i := range cells {
			g.Cells = append(g.Cells, Cell{p.Name(p.Cells[i]), p.Cells[i].Key, p.Cells[i].Code})
		}
		groups = append(groups, g)
	}
	return groups
}

// RenewGroups is like [GroupsOf], but keeps the entry's existing record of any group that this machine can't fully
// provide.
func (e Experiment) RenewGroups(r *run.Results) []Group {
	_, lacking := splitCells(r.Plan)
	kept := slices.DeleteFunc(slices.Clone(e.Groups), func(g Group) bool { return !lacking[g.Of] })
	groups := append(kept, GroupsOf(r)...)
	slices.SortStableFunc(groups, func(a, b Group) int { return strings.Compare(a.Of, b.Of) })
	return slices.CompactFunc(groups, func(a, b Group) bool { return a.Of == b.Of })
}

// CountConfigurations counts all configurations of the entry, and the recorded ones among them.
func (e Experiment) CountConfigurations() (all, recorded int) {
	for _, g := range e.Groups {
		if all += g.Configurations; g.Recorded {
			recorded += g.Configurations
		}
	}
	for _, c := range e.Cells {
		if all++; run.IsRecordedCode(c.Code) {
			recorded++
		}
	}
	return all, recorded
}

// HasParametersOf reports whether the entry was computed from the same configurations as the plan. It skips groups
// that this machine can't fully provide.
func (e Experiment) HasParametersOf(p *run.Plan) bool {
	places, lacking := splitCells(p)
	former := map[string]Cell{}
	for _, c := range e.Cells {
		former[c.Cell] = c
	}
	for of, cells := range places {
		digest := p.DigestParameters(cells)
		if lacking[of] || slices.ContainsFunc(e.Groups, func(g Group) bool { return g.Parameters == digest }) {
			continue
		}
		if slices.ContainsFunc(cells, func(i int) bool { return !former[p.Name(p.Cells[i])].HasParametersOf(p.Cells[i]) }) {
			return false
		}
	}
	all, _ := e.CountConfigurations()
	return len(lacking) > 0 || all == len(p.Cells)
}

// HasParametersOf says that the two cells differ at most in the code that computes them.
func (k Cell) HasParametersOf(c run.Cell) bool {
	return k.Key != "" && (k.Key == c.Key || k.Key == c.KeyWithCode(k.Code))
}

// HasRecordingsOf reports whether the plan's recordings are the ones that the entry was computed from.
func (e Experiment) HasRecordingsOf(p *run.Plan) bool {
	recorded := *p
	recorded.Cells = slices.DeleteFunc(slices.Clone(p.Cells), func(c run.Cell) bool { return c.Source != run.Recorded })
	for _, now := range GroupsOf(&run.Results{Plan: &recorded}) { // a recording is digested without decoding it
		if !slices.ContainsFunc(e.Groups, func(g Group) bool { return g.Name() == now.Name() }) &&
			slices.ContainsFunc(now.Cells, func(c Cell) bool { return !slices.Contains(e.Cells, c) }) {
			return false
		}
	}
	return true
}

// CompareTrials says how results differ from the trials that the entry records, or returns "" if they don't.
// A key that restores an old model, or was renamed, doesn't count as a difference. For format 1, only parameters and recordings are known.
func (e Experiment) CompareTrials(r *run.Results) string {
	if e.Trials != r.Plan.Trials {
		return fmt.Sprintf("had %d trials per configuration, and now has %d", e.Trials, r.Plan.Trials)
	}
	forms := []*run.Results{r}
	if !e.HasParametersOf(r.Plan) {
		forms = r.EarlierForms()
	}
	at := slices.IndexFunc(forms, func(form *run.Results) bool { return e.HasParametersOf(form.Plan) })
	if at < 0 {
		return "has different parameters, metrics or datasets now"
	}
	if !e.HasRecordingsOf(forms[at].Plan) {
		return "has a different recording now"
	}
	for _, now := range e.RenewGroups(forms[at]) {
		if slices.ContainsFunc(e.Groups, func(old Group) bool { return old.Of == now.Of && old.Results != now.Results }) {
			return "has different trial results now (" + now.Of + ")"
		}
	}
	return ""
}
