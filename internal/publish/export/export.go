// Package export writes the trials of experiments as CSV or JSON lines.
package export

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/curves"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/text/spreadsheet"
	"github.com/swimlab/swimlab/internal/trial"
)

// The columns before and after those of the axes. The command's help explains them:
// people's programs read them by name, so they stay as they are.
var (
	exportedFirst = []string{"experiment", "version"}
	exportedLast  = []string{"seed", "measure", "unit", "at", "value", "results"}
)

// Results writes what the trials of some experiments observed, a row for each value, as CSV
// or as JSON Lines with the same columns. An axis has a column with its name, which is empty
// for experiments without it. A measure of which a trial saw nothing has one row without a value. What a cell lacks
// is left out; [run.Results.Absent] says of which cells. The other parameters of --set get the last columns.
func Results(w io.Writer, results []*run.Results, asJSON bool) error {
	axes := axisColumns(results)
	columns := slices.Concat(exportedFirst, axes, exportedLast)
	settingColumns := map[string]int{} // by the parameter's path
	for _, r := range results {
		for _, setting := range r.Plan.Settings {
			if _, found := settingColumns[setting.Key]; !found {
				settingColumns[setting.Key], columns = placeSetting(setting, columns, results)
			}
		}
	}
	out, err := newRowWriter(w, columns, asJSON)
	if err != nil {
		return err
	}
	for _, r := range results {
		p := r.Plan
		row := make([]string, len(columns))
		row[0], row[1] = p.Definition.ID, strconv.Itoa(p.Definition.Version)
		rest := row[len(exportedFirst)+len(axes):]
		parameters := map[int][]define.Level{} // each cell's value, by column
		for _, axis := range p.DefinedAxes() {
			parameters[slices.Index(columns, axisColumn(axis.Name))] = p.ValuesThatRan(axis)
		}
		for _, setting := range p.Settings {
			parameters[settingColumns[setting.Key]] = p.ValuesThatRan(setting)
		}
		written := map[string]bool{}
		for i, trials := range r.Trials {
			cell := p.Cells[i]
			clear(rest)
			for at, values := range parameters {
				row[at] = values[i].Name
				_, out.numeric[columns[at]] = values[i].Number()
			}
			configuration := strings.Join(row, "\n")
			if written[configuration] { // It ignores an axis, and repeating its trials would inflate the sample.
				continue
			}
			written[configuration] = len(trials) > 0
			rest[5] = string(cell.Key)
			for t, seen := range alignCurves(cell, trials) {
				rest[0] = strconv.Itoa(t + 1)
				for _, measure := range cell.Spec.Measure {
					rest[2], out.numeric["at"] = p.Units[measure], len(seen.Maps[measure]) == 0
					for _, v := range exported(measure, seen) {
						rest[1], rest[3], rest[4] = v.measure, v.at, v.value
						if err := out.write(row); err != nil {
							return err
						}
					}
				}
			}
		}
	}
	return out.flush()
}

// alignCurves continues each curve that keeps its last value as far as the longest of its configuration. Otherwise, a mean
// of the rows at a late x would cover only the slowest trials.
func alignCurves(cell run.Cell, trials []trial.Observations) []trial.Observations {
	trials = slices.Clone(trials)
	for _, metric := range cell.Spec.Measure {
		var longest []float64
		for _, seen := range trials {
			if xs := seen.Series[metric].X; len(xs) > len(longest) {
				longest = xs
			}
		}
		if longest == nil {
			continue
		}
		reader := curves.NewReader(cell.World, cell.Setup(), metric)
		for i, seen := range trials {
			curve := reader.Read(seen)
			if curve.Label == "" || len(curve.X) == 0 || !slices.Equal(curve.X, longest[:len(curve.X)]) { // It must be over time.
				continue
			}
			aligned := trial.Series{X: slices.Clone(curve.X), Y: slices.Clone(curve.Y)}
			for _, x := range longest[len(curve.X):] {
				if y, ok := curve.At(x); ok {
					aligned.X, aligned.Y = append(aligned.X, x), append(aligned.Y, y)
				}
			}
			trials[i].Series = maps.Clone(seen.Series)
			trials[i].Series[metric] = aligned
		}
	}
	return trials
}

