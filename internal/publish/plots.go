package publish

import (
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/publish/paper"
	"github.com/swimlab/swimlab/internal/publish/report"
)

// PlotsInReport returns the file names of a scorecard item's plots on an experiment's page in the report in dir, without
// their extension.
func PlotsInReport(dir string, d *define.Definition, item string) (plots []string) {
	names := report.ListFigures(dir, PageID(d))
	for _, prefix := range paper.PlotPrefixes(d)[item] {
		if name := report.FindPlot(names, prefix); name != "" {
			plots = append(plots, name)
		}
	}
	return plots
}

// plotsOf returns the plots that the report's index shows for an experiment, by scorecard item. The committed plots only
// fit if the index shows outcomes of the standard profile.
func plotsOf(project *lab.Project, d *define.Definition, showsStandard bool) map[string]report.Plot {
	var committed []lockfile.Artifact
	if lock, err := project.LockOf(d); err == nil && showsStandard {
		entry, _ := lock.Experiment(d.Address())
		committed = entry.Artifacts
	}
	plots := map[string]report.Plot{}
	for item, prefixes := range paper.PlotPrefixes(d) {
		plot := report.Plot{Prefix: prefixes[0]}
		if file := paper.FindPlotFile(committed, plot.Prefix); file != "" {
			plot.Committed, _ = paper.ReadKept(project.Root, file) // Without the file, the index shows the summary alone.
		}
		plots[item] = plot
	}
	return plots
}

// describeWorlds tells a caption's reader whether trials were simulated or ran real code.
func describeWorlds(worlds []string) string {
	if len(worlds) == 0 {
		return ""
	}
	return "This experiment's data comes from " + nameWorlds(worlds) + "."
}

func nameWorlds(worlds []string) string {
	var sources []string
	for _, world := range worlds {
		source := "the world " + world
		switch {
		case world == "simulation":
			source = "the simulator"
		case world == "loopback" || strings.HasPrefix(world, "memberlist") && strings.HasSuffix(world, "-processes"):
			source = "real processes (" + world + ")"
		case strings.HasPrefix(world, "memberlist"):
			source = "real code (" + world + ")"
		}
		if !slices.Contains(sources, source) {
			sources = append(sources, source)
		}
	}
	return strings.Join(sources, " and ")
}
