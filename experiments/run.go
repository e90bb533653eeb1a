package experiments

import (
	"context"
	"errors"
	"fmt"
	"html"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/swimlab/swimlab"
	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/datafile"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/notes"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/workspace"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/publish/figures"
	"github.com/swimlab/swimlab/internal/text/table"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
	"github.com/swimlab/swimlab/notebooks/nb"
)

// Results holds the metrics of all the trials that [Run] ran.
type Results struct {
	results   *run.Results
	additions *[]Addition // a pointer, so that Results stays comparable
}

// running is held while a Run's additions are registered.
var running sync.Mutex

// useAdditions registers extensions until release is called. The registry is global, so other callers wait.
func useAdditions(additions []Addition) (release func(), err error) {
	running.Lock()
	remove, err := register(additions, "")
	if err != nil {
		running.Unlock()
		return nil, err
	}
	return func() {
		remove()
		running.Unlock()
	}, nil
}

// Run runs an experiment from a notebook or a test. definition is YAML text in the format of
// docs/experiment-definitions.md. It can refer to the given extensions by name, and can start from a built-in
// experiment, as in "extends: swim2002/fig4".
//
// Run computes every trial of the standard profile, and doesn't read or write cached results.
// It prints warnings, such as about a value that a variant overrides, to standard error.
// Concurrent calls run one at a time.
func Run(definition string, additions ...Addition) (*Results, error) {
	release, err := useAdditions(additions)
	if err != nil {
		return nil, err
	}
	defer release()
	project, d, err := openHere(definition)
	if err != nil {
		return nil, err
	}
	p, err := project.Plan(d, run.Request{Profile: define.Standard, NoReference: true})
	if err != nil {
		return nil, err
	}
	missing := strings.Join(project.Runner.Missing([]*run.Plan{p}), "; ")
	if !p.Runs() {
		return nil, errors.New(missing)
	}
	if missing != "" {
		fmt.Fprintln(os.Stderr, "Some configurations are skipped:", missing)
	}
	results, err := project.Runner.Try(context.Background(), p)
	if err != nil {
		return nil, err
	}
	for _, warning := range slices.Concat(p.Warnings(), figures.Warnings(p), d.LeftOut(), notes.Texts(notes.OfTrials(project.Runner, results))) {
		fmt.Fprintln(os.Stderr, warning)
	}
	return &Results{results, new(slices.Clone(additions))}, nil
}

// openHere parses a definition, and opens a project for the current folder that has no results, and so writes none.
func openHere(definition string) (*lab.Project, *define.Definition, error) {
	here, err := workspace.Find(".", false)
	if err != nil {
		return nil, nil, err
	}
	c := run.Config{Root: here.Dir, Results: filepath.Join(here.Dir, ".repro", "none")}
	if here.Kind != workspace.Checkout {
		if c.Swimlab, err = here.Unpack(swimlab.Source); err != nil {
			return nil, nil, err
		}
	}
	d, err := define.ParseQuestion([]byte(definition), c.Root, c.Swimlab)
	if err != nil {
		return nil, nil, err
	}
	store, err := here.OpenDatasets()
	if err != nil {
		return nil, nil, err
	}
	store = datafile.Attach(context.Background(), store, datafile.Config{Dir: c.Root, Swimlab: c.Swimlab, Others: []*define.Definition{d}})
	c.Datasets, c.Worlds = store, worlds.All(here.Dir, func(name string) (trial.RTTs, error) { return store.Open(name) })
	return lab.Open(c, lab.Options{Styles: figure.Keys()}), d, nil
}

// selectCells returns the configurations that match filters such as "members=16", and panics if one is invalid.
func (r *Results) selectCells(filters []string) []int {
	p, where := r.results.Plan, map[string]any{}
	for _, filter := range filters {
		axis, value, _ := strings.Cut(filter, "=")
		if earlier, found := where[axis]; found && earlier != value {
			fmt.Fprintf(os.Stderr, "Warning: the filter %s overrides %s=%s. To select both values, make one call for each.\n", filter, axis, earlier)
		}
		where[axis] = value
	}
	filter, err := p.Filter(where)
	if err != nil {
		panic(err)
	}
	return p.Match(p.All(), filter)
}

