package paper

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/publish/report"
)

// PlotPrefixes returns the file names of the plots for each of a definition's scorecard items, without facet or extension.
// Without the key `plot`, "Figure 3" gets the plot named fig3. The first item gets the first plot if no name matches.
func PlotPrefixes(d *define.Definition) map[string][]string {
	prefixes := map[string][]string{}
	for i, line := range d.Scorecard {
		names := slices.DeleteFunc(slices.Clone(line.Plot), func(name string) bool { return name == "" })
		at := slices.IndexFunc(d.Figures, func(f define.FigureSpec) bool { return f.Name == plotName.Replace(line.Item) })
		if len(names) == 0 && line.Missing == "" && (at >= 0 || i == 0 && len(d.Figures) > 0) {
			names = []string{d.Figures[max(at, 0)].Name}
		}
		for _, name := range names {
			prefixes[line.Item] = append(prefixes[line.Item], d.ArtifactName(name, nil))
		}
	}
	return prefixes
}

var plotName = strings.NewReplacer("Figure ", "fig", "(", "", ")", "")

// FindPlotFile returns the path in paper/figures of the plot with a prefix, or "" if it isn't among the artifacts.
func FindPlotFile(artifacts []lockfile.Artifact, prefix string) string {
	var names []string
	for _, a := range artifacts {
		if path.Ext(a.Path) == ".svg" {
			names = append(names, artifactOf(a.Path))
		}
	}
	if name := report.FindPlot(names, prefix); name != "" {
		return "paper/figures/" + name + ".svg"
	}
	return ""
}

// markPlotsUsed keeps the plots of the replicated papers in paper/figures, so that a fresh clone's report can show them.
func markPlotsUsed(used map[string]bool, project *lab.Project, lock *lockfile.Lock, definitions []*define.Definition) {
	for _, d := range scorecard.Scored(definitions) {
		if entry, _ := lock.Experiment(d.ID); project.Swimlab == "" && scorecard.IsMain(d.Source.Paper) {
			for _, prefix := range slices.Concat(slices.Collect(maps.Values(PlotPrefixes(d)))...) {
				if file := FindPlotFile(entry.Artifacts, prefix); file != "" {
					used[file] = true
				}
			}
		}
	}
}
