package cli

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/text/table"
)

// papersOf returns the names under which `repro list` finds an experiment: its directory, and the paper whose results it scores.
func papersOf(d *define.Definition) []string {
	if len(d.Scorecard) > 0 {
		return []string{path.Dir(d.ID), d.Source.Paper}
	}
	return []string{path.Dir(d.ID)}
}

// choosePaper looks for a paper among a workspace's experiments, and then among the built-in ones. If there is none of
// that name, it returns the experiments that a document uses.
func choosePaper(catalog lab.Catalog, definitions []*define.Definition, paper string) ([]*define.Definition, error) {
	if own, err := filterByPaper(definitions, paper); err == nil {
		return own, nil
	}
	builtIn, err := catalog.BuiltIn()
	if err != nil {
		return nil, err
	}
	found, unknown := filterByPaper(slices.Concat(definitions, builtIn), paper)
	if unknown == nil {
		return found, nil
	}
	document, err := catalog.FindDocument(definitions, paper)
	if document != nil {
		return catalog.ChooseFor(*document, definitions)
	}
	if names := catalog.NameDocuments(definitions); names != nil {
		unknown = fmt.Errorf("%w, or a document: %s", unknown, strings.Join(names, ", "))
	}
	return nil, cmp.Or(err, unknown)
}

// filterByPaper keeps the experiments of one paper or directory, whose year may be left out.
func filterByPaper(definitions []*define.Definition, paper string) (found []*define.Definition, err error) {
	wanted := strings.TrimRight(paper, "/.")
	var known []string
	for _, d := range definitions {
		known = append(known, papersOf(d)...)
		if slices.ContainsFunc(papersOf(d), func(name string) bool {
			return strings.EqualFold(name, wanted) || strings.EqualFold(strings.TrimRight(name, "0123456789"), wanted)
		}) {
			found = append(found, d)
		}
	}
	if found == nil {
		known = slices.Compact(slices.Sorted(slices.Values(known)))
		return nil, fmt.Errorf("unknown paper %q%s; expected one of %s", paper, define.DidYouMean(wanted, known), strings.Join(known, ", "))
	}
	return found, nil
}

// listPublished has a row for each published result that an experiment computes, with the name that runs it.
// As in a run, a result of definitions hides a built-in one of the same name.
func listPublished(catalog lab.Catalog, definitions, builtIn []*define.Definition) table.Table {
	t := table.New("published", "name", "published result", "computed by")
	t.Title, t.Columns[1].Prose = "Published results (to see one, use `repro run NAME`)", true
	card, _ := scorecard.Of(definitions, nil).Split()
	builtInCard, _ := scorecard.Of(builtIn, nil).Split()
	// Several entries of one experiment may have no name there, but get one from another experiment that shares the result.
	named := sync.OnceValue(func() []define.PublishedResult {
		scored, _ := catalog.DiscoverScored() // A broken definition only leaves its results without a name.
		return define.PublishedResults(slices.Concat(scored, builtIn))
	})
	shown := map[[2]string]bool{}
	for _, line := range slices.Concat(card, builtInCard) {
		result := [2]string{line.Paper, line.Item}
		if line.Experiments == nil || line.Repeats != "" || line.Against != "" || shown[result] {
			continue
		}
		shown[result] = true
		subject := cmp.Or(line.Topic, line.Shows)
		if line.Shows != "" && strings.HasPrefix(strings.ToLower(subject), strings.ToLower(line.Item)) { // as in "Height: heights"
			subject = line.Shows
		}
		title := strings.TrimSuffix(line.Item+": "+subject, ": ")
		if line.IsScored() && !lacksDataset(catalog, slices.Concat(definitions, builtIn), line.Experiments) {
			title += "*"
			t.Notes = []string{"* Scored: the scorecard compares our numbers with the paper's."}
		}
		experiments := strings.ReplaceAll(strings.Join(line.Experiments, ", "), line.Paper+"/", "")
		name := line.RunName()
		if len(card.OfExperiments(line.Experiments...)) > 1 && name == strings.Join(line.Experiments, " ") {
			if at := slices.IndexFunc(named(), func(r define.PublishedResult) bool { return r.Paper == line.Paper && r.Item == line.Item }); at >= 0 {
				name = named()[at].Name()
			}
		}
		t.Add(name, title, experiments)
	}
	return t
}

// lacksDataset reports whether a missing dataset keeps one of the experiments from running at all.
func lacksDataset(catalog lab.Catalog, definitions []*define.Definition, experiments []string) bool {
	return slices.ContainsFunc(definitions, func(d *define.Definition) bool {
		return slices.Contains(experiments, d.Address()) && catalog.Runner.LacksData(d, catalog.Request)
	})
}
