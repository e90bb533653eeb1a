package publish

import (
	"cmp"

	"github.com/swimlab/swimlab/internal/publish/figures"
	"github.com/swimlab/swimlab/internal/text/provenance"
	"github.com/swimlab/swimlab/internal/text/table"
)

// TabulateValues lists the numbers under an experiment's `values` key, by the IDs that a paper quotes them with. The table
// has no rows if there are none.
func TabulateValues(o *figures.Outcome) table.Table {
	t := table.New("values", "ID", "value", "expression")
	t.Title, t.Columns[2].Prose = "Values of "+o.Plan.Definition.Address(), true
	for i, c := range o.Numbers {
		t.Add(c.ID, cmp.Or(c.StoredMeasurement(), "no value"), provenance.OneLine(cmp.Or(c.Spec.Measured, o.Plan.Definition.Values[i].Parameter)))
		if c.Reason != "" {
			t.Notes = append(t.Notes, c.ID+": "+c.Reason+".")
		}
	}
	return t
}
