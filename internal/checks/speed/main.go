// Command speed measures the simulator and the protocols beside their peers, and prints
// docs/performance.md. `make speed` runs it from the repository's root. Given the title of one
// section, it measures and prints only that section.
package main

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"log"
	"maps"
	"math"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/perf/benchfmt"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/text/number"
)

// section is a part of the page: what one command measures.
type section struct {
	title, text string
	dir         string // of the module
	command     string
	read        func(output []byte) (results, error)
	columns     []column
}

// column is one metric of a section's results.
type column struct {
	label, unit string
	factor      float64 // from the unit to the label's; 0 means 1
}

// results are the rows that a command has measured, each with its values by unit.
type results struct {
	names  []string
	values map[string]map[string]runs
}

// runs are the values of one measurement, in ascending order.
type runs []float64

// format writes the median, and the range of several runs. Each is multiplied by a factor.
func (r runs) format(factor float64) string {
	text := formatValue(factor * (r[(len(r)-1)/2] + r[len(r)/2]) / 2)
	if len(r) > 1 {
		text += fmt.Sprintf(" (%s to %s)", formatValue(factor*r[0]), formatValue(factor*r[len(r)-1]))
	}
	return text
}

// add adds a row, or another run of one.
func (r *results) add(name string, values map[string]float64) {
	if r.values == nil {
		r.values = map[string]map[string]runs{}
	}
	if r.values[name] == nil {
		r.names, r.values[name] = append(r.names, name), map[string]runs{}
	}
	for unit, value := range values {
		r.values[name][unit] = append(r.values[name][unit], value)
		slices.Sort(r.values[name][unit])
	}
}

const bench = "go test -vet=off -run ^$ -bench "

// The page's conclusion quotes these two rows.
const (
	lifeguardRow = "ten cells"
	millionRow   = "members=1000000, table=roster"
)

var sections = []section{
	{
		title: "Lifeguard's main experiment",
		text: "This benchmark runs 128-member configurations that cover every parameter value of `lifeguard2018/interval`. " +
			"For the last column, we take turns timing memberlist v0.1.0 and the simulator on the same trial. That trial doesn't model the CPU time per message or Consul's compression. " +
			"Each number is the median of five runs with different seeds, followed by their range.",
		command: bench + "Interval -benchtime 1x -count 5 ./internal/checks/speed", read: readBenchmarks,
		columns: []column{{label: "Trials per minute", unit: "trials/min"}, {label: "Events per second", unit: "events/s"}, {label: "CPU time, memberlist ÷ swimlab", unit: "memberlist/ours"}},
	},
	{
		title: "Idle simulated cluster", text: "With `table=dense`, each member has its own membership list. With `table=roster`, members store only their differences from a shared list.",
		command: bench + "QuietGroup ./internal/worlds/sim", read: readBenchmarks,
		columns: []column{{label: "Events per second", unit: "events/s"}, {label: "Members × simulated seconds per second", unit: "member-s/s"}, {label: "Bytes per member", unit: "B/member"}},
	},
	{
		title: "Go library",
		text: "Each library runs a 64-member cluster on the loopback interface, one after the other. Costs are per idle member. " +
			"The default member also speaks Serf's protocol and keeps network coordinates, which memberlist and the `Plain` family don't. " +
			"Most CPU time goes to waking up, which swimlab avoids when it has nothing to gossip. " +
			"The last column times a single crash, and varies by seconds from run to run.",
		dir: "internal/peer", command: "go run ./sidebyside -members 64", read: readSideBySide,
		columns: []column{{label: "CPU (µs per second)", unit: "CPU MS/S", factor: 1e3}, {label: "Memory (kB)", unit: "KB"},
			{label: "Bytes sent per second", unit: "BYTES/S"}, {label: "Time to declare a crashed member dead (s)", unit: "CRASH: FIRST S"}},
	},
}

// rowLabels replace the names of rows that would tell a reader nothing.
var rowLabels = map[string]string{
	lifeguardRow:    "ten configurations",
	"memberlist":    "memberlist v0.7.0",
	"swimlab":       "swim/live, default",
	"swimlab-plain": "swim/live, `Plain` family",
}

func main() {
	if len(os.Args) > 1 {
		printSection(os.Args[1])
		return
	}
	var outputs [][]byte
	for _, s := range sections {
		outputs = append(outputs, s.measure())
	}
	page, err := writePage(fmt.Sprintf("%s; %s", run.Machine(), runtime.Version()), outputs)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Print(page)
}

func printSection(title string) {
	at := slices.IndexFunc(sections, func(s section) bool { return s.title == title })
	if at < 0 {
		log.Fatalf("no section is called %q; use one of the headings in docs/performance.md", title)
	}
	text, _, err := sections[at].write(sections[at].measure())
	if err != nil {
		log.Fatal(err)
	}
	fmt.Print(text)
}

