package sweep

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/table"
)

// column is one key in all configurations.
type column struct {
	key      string
	settings []*Setting   // by configuration; nil where the key isn't listed
	value    []int        // by configuration: a number for each distinct value, or notListed
	values   map[int]bool // the numbers that occur
	axes     []int        // those that determine the value; only set for the table of differences
}

const notListed = 0

// tabulate returns a column for each key, in the order in which the keys first appear.
func tabulate(lists [][]Setting) (columns []*column) {
	byKey, numbers := map[string]*column{}, map[string]int{}
	for i, list := range lists {
		for k, s := range list {
			c := byKey[s.Key]
			if c == nil {
				c = &column{key: s.Key, settings: make([]*Setting, len(lists)), value: make([]int, len(lists)), values: map[int]bool{}}
				byKey[s.Key], columns = c, append(columns, c)
			}
			text, isScalar := define.ScalarText(s.Value) // Spelling counts, because seed_by_faults hashes it.
			if !isScalar {
				text = fmt.Sprint(s.Value)
			}
			if numbers[text] == 0 {
				numbers[text] = len(numbers) + 1
			}
			c.settings[i], c.value[i] = &list[k], numbers[text]
		}
	}
	for _, c := range columns {
		for _, value := range c.value {
			c.values[value] = true
		}
	}
	return columns
}

// merge returns the setting that some configurations have in common, with all of its sources.
func (c *column) merge(cells []int) Setting {
	var sources []string
	for _, cell := range cells {
		if source := c.settings[cell].Source; !slices.Contains(sources, source) {
			sources = append(sources, source)
		}
	}
	kindOf := func(source string) string { // There may be dozens of variants, so more than two are counted.
		if strings.HasPrefix(source, "variant ") {
			return "variant"
		}
		return source
	}
	var parts []string
	for _, ofKind := range groupBy(sources, kindOf) {
		if len(ofKind) > 2 {
			ofKind = []string{number.Counted(len(ofKind), "variant")}
		}
		parts = append(parts, ofKind...)
	}
	return Setting{c.key, c.settings[cells[0]].Value, strings.Join(parts, " or ")}
}

// SettingTables returns a table of the shared settings, and one of the differences unless there are none. Each difference
// appears once, under the axes that determine it, so that a sweep of 1,000 configurations needs a few rows per axis value.
func (p *Grid) SettingTables(list SettingList) []table.Table {
	shared := table.New("settings", "setting", "value", "from")
	shared.Title = "Settings"
	if len(p.Configurations) > 1 {
		shared.Title = "Settings that all " + number.Counted(len(p.Configurations), "configuration") + " share"
	}
	for _, s := range list.Shared {
		shared.Add(s.Key, formatValue(s.Value), s.Source)
	}
	shared.Caption, shared.Notes = "A key that isn't listed is unset or has no effect.", list.Notes

	if differences := p.tabulateDifferences(list); differences.Rows != nil {
		return []table.Table{shared, differences}
	}
	return []table.Table{shared}
}

func (p *Grid) tabulateDifferences(list SettingList) table.Table {
	t := table.New("differences", "where", "setting", "value", "from")
	t.Title = "Settings that differ"
	index, columns := p.indexLevels(), tabulate(list.Own)
	for _, c := range columns {
		c.axes = index.findDecidingAxes(c.value)
	}
	slices.SortStableFunc(columns, func(a, b *column) int { return cmp.Or(len(a.axes)-len(b.axes), slices.Compare(a.axes, b.axes)) })
	var causes, dependent []*column // The dependent ones come last, so that they don't hide their causes.
	for _, c := range columns {
		if c.isDependent(index) {
			dependent = append(dependent, c)
		} else {
			causes = append(causes, c)
		}
	}
	for _, columns := range groupBy(causes, func(c *column) string { return fmt.Sprint(c.axes) }) {
		groups, usual := index.group(columns[0].axes), map[*column]int{}
		for _, cells := range groups {
			var where []string
			for _, at := range columns[0].axes {
				where = append(where, p.Axes[at].Name+"="+p.Configurations[cells[0]].Levels[at].Name)
			}
			for _, c := range columns {
				if _, isKnown := usual[c]; !isKnown {
					usual[c] = c.findUsualValue(groups)
				}
				if c.value[cells[0]] != usual[c] {
					c.addRow(&t, strings.Join(where, " "), cells)
				}
			}
		}
		var names []string
		for _, at := range columns[0].axes {
			names = append(names, p.Axes[at].Name)
		}
		for _, c := range columns {
			if usual[c] != notListed {
				c.addRow(&t, "any other "+strings.Join(names, " and "), slices.DeleteFunc(Indexes(c.value), func(cell int) bool { return c.value[cell] != usual[c] }))
			}
		}
	}
	for _, c := range dependent {
		var where []string
		cells := c.listCells()
		for _, part := range Split(p.Configurations, p.Axes, cells, c.axes[0]) {
			where = append(where, p.Axes[c.axes[0]].Name+"="+part.Name)
		}
		c.addRow(&t, strings.Join(where, " or "), cells)
	}
	return t
}

