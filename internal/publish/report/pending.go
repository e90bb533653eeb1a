package report

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
)

// pendingFile exists while a report lacks some of its pages.
const pendingFile = ".swimlab-pending"

// Pending is what `repro serve` needs to draw the pages that a run left out.
type Pending struct {
	// Results is the run's cache directory, if it wasn't the default one.
	Results string `json:"results,omitempty"`
	// Extra are the files or names of the run's experiments that aren't current experiments of the workspace.
	Extra []string `json:"extra,omitempty"`
	// OnlyExtra says that the index lists nothing else yet.
	OnlyExtra bool `json:"only_extra,omitempty"`
}

// ReadPending reports whether the report in dir lacks pages. If the note about that is damaged, the result is empty.
func ReadPending(dir string) (pending Pending, incomplete bool) {
	text, err := os.ReadFile(filepath.Join(dir, pendingFile))
	if err != nil {
		return Pending{}, false
	}
	if json.Unmarshal(text, &pending) != nil {
		return Pending{}, true
	}
	return pending, true
}

// ListsProject reports whether dir has a report whose index lists the project's experiments.
func ListsProject(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "index.html"))
	pending, _ := ReadPending(dir)
	return err == nil && !pending.OnlyExtra
}

// undrawn returns the IDs of the pages that the index lists without a link.
func (s Site) undrawn() (ids []string) {
	for _, p := range s.Pages {
		if p.Link() == "" {
			ids = append(ids, p.ID)
		}
	}
	return ids
}

// literaturePage sends links to undrawn pages to the list of experiments, which has the command that draws them.
func (s Site) literaturePage() []byte {
	var links []string
	for _, id := range s.undrawn() {
		links = append(links, id+`.html"`, "all-experiments.html#"+id+`"`)
	}
	return []byte(strings.NewReplacer(links...).Replace(s.Literature))
}
