package publish

import (
	"context"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/publish/figures"
	"github.com/swimlab/swimlab/internal/publish/report"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/trial"
)

// mostTried is how many trials of each cell a reader of the report can ask for.
const mostTried = 20

// Try runs an experiment for a reader of its page, who changed one parameter, and draws its
// figures as HTML for that page. The query says experiment=swim2002/fig3a, set=members=48 and
// trials=3. It keeps no result.
func Try(ctx context.Context, project *lab.Project, definitions []*define.Definition, query url.Values) ([]byte, error) {
	d, err := lab.Find(definitions, query.Get("experiment"))
	if err != nil {
		return nil, err
	}
	if hasNoFiles := d.Root() == ""; hasNoFiles && len(d.Quotations()) > 0 {
		return nil, fmt.Errorf("a static site lacks the claims that this experiment quotes; use `repro run %s --set KEY=VALUE`", d.ID)
	}
	request := run.Standard
	for _, text := range []string{query.Get("set"), "trials=" + query.Get("trials")} {
		o, err := define.ParseOverride(text)
		if err != nil {
			return nil, err
		}
		request.Overrides = append(request.Overrides, o)
	}
	p, err := project.Plan(d, request)
	if err != nil {
		return nil, err
	}
	if p.Trials > mostTried {
		return nil, &trial.KeyError{Key: "trials", Got: p.Trials, Want: "1 to 20 in the browser (use `repro run` for more)"}
	}
	results, err := project.Runner.Try(ctx, p)
	if err != nil {
		return nil, err
	}
	// Intervals of a few trials would cover the figure; the table has them.
	shown := *p.Definition
	shown.Figures = slices.Clone(d.Figures)
	for i := range shown.Figures {
		shown.Figures[i].Show = []string{}
	}
	shown.Tables = nil
	p.Definition = &shown
	o, err := figures.OutcomeOf(results)
	if err != nil {
		return nil, err
	}
	means, err := o.TablesAndMeans()
	if err != nil {
		return nil, err
	}
	tried := report.Tried{Trials: number.Counted(p.Trials, "trial"), Change: request.Overrides[0], Tables: figures.PlainTables(means)}
	tried.Missing = slices.Concat(p.Warnings(), figures.Warnings(p), slices.Sorted(maps.Values(o.Missing)))
	for _, f := range figures.PlainFigures(o.Figures) {
		f.Watermark, f.X = strings.ToUpper("your "+tried.Trials), widened(f.X, f.Series)
		for i, panel := range f.Panels {
			f.Panels[i].X = widened(panel.X, panel.Series)
		}
		tried.Figures = append(tried.Figures, f)
	}
	return tried.HTML()
}

// widened is an x axis without those of its ends that hide a measured point.
func widened(a figure.Axis, drawn []figure.Series) figure.Axis {
	for _, s := range drawn {
		for _, x := range s.X {
			if a.Min != nil && s.Role == figure.Measured && x < *a.Min {
				a.Min = nil
			}
			if a.Max != nil && s.Role == figure.Measured && x > *a.Max {
				a.Max = nil
			}
		}
	}
	return a
}

// In a browser the simulator handles some so many events a second. A reader waits a minute at
// most for a trial of every cell, and 10 seconds for one.
const (
	browserPace = 200_000
	longestRun  = 60
	longestOne  = 10
)

// suggestChange is what a reader of the experiment's page can try there; nil if its trials run
// elsewhere, or need a dataset that a browser does not have.
func suggestChange(o *figures.Outcome) *report.Change {
	p, change := o.Plan, &report.Change{}
	if p.Overridden || len(o.Figures) == 0 {
		return nil
	}
	longest, computed := 0.0, 0.0
	for i, c := range p.Cells {
		if c.Spec.World != "simulation" || len(c.Spec.Datasets)+len(c.Missing) > 0 || len(o.Evidence().Trials[i]) == 0 {
			return nil
		}
		events, own := 0.0, 0.0
		for t, seen := range o.Evidence().Trials[i] {
			if !c.Reads(t + 1) { // a reference does not say how much work a trial was
				events, own = events+float64(seen.Events), own+1
			}
		}
		if own > 0 {
			computed++
			change.Seconds += events / own / browserPace
			longest = max(longest, events/own/browserPace)
		}
	}
	change.Seconds *= float64(len(p.Cells)) / max(computed, 1)
	change.TooLong = longest > longestOne || change.Seconds > longestRun
	for _, a := range p.Axes {
		var names []string
		for _, level := range a.Levels {
			names = append(names, level.Name)
		}
		change.Parameters = append(change.Parameters, define.Override{Key: a.Name, Value: strings.Join(names, ",")})
	}
	spec := p.Cells[0].Spec
	add := func(name string, section map[string]any) {
		for _, key := range slices.Sorted(maps.Keys(section)) {
			path := name + "." + key
			if !slices.ContainsFunc(p.Axes, func(a define.Axis) bool { return sets(a, path) }) {
				change.Parameters = append(change.Parameters, define.Override{Key: path, Value: define.InYAML(section[key])})
			}
		}
	}
	add("system", spec.System)
	add("network", spec.Network)
	for i, fault := range spec.Faults {
		keys, _ := fault.(map[string]any)
		add("faults."+strconv.Itoa(i), keys)
	}
	add("run", spec.Run)
	return change
}

// isServed reports whether `repro serve` and a static site have the definition, so that they can run it for a reader.
func isServed(project *lab.Project, d *define.Definition) bool {
	return !d.Loose() && !d.Superseded() && project.Runner.RootOf(d) == project.Root
}

// sets says whether an axis sets a parameter, or a part of it.
func sets(a define.Axis, path string) bool {
	return slices.ContainsFunc(a.Levels, func(l define.Level) bool {
		return slices.ContainsFunc(slices.Collect(maps.Keys(l.Set)), func(set string) bool {
			return set == path || strings.HasPrefix(set, path+".")
		})
	})
}
