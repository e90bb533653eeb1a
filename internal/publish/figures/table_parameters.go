package figures

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/sweep"
	"github.com/swimlab/swimlab/internal/text/provenance"
	"github.com/swimlab/swimlab/internal/text/table"
)

// parameterTable lists the values that parameters have in some cells. It needs no results. why says what keeps a row
// from being filled.
func (r *drawer) parameterTable(spec define.TableSpec, cells []int) (d Drawing[table.Table], why string, err error) {
	p := r.Plan
	t := table.New(p.Definition.ArtifactName(spec.Name, nil), "Parameter", "Value")
	t.Title, t.Caption = r.describeChanges(r.tableHeading(spec))
	t.Whole, t.Provenance, t.Columns[1].Prose = spec.Whole, r.provenance(cells), true
	for _, note := range spec.Notes {
		t.Notes = append(t.Notes, provenance.OneLine(note))
	}
	for _, row := range r.expandAll(spec.Parameters, cells) {
		text, err := strconv.Itoa(p.Trials), error(nil)
		if row.Parameter != "trials" {
			text, err = judge.CiteParameter(p, cells, row.Parameter)
		}
		switch {
		case err == nil:
			t.Add(cmp.Or(row.Label, r.nameParameter(row.Parameter)), text)
		case p.Overridden || p.Profile == define.Smoke || p.Definition.AuthorOf("tables") != p.Definition:
			why = "no configuration of this run has the parameter " + row.Parameter
		default:
			return d, "", err
		}
	}
	if !slices.ContainsFunc(cells, func(cell int) bool { return r.Absent[cell] == "" }) {
		why = r.Absent[cells[0]] // paper/ then keeps the old results, which new parameters wouldn't describe.
	}
	return Drawing[table.Table]{Name: t.ID, What: t, Partial: why != ""}, why, t.Validate()
}

// expandAll replaces the entry "all" with the rest of the setup: what all of the cells set, the axes, and the trials.
func (r *drawer) expandAll(rows []define.ParameterSpec, cells []int) []define.ParameterSpec {
	at := slices.IndexFunc(rows, func(row define.ParameterSpec) bool { return row.Parameter == "all" })
	if at < 0 {
		return rows
	}
	written := sweep.ListWritten(r.Plan.Axes, judge.ConfigurationsOf(r.Plan, cells))
	names := slices.DeleteFunc([]string{"system.protocol", "system.preset"}, func(name string) bool { return !slices.Contains(written, name) })
	names = append(names, written...)
	for _, axis := range r.Plan.Axes {
		names = append(names, axis.Name)
	}
	var rest []define.ParameterSpec
	for _, name := range append(names, "trials") {
		if !slices.ContainsFunc(slices.Concat(rows, rest), func(row define.ParameterSpec) bool { return r.axisOrPath(row.Parameter) == name }) {
			rest = append(rest, define.ParameterSpec{Parameter: name})
		}
	}
	return slices.Concat(rows[:at], rest, rows[at+1:])
}

// axisOrPath returns the name of the axis that sweeps a parameter, and otherwise the parameter.
func (r *drawer) axisOrPath(parameter string) string {
	if at := slices.IndexFunc(r.Plan.Axes, func(a define.Axis) bool { return a.Key == parameter }); at >= 0 {
		return r.Plan.Axes[at].Name
	}
	return parameter
}

var (
	sectionOfPath = regexp.MustCompile(`^(system|network|run)\.`)
	indexInPath   = regexp.MustCompile(`s?\.\d+`)
)

// nameParameter returns a parameter's entry under `labels`, or else its path in words, such as "Fault 1 at" for faults.0.at.
func (r *drawer) nameParameter(parameter string) string {
	name := r.axisOrPath(parameter)
	if label := r.Plan.Definition.Labels[name]; label != "" {
		return label
	}
	if at, err := r.Plan.Axes.Find(name); err == nil && strings.Contains(r.Plan.Axes[at].Key, ".") { // Its name is only the path's end.
		name = r.Plan.Axes[at].Key
	}
	name = indexInPath.ReplaceAllStringFunc(sectionOfPath.ReplaceAllString(name, ""), func(match string) string {
		index, _ := strconv.Atoi(strings.TrimLeft(match, "s."))
		return fmt.Sprint(" ", index+1)
	})
	return upperFirst(strings.NewReplacer(".", " ", "_", " ").Replace(name))
}