// listCells returns the configurations that list the key.
func (c *column) listCells() []int {
	return slices.DeleteFunc(Indexes(c.value), func(cell int) bool { return c.value[cell] == notListed })
}

// isDependent reports whether a key has one value, which no axis sets, but has an effect with only a few values of one axis.
func (c *column) isDependent(index levelIndex) bool {
	const most = 3
	if len(c.axes) != 1 || len(c.values) != 2 || !c.values[notListed] {
		return false
	}
	cells := c.listCells()
	isSwept := func(cell int) bool {
		kind, _, _ := strings.Cut(c.settings[cell].Source, " ")
		return kind == "variant" || kind == "axis"
	}
	return !slices.ContainsFunc(cells, isSwept) && len(groupBy(cells, func(cell int) int { return index.combination(cell, c.axes) })) <= most
}

// findUsualValue returns the value that most groups have, and at least three. Otherwise, it returns notListed.
func (c *column) findUsualValue(groups [][]int) int {
	counts := map[int]int{}
	for _, cells := range groups {
		value := c.value[cells[0]]
		if counts[value]++; counts[value] >= 3 && 2*counts[value] > len(groups) {
			return value
		}
	}
	return notListed
}

func (c *column) addRow(t *table.Table, where string, cells []int) {
	if c.value[cells[0]] == notListed {
		t.Add(where, c.key, "–", "unset or no effect")
		return
	}
	s := c.merge(cells)
	t.Add(where, s.Key, formatValue(s.Value), s.Source)
}

func formatValue(value any) string {
	text, isScalar := define.ScalarText(value)
	if !isScalar {
		text = define.InYAML(value)
	}
	return table.Printable(text)
}

// levelIndex has the position of each configuration's level on each axis.
type levelIndex struct {
	sizes  []int   // by axis
	levels [][]int // by configuration and axis
}

func (p *Grid) indexLevels() levelIndex {
	index := levelIndex{levels: make([][]int, len(p.Configurations))}
	for at, axis := range p.Axes {
		positions := map[string]int{}
		for i, level := range axis.Levels {
			positions[level.Name] = i
		}
		index.sizes = append(index.sizes, len(axis.Levels))
		for i, c := range p.Configurations {
			index.levels[i] = append(index.levels[i], positions[c.Levels[at].Name])
		}
	}
	return index
}

// combination numbers a configuration's levels on some axes.
func (x levelIndex) combination(cell int, axes []int) (n int) {
	for _, at := range axes {
		n = n*x.sizes[at] + x.levels[cell][at]
	}
	return n
}

// group collects the configurations that have the same levels on some axes.
func (x levelIndex) group(axes []int) [][]int {
	return groupBy(Indexes(x.levels), func(cell int) int { return x.combination(cell, axes) })
}

// findDecidingAxes returns axes whose levels determine each configuration's value, none of which can be left out.
func (x levelIndex) findDecidingAxes(values []int) []int {
	axes := Indexes(x.sizes)
	for at := range x.sizes {
		fewer, seen := withoutAxis(axes, at), map[int]int{}
		isEnough := true
		for cell := 0; isEnough && cell < len(values); cell++ {
			n := x.combination(cell, fewer)
			before, isSeen := seen[n]
			isEnough, seen[n] = !isSeen || before == values[cell], values[cell]
		}
		if isEnough {
			axes = fewer
		}
	}
	return axes
}

func withoutAxis(axes []int, at int) []int {
	return slices.DeleteFunc(slices.Clone(axes), func(other int) bool { return other == at })
}
