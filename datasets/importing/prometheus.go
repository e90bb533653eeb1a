package importing

import (
	"errors"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
	"github.com/tidwall/gjson"
)

// metrics collects series of Prometheus: a row for each set of labels and instant, a column for each metric.
type metrics struct {
	*job
	rows  [][]field
	index map[string]int
}

// partLabels name a part or a statistic of a metric, so they belong to its column.
var partLabels = wordSet("phase quantile type stat")

func (m *metrics) add(name string, labels []field, instant, value string) {
	if program, _, _ := strings.Cut(name, "_"); slices.Contains([]string{"go", "process", "promhttp", "scrape"}, program) || strings.HasSuffix(name, "_bucket") {
		m.leave(isOtherMatter, 0)
		return
	}
	slices.SortFunc(labels, func(a, b field) int { return strings.Compare(a.name, b.name) })
	key := instant
	var row []field
	for _, l := range labels {
		switch {
		case l.name == "quantile":
			name += "_quantile_" + l.cell
		case partLabels[l.name]:
			name += "_" + l.cell
		default:
			key, row = key+"\x00"+l.name+"\x00"+l.cell, append(row, l)
		}
	}
	at, known := m.index[key]
	if !known || slices.ContainsFunc(m.rows[at], func(f field) bool { return f.name == name }) { // of a later scrape
		at, m.index[key], m.rows = len(m.rows), len(m.rows), append(m.rows, row)
	}
	m.rows[at] = append(m.rows[at], field{name, value})
}

// table has, of a histogram or summary, the mean.
func (m *metrics) table() []*table {
	t := m.newRecords("metrics of Prometheus")
	t.list = true
	for _, row := range m.rows {
		for i, f := range row {
			metric, isSum := strings.CutSuffix(f.name, "_sum")
			if !isSum {
				continue
			}
			if at := slices.IndexFunc(row, func(f field) bool { return f.name == metric+"_count" }); at >= 0 {
				sum, _ := strconv.ParseFloat(f.cell, 64)
				count, _ := strconv.ParseFloat(row[at].cell, 64)
				row[i] = field{metric + "_mean", strconv.FormatFloat(sum/count, 'g', -1, 64)}
			}
		}
		t.addRecord(0, row)
	}
	return []*table{t.table}
}

var metricLine = regexp.MustCompile(`^[a-zA-Z_:][\w:]*\{\s*\w+="`)

// readMetrics reads the text of a /metrics page, or of several.
func readMetrics(j *job, text string) ([]*table, error) {
	if !strings.Contains(text[:min(len(text), 1<<16)], "# TYPE ") && !slices.ContainsFunc(sampleLines(text), metricLine.MatchString) {
		return nil, nil
	}
	// Without its comments, the parser takes each line for itself: pages may be joined, or cut out by grep.
	var samples strings.Builder
	for line := range strings.Lines(text) {
		if line = strings.TrimSpace(line); !strings.HasPrefix(line, "#") {
			line, _, _ = strings.Cut(line, " # {") // an exemplar
			samples.WriteString(line)
		}
		samples.WriteByte('\n')
	}
	const cellsOfASample = 10 // it takes the parser as much memory
	if !j.fits(cellsOfASample * strings.Count(text, "\n")) {
		return nil, j.err
	}
	parser := expfmt.NewTextParser(model.UTF8Validation)
	families, err := parseMetrics(j, &parser, samples.String())
	if wrong, is := errors.AsType[expfmt.ParseError](err); is {
		return nil, j.errorf(wrong.Line, "is no metric of Prometheus (%.100s); want lines such as ping_rtt_seconds{target=\"b\"} 0.02", wrong.Msg)
	}
	if err != nil {
		return nil, err
	}
	return families.table(), nil
}

func parseMetrics(j *job, parser *expfmt.TextParser, text string) (_ *metrics, err error) {
	defer j.catchDamage("page of metrics", &err)
	families, err := parser.TextToMetricFamilies(strings.NewReader(text))
	if err != nil {
		return nil, err
	}
	m := &metrics{job: j, index: map[string]int{}}
	for _, name := range slices.Sorted(maps.Keys(families)) {
		for _, metric := range families[name].GetMetric() {
			var labels []field
			for _, l := range metric.GetLabel() {
				labels = append(labels, field{l.GetName(), l.GetValue()})
			}
			m.add(name, labels, strconv.FormatInt(metric.GetTimestampMs(), 10), strconv.FormatFloat(metric.GetUntyped().GetValue(), 'f', -1, 64))
		}
	}
	return m, nil
}

// readSeries reads the results of Prometheus' API: of a query, or of a query over a range.
func readSeries(j *job, items items) []*table {
	m := &metrics{job: j, index: map[string]int{}}
	var add func(series gjson.Result)
	add = func(series gjson.Result) {
		if result := series.Get("data.result"); result.IsArray() { // one of several answers
			for series := range elements(result) {
				add(series)
			}
			return
		}
		name, labels := "value", []field(nil)
		for _, l := range members(series.Get("metric")) {
			if l.key == "__name__" {
				name = l.value.Str
			} else {
				labels = append(labels, field{l.key, cellOf(l.value)})
			}
		}
		points := elements(series.Get("values"))
		if point := series.Get("value"); point.Exists() {
			points = slices.Values([]gjson.Result{point})
		}
		for point := range points {
			if !j.fits(len(m.rows)*(len(labels)+1)) || !j.step("point", len(m.rows)) {
				return
			}
			m.add(name, labels, point.Get("0").Raw, cellOf(point.Get("1")))
		}
	}
	for series := range items {
		add(series)
	}
	return m.table()
}
