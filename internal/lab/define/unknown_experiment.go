package define

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
)

// oldBenchmarks has the seed offset of each experiment that ideas/detectors replaces.
var oldBenchmarks = map[string]string{"ideas/standard": "null", "ideas/settings": "null", "witness/rival": "20261228"}

const oldBenchmarkMetrics = "false_removals, evictions, absence_s, false_positives, false_positives_at_healthy, flaps, verdict_s, " +
	"healthy_removal_s, unremoved, bytes_sent"

// UnknownExperiment is the error about a name that no experiment has or had.
type UnknownExperiment struct {
	Name       string
	Suggestion string // empty if no name is similar
	Advice     string
}

func (e *UnknownExperiment) Error() string {
	return fmt.Sprintf("unknown experiment %q%s; %s", e.Name, e.Suggestion, e.Advice)
}

// ExplainUnknown is the error for an address that isn't among the known ones. If the address is a published name, the error
// gives the experiments to choose from. Otherwise, it has a hint if there is a good one, and ends with advice.
func ExplainUnknown(address string, known []string, results []PublishedResult, advice string) error {
	name := strings.TrimSuffix(address, ".yaml")
	if _, below, found := strings.Cut(name, "experiments/"); found {
		name = below
	}
	id, version, _ := strings.Cut(name, "@")
	if result, found := FindPublished(results, id); found && !slices.Contains(known, id) {
		return result.ExplainChoice()
	}
	if offset, wasBenchmark := oldBenchmarks[id]; wasBenchmark && !slices.Contains(known, id) {
		if id == "ideas/standard" && (version == "1" || version == "2") || id == "witness/rival" && version == "1" {
			return fmt.Errorf(`%s was removed; use ideas/detectors@1, which has other scenarios, or keep your stored results by copying `+
				`the old definition (see "The old benchmark" in CHANGELOG.md)`, name)
		}
		return fmt.Errorf("%s was removed; use ideas/detectors@1. To keep the stored results of a definition that extended it, "+
			"also add `run: {seed_offset: %s}` and `measure: [%s]`, and list your scenarios under sweep.family "+
			`(see "The old benchmark" in CHANGELOG.md)`, id, offset, oldBenchmarkMetrics)
	}
	known = slices.Clone(known)
	for _, result := range results {
		if len(result.Experiments) > 0 {
			known = append(known, result.Name())
		}
	}
	return &UnknownExperiment{address, suggestAddress(name, known), advice}
}

// suggestAddress compares the directory and the name separately, because a shared directory makes any two addresses look alike.
func suggestAddress(address string, known []string) string {
	var folders []string
	namesIn := map[string][]string{}
	for _, k := range slices.Compact(slices.Sorted(slices.Values(known))) {
		folder := path.Dir(k)
		folders, namesIn[folder] = append(folders, folder), append(namesIn[folder], path.Base(k))
	}
	folder, name := Nearest(path.Dir(address), folders), path.Base(address)
	near, figure := Nearest(name, namesIn[folder]), ShortName(name)
	if figure == "" && (near == "" || ShortName(near) != "") {
		figure = guessFigure(name)
	}
	var namesakes []string
	for _, other := range slices.Compact(slices.Clone(folders)) {
		if wanted := cmp.Or(figure, name); slices.Contains(namesIn[other], wanted) {
			namesakes = append(namesakes, other+"/"+wanted)
		}
	}
	switch {
	case folder != "" && figure != "" && near != name:
		return suggestFigure(folder, figure, namesIn[folder])
	case near != "":
		return suggestAny(folder + "/" + near)
	case namesakes != nil:
		return suggestAny(namesakes...)
	case strings.Contains(strings.TrimSuffix(address, "/"), "/"):
		return ""
	case Nearest(name, folders) != "":
		return suggestAny(Nearest(name, folders) + "/...")
	}
	return DidYouMean(address, known) // Perhaps the slash is mistyped.
}

// guessFigure is [ShortName] for a name that misspells "figure" or "table", such as figrue4.
func guessFigure(name string) string {
	if digit := strings.IndexAny(name, "0123456789"); digit > 0 {
		return ShortName(Nearest(strings.ToLower(name[:digit]), []string{"figure", "table"}) + name[digit:])
	}
	return ""
}

// suggestFigure never guesses another number, since Figure 1 is no substitute for Figure 2.
func suggestFigure(folder, figure string, names []string) string {
	var numbered, panels []string
	for _, name := range names {
		if short := ShortName(name); short != "" {
			numbered = append(numbered, name)
			if short == figure || strings.TrimRight(short, "abcdefgh") == figure {
				panels = append(panels, folder+"/"+name)
			}
		}
	}
	switch {
	case panels != nil:
		return suggestAny(panels...)
	case numbered != nil:
		return fmt.Sprintf(" (%s has %s)", folder, strings.Join(numbered, ", "))
	}
	return fmt.Sprintf(" (the results of %s aren't named by figure or table number)", folder)
}

func suggestAny(addresses ...string) string {
	return " (did you mean " + strings.Join(addresses, " or ") + "?)"
}