// measure runs the section's command and returns its output. It exits if the command fails.
func (s section) measure() []byte {
	words := strings.Fields(s.command)
	cmd := exec.Command(words[0], words[1:]...)
	cmd.Dir, cmd.Stderr = s.dir, os.Stderr
	output, err := cmd.Output()
	if err != nil {
		log.Fatalf("%s: %v\n%s", s.command, err, output)
	}
	return output
}

// write makes the section of its command's output.
func (s section) write(output []byte) (text string, measured results, err error) {
	if measured, err = s.read(output); err == nil {
		text, err = tabulate(measured, s.columns)
	}
	if err != nil {
		return "", measured, fmt.Errorf("%s: %w", s.command, err)
	}
	return fmt.Sprintf("\n## %s\n\n%s\n\n%s", s.title, s.text, text), measured, nil
}

// writePage makes the page of the outputs of all sections' commands.
func writePage(machine string, outputs [][]byte) (string, error) {
	all := map[string]map[string]runs{}
	var body strings.Builder
	for i, s := range sections {
		text, measured, err := s.write(outputs[i])
		if err != nil {
			return "", err
		}
		body.WriteString(text)
		maps.Copy(all, measured.values)
	}
	ratio, bytesEach := all[lifeguardRow]["memberlist/ours"], all[millionRow]["B/member"]
	if ratio == nil || bytesEach == nil {
		return "", fmt.Errorf("the conclusion lacks a value; want the rows %q and %q", lifeguardRow, millionRow)
	}
	return fmt.Sprintf("# Performance\n\n"+
		"On Lifeguard's main experiment, HashiCorp's memberlist library (v0.1.0) uses %s times as much CPU time as the simulator, as the median and range of %d runs. "+
		"Both run in *virtual time*, on a simulated clock that jumps from one event to the next instead of waiting. "+
		"Simulating an idle cluster of a million members takes %s bytes per member.\n\n"+
		"For the time, memory, and disk space that the experiments need, see [Run experiments](run-experiments.md#time-memory-and-disk-space).\n\n"+
		"`make speed` generates this page. Its numbers come from this machine: %s.\n"+
		"Rates in the first two tables are based on CPU time. A virtual machine's speed varies, so the ratios are more reliable than the absolute times.\n%s",
		ratio.format(1), len(ratio), bytesEach.format(1), machine, &body), nil
}

// readBenchmarks reads the output of go test -bench.
func readBenchmarks(output []byte) (results, error) {
	var read results
	r := benchfmt.NewReader(bytes.NewReader(output), "benchmarks")
	for r.Scan() {
		result, is := r.Result().(*benchfmt.Result)
		if !is {
			continue
		}
		_, name, _ := strings.Cut(result.Name.String(), "/")
		name = strings.TrimSuffix(name, fmt.Sprint("-", runtime.GOMAXPROCS(0)))
		values := map[string]float64{}
		for _, v := range result.Values {
			values[v.Unit] = v.Value
		}
		read.add(strings.NewReplacer("_", " ", "/", ", ").Replace(name), values)
	}
	return read, r.Err()
}

// readSideBySide reads the table of internal/peer/sidebyside, whose headers serve as units. The column
// without a header names the implementation.
func readSideBySide(output []byte) (results, error) {
	var read results
	var header []string
	for line := range strings.Lines(string(output)) {
		if !strings.HasPrefix(line, "|") {
			continue
		}
		cells := strings.Split(strings.Trim(line, "|\n"), "|")
		for i := range cells {
			cells[i] = strings.TrimSpace(cells[i])
		}
		if header == nil {
			header = cells
			continue
		}
		nameAt := slices.Index(header, "")
		if nameAt < 0 || len(cells) != len(header) {
			return results{}, fmt.Errorf("the row %q does not fit the header %q", cells, header)
		}
		values := map[string]float64{}
		for i, cell := range cells {
			if value, err := strconv.ParseFloat(cell, 64); err == nil {
				values[header[i]] = value
			}
		}
		read.add(cells[nameAt], values)
	}
	return read, nil
}

// tabulate makes a Markdown table.
func tabulate(measured results, columns []column) (string, error) {
	if len(measured.names) == 0 {
		return "", errors.New("the output has no measurements")
	}
	table := "| |"
	for _, c := range columns {
		table += " " + c.label + " |"
	}
	table += "\n|---|" + strings.Repeat("--:|", len(columns)) + "\n"
	for _, name := range measured.names {
		label, renamed := rowLabels[name]
		if !renamed {
			label = name
		}
		table += "| " + label + " |"
		for _, c := range columns {
			value, found := measured.values[name][c.unit]
			if !found {
				return "", fmt.Errorf("%s reports no %s", name, c.unit)
			}
			table += " " + value.format(cmp.Or(c.factor, 1)) + " |"
		}
		table += "\n"
	}
	return table, nil
}

// formatValue writes at most three significant digits and two decimals: 4,460,000, 76.8, 0.94.
func formatValue(v float64) string {
	step := math.Max(0.01, math.Pow10(int(math.Floor(math.Log10(math.Max(v, 1))))-2))
	return number.Grouped(number.Rounded(math.Round(v/step)*step, 3))
}
