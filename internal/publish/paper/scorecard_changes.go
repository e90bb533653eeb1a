package paper

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab"
)

// storedLine is the part of a line in scorecard.json that identifies it and gives its outcome.
type storedLine struct {
	Item, Reproduced string
	Row              struct{ Holds, Match string } // empty in the files of older releases
	Values           []struct{ Claim string }
	Summary          struct{ Outcome string }
}

// compareGrades returns the published results whose outcome differs from the one that another version of swimlab wrote to
// scorecard.json, by experiment. A new scoring rule can cause this without changing a number in the lockfile.
func (p publication) compareGrades(project *lab.Project) map[string][]FileProblem {
	kept, err := ReadKept(project.Root, scorecardFile)
	at := slices.IndexFunc(p.files, func(f artifact) bool { return f.path == scorecardFile })
	if sum := p.before.Files[scorecardFile]; err != nil || at < 0 || sum != "" && sum != sha(kept) {
		return nil // Verify reports a missing or edited file by itself.
	}
	changes := map[string][]FileProblem{}
	before, after := readGrades(kept), readGrades(p.files[at].data)
	for _, name := range slices.Sorted(maps.Keys(before)) {
		old, now := before[name], after[name]
		isDoubted := now.Summary.Outcome == "Inconclusive"
		if old.Reproduced == "" || now.Reproduced == "" && !isDoubted || now.Reproduced == old.Reproduced {
			continue
		}
		claim := now.Values[0].Claim
		experiment := claim[:strings.LastIndex(claim, ".")]
		if p.before.IsOfOtherSwimlab(experiment, project.Version) {
			problem := strings.ToLower(fmt.Sprintf("is now scored differently (finding holds: %s; numbers match: %s)", now.Row.Holds, now.Row.Match))
			if isDoubted {
				problem = "was scored, but the comparison of its numbers is now inconclusive"
			}
			changes[experiment] = append(changes[experiment], FileProblem{name, problem})
		}
	}
	return changes
}

// readGrades returns the lines of a scorecard.json that have values, with keys such as "Table IV of lifeguard2018".
func readGrades(data []byte) map[string]storedLine {
	var papers map[string]struct{ Lines []storedLine }
	if json.Unmarshal(data, &papers) != nil {
		return nil
	}
	graded := map[string]storedLine{}
	for name, paper := range papers {
		for _, line := range paper.Lines {
			if len(line.Values) > 0 {
				graded[line.Item+" of "+name] = line
			}
		}
	}
	return graded
}
