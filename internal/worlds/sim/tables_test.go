package sim

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// A definition that says nothing of tables gets a roster once the group is large.
func TestLargeGroupsShareARoster(t *testing.T) {
	for _, c := range []struct {
		members int
		table   string
		shared  bool
	}{
		{4095, "auto", false}, {4096, "auto", true}, {8, "roster", true}, {5000, "dense", false},
	} {
		assert.Equal(t, c.shared, scenario.System{Group: scenario.Group{Members: c.members}, Table: c.table}.SharesRoster(), "%+v", c)
	}
	for table, shared := range map[string]bool{"auto": false, "roster": true} {
		c, err := NewWorld(nil).cluster(specOf(t, 1, lan, `system: {members: 8, table: `+table+`}`))
		require.NoError(t, err)
		assert.Equal(t, shared, c.detector.(*swimProtocol).roster != nil, table)
	}
}

// standardError is that of the mean of xs.
func standardError(xs []float64) float64 {
	m, sum := mean(xs), 0.0
	for _, x := range xs {
		sum += (x - m) * (x - m)
	}
	return math.Sqrt(sum / float64(len(xs)-1) / float64(len(xs)))
}

// How members keep their lists is no business of the protocol: whatever is
// measured, the means over many trials agree within three standard errors of
// their difference. In half of the stories joining members enter the lists meanwhile.
func TestBothTablesGiveTheSameResults(t *testing.T) {
	seeds := 300
	if testing.Short() {
		seeds = 50
	}
	group := `
system: {members: 64, suspicion_mult: 1}
run: {duration: 40s}
`
	crash := `faults: [{at: {uniform: [5s, 6s]}, crash: {members: 1}}]`
	churn := `
faults:
  - {at: 2s, join: {members: 6, every: 300ms, via: random}}
  - {at: {uniform: [5s, 6s]}, crash: {members: 1}}
  - {at: {uniform: [8s, 9s]}, restart: {members: 1}}`
	for _, c := range []struct {
		story, faults string
		measures      []string
	}{
		{"a crash", crash, []string{"first_detection", "infection_latency", "infection_max"}},
		{"churn", churn, []string{"first_detection", "infection_median"}},
	} {
		// Values of one trial hang together: a trial counts once.
		trials := func(table string) map[string][]float64 {
			means := map[string][]float64{}
			for seed := range uint64(seeds) {
				// Other seeds for the other table: the crash is drawn anew.
				if table == "roster" {
					seed += 300
				}
				spec := specOf(t, seed, lan, group, c.faults, `system: {table: `+table+`}`, `measure: [`+strings.Join(c.measures, ", ")+`]`)
				for measure, values := range mustRun(t, spec).Samples {
					if len(values) > 0 {
						means[measure] = append(means[measure], mean(values))
					}
				}
			}
			return means
		}
		denses, rosters := trials("dense"), trials("roster")
		for _, measure := range c.measures {
			t.Run(fmt.Sprintf("%s of %s", measure, c.story), func(t *testing.T) {
				dense, roster := denses[measure], rosters[measure]
				require.Greater(t, min(len(dense), len(roster)), seeds*9/10, "trials with a value")
				apart := math.Hypot(standardError(dense), standardError(roster))
				t.Logf("dense %.4f, roster %.4f, standard error of the difference %.4f", mean(dense), mean(roster), apart)
				require.Positive(t, apart)
				assert.InDelta(t, mean(dense), mean(roster), 3*apart)
			})
		}
	}
}

// A joining member is welcomed with the list, and soon knows what everybody knows.
func TestNewcomersOfALargeGroupKnowEverybody(t *testing.T) {
	k := play(t, specOf(t, 1, lan, `
system: {members: 300, table: roster}
run: {duration: 60s}
faults:
  - {at: 2s, crash: {ids: [17]}}
  - {at: 3s, join: {members: 2, every: 1s}}`))
	for id := range k.members {
		if id == 17 {
			continue
		}
		node := &k.members[id]
		assert.Equal(t, 301, node.swim().GroupSize(), "member %d: 300 and 2 but for the one that crashed", id)
		assert.Equal(t, swim.Faulty, node.swim().Lookup(17).State, "member %d", id)
	}
}
