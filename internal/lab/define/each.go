package define

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

// eachLevel makes claims of those that stand for several: with each, a table's column of
// published values is one entry, and every value a claim.
//
//	{id: fp, each: config, statement: "{}: share of SWIM's false positives", published: {buddy: 94.08, lifeguard: 1.53}, …}
//
// is the claims fp-buddy and fp-lifeguard. In the statement {} is the level's label, and in
// expressions its name.
func (d *Definition) eachLevel() error {
	var claims []ClaimSpec
	for i, c := range d.Claims {
		c.Path, c.Entry = fmt.Sprintf("claims.%d", i), c.ID
		if (c.Each == "") != (c.Published.Of == nil) && !c.IsHypothesis() {
			return d.Blame(c.Path+".published", "`each` requires a published number per axis value, and vice versa; set both or neither")
		}
		if c.Each == "" {
			claims = append(claims, c)
			continue
		}
		at, err := d.Axes.Find(c.Each)
		if err != nil {
			return d.Blame(c.Path+".each", "%v", err)
		}
		if c.IsHypothesis() && !strings.Contains(c.Measured+c.Expect, "{}") {
			return d.Blame(c.Path+".measured", "`each` would test the same condition for every value of %s; "+
				"select that value with {}, as in where(METRIC, {%s: {}}), or remove `each`", c.Each, c.Each)
		}
		axis := d.EveryLevel(d.Axes[at])
		for _, name := range slices.Sorted(maps.Keys(c.Published.Of)) {
			if err := d.hasLevel(d.Axes[at], name); err != nil {
				return d.Blame(c.Path+".published", "%v", err)
			}
		}
		for _, level := range axis.Levels {
			published, is := c.Published.Of[level.Name]
			if !is && !c.IsHypothesis() {
				continue
			}
			one := c
			one.ID += "-" + idOfLevel(level.Name)
			one.Published, one.LevelLabel = published, level.Label
			one.Statement = strings.ReplaceAll(c.Statement, "{}", level.Label)
			fill := strings.NewReplacer("{}", level.Name)
			if !bareLevel.MatchString(level.Name) { // such as 500µs
				fill = strings.NewReplacer(`"{}"`, strconv.Quote(level.Name), "{}", strconv.Quote(level.Name))
			}
			one.Measured, one.Expect = fill.Replace(c.Measured), fill.Replace(c.Expect)
			claims = append(claims, one)
		}
	}
	d.Claims = claims
	return nil
}

var (
	// publishedPath is the only mapping whose keys are values of an axis, which can have any form.
	publishedPath = regexp.MustCompile(`^claims(\.\d+)?\.published$`)
	bareLevel     = regexp.MustCompile(`^[\w.:-]+%?$`)
	idPart        = regexp.MustCompile(`[a-z0-9]+`)
)

// idOfLevel turns an axis's value into the end of a claim's ID: 0.5 becomes 0-5, and 3D becomes 3d.
func idOfLevel(name string) string {
	if rest, isNegative := strings.CutPrefix(name, "-"); isNegative {
		name = "minus-" + rest
	}
	return strings.Join(idPart.FindAllString(strings.ToLower(name), -1), "-")
}

// nameLevels makes each key of a claim's published values the name that the sweep gives that value, as in "0.1" for 0.10.
func nameLevels(published *yaml.Node) {
	for i := 0; published != nil && published.Kind == yaml.MappingNode && i < len(published.Content); i += 2 {
		var value any
		_ = published.Content[i].Decode(&value) // The lint reports a key that isn't a plain value.
		if name, isPlain := ScalarText(value); isPlain {
			published.Content[i].SetString(name)
		}
	}
}
