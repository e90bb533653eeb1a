package compat

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// A program tells its keys when it refuses one: "system.zzz: unknown key; expected one of …". So the
// gate learns them from definitions that are wrong in one place each.

// nonsense is neither a key nor a value.
const nonsense = "zzzzzz"

// probe is a definition of a protocol's experiment that has a value at a dotted path, in which 0
// stands for the first of a list.
type probe struct {
	protocol, path string
	value          any
}

// sections are where the search begins. Other sections are found below them.
var sections = map[string][]string{
	"swim":      {"", "system", "network", "run", "faults.0", "sweep.axis.0", "profiles.smoke", "datasets.name"},
	"vivaldi":   {"system", "network", "run", "faults.0"},
	"gossip":    {"system"},
	"heartbeat": {"system"},
	"rapid":     {"system"},
}

// required are the keys that a section must have before the program looks at the values of its others.
var required = map[string]map[string]any{
	"claims":            {"statement": "s", "location": "l", "known": "read", "measured": "1", "kind": "exact"},
	"figures":           {"y": "first_detection"},
	"figures.published": {"label": "l", "known": "read", "points": []any{[]any{1, 1}}},
	"figures.reference": {"label": "l", "y": "1"},
	"tables.columns":    {"label": "l"},
	"scorecard":         {"item": "i"},
}

func (p probe) definition() []byte {
	d := map[string]any{
		"version": 1, "title": "t", "source": map[string]any{"paper": "p"}, "question": "q", "method": "m", "worlds": []any{"simulation"},
		"trials": map[string]any{"smoke": 1, "standard": 1, "full": 1}, "system": map[string]any{"protocol": p.protocol},
	}
	given := map[string]any{"measure.0": "first_detection", "run.duration": "10s", "system.members": 4}
	if p.protocol == "vivaldi" {
		given = map[string]any{"measure.0": "median_relative_error", "run.duration": "10s", "network.dataset": "synthetic-internet:8"}
	}
	switch section, _, _ := strings.Cut(p.path, "."); {
	case strings.HasPrefix(p.path, "network.sites"):
		delete(given, "system.members")
	case section == "faults":
		given["faults.0.at"] = "1s"
	case section == "values":
		given["values.0.id"] = "v"
	}
	for i := range p.path {
		if section := p.path[:i]; p.path[i] == '.' && !strings.HasPrefix(p.path[i:], ".0") {
			for key, value := range required[strings.ReplaceAll(section, ".0", "")] {
				given[below(section, key)] = value
			}
		}
	}
	for path, value := range given {
		with(d, strings.Split(path, "."), value)
	}
	text, _ := json.Marshal(with(d, strings.Split(p.path, "."), p.value)) // plain data; JSON is YAML
	return text
}

// with sets a value below a node, and returns the node.
func with(node any, path []string, value any) any {
	if len(path) == 0 {
		return value
	}
	if path[0] == "0" {
		var first any
		if list, is := node.([]any); is {
			first = list[0]
		}
		return []any{with(first, path[1:], value)}
	}
	section, is := node.(map[string]any)
	if !is {
		section = map[string]any{}
	}
	section[path[0]] = with(section[path[0]], path[1:], value)
	return section
}

var refusal = regexp.MustCompile(`(?m)experiments/probe/p(\d+)\.yaml(?::\d+)?: (.*)$`)

// refusals returns what the program says against each probe, "" if nothing. One call reports all
// files that fail at the same stage, so that a few calls serve thousands of probes.
func (p Program) refusals(ctx context.Context, probes []probe) ([]string, error) {
	dir := filepath.Join(p.Dir, "experiments", "probe")
	defer os.RemoveAll(dir)
	// This one fails at the last stage before trials run, so that none does.
	stopper := len(probes)
	probes = append(slices.Clone(probes), probe{"swim", "system." + nonsense, 1})
	file := func(i int) string { return filepath.Join(dir, fmt.Sprintf("p%d.yaml", i)) }
	for i, probe := range probes {
		if err := writeFile(file(i), string(probe.definition())); err != nil {
			return nil, err
		}
	}
	said := make([]string, len(probes))
	for said[stopper] == "" {
		o := p.call(ctx, "run", "probe/...", "--profile", "smoke")
		found := refusal.FindAllStringSubmatch(o.stderr, -1)
		if found == nil {
			return nil, fmt.Errorf("no refusal names a definition's file: %s", o.stderr)
		}
		for _, m := range found {
			var i int
			_, _ = fmt.Sscan(m[1], &i) // digits
			said[i] += m[2] + "\n"
			_ = os.Remove(file(i)) // gone already if it has two mistakes
		}
	}
	return said[:stopper], nil
}

