package events_test

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io"
	"math"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/spf13/viper"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/text/spreadsheet"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/events"
	"github.com/swimlab/swimlab/internal/worlds"
)

func parseSpec(t testing.TB, definition string) trial.Spec {
	v := viper.New()
	v.SetConfigType("yaml")
	require.NoError(t, v.ReadConfig(strings.NewReader(definition)))
	faults, _ := v.Get("faults").([]any)
	return trial.Spec{Experiment: "test", Seed: 1, System: v.GetStringMap("system"), Network: v.GetStringMap("network"), Run: v.GetStringMap("run"), Faults: faults}
}

// requireSameRows checks that both formats parse and hold the same table, and returns its rows.
func requireSameRows(t *testing.T, jsonText, csvText string) (rows []map[string]string) {
	table, err := csv.NewReader(strings.NewReader(csvText)).ReadAll()
	require.NoError(t, err)
	decoder := json.NewDecoder(strings.NewReader(jsonText))
	decoder.UseNumber()
	for _, cells := range table[1:] {
		var object map[string]any
		require.NoError(t, decoder.Decode(&object))
		row := map[string]string{}
		for i, name := range table[0] {
			row[name] = ""
			if object[name] != nil {
				row[name] = fmt.Sprint(object[name])
			}
			require.Equal(t, spreadsheet.Text(row[name]), cells[i], name)
		}
		rows = append(rows, row)
	}
	require.False(t, decoder.More())
	return rows
}

// Each case in testdata/rows.txt is a trial, followed by its rows of the kinds in show, or by its error.
// The names in that file are permanent, and must be documented.
func TestRows(t *testing.T) {
	manual, err := os.ReadFile("../../../docs/events.md")
	require.NoError(t, err)
	datadriven.RunTest(t, "testdata/rows.txt", func(t *testing.T, d *datadriven.TestData) string {
		options := trial.TraceOptions{Seed: 1, Messages: d.HasArg("messages")}
		var show []string
		d.MaybeScanArgs(t, "show", &show)
		d.MaybeScanArgs(t, "members", &options.Members)
		output := map[string]*bytes.Buffer{"jsonl": {}, "csv": {}}
		for format, out := range output {
			options.Format = format
			if err := worlds.NewSimulation(nil).Trace(t.Context(), parseSpec(t, d.Input), options, out); err != nil {
				return err.Error()
			}
		}
		rows := requireSameRows(t, output["jsonl"].String(), output["csv"].String())
		isDocumented := func(name string) bool { return name == "" || bytes.Contains(manual, []byte("`"+name+"`")) }
		for field := range rows[0] {
			assert.True(t, isDocumented(field), field)
		}
		var shown strings.Builder
		for i, line := range slices.Collect(strings.Lines(output["jsonl"].String())) {
			assert.True(t, isDocumented(rows[i]["event"]) && isDocumented(rows[i]["reason"]), line)
			if show == nil || slices.Contains(show, rows[i]["event"]) && rows[i]["reason"] != "initial" {
				shown.WriteString(line)
			}
		}
		return shown.String()
	})
}

func TestAwkwardTextAndNumbersStayValid(t *testing.T) {
	texts := []string{`a,"b"`, "two\nlines", `back\slash`, "=1+1", "Zürich", "\x1b[0m"}
	output := map[string]*bytes.Buffer{"jsonl": {}, "csv": {}}
	for format, out := range output {
		w := events.NewWriter(out, trial.Spec{}, trial.TraceOptions{Format: format})
		require.NoError(t, w.Start(events.Header{Period: 1}))
		for _, text := range texts {
			e := events.New(1, "emit")
			e.Name, e.Value = text, math.Inf(1)
			require.NoError(t, w.Write(&e))
		}
		require.NoError(t, w.Flush())
	}
	rows := requireSameRows(t, output["jsonl"].String(), output["csv"].String())
	for i, text := range texts {
		assert.Equal(t, text, rows[i+1]["name"])
		assert.Empty(t, rows[i+1]["value"])
	}
}

const lossyCluster = `
system: {protocol: swim, preset: deployed, members: 64}
network: {latency: 1ms, loss: 10%}
run: {duration: 2200s}`

func TestWriteErrorStopsTheTrial(t *testing.T) {
	spec := parseSpec(t, lossyCluster)
	session, err := worlds.NewSimulation(nil).Session(spec)
	require.NoError(t, err)
	reader, out := io.Pipe()
	require.NoError(t, reader.Close())
	err = events.Run(t.Context(), session, true, events.NewWriter(out, spec, trial.TraceOptions{Format: "csv"}))
	assert.ErrorIs(t, err, io.ErrClosedPipe)
	assert.Less(t, session.Log.End, session.Duration/10)
}

type lineCounter int

func (c *lineCounter) Write(p []byte) (int, error) {
	*c += lineCounter(bytes.Count(p, []byte("\n")))
	return len(p), nil
}

// BenchmarkMillionEvents compares the formats on two trials. The times include the simulation.
func BenchmarkMillionEvents(b *testing.B) {
	const slowMembers = `
system: {protocol: swim, preset: deployed, members: 64}
network: {latency: 1ms}
faults: [{at: 1s, slow: {members: 16, blocked: 4s, normal: 1s, for: 1600s}}]
run: {duration: 1600s}`
	for _, c := range []struct{ name, definition string }{{"membership", slowMembers}, {"messages", lossyCluster}} {
		for _, format := range []string{"text", "jsonl", "csv"} {
			b.Run(c.name+"/"+format, func(b *testing.B) {
				spec := parseSpec(b, c.definition)
				options := trial.TraceOptions{Format: strings.TrimPrefix(format, "text"), Messages: c.name == "messages"}
				var lines lineCounter
				b.ReportAllocs()
				for b.Loop() {
					require.NoError(b, worlds.NewSimulation(nil).Trace(b.Context(), spec, options, &lines))
				}
				b.ReportMetric(float64(lines)/float64(b.N), "rows/op")
			})
		}
	}
}
