package cli

import (
	"path"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/documents"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/publish"
	"github.com/swimlab/swimlab/internal/text/table"
)

// groupByDirectory returns the IDs of the current experiments below root, by directory. It reads no definition.
func groupByDirectory(root string) map[string][]string {
	ids := map[string][]string{}
	for _, file := range slices.DeleteFunc(define.Files(root), define.IsSuperseded) {
		id := define.IDOf(file)
		ids[path.Dir(id)] = append(ids[path.Dir(id)], id)
	}
	return ids
}

// discoverForOverview reads just enough of swimlab's definitions for the overview of `repro list`. That is those which score
// the main papers, one from each directory, and one that each document mentions, which shows that the document can be run.
// It reads them all wherever the overview needs more than that.
func discoverForOverview(catalog lab.Catalog) ([]*define.Definition, error) {
	directories := groupByDirectory(catalog.Root)
	if catalog.Swimlab != "" || catalog.Request.Changed() || len(directories) < 2 {
		return catalog.DiscoverCurrent()
	}
	scored, err := catalog.DiscoverScoredIn(scorecard.IsMain)
	if err != nil || len(scorecard.Scored(scored)) == 0 { // Without the main papers, the overview shows all others.
		return catalog.DiscoverCurrent()
	}
	var all, wanted []string
	for _, ids := range directories {
		all, wanted = append(all, ids...), append(wanted, ids[0])
	}
	slices.Sort(all)
	for _, d := range scored {
		wanted = append(wanted, d.ID)
	}
	return catalog.DiscoverNamed(append(wanted, findMentioned(catalog.Root, all)...))
}

// findMentioned returns the first of the IDs that each document has, as part of the name of a value or a file.
func findMentioned(root string, ids []string) (found []string) {
	for _, document := range documents.Find(root) {
		if at := slices.IndexFunc(ids, func(id string) bool {
			return document.Mentions(id+".") || document.Mentions(strings.ReplaceAll(id, "/", "-"))
		}); at >= 0 {
			found = append(found, ids[at])
		}
	}
	return found
}

// listDirectories has one row for each directory of experiments. definitions are grouped by directory. They may be only a
// few from each, so the experiments are counted by their files.
func listDirectories(catalog lab.Catalog, definitions []*define.Definition) table.Table {
	t := table.New("directories", "directory", "topic", "experiments")
	t.Title, t.Columns[1].Prose = "Experiments by directory", true
	t.Notes = []string{"To list the experiments and their trials to run, use `repro list DIRECTORY` or `repro list --verbose`."}
	var ids map[string][]string
	for i, d := range definitions {
		if i == 0 {
			ids = groupByDirectory(catalog.Runner.RootOf(d))
		}
		if directory := path.Dir(d.ID); i == 0 || path.Dir(definitions[i-1].ID) != directory {
			t.Add(directory, publish.FolderTitle(catalog.Project, d), len(ids[directory]))
		}
	}
	return t
}
