package define

import (
	"fmt"
	"slices"
)

// LineSpec is what a definition adds to a line of the scorecard: the answer for one published
// figure or table. Definitions of one paper that name the same item share its line.
type LineSpec struct {
	Item    string   `key:"item" need:"the figure or table as the paper calls it, such as Table IV"`
	Shows   string   `key:"shows"`   // the effect, in a few words
	Effect  []string `key:"effect"`  // ids of the main checks
	Numbers []string `key:"numbers"` // ids of claims of kind agrees
	Setup   string   `key:"setup" one:"same changed fitted other_data"`
	Note    string   `key:"note"`
	// Missing says why the item is not regenerated.
	Missing string `key:"missing"`
}

// HasPublished says whether the table shows published values beside ours.
func (t TableSpec) HasPublished() bool {
	return slices.ContainsFunc(t.Columns, func(c ColumnSpec) bool { return c.Published != nil })
}

func (c *Checker) scorecard() {
	var controlled []string
	for _, control := range c.Controls {
		for _, claim := range c.ClaimsNamed(control.Fails) {
			controlled = append(controlled, claim.ID, claim.Entry)
		}
	}
	items, judged := map[string]bool{}, map[string]string{}
	for i, line := range c.Scorecard {
		at := func(key string) string { return fmt.Sprintf("scorecard.%d.%s", i, key) }
		c.Want(!items[line.Item], at("item"), "%s is listed twice", line.Item)
		items[line.Item] = true
		checks := len(line.Effect)+len(line.Numbers) > 0
		if line.Missing != "" {
			c.Want(!checks && line.Setup == "", at("missing"), "what is not regenerated has no checks and no set-up; want missing, or those")
			continue
		}
		c.Want(checks, at("effect"), "missing; want the id of the main check, or numbers, or missing with the reason")
		c.Want(line.Setup != "", at("setup"), "missing; want same, changed, fitted or other_data")
		c.claimIDs(at("effect"), line.Effect)
		c.claimIDs(at("numbers"), line.Numbers)
		for _, id := range line.Effect {
			c.Want(slices.Contains(controlled, id), at("effect"), "%s has no control; want it under fails of one of controls", id)
		}
		for _, claim := range c.ClaimsNamed(line.Numbers) {
			c.Want(claim.Kind == Agrees, at("numbers"), "%s is of kind %s; want claims of kind %s", claim.ID, claim.Kind, Agrees)
			c.Want(judged[claim.ID] == "", at("numbers"), "%s counts for %s already; want a published number judged once", claim.ID, judged[claim.ID])
			judged[claim.ID] = line.Item
		}
	}
}