var wordList = regexp.MustCompile(`^(?:one of )?([a-z0-9_.-]+(?:(?:, | or )[a-z0-9_.-]+)+|[a-z_]+)$`)

// wanted lists the words that a refusal of the key wants in place of the nonsense.
// A list of one may be written without the list, and is blamed with or without its 0.
func wanted(said, key string) []string {
	for line := range strings.Lines(said) {
		_, problem, blamed := strings.Cut(" "+withoutZeros(strings.TrimSpace(line)), " "+withoutZeros(key+": "))
		problem = strings.Replace(problem, "; want ", "; expected ", 1) // as earlier releases put it
		_, want, _ := strings.Cut(problem, "; expected ")
		want, _, _ = strings.Cut(want, " (for a custom ") // a hint that follows the list
		if m := wordList.FindStringSubmatch(want); blamed && m != nil && strings.Contains(line, nonsense) {
			return strings.Split(strings.ReplaceAll(m[1], " or ", ", "), ", ")
		}
	}
	return nil
}

func withoutZeros(text string) string {
	return strings.NewReplacer(".0.", ".", ".0:", ":").Replace(text)
}

func below(section, key string) string { return strings.TrimPrefix(section+"."+key, ".") }

const expressionKey = "values.0.value"

// Keys lists what definitions can say:
//
//	key swim system.lifeguard.beta
//	value swim system.selection random
//	function swim values.0.value median
func (p Program) Keys(ctx context.Context) ([]string, error) {
	probes := []probe{{"swim", expressionKey, nonsense + "(1)"}}
	for protocol, paths := range sections {
		for _, path := range paths {
			probes = append(probes, probe{protocol, below(path, nonsense), 1})
		}
	}
	var offers []string
	for len(probes) > 0 {
		said, err := p.refusals(ctx, probes)
		if err != nil {
			return nil, err
		}
		var next []probe
		var found []string // sections
		for i, asked := range probes {
			words := wanted(said[i], asked.path)
			section, isKey := strings.CutSuffix(asked.path, nonsense)
			if isKey && slices.Contains(found, asked.protocol+strings.TrimSuffix(section, "0.")) {
				continue // a list of one may be written without the list
			}
			if isKey && words != nil {
				found = append(found, asked.protocol+section)
			}
			for _, word := range words {
				switch key := section + word; {
				case isKey:
					offers = append(offers, fmt.Sprintf("key %s %s", asked.protocol, key))
					if !slices.ContainsFunc(sections[asked.protocol], func(s string) bool { return s == key || strings.HasPrefix(s, key+".") }) {
						next = append(next, probe{asked.protocol, key, nonsense},
							probe{asked.protocol, below(key, nonsense), 1}, probe{asked.protocol, below(key+".0", nonsense), 1})
					}
				case asked.value == nonsense+"(1)":
					offers = append(offers, fmt.Sprintf("function %s %s %s", asked.protocol, asked.path, word))
				case asked.path != expressionKey && word != "true" && word != "false":
					offers = append(offers, fmt.Sprintf("value %s %s %s", asked.protocol, asked.path, word))
				}
			}
		}
		probes = next
	}
	slices.Sort(offers)
	return offers, nil
}

// RefusedKeys returns those offers of [Program.Keys] that the program refuses as it refuses
// nonsense in their place. It may accept a former name that it no longer lists.
func (p Program) RefusedKeys(ctx context.Context, offers []string) ([]string, error) {
	var probes []probe
	for _, offer := range offers {
		switch f := strings.Fields(offer); f[0] {
		case "key":
			probes = append(probes, probe{f[1], f[2], 1}, probe{f[1], f[2][:strings.LastIndexByte(f[2], '.')+1] + nonsense, 1})
		case "value":
			probes = append(probes, probe{f[1], f[2], f[3]}, probe{f[1], f[2], nonsense})
		default:
			probes = append(probes, probe{f[1], f[2], f[3] + "(1)"}, probe{f[1], f[2], nonsense + "(1)"})
		}
	}
	said, err := p.refusals(ctx, probes)
	if err != nil {
		return nil, err
	}
	var refused []string
	for i, offer := range offers {
		control := probes[2*i+1]
		known := wanted(said[2*i+1], control.path)
		if known == nil || strings.Contains(said[2*i], known[0]) && strings.Contains(said[2*i], strings.Join(known[:len(known)-1], ", ")) {
			refused = append(refused, offer)
		}
	}
	return refused, nil
}
