//go:build linux

package main

import (
	"encoding/json"
	"fmt"
	"math"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	definitionFile   = "../../../experiments/agreement/real-network.yaml"
	measurementsFile = "../../../experiments/agreement/recorded/real-network.jsonl"
)

var (
	entryStart    = regexp.MustCompile(`^ *- |^\w`)
	metricMarker  = regexp.MustCompile(`# measured: (\w+)`)
	errorMarker   = regexp.MustCompile(`# error of: (\w+)\n +points: (\[\[[^}]*\]\])}`)
	scenarioName  = regexp.MustCompile(`(?m)^    - \{?name: (\w+)`) // in the sweep, whose order numbers the rows of a figure
	namedNumber   = regexp.MustCompile(`(\w+)(" \? |, |: )[\d.]+`)  // as in `"kill" ? 6.2`, `[kill, 6.2]`, and `kill: 6.2`
	scenarioList  = regexp.MustCompile(`scenario: \[(.*?)\]`)
	publishedList = regexp.MustCompile(`published: \[[\d., ]+\]`) // in the order of the scenarioList above it
)

// measurements has the runs of each scenario.
type measurements map[string][]map[string]any

func readMeasurements(t *testing.T) measurements {
	text, err := os.ReadFile(measurementsFile)
	require.NoError(t, err)
	all := measurements{}
	for line := range strings.Lines(string(text)) {
		var run map[string]any
		require.NoError(t, json.Unmarshal([]byte(line), &run), measurementsFile)
		name := fmt.Sprint(run["scenario"])
		all[name] = append(all[name], run)
	}
	for _, s := range append([]scenario{control}, scenarios...) {
		require.NotEmpty(t, all[s.name], "%s has no run of %s", measurementsFile, s.name)
	}
	return all
}

// mean returns four significant digits, and counts true as 1.
func (m measurements) mean(scenario, metric string) string {
	sum := 0.0
	for _, run := range m[scenario] {
		if value, isNumber := run[metric].(float64); isNumber {
			sum += value
		} else if run[metric] == true {
			sum++
		}
	}
	rounded, _ := strconv.ParseFloat(fmt.Sprintf("%.4g", sum/float64(len(m[scenario]))), 64)
	return strconv.FormatFloat(rounded, 'f', -1, 64)
}

// fillIn replaces the numbers in each marked entry of the definition.
func (m measurements) fillIn(definition string) string {
	var filled strings.Builder
	var metric string
	var means []string
	for line := range strings.Lines(definition) {
		if marker := metricMarker.FindStringSubmatch(line); marker != nil {
			metric = marker[1]
		} else if entryStart.MatchString(line) {
			metric = ""
		}
		if list := scenarioList.FindStringSubmatch(line); list != nil {
			means = nil
			for name := range strings.SplitSeq(list[1], ", ") {
				means = append(means, m.mean(name, metric))
			}
		}
		if metric != "" {
			line = publishedList.ReplaceAllString(line, "published: ["+strings.Join(means, ", ")+"]")
			line = namedNumber.ReplaceAllStringFunc(line, func(text string) string {
				if parts := namedNumber.FindStringSubmatch(text); m[parts[1]] != nil {
					return parts[1] + parts[2] + m.mean(parts[1], metric)
				}
				return text
			})
		}
		filled.WriteString(line)
	}
	return filled.String()
}

// studentsT has the 97.5% quantile of Student's t distribution for the mean of so many runs.
var studentsT = map[int]float64{2: 12.706, 3: 4.303, 4: 3.182, 5: 2.776, 6: 2.571, 7: 2.447, 8: 2.365, 9: 2.306, 10: 2.262}

// relativeError returns half of the 95% confidence interval of a mean, as a fraction of the mean. It is NaN if the mean is 0.
func (m measurements) relativeError(t *testing.T, scenario, metric string) float64 {
	n := float64(len(m[scenario]))
	require.Contains(t, studentsT, len(m[scenario]), "add the quantile for the number of runs of %s", scenario)
	var sum, squares float64
	for _, run := range m[scenario] {
		value, _ := run[metric].(float64)
		sum, squares = sum+value, squares+value*value
	}
	return studentsT[len(m[scenario])] * math.Sqrt(max(0, squares-sum*sum/n)/(n-1)/n) / (sum / n)
}

// fillInErrors replaces the points of each entry that draws the measurements' confidence intervals around a ratio of 1.
func (m measurements) fillInErrors(t *testing.T, definition string) string {
	return errorMarker.ReplaceAllStringFunc(definition, func(entry string) string {
		parts := errorMarker.FindStringSubmatch(entry)
		var points, lines []string
		for row, name := range scenarioName.FindAllStringSubmatch(definition, -1) {
			if spread := m.relativeError(t, name[1], parts[1]); !math.IsNaN(spread) {
				points = append(points, fmt.Sprintf("[%d, 1, %.3f, %.3f]", row, max(0, 1-spread), 1+spread))
			}
		}
		for line := range slices.Chunk(points, 5) {
			lines = append(lines, strings.Join(line, ", "))
		}
		return strings.Replace(entry, parts[2], "["+strings.Join(lines, ",\n                  ")+"]", 1)
	})
}

func TestExperimentQuotesTheMeasurements(t *testing.T) {
	definition, err := os.ReadFile(definitionFile)
	require.NoError(t, err)
	require.Regexp(t, metricMarker, string(definition))
	m := readMeasurements(t)
	want := m.fillInErrors(t, m.fillIn(string(definition)))
	if os.Getenv("REWRITE") != "" {
		require.NoError(t, os.WriteFile(definitionFile, []byte(want), 0o644))
		return
	}
	assert.Equal(t, want, string(definition), "to update the definition, run REWRITE=1 go test ./realnet")
}
