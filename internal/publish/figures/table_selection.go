package figures

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
)

// dropExcepted removes the cells that a table's except filter matches.
func (r *drawer) dropExcepted(spec define.TableSpec, cells []int) ([]int, error) {
	if len(spec.Except) == 0 {
		return cells, nil
	}
	except, err := r.Plan.Filter(spec.Except)
	if err != nil {
		return nil, err
	}
	dropped := r.Plan.Match(cells, except)
	return slices.DeleteFunc(slices.Clone(cells), func(i int) bool { return slices.Contains(dropped, i) }), nil
}

// keepLargest returns the rows that any column's largest key selects, in their original order. Rows compete if they
// differ only in the axis at position ranked, so that each variant gets its own worst scenarios, for example.
// A row whose value can't be computed stays, so that the table reports the problem.
func (r *drawer) keepLargest(spec define.TableSpec, expressions []*judge.Expression, rows []tableLine, ranked int) []tableLine {
	if r.MadeUp || ranked < 0 || !slices.ContainsFunc(spec.Columns, func(c define.ColumnSpec) bool { return c.Largest > 0 }) {
		return rows
	}
	isKept := make([]bool, len(rows))
	for i, column := range spec.Columns {
		if column.Largest == 0 {
			continue
		}
		values, rivals := make([]float64, len(rows)), map[string][]int{}
		for k, row := range rows {
			estimate, err := row.at.Estimate(expressions[i], false)
			if err != nil {
				isKept[k] = true
			} else if values[k] = estimate.Value; isShownAsPositive(column, values[k]) {
				rivals[row.nameWithout(ranked)] = append(rivals[row.nameWithout(ranked)], k)
			}
		}
		for _, group := range rivals {
			slices.SortStableFunc(group, func(a, b int) int { return cmp.Compare(values[b], values[a]) })
			for _, k := range group[:min(column.Largest, len(group))] {
				isKept[k] = true
			}
		}
	}
	var kept []tableLine
	for k, row := range rows {
		if isKept[k] {
			kept = append(kept, row)
		}
	}
	return kept
}

// isShownAsPositive reports whether a value is still above 0 after rounding to the column's digits.
func isShownAsPositive(c define.ColumnSpec, value float64) bool {
	return value > 0 && (c.Digits == nil || math.Round(value*math.Pow10(*c.Digits)) > 0)
}

// nameWithout identifies a row by the values of all its axes but one.
func (row tableLine) nameWithout(axis int) string {
	var names []string
	for i, level := range row.levels {
		if i != axis {
			names = append(names, level.Name)
		}
	}
	return fmt.Sprintf("%q", names)
}
