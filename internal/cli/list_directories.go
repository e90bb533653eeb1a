package cli

import (
	"path"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/publish"
	"github.com/swimlab/swimlab/internal/text/table"
)

// listDirectories has one row for each directory of experiments. definitions are grouped by directory, and sizes are theirs.
func listDirectories(l *lab.Lab, definitions []*define.Definition, sizes []lab.Size) table.Table {
	t := table.New("directories", "directory", "topic", "experiments", "trials to run")
	t.Title, t.Columns[1].Prose = "Experiments by directory", true
	t.Notes = []string{"To list the experiments, use `repro list DIRECTORY` or `repro list --verbose`."}
	experiments, pending := 0, 0
	for i, d := range definitions {
		experiments, pending = experiments+1, pending+sizes[i].Pending
		if i+1 == len(definitions) || path.Dir(definitions[i+1].ID) != path.Dir(d.ID) {
			t.Add(path.Dir(d.ID), publish.FolderTitle(l, d), experiments, pending)
			experiments, pending = 0, 0
		}
	}
	return t
}
