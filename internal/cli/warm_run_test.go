package cli

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/swimlab/swimlab/internal/publish/paper"
)

// definitionParts has the alternatives for each line of a definition. Between them, a metric can go unobserved, a
// divisor can become zero, and a configuration, a dataset, or a whole section can disappear.
var definitionParts = [][]string{
	{"system: {protocol: dice, sides: 6}", "system: {protocol: dice, sides: 1}", "system: {protocol: dice, sides: 4, players: 2}"},
	{
		"sweep: {v: [{name: a}, {name: b, set: {run.throws: 20}}]}",
		"sweep: {v: [{name: a}, {name: b, set: {system.loaded: true}}]}",
		"sweep: {v: [{name: a}, {name: b, set: {network.dataset: absent}}]}",
		"sweep: {v: [{name: a}, {name: b, set: {run.throws: 20}}]}\nprofiles: {standard: {sweep: {v: [a]}}}",
	},
	{"", "network: {dataset: office}", "", "network: {dataset: absent}"},
	{"trials: {smoke: 1, standard: 4, full: 6}", "trials: {smoke: 1, standard: 5, full: 6}"},
	{
		"values: [{id: sixes, value: 'mean(where(sixes, {v: a}))'}, {id: ratio, value: '1 / (max(where(wait, {v: b})) - min(where(wait, {v: b})))'}]",
		"values: [{id: sixes, value: 'max(where(sixes, {v: a}))'}, {id: ratio, value: 'mean(where(wait, {v: b}))'}]",
		"",
	},
	{"", "tables: [{name: t, rows: [v], columns: [{label: sixes, value: mean(sixes)}]}]"},
	{
		"",
		"claims: [" + editedClaim + "]",
		"claims: [" + editedClaim + "]\nscorecard: [{item: Figure 2, shows: Waits, numbers: [wait], setup: same}]",
	},
}

const (
	editedHead = "title: Edited\nsource: {paper: mine}\nworlds: [toy]\nmeasure: [wait, sixes]\ndatasets: {absent: {from: the authors}}\n"

	editedClaim = "{id: wait, statement: The mean, location: here, known: read, published: 5, kind: agrees, repetitions: 5, " +
		"measured: 'mean(where(wait, {v: b}))'}"

	bystander = `title: Left alone
source: {paper: mine}
worlds: [toy]
system: {protocol: dice, sides: 2}
trials: {smoke: 1, standard: 4, full: 6}
measure: [wait]
claims: [{id: soon, statement: Soon, location: here, known: expected, expect: 40, kind: at_most, measured: mean(wait)}]
`
)

// After any edit of a definition, paper/ has what a run from scratch writes, or verify names what it skipped. A run in
// another profile keeps the other experiment's outcomes in the report's overview, and a run says if its code is old.
func TestAWarmRunEqualsAColdRun(t *testing.T) {
	for seed := range uint64(4) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			h := &history{t: t, random: rand.New(rand.NewPCG(seed, 1)), dir: t.TempDir(), data: t.TempDir()}
			h.settings = newHistory(t, 1).settings // That also installs the dataset.
			chosen := make([]int, len(definitionParts))
			for range 12 {
				definition := editedHead
				for i, alternatives := range definitionParts {
					if h.log != nil && h.random.IntN(3) == 0 {
						chosen[i] = h.random.IntN(len(alternatives))
					}
					definition += alternatives[chosen[i]] + "\n"
				}
				h.log = append(h.log, definition)
				h.compareWithColdRun(definition)
				if h.random.IntN(3) == 0 {
					h.checkOtherProfile(pick(h, []string{"smoke", "full"}))
				}
			}
			h.write(h.dir, "mine/main.go", "package main")
			h.execute(h.dir, strings.Fields(pick(h, []string{"all", "run mine/other"})))
			assert.Contains(t, h.notes, "main.go has changed since this program was built")
		})
	}
}

func (h *history) compareWithColdRun(definition string) {
	story, cold := strings.Join(h.log, "\n"), h.t.TempDir()
	for _, dir := range []string{cold, h.dir} {
		h.write(dir, "mine/repro.yaml", "")
		h.write(dir, "mine/README.md", "See paper/tables/mine-edited-t.typ.\n")
		h.write(dir, "mine/experiments/mine/edited.yaml", definition)
		h.write(dir, "mine/experiments/mine/other.yaml", bystander)
		require.Contains(h.t, h.execute(dir, []string{"all", "--accept"}), "exit status 0", h.notes)
	}
	var found paper.Verification
	_, output, _ := strings.Cut(h.execute(h.dir, []string{"verify", "--format", "json"}), "\n")
	require.NoError(h.t, json.Unmarshal([]byte(output), &found), h.notes)
	named := fmt.Sprint(found.Skipped, found.Different)

	want, got := h.read(cold, "mine/paper"), h.read(h.dir, "mine/paper")
	const table = "mine/paper/tables/mine-edited-t.typ"
	if got[table] != want[table] {
		assert.Contains(h.t, named, "mine-edited-t", story)
	}
	if !strings.Contains(definition, "dataset: absent") {
		for _, name := range slices.Sorted(maps.Keys(got)) {
			if recordsTable := path.Base(name) == "repro.lock" && got[table] != want[table]; name != table && !recordsTable {
				assert.Equal(h.t, want[name], got[name], "%s after\n%s", name, story)
			}
		}
		return
	}
	wanted := h.readValues(want)
	for id, value := range h.readValues(got) {
		if isTotal := strings.HasPrefix(id, "all."); value != wanted[id] && isTotal {
			assert.NotEmpty(h.t, found.Skipped, "%s after\n%s", id, story)
		} else if value != wanted[id] {
			assert.Contains(h.t, named, id, story)
		}
	}
}

func (h *history) readValues(files map[string]string) map[string]paper.Value {
	var values []paper.Value
	require.NoError(h.t, json.Unmarshal([]byte(files["mine/paper/values.json"]), &values))
	byID := map[string]paper.Value{}
	for _, v := range values {
		byID[v.ID] = v
	}
	return byID
}

var bystandersCard = regexp.MustCompile(`(?s)<article class="card" id="mine/other">.*?</article>`)

func (h *history) checkOtherProfile(profile string) {
	const page = "mine/report/all-experiments.html"
	before := bystandersCard.FindString(h.read(h.dir, page)[page])
	require.Contains(h.t, before, "1 reproduced")
	h.execute(h.dir, []string{"run", "mine/edited", "--profile", profile})
	assert.Equal(h.t, before, bystandersCard.FindString(h.read(h.dir, page)[page]), "after a %s run", profile)
}
