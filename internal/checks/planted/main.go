// Planted tests the scorecard: a fault in swim, lifeguard or vivaldi must turn one of its lines.
// `make planted` runs it from the repository's root; an argument chooses faults by their name.
//
// All faults are built into one copy of this program, each behind the environment variable PLANTED;
// the source stays as it is. That copy runs a part of an experiment without the fault and with it,
// on fresh trials each time. A line has turned if one of its claims was reproduced and no longer
// is, and one of its two answers changes. What is not run or undecided does not count.
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
)

func main() {
	run := func() error { return check(strings.Join(os.Args[1:], " ")) }
	if _, copied := os.LookupEnv("PLANTED"); copied && len(os.Args) == 2 { // asked for the lines of a part
		run = func() error { return printLines(os.Args[1]) }
	}
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "planted:", err)
		os.Exit(1)
	}
}

// check tries the faults whose name has these words.
func check(words string) error {
	chosen := slices.DeleteFunc(slices.Clone(faults), func(f fault) bool { return !strings.Contains(f.name, words) })
	if len(chosen) == 0 {
		return fmt.Errorf("no fault has %q in its name; want words of one in faults.go, or none for all", words)
	}
	folder, err := os.MkdirTemp("", "planted")
	if err != nil {
		return err
	}
	defer os.RemoveAll(folder)
	program, err := build(folder)
	if err != nil {
		return err
	}
	sound := map[string]scorecard.Card{}
	var missed []string
	for _, f := range chosen {
		name := f.part.experiment
		if sound[name] == nil {
			if sound[name], err = linesOf(program, name, ""); err != nil {
				return err
			}
		}
		faulty, err := linesOf(program, name, f.name)
		if err != nil {
			return err
		}
		fmt.Printf("%s: %s\n  on %s --set %s\n", path.Dir(f.file), f.name, name, strings.Join(f.part.set, " --set "))
		turns := turned(sound[name], faulty)
		if turns == nil {
			turns = []string{"No line turns. " + f.unseen}
			if f.unseen == "" {
				missed = append(missed, f.name)
				for i, was := range sound[name] {
					turns = append(turns, change(was, faulty[i]))
				}
			}
		}
		fmt.Printf("  %s\n", strings.Join(turns, "\n  "))
	}
	if missed != nil {
		return fmt.Errorf("no line notices that %s", strings.Join(missed, ", or that "))
	}
	return nil
}

// turned describes the lines that a fault has turned.
func turned(sound, faulty scorecard.Card) (turns []string) {
	for i, was := range sound {
		is := faulty[i]
		before, after := verdicts(was), verdicts(is)
		lost := false
		for k := range min(len(before), len(after)) {
			lost = lost || before[k] == judge.Reproduced && after[k] == judge.NotReproduced
		}
		if lost && (was.Effect != is.Effect || was.Numbers != is.Numbers) {
			turns = append(turns, change(was, is))
		}
	}
	return turns
}

func change(was, is scorecard.Line) string {
	text := fmt.Sprintf("%s, %s: effect %s -> %s", scorecard.Title(is.Paper), is.Item, was.Effect, is.Effect)
	if len(was.Values) > 0 {
		text += fmt.Sprintf("; numbers %s -> %s", was.Numbers, is.Numbers)
	}
	return text
}

func verdicts(l scorecard.Line) (all []judge.Verdict) {
	for _, c := range l.Checks {
		all = append(all, c.Verdict)
	}
	for _, v := range l.Values {
		all = append(all, v.Verdict)
	}
	return all
}

func linesOf(program, experiment, planted string) (card scorecard.Card, err error) {
	cmd := exec.Command(program, experiment)
	cmd.Env, cmd.Stderr = append(os.Environ(), "PLANTED="+planted), os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%s with %q: %w", experiment, planted, err)
	}
	return card, json.Unmarshal(out, &card)
}

// plant returns the changed files by their path below root.
func plant(root string) (map[string]string, error) {
	source := map[string]string{}
	for _, f := range faults {
		if source[f.file] == "" {
			text, err := os.ReadFile(filepath.Join(root, f.file))
			if err != nil {
				return nil, err
			}
			source[f.file] = string(text)
		}
		if n := strings.Count(source[f.file], f.sound); n != 1 {
			return nil, fmt.Errorf("%s: %s has this %d times; want it once:\n%s", f.name, f.file, n, f.sound)
		}
		source[f.file] = strings.Replace(source[f.file], f.sound, strings.ReplaceAll(f.faulty, "PLANTED", fmt.Sprintf("(planted == %q)", f.name)), 1)
		source[path.Dir(f.file)+"/planted.go"] = "package " + path.Dir(f.file) + "\n\nimport \"os\"\n\nvar planted = os.Getenv(\"PLANTED\")\n"
	}
	return source, nil
}

// build compiles the copy with all faults into a folder.
func build(folder string) (program string, err error) {
	source, err := plant(".")
	if err != nil {
		return "", err
	}
	overlay := struct{ Replace map[string]string }{map[string]string{}}
	for name, text := range source {
		overlay.Replace[name] = filepath.Join(folder, strings.ReplaceAll(name, "/", "-"))
		if err := os.WriteFile(overlay.Replace[name], []byte(text), 0o600); err != nil {
			return "", err
		}
	}
	list, err := json.Marshal(overlay)
	if err != nil {
		return "", err
	}
	program, listed := filepath.Join(folder, "planted"), filepath.Join(folder, "overlay.json")
	if err := os.WriteFile(listed, list, 0o600); err != nil {
		return "", err
	}
	if said, err := exec.Command("go", "build", "-o", program, "-overlay", listed, "./internal/checks/planted").CombinedOutput(); err != nil {
		return "", fmt.Errorf("%w: %s", err, said)
	}
	return program, nil
}

// partOf is the part of an experiment in which faults are looked for.
func partOf(experiment string) (part, error) {
	at := slices.IndexFunc(faults, func(f fault) bool { return f.part.experiment == experiment })
	if at < 0 {
		return part{}, fmt.Errorf("no fault is looked for in %s; want PLANTED unset", experiment)
	}
	return faults[at].part, nil
}
