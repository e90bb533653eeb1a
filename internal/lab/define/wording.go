package define

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/swimlab/swimlab/internal/trial/keys"
)

// Explain puts an error about a key in the words of a definition's author: with the value as it is
// written in YAML, and with the word that was surely meant. given is the value at the key, if known.
func Explain(key *keys.Error, given any) *keys.Error {
	plain := *key
	if key.Key == LifeguardKey && strings.HasPrefix(key.Want, "a mapping") {
		plain.Want = "true, false, or " + key.Want
	}
	if unknown, is := errors.AsType[*keys.Unknown](key.Err); is {
		near := DidYouMean(unknown.Word, unknown.Known)
		if meant := ForeignWords[unknown.Word]; near == "" && slices.Contains(unknown.Known, meant) {
			near = " (did you mean " + meant + "?)"
		}
		plain.Err = errors.New(key.Err.Error() + near)
	} else if text := InYAML(key.Got); key.Err == nil && text != fmt.Sprint(key.Got) {
		plain.Got = text
	} else if text := InYAML(given); key.Err != nil && text != fmt.Sprint(given) {
		if rest, begins := strings.CutPrefix(key.Err.Error(), fmt.Sprint(given)); begins {
			plain.Err = errors.New(text + rest)
		}
	}
	if given == "lifeguard" && (key.Key == "system.preset" || key.Key == "system.protocol") {
		const advice = " (Lifeguard is `protocol: swim` with `lifeguard: true`)"
		if plain.Want == "" && plain.Err != nil {
			plain.Err = errors.New(plain.Err.Error() + advice)
		} else {
			plain.Want += advice
		}
	}
	return &plain
}

// InYAML writes a value as a definition would, in one line.
func InYAML(value any) string {
	var n yaml.Node
	if value == nil || n.Encode(value) != nil {
		return fmt.Sprint(value)
	}
	return flow(&n)
}

func flow(n *yaml.Node) string {
	var parts []string
	switch n.Kind {
	case yaml.SequenceNode:
		for _, item := range n.Content {
			parts = append(parts, flow(item))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	case yaml.MappingNode:
		for i := 0; i+1 < len(n.Content); i += 2 {
			parts = append(parts, n.Content[i].Value+": "+flow(n.Content[i+1]))
		}
		return "{" + strings.Join(parts, ", ") + "}"
	}
	if n.Value == "" {
		return `""`
	}
	return n.Value
}

// Nearest returns the known name most like the given one, or "" when none is
// near enough to be what was meant.
func Nearest(name string, known []string) string {
	best, bestDistance := "", max(2, len(name)/3)+1
	for _, k := range known {
		distance := EditDistance(name, k)
		if 2*distance > max(len(name), len(k)) { // no more than two words of one length have in common by chance
			distance = bestDistance
		}
		if len(name) > 2 && strings.HasPrefix(k, name) { // "rob" means "robin"
			distance = min(distance, 2)
		}
		if hasWords(k, name) { // "median_error" means "median_relative_error"
			distance = min(distance, 2)
		}
		if strings.HasSuffix(k, "/"+name) { // "fig3a" means "swim2002/fig3a"
			distance = 0
		}
		if distance < bestDistance {
			best, bestDistance = k, distance
		}
	}
	return best
}

// hasWords says that a name has all words of another, which has more than one.
func hasWords(name, wanted string) bool {
	have, words := strings.Split(name, "_"), strings.Split(wanted, "_")
	return len(words) > 1 && !slices.ContainsFunc(words, func(word string) bool { return !slices.Contains(have, word) })
}

func DidYouMean(name string, known []string) string {
	if near := Nearest(name, known); near != "" {
		return " (did you mean " + near + "?)"
	}
	return ""
}

// editDistance counts insertions, deletions, substitutions and swaps of two
// letters side by side (Damerau's; no letter is edited twice).
func EditDistance(a, b string) int {
	before, row, next := make([]int, len(b)+1), make([]int, len(b)+1), make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := 1; i <= len(a); i++ {
		next[0] = i
		for j := 1; j <= len(b); j++ {
			substitute := row[j-1]
			if a[i-1] != b[j-1] {
				substitute++
			}
			next[j] = min(substitute, row[j]+1, next[j-1]+1)
			if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				next[j] = min(next[j], before[j-2]+1)
			}
		}
		before, row, next = row, next, before
	}
	return row[len(b)]
}

// ForeignWords are what other tools, or earlier versions, call a function of the expressions.
var ForeignWords = map[string]string{
	"avg": "mean", "average": "mean", "std": "sd", "stddev": "sd", "stdev": "sd", "deviation": "sd",
	"percentile": "quantile", "p99": "quantile", "p95": "quantile", "p90": "quantile", "p50": "median",
	"len": "count", "size": "count", "n": "count", "share": "fraction", "ratio": "fraction", "filter": "where",
	"group": "by", "groupby": "by", "group_by": "by", "ln": "log", "pow": "**", "total": "sum", "trend": "slope",
}