// rowWriter writes rows as CSV with a header, or as JSON Lines.
type rowWriter struct {
	io.Writer
	columns []string
	numeric map[string]bool // the columns of the present row that hold numbers
	table   *csv.Writer     // nil for JSON
}

func newRowWriter(w io.Writer, columns []string, asJSON bool) (*rowWriter, error) {
	out := &rowWriter{Writer: w, columns: columns, numeric: map[string]bool{"version": true, "seed": true, "value": true}}
	if asJSON {
		return out, nil
	}
	out.table = csv.NewWriter(w)
	return out, out.write(columns)
}

func (w *rowWriter) write(row []string) error {
	if w.table != nil {
		return w.table.Write(spreadsheet.Row(row))
	}
	_, err := w.Write(jsonLine(w.columns, row, w.numeric))
	return err
}

func (w *rowWriter) flush() error {
	if w.table == nil {
		return nil
	}
	w.table.Flush()
	return w.table.Error()
}

// placeSetting returns the index of the column for a parameter of --set, and the columns including that one.
// It appends a column unless another of the experiments sweeps the same parameter.
func placeSetting(setting define.Axis, columns []string, results []*run.Results) (int, []string) {
	name := axisColumn(setting.Name)
	for _, r := range results {
		if slices.ContainsFunc(r.Plan.DefinedAxes(), func(a define.Axis) bool { return a.Name == setting.Name && a.Key != setting.Key }) {
			name = strings.ReplaceAll(setting.Key, ".", "_")
		}
	}
	if at := slices.Index(columns, name); at >= 0 {
		return at, columns
	}
	return len(columns), append(columns, name)
}

// axisColumns are the axes of all experiments, in the order in which they first stand there.
func axisColumns(results []*run.Results) []string {
	var names []string
	for _, r := range results {
		for _, axis := range r.Plan.DefinedAxes() {
			if name := axisColumn(axis.Name); !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	return names
}

// axisColumn tells an axis from the other columns.
func axisColumn(axis string) string {
	if slices.Contains(exportedFirst, axis) || slices.Contains(exportedLast, axis) {
		return "axis_" + axis
	}
	return axis
}

// value is one number that a trial observed. at is the curve's x or the node on a map.
type value struct{ measure, at, value string }

func exported(measure string, seen trial.Observations) []value {
	number := func(v float64) string { return strconv.FormatFloat(v, 'g', -1, 64) }
	var values []value
	for _, v := range seen.Samples[measure] {
		values = append(values, value{measure, "", number(v)})
	}
	curve := seen.Series[measure]
	for i, x := range curve.X {
		values = append(values, value{measure, number(x), number(curve.Y[i])})
	}
	for _, node := range seen.Maps[measure] {
		values = append(values,
			value{measure + ".x", node.Name, number(node.X)}, value{measure + ".y", node.Name, number(node.Y)}, value{measure + ".height", node.Name, number(node.Height)})
	}
	if values == nil {
		values = []value{{measure: measure}}
	}
	return values
}

// jsonLine is a row as an object, with null where a cell is empty. A name is a string however it is spelt.
func jsonLine(columns, row []string, numeric map[string]bool) []byte {
	var line bytes.Buffer
	for i, name := range columns {
		key, _ := json.Marshal(name)
		var cell []byte
		switch {
		case row[i] == "":
			cell = []byte("null")
		case numeric[name]:
			cell = []byte(row[i])
		default:
			cell, _ = json.Marshal(row[i])
		}
		fmt.Fprintf(&line, "%s%s:%s", [...]string{"{", ","}[min(i, 1)], key, cell)
	}
	return append(line.Bytes(), "}\n"...)
}
