package figures

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/notes"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/text/table"
	"github.com/swimlab/swimlab/internal/trial"
)

// Prepare checks plans before any trial runs. It returns an error for a figure, table or claim that can't be evaluated, and
// the warnings that the user should see before a long wait.
func Prepare(project *lab.Project, plans []*run.Plan) ([]string, error) {
	warnings, err := run.Each(run.Experiments(plans), func(p *run.Plan) ([]string, error) {
		if d := p.Definition; project.Swimlab == "" && !d.Loose() && !p.Overridden { // To save time, skip cached built-in experiments.
			if size, err := project.Size(d, p.Request); err != nil || size.Pending == 0 {
				return warnOfKeys(p), err
			}
		}
		found, err := rehearse(project, p)
		if err != nil {
			return nil, err
		}
		cost, err := notes.CostOfMeasures(project.Runner, p)
		if cost != "" {
			found = append(found, cost)
		}
		return found, err
	})
	return slices.Concat(run.WarningsOf(run.Experiments(plans)), slices.Concat(warnings...), project.Runner.CacheNotes(plans)), err
}

// MakeUpOutcome evaluates a plan on made-up results, without running a trial. The outcome has the real names
// and columns, but meaningless numbers and no pictures.
func MakeUpOutcome(project *lab.Project, p *run.Plan) (o *Outcome, err error) {
	r := &drawer{Evidence: judge.MakeUp(p, 1), missing: map[string]string{}}
	makeUpMaps(project, r.Evidence)
	o = &Outcome{Plan: p, results: r, Missing: r.missing}
	if o.Claims, err = r.Judge(); err != nil {
		return nil, err
	}
	if o.Numbers, err = r.Numbers(); err != nil {
		return nil, err
	}
	if o.Figures, err = r.figures(); err != nil {
		return nil, err
	}
	if o.Tables, err = r.tables(); err != nil {
		return nil, err
	}
	return o, r.addComparison(o)
}

// rehearse finds mistakes in a plan's claims, figures and tables before the first trial. Its notes say what
// will be left out and why, and which letters the PDFs and LaTeX lack.
func rehearse(project *lab.Project, p *run.Plan) (notes []string, err error) {
	o, err := MakeUpOutcome(project, p)
	if err != nil {
		return nil, err
	}
	notes = warnOfKeys(p)
	isChanged := p.Overridden || p.Definition.Base() != nil
	if p.Profile.Binding() || isChanged && !p.Request.MeasuresAgain() { // A plain smoke run and a spot check are expected to leave things out.
		for _, name := range slices.Sorted(maps.Keys(o.Missing)) {
			how := "left out"
			if slices.ContainsFunc(o.Tables, func(t Drawing[table.Table]) bool { return t.Name == name }) {
				how = "incomplete"
			} else if slices.ContainsFunc(o.Figures, func(f Drawing[figure.Figure]) bool { return f.Name == name }) {
				how = "incomplete or left out" // Only the trials show whether any point remains.
			}
			notes = append(notes, fmt.Sprintf("%s is %s: %s", name, how, o.Missing[name]))
		}
	}
	for _, f := range o.Figures {
		if warning := f.What.PDFWarning(); warning != "" {
			notes = append(notes, warning)
		}
	}
	var typeset []string
	for _, t := range o.Tables {
		typeset = append(typeset, t.What.Texts()...)
	}
	for _, v := range p.Definition.Values {
		typeset = append(typeset, v.Unit)
	}
	for _, c := range p.Definition.Claims {
		typeset = append(typeset, c.Unit, c.Published.Text)
	}
	if letters := table.NotInLaTeX(strings.Join(typeset, "")); letters != "" && project.Owns(p.Definition) {
		notes = append(notes, fmt.Sprintf("pdflatex will show %s in the tables and values of %s as code points; "+
			"define these characters in your preamble, or use xelatex or lualatex",
			letters, p.Definition.Address()))
	}
	return notes, nil
}

// makeUpMaps adds placeholder coordinates to each made-up trial, so that map figures can be checked. The nodes get their
// names from the dataset. If it isn't available, they get the names under the figures' `labels` keys.
func makeUpMaps(project *lab.Project, r *judge.Evidence) {
	d, asked := r.Plan.Definition, []string{""}
	if !slices.ContainsFunc(d.Figures, func(f define.FigureSpec) bool { return f.Kind == "map" }) {
		return
	}
	for _, f := range d.Figures {
		asked = append(asked, f.Labels...)
	}
	for i, c := range r.Plan.Cells {
		names := nodeNames(project, c)
		if names == nil {
			names = asked
		}
		places := make([]trial.Place, len(names))
		for k, name := range names {
			places[k] = trial.Place{Name: name, X: float64(k)}
		}
		seen := &r.Trials[i][0]
		seen.Maps = map[string][]trial.Place{}
		for _, m := range c.World.Measures(c.Setup().Protocol) {
			if m.Map {
				seen.Maps[m.Name] = places
			}
		}
	}
}

// nodeNames returns the names of the nodes in a configuration's dataset, or nil if it has no dataset on this machine.
func nodeNames(project *lab.Project, c run.Cell) (names []string) {
	name := c.Setup().Dataset
	store, opens := project.Datasets.(*datasets.Store)
	if name == "" || !opens || len(c.Missing) > 0 {
		return nil
	}
	set, err := store.Open(name)
	if err != nil {
		return nil // the first trial says why
	}
	for i := range set.Len() {
		names = append(names, set.Name(i))
	}
	return names
}
