package define

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

var idForm = regexp.MustCompile(`^[a-z][a-z0-9]*([-_][a-z0-9]+)*$`)

// isID says whether text can name a claim, a value, a figure or a table. The id
// trials is the paper's for the number of trials.
func isID(text string) bool { return idForm.MatchString(text) && text != "trials" }

// maxTrials bounds the seeds of a cell; a definition that asks for more is surely a
// slip.
const maxTrials = 1_000_000

// validate checks what a definition says of itself, without any world.
func (d *Definition) validate() error {
	c := &Checker{Definition: d, ids: owners{}}
	c.Want(c.Version >= 1, "version", "%d is not valid; expected 1 or more", c.Version)
	for _, part := range []func(){
		c.trials, c.checkResample, c.members, c.names, c.profiles, c.checkVariables, c.labels, c.checkHeadings,
		c.checkComparison, c.figures, c.pictures, c.tables, c.values, c.claims, c.controls, c.scorecard, c.recomputeLimit,
	} {
		part()
	}
	return c.Err()
}

func (c *Checker) trials() {
	_, given := c.Trials[string(Standard)]
	c.Want(given, "trials.standard", "missing; expected the number of trials, as in `trials: 20`")
	for _, profile := range Profiles {
		n, given := c.Trials[string(profile)]
		c.Want(!given || n >= 1 && n <= maxTrials, "trials."+string(profile), "%d is not valid; expected 1 to %d trials", n, maxTrials)
	}
	for name := range c.Trials {
		_, err := ParseProfile(name)
		c.Try("trials."+name, err)
	}
}

// checkResample blames an axis to resample that the sweep lacks, or that is named twice.
func (c *Checker) checkResample() {
	for i, axis := range c.Resample {
		key := fmt.Sprint("resample.", i)
		c.Want(axis != "", key, "missing; expected an axis of the sweep")
		c.axis(key, axis)
		c.Want(!slices.Contains(c.Resample[:i], axis), key, "%s is listed twice; remove the duplicate", axis)
	}
}

func countSiteMembers(network map[string]any) (total int) {
	sites, _ := network["sites"].([]any)
	for _, site := range sites {
		section, _ := site.(map[string]any)
		members, _ := section["members"].(int)
		total += members
	}
	return total
}

// members blames a number of members beside sites, which have members of their own.
func (c *Checker) members() {
	_, sites := c.Network["sites"]
	blame := func(given bool, key string) {
		c.Want(!sites || !given, key, "network.sites already sets the number of members; remove one of the two keys")
	}
	members, given := c.System["members"]
	isFinding := c.Run["check"] != nil && members == countSiteMembers(c.Network) // the bug search saves both keys
	blame(given && !isFinding, "system.members")
	for _, axis := range c.Axes {
		blame(axis.Key == "system.members", axis.Path)
	}
}

// names keeps measures and axes apart, because expressions call both by bare names.
func (c *Checker) names() {
	taken := map[string]string{"x": "a figure's x value"}
	take := func(key, name, what string) {
		c.Want(taken[name] == "", key, "%s is already the name of %s", name, taken[name])
		taken[name] = what
	}
	for i, name := range c.Measure {
		take(fmt.Sprintf("measure.%d", i), name, "a metric")
	}
	for _, axis := range c.Axes {
		take(axis.Path, axis.Name, "an axis")
	}
}

func (c *Checker) profiles() {
	for name, change := range c.Profiles {
		path := "profiles." + name
		_, err := ParseProfile(name)
		c.Try(path, err)
		for written := range change.Sweep {
			known := c.doc.keys("sweep")
			c.Want(slices.Contains(known, written), path+".sweep."+written, "the sweep has no axis %s%s; expected one of %s",
				written, meant{written, known}, strings.Join(known, ", "))
		}
		for target := range change.Set {
			if err := CheckSectionPath(path+".set."+target, target); err != nil {
				c.keep(path+".set."+target, c.Wrap(err))
			}
		}
		_, err = c.AxesIn(Profile(name))
		c.keep(path+".sweep", err)
	}
}

func (c *Checker) tables() {
	names := owners{}
	for i, t := range c.Tables {
		at := func(key string) string { return fmt.Sprintf("tables.%d.%s", i, key) }
		c.id(names, at("name"), t.Name)
		c.Want(len(t.Columns)+len(t.Parameters) > 0, at("columns"), "missing; expected at least one, or `parameters: all` for a table of the setup")
		c.Want(t.Parameters == nil || t.Columns == nil && t.Rows == nil, at("parameters"), "a table of parameters has its own rows and columns; remove `rows` and `columns`")
		for _, name := range t.Rows {
			c.axis(at("rows"), name)
		}
		c.filter(at("where"), t.Where)
		c.filter(at("except"), t.Except)
		for k, column := range t.Columns {
			key := at(fmt.Sprintf("columns.%d.", k))
			c.Want(column.Quoted != nil || (column.Value == "") != (column.Published == nil), key+"value", "set exactly one of `value` and `published`")
			c.Want(column.Quoted == nil || column.Value == "" && column.Published == nil, key+"quoted",
				"set only one of `value`, `published` and `quoted`")
			c.Want(column.Published == nil || column.Known != "", key+"known", "missing; state how the published values were obtained, such as digitised")
			c.digits(key+"digits", column.Digits)
			c.Want(column.Largest >= 0, key+"largest", "%d is not valid; expected a number of rows, such as 2", column.Largest)
			c.Want(column.Largest == 0 || column.Value != "", key+"largest", "only a column with a `value` can select rows; remove this key")
			for n, row := range column.Published {
				c.Try(fmt.Sprintf("%spublished.%d", key, n), c.checkRow(t, row))
			}
			for n, row := range column.Quoted {
				c.Try(fmt.Sprintf("%squoted.%d", key, n), c.checkQuotedRow(t, row))
			}
		}
	}
}

// checkRow checks one published row of a table: a level of each axis, then a number.
func (d *Definition) checkRow(t TableSpec, row []any) error {
	if len(row) != len(t.Rows)+1 {
		return fmt.Errorf("%s is not valid; expected %d axis values (%s), followed by a number", InYAML(row), len(t.Rows), strings.Join(t.Rows, ", "))
	}
	for i, name := range t.Rows {
		at, err := d.Axes.Find(name)
		if err != nil {
			return nil // rows is blamed for it
		}
		level, _ := ScalarText(row[i])
		if err := d.hasLevel(d.Axes[at], level); err != nil {
			return err
		}
	}
	switch v := row[len(t.Rows)].(type) {
	case int, float64:
		return nil
	default:
		return fmt.Errorf("%v is not valid; expected a number", v)
	}
}

func (c *Checker) claims() {
	for _, claim := range c.Claims {
		at := func(key string) string { return claim.Path + "." + key }
		c.id(c.ids, at("id"), claim.ID)
		c.digits(at("digits"), claim.Digits)
		c.checkLocation(at("location"), claim)
		key, err := claim.CheckKind()
		c.Try(at(key), err)
	}
}

func (c *Checker) checkLocation(key string, claim ClaimSpec) {
	isOwn := claim.IsHypothesis() && claim.Published.IsZero() && claim.Published.Of == nil
	c.Want(claim.Location != "" || isOwn, key, "missing; expected the place in the source, such as section 5, figure 3(a) "+
		"(for your own hypothesis, remove `published` and `known` instead)")
}
