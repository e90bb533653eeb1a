package cli

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/table"
	"github.com/swimlab/swimlab/internal/trial"
)

// compareWithRecordings returns a table of the recorded trials that this run measured again, or none. Experiments share
// the table, so that its explanation appears once.
func (s *session) compareWithRecordings(e ending) ([]table.Table, error) {
	var checks []recordingCheck
	var notes []string
	for _, p := range run.Experiments(e.plans) {
		recording, cells, err := e.project.Runner.LoadRemeasured(p)
		if err != nil {
			return nil, err
		}
		if recording != nil {
			checks = append(checks, recordingCheck{p.Definition.Address(), p.Definition.Measure, p.Units, cells})
			from := recording.Provenance
			if len(run.Experiments(e.plans)) > 1 {
				from.Load = run.Load{} // It differs between recordings that otherwise share a note.
			}
			notes = append(notes, "The earlier trials were "+from.String()+".")
		}
	}
	t, conclusion := tabulateRemeasured(checks...)
	if len(t.Rows) == 0 {
		return nil, nil
	}
	subject := number.Counted(len(checks), "experiment")
	if len(checks) == 1 {
		subject = checks[0].experiment
		if first := checks[0].cells[0]; first.Name != "" && first.Shared != "" {
			t.Notes = append(t.Notes, "All configurations have "+first.Shared+".")
		}
	}
	t.Title, t.Whole = subject+" on "+e.request.World+": measured here, next to the recording", e.request.Profile == define.Smoke
	t.Notes = append(t.Notes, slices.Compact(slices.Sorted(slices.Values(notes)))...)
	if e.ran == 0 {
		t.Notes = append(t.Notes, "These measurements are cached from an earlier run. To take new ones, add --results with a new directory.")
	}
	t.Notes = append(t.Notes, conclusion)
	return []table.Table{t}, nil
}

// recordingCheck holds one experiment's new and recorded trials.
type recordingCheck struct {
	experiment string
	metrics    []string
	units      map[string]string
	cells      []run.Remeasured
}

// tabulateRemeasured has a row for each metric and configuration. It leaves out curves and maps, and metrics that have no
// value on either side. The conclusion says whether the recordings agree.
func tabulateRemeasured(checks ...recordingCheck) (t table.Table, conclusion string) {
	t = table.New("recording", "metric", "configuration", "here", "recorded", "other seeds", "agrees")
	t.Columns[1].Prose, t.Columns[2].Align, t.Columns[3].Align, t.Columns[4].Align = true, table.Right, table.Right, table.Right
	hasRanges, compared, differing := false, 0, 0
	addRows := func(check recordingCheck, metric string) {
		for _, c := range check.cells {
			name := cmp.Or(c.Name, c.Shared, "the only configuration")
			if len(checks) > 1 {
				name = strings.TrimSpace(path.Base(check.experiment) + " " + c.Name)
			}
			here, recorded := formatMean(c.Measured, metric), "not recorded"
			if c.Recorded != nil {
				recorded = formatMean(c.Recorded[:len(c.Measured)], metric)
			}
			answer := noValue
			agrees, isCompared := agreesWithRecording(c, metric, check.units[metric])
			if agrees {
				answer, compared = "yes", compared+1
			} else if isCompared {
				answer, compared, differing = "✗ NO", compared+1, differing+1
			}
			spread := formatRange(listMeansOfOtherSeeds(c, metric))
			if here != noValue || c.Recorded != nil && recorded != noValue {
				t.Add(metric, name, here, recorded, spread, answer)
				hasRanges = hasRanges || spread != ""
			}
			if last := len(t.Rows) - 1; isCompared && !agrees { // These rows go first, because a long table is cut off.
				row := t.Rows[last]
				t.Rows = slices.Insert(t.Rows[:last], differing-1, row)
			}
		}
	}
	for _, check := range checks {
		for _, metric := range check.metrics {
			addRows(check, metric)
		}
	}
	t.Caption = "The columns \"here\" and \"recorded\" are means over the same seeds. Real code gives different results on every run. " + agreementRule
	if !hasRanges {
		t.Columns = slices.Delete(t.Columns, 4, 5)
		for i := range t.Rows {
			t.Rows[i] = slices.Delete(t.Rows[i], 4, 5)
		}
	}
	return t, concludeRecordingCheck(compared, differing)
}

const noValue = "–"

// findMean returns the mean of all of a metric's values in some trials, and false if there are none.
func findMean(trials []trial.Observations, metric string) (mean float64, found bool) {
	sum, count := 0.0, 0
	for _, seen := range trials {
		for _, value := range seen.Samples[metric] {
			sum, count = sum+value, count+1
		}
	}
	return sum / float64(max(count, 1)), count > 0
}

func formatMean(trials []trial.Observations, metric string) string {
	if mean, found := findMean(trials, metric); found {
		return number.Rounded(mean, 4)
	}
	return noValue
}

// listMeansOfOtherSeeds returns the metric's mean in each recorded trial that has values, and wasn't measured again. The
// trials that are being checked must not count, or a false value would widen the range that is to expose it.
func listMeansOfOtherSeeds(c run.Remeasured, metric string) (means []float64) {
	for i := len(c.Measured); i < len(c.Recorded); i++ {
		if mean, found := findMean(c.Recorded[i:i+1], metric); found {
			means = append(means, mean)
		}
	}
	return means
}

// formatRange returns the lowest and the highest of some means, or "" unless there are several.
func formatRange(means []float64) string {
	if len(means) < 2 {
		return ""
	}
	return number.Rounded(slices.Min(means), 4) + " to " + number.Rounded(slices.Max(means), 4)
}

// printRecordingChecks prints the tables of [session.compareWithRecordings]. They don't fit the run's JSON, which is a list
// of claims, so in that format they go to standard error as text.
func (s *session) printRecordingChecks(cmd *cobra.Command, tables []table.Table) (err error) {
	w := cmd.OutOrStdout()
	if s.format == "json" {
		w = cmd.ErrOrStderr()
	}
	for _, t := range tables {
		if s.isBrief() {
			err = printFittingTables(w, []table.Table{t}, false)
		} else {
			err = s.printWrapped(w, t)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
