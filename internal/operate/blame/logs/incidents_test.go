package logs_test

import (
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/operate/blame"
	"github.com/swimlab/swimlab/internal/operate/blame/logs"
)

// recorded has the true faults of the files in testdata. Each holds all that a group of unmodified Serf agents logged in an
// incident of internal/peer/incidents: a line has the time, the writer and the message.
var recorded = map[string][]string{
	"cut-one":           {"cut web-4"},
	"cut-several":       {"cut web-1 web-2"},
	"healed-one":        {"cut web-2"},
	"healed-several":    {"cut web-2 web-3"},
	"slow":              {"slow web-2"},
	"crash-beside-slow": {"dead web-5", "slow web-9"},
	"crash-loop":        {"crash_loop web-5"},
	"rolling-restart":   {"rolling_restart web-1 web-3 web-4"},
}

// recording reads an incident, and moves it so that it crosses New Year.
func recording(t testing.TB, name string) (all []said) {
	t.Helper()
	text, err := os.ReadFile("testdata/" + name + ".txt")
	require.NoError(t, err)
	for line := range strings.Lines(string(text)) {
		parts := strings.SplitN(strings.TrimSpace(line), " ", 3)
		at, err := time.Parse(time.DateTime, "2026-12-31 "+parts[0])
		require.NoError(t, err)
		all = append(all, said{at.Add(14*time.Hour + 57*time.Minute), parts[1], parts[2]})
	}
	return all
}

func report(files map[string]string) (blame.Report, error) {
	var reader logs.Reader
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if err := reader.Read(name, strings.NewReader(files[name])); err != nil {
			return blame.Report{}, err
		}
	}
	return reader.Report("")
}

// An incident gets its true faults in every form and order, across New Year, and with a member in another
// zone, or else a warning about that zone.
func TestTheVerdictDoesNotDependOnTheForm(t *testing.T) {
	warned := 0
	for name, faults := range recorded {
		all, draw := recording(t, name), rand.New(rand.NewPCG(1, 31))
		want, err := report(forms[0].files(all))
		require.NoError(t, err, name)
		require.Equal(t, faults, kinds(want), "%s: %s", name, want.Verdict)
		for _, f := range forms {
			got, err := report(f.files(disorder(elsewhere(all, all[draw.IntN(len(all))].by, draw), draw)))
			require.NoError(t, err, "%s, %s", name, f.name)
			if strings.Contains(strings.Join(got.Notes, " "), "If their zones differ") { // it shares too few events to tell
				warned++
			} else if assert.Equal(t, faults, kinds(got), "%s, %s: %s\n%v", name, f.name, got.Verdict, got.Notes) {
				assert.Equal(t, want.Rows, got.Rows, "%s, %s: %v", name, f.name, got.Notes)
			}
		}
	}
	assert.LessOrEqual(t, warned, len(recorded)*len(forms)/20, "reports that only warn of another zone")
}

// One log gives no member a fault that only more logs could tell from a cut.
func TestOneLogOfACutCallsNobodySlowOrDead(t *testing.T) {
	for _, name := range []string{"cut-one", "cut-several", "healed-one", "healed-several"} {
		for file, text := range forms[0].files(recording(t, name)) {
			r := read(t, map[string]string{file: text}, "")
			for _, f := range r.Faults {
				assert.Contains(t, []blame.FaultKind{blame.Cut, blame.Unreachable, blame.Unclear}, f.Kind, "%s, %s: %s", name, file, r.Verdict)
			}
		}
	}
}
