package define

import (
	"fmt"
	"slices"
	"strings"
)

// QuotedSpec draws what a claim of another experiment measured, as a line of an xy figure or a row of a dot plot.
type QuotedSpec struct {
	Label string `key:"label" need:"a text for the legend"`
	Claim string `key:"claim" need:"a claim with a number for each x, such as lifeguard2018/interval.by-members-swim"`
	Style string `key:"style"`
}

// Quotation is a place where a figure or table shows a claim of another experiment.
type Quotation struct {
	Key   string // in the quoting definition: "figures.0.quoted.1.claim"
	Claim string
	Axis  string // along which a figure draws the claim's numbers; empty for a single number
}

// Quotations lists every place where the definition's figures, tables and scorecard show another experiment's claim.
func (d *Definition) Quotations() (all []Quotation) {
	for i, f := range d.Figures {
		for k, q := range f.Quoted {
			all = append(all, Quotation{fmt.Sprintf("figures.%d.quoted.%d.claim", i, k), q.Claim, f.X})
		}
	}
	for i, t := range d.Tables {
		for k, column := range t.Columns {
			for n, row := range column.Quoted {
				if claim := ClaimOfRow(row); claim != "" {
					all = append(all, Quotation{Key: fmt.Sprintf("tables.%d.columns.%d.quoted.%d", i, k, n), Claim: claim})
				}
			}
		}
	}
	return append(all, d.LibraryQuotations()...)
}

// ClaimOfRow returns the claim ID at the end of a row under a column's `quoted` key, or "" if the last item isn't a
// string.
func ClaimOfRow(row []any) string {
	if len(row) == 0 {
		return ""
	}
	claim, _ := row[len(row)-1].(string)
	return claim
}

// checkQuotedRow checks one quoted row of a table: a value for each axis in `rows`, and then a claim ID.
func (d *Definition) checkQuotedRow(t TableSpec, row []any) error {
	if len(row) != len(t.Rows)+1 || ClaimOfRow(row) == "" {
		return fmt.Errorf("%s is not valid; expected a row with one value for each parameter in %s, followed by the id of the claim to quote", InYAML(row), InYAML(t.Rows))
	}
	return d.checkRow(t, append(slices.Clone(row[:len(t.Rows)]), 0))
}

// ReadQuoted reads the current version of the experiment whose claim is quoted. It searches the same directories as
// `extends`.
func (d *Definition) ReadQuoted(q Quotation) (*Definition, error) {
	dot := strings.LastIndex(q.Claim, ".")
	if dot < 0 || strings.Contains(q.Claim, "@") {
		return nil, fmt.Errorf("%q is not valid; expected EXPERIMENT.CLAIM without a version, such as swim2002/fig3a.rounds", q.Claim)
	}
	roots := slices.DeleteFunc(slices.Clone(d.roots), func(root string) bool { return root == "" })
	root, file, _, err := locate(q.Claim[:dot], roots)
	if err != nil {
		return nil, err
	}
	return read(root, file, search{roots: roots})
}

// CheckQuoted returns an error if the definition lacks the quoted claim, or if the claim isn't grouped by the quoting
// figure's x axis.
func (d *Definition) CheckQuoted(q Quotation) error {
	var known []string
	for _, claim := range d.Claims {
		known = append(known, d.ID+"."+claim.ID)
	}
	at := slices.Index(known, q.Claim)
	if at < 0 {
		return fmt.Errorf("unknown claim %s%s; run `repro claims %s` to list the claims", q.Claim, DidYouMean(q.Claim, known), d.ID)
	}
	if q.Axis != "" && !strings.Contains(d.Claims[at].Measured, `"`+q.Axis+`"`) {
		return fmt.Errorf(`%s does not give one number per value of %s; quote a claim that measures by(…, "%[2]s")`, q.Claim, q.Axis)
	}
	return nil
}