// Values returns one metric's measurements from all trials, in a single list. Filters such as "members=16"
// select configurations. A trial can contribute any number of values, so use [Results.Trials] to pair metrics
// by trial. Values panics if the metric is a curve, or if the definition lacks the metric or a filter's value.
func (r *Results) Values(measure string, filters ...string) []float64 {
	p := r.results.Plan
	if p.Curves[measure] {
		panic(fmt.Errorf("%s is a curve; read it from Trials()[i].Curves[%[1]q]", measure))
	}
	if _, measured := p.Units[measure]; !measured {
		panic(fmt.Errorf("%s has no values; expected one of %s that isn't a curve", measure, strings.Join(p.Definition.Measure, ", ")))
	}
	var values []float64
	for _, cell := range r.selectCells(filters) {
		for _, seen := range r.results.Trials[cell] {
			values = append(values, seen.Samples[measure]...)
		}
	}
	return values
}

// notebookWidth is the number of characters at which captions and tables wrap.
const notebookWidth = 120

// Show displays the definition's figures and their captions in the current notebook cell, and prints its tables
// to standard output. It explains any that it has to skip. If there are none to show, it prints each metric's mean.
func (r *Results) Show() error {
	release, err := useAdditions(*r.additions) // A custom metric's entry says how to read it.
	if err != nil {
		return err
	}
	defer release()
	o, err := figures.OutcomeOf(r.results)
	if err != nil {
		return err
	}
	if len(o.Figures)+len(o.Tables) == 0 {
		if o.Tables, err = o.TablesAndMeans(); err != nil {
			return err
		}
	}
	plots, tables := figures.PlainFigures(o.Figures), figures.PlainTables(o.Tables)
	for _, f := range plots {
		if err := showFigure(f); err != nil {
			return err
		}
	}
	for _, t := range tables {
		text, err := t.TextIn(notebookWidth)
		if err != nil {
			return err
		}
		fmt.Println(text)
	}
	for _, name := range slices.Sorted(maps.Keys(o.Missing)) {
		fmt.Println(table.Wrap(name+" is missing or incomplete: "+o.Missing[name], notebookWidth))
	}
	return nil
}

// ShowFigures displays only the named figures, in the given order, so a notebook's cell doesn't change when the
// experiment that it extends gains a figure. If a figure is drawn for each value of an axis, append that value as in
// its file name: "error-planetlab490".
func (r *Results) ShowFigures(names ...string) error {
	release, err := useAdditions(*r.additions)
	if err != nil {
		return err
	}
	defer release()
	o, err := figures.OutcomeOf(r.results)
	if err != nil {
		return err
	}
	plots := figures.PlainFigures(o.Figures)
	for _, name := range names {
		file := o.Plan.Definition.ArtifactName(name, nil)
		i := slices.IndexFunc(o.Figures, func(d figures.Drawing[figure.Figure]) bool { return d.Name == file })
		if i < 0 {
			return fmt.Errorf("no figure named %q was drawn; check its name in the definition, or call Show to see what was skipped", name)
		}
		if err := showFigure(plots[i]); err != nil {
			return err
		}
	}
	return nil
}

func showFigure(f figure.Figure) error {
	svg, err := f.NotebookSVG()
	if err != nil {
		return err
	}
	png, err := f.PNG()
	if err != nil {
		return err
	}
	nb.Picture(svg, png)
	showCaption(table.Wrap(f.Caption, notebookWidth))
	return nil
}

// showCaption displays a caption as a paragraph in a notebook, and prints it anywhere else.
func showCaption(caption string) {
	if os.Getenv("GONB_PIPE") == "" && os.Getenv("SWIMLAB_NOTEBOOK") == "" {
		fmt.Println(caption)
		return
	}
	nb.HTML("<p>" + html.EscapeString(caption) + "</p>")
}
