package publish

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/publish/figures"
	"github.com/swimlab/swimlab/internal/publish/report"
)

// plotPrefixes returns the file names of the plots for each of a definition's scorecard items, without facet or extension.
// Without the key `plot`, "Figure 3" gets the plot named fig3. The first item gets the first plot if no name matches.
func plotPrefixes(d *define.Definition) map[string][]string {
	prefixes := map[string][]string{}
	for i, line := range d.Scorecard {
		names := slices.DeleteFunc(slices.Clone(line.Plot), func(name string) bool { return name == "" })
		at := slices.IndexFunc(d.Figures, func(f define.FigureSpec) bool { return f.Name == plotName.Replace(line.Item) })
		if len(names) == 0 && line.Missing == "" && (at >= 0 || i == 0 && len(d.Figures) > 0) {
			names = []string{d.Figures[max(at, 0)].Name}
		}
		for _, name := range names {
			prefixes[line.Item] = append(prefixes[line.Item], figures.ArtifactName(d, name, nil))
		}
	}
	return prefixes
}

var plotName = strings.NewReplacer("Figure ", "fig", "(", "", ")", "")

// PlotsInReport returns the file names of a scorecard item's plots on an experiment's page in the report in dir, without
// their extension.
func PlotsInReport(dir string, d *define.Definition, item string) (plots []string) {
	names := report.ListFigures(dir, PageID(d))
	for _, prefix := range plotPrefixes(d)[item] {
		if name := report.FindPlot(names, prefix); name != "" {
			plots = append(plots, name)
		}
	}
	return plots
}

// findPlotFile returns the path in paper/figures of the plot with a prefix, or "" if it isn't among the artifacts.
func findPlotFile(artifacts []lockfile.Artifact, prefix string) string {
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
func markPlotsUsed(used map[string]bool, l *lab.Lab, lock *lockfile.Lock, definitions []*define.Definition) {
	for _, d := range scorecard.Scored(definitions) {
		if entry, _ := lock.Experiment(d.ID); l.Swimlab == "" && scorecard.IsMain(d.Source.Paper) {
			for _, prefix := range slices.Concat(slices.Collect(maps.Values(plotPrefixes(d)))...) {
				if file := findPlotFile(entry.Artifacts, prefix); file != "" {
					used[file] = true
				}
			}
		}
	}
}

// plotsOf returns the plots that the report's index shows for an experiment, by scorecard item. The committed plots only
// fit if the index shows outcomes of the standard profile.
func plotsOf(l *lab.Lab, d *define.Definition, showsStandard bool) map[string]report.Plot {
	var committed []lockfile.Artifact
	if lock, err := l.LockOf(d); err == nil && showsStandard {
		entry, _ := lock.Experiment(d.Address())
		committed = entry.Artifacts
	}
	plots := map[string]report.Plot{}
	for item, prefixes := range plotPrefixes(d) {
		plot := report.Plot{Prefix: prefixes[0]}
		if file := findPlotFile(committed, plot.Prefix); file != "" {
			plot.Committed, _ = readKept(l.Root, file) // Without the file, the index shows the summary alone.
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
