package importing

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/tidwall/gjson"
)

// metrics collects series of Prometheus: a row for each set of labels and instant, a column for each metric.
type metrics struct {
	*job
	rows  [][]field
	index map[string]int
	names map[string]bool // of the columns that are metrics
	// operands are the metrics that went into another one.
	operands map[string]bool
}

func newMetrics(j *job) *metrics {
	return &metrics{job: j, index: map[string]int{}, names: map[string]bool{}, operands: map[string]bool{}}
}

// partLabels name a part or a statistic of a metric, so they belong to its column.
var partLabels = wordSet("phase quantile type stat")

func (m *metrics) add(name string, labels []field, instant, value string) {
	m.countText("timestamps", instant)
	if program, _, _ := strings.Cut(name, "_"); slices.Contains([]string{"go", "process", "promhttp", "scrape"}, program) || name == "up" || strings.HasSuffix(name, "_bucket") || strings.HasSuffix(name, "_created") {
		m.leave(isOtherMatter, 0)
		m.countText(name, value)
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
	m.rows[at], m.names[name] = append(m.rows[at], field{name: name, cell: value}), true
}

// table has, of a histogram or summary, the mean.
func (m *metrics) table() []*table {
	t := m.newRecords("metrics of Prometheus")
	t.list, t.scraped = true, true
	for _, row := range m.rows {
		for i, f := range row {
			metric, isSum := strings.CutSuffix(f.name, "_sum")
			if !isSum {
				continue
			}
			if at := slices.IndexFunc(row, func(f field) bool { return f.name == metric+"_count" }); at >= 0 {
				sum, _ := strconv.ParseFloat(f.cell, 64)
				count, _ := strconv.ParseFloat(row[at].cell, 64)
				row[i] = field{name: metric + "_mean", cell: strconv.FormatFloat(sum/count, 'g', -1, 64)}
				m.names[row[i].name], m.operands[row[at].name] = true, true
			}
		}
		t.addRecord(0, m.completeLoss(m.subtractLookup(row)))
	}
	for c, name := range t.columns {
		for i := 0; i < len(t.rows) && m.operands[name]; i++ {
			t.useCells(i, c)
		}
		if m.names[name] {
			t.spent = append(t.spent, c)
		}
	}
	m.findEnds(t.table)
	m.checkFailedProbes(t.table)
	return []*table{t.table}
}

var (
	metricLine = regexp.MustCompile(`^[a-zA-Z_:][\w:]*\{\s*\w+="`)
	metricName = regexp.MustCompile(`^[a-zA-Z_:][\w:]*`)
)

// readMetrics reads the text of a /metrics page, in Prometheus' format or as OpenMetrics. It takes
// each line for itself, as pages may be joined, or cut out by grep.
func readMetrics(j *job, text string) ([]*table, error) {
	if !strings.Contains(text[:min(len(text), 1<<16)], "# TYPE ") && !slices.ContainsFunc(sampleLines(text), metricLine.MatchString) {
		return nil, nil
	}
	const cellsOfASample = 10 // its labels take as much memory
	if !j.fits(cellsOfASample * strings.Count(text, "\n")) {
		return nil, j.err
	}
	m, number := newMetrics(j), 0
	for line := range strings.Lines(text) {
		number++
		if line = strings.TrimSpace(line); line != "" && line[0] != '#' && j.step("line", number) && !m.addLine(line) {
			return nil, j.errorf(number, `invalid Prometheus metric (%s); expected lines such as ping_rtt_seconds{target="b"} 0.02`, short(line))
		}
	}
	return m.table(), nil
}

// addLine reads name{label="value",…} value timestamp # exemplar, and reports whether it is that.
func (m *metrics) addLine(line string) bool {
	name := metricName.FindString(line)
	rest, open := strings.CutPrefix(strings.TrimSpace(line[len(name):]), "{")
	var labels []field
	for open {
		var closed bool
		if rest, closed = strings.CutPrefix(strings.TrimLeft(rest, ", \t"), "}"); closed {
			break
		}
		label := metricName.FindString(rest)
		if label, rest = cutQuoted(label, rest[len(label):]); label == "" {
			return false
		}
		after, isLabel := strings.CutPrefix(strings.TrimSpace(rest), "=")
		if !isLabel && name == "" { // a name with dots stands in quotes, among the labels
			name = label
			continue
		}
		quoted, err := strconv.QuotedPrefix(strings.TrimSpace(after))
		if err != nil || !isLabel {
			return false
		}
		value, _ := strconv.Unquote(quoted)
		labels, rest = append(labels, field{name: label, cell: value}), strings.TrimSpace(after)[len(quoted):]
	}
	rest, _, _ = strings.Cut(rest, "#")
	numbers := strings.Fields(rest)
	if name == "" || len(numbers) < 1 || len(numbers) > 2 {
		return false
	}
	value, err := strconv.ParseFloat(numbers[0], 64)
	m.add(name, labels, strings.Join(numbers[1:], ""), strconv.FormatFloat(value, 'f', -1, 64))
	return err == nil
}

// cutQuoted takes a name in quotes off the text, unless a plain one was found.
func cutQuoted(plain, text string) (name, rest string) {
	quoted, err := strconv.QuotedPrefix(text)
	if plain != "" || err != nil {
		return plain, text
	}
	name, _ = strconv.Unquote(quoted)
	return name, text[len(quoted):]
}

// answerError is what Prometheus' API says of a query that failed.
func answerError(j *job, answer gjson.Result) error {
	return j.errorf(0, "the file contains a Prometheus API error (%.200s); fix the query and export the result again", answer.Get("error").Str)
}

// readSeries reads the results of Prometheus' API: of a query, or of a query over a range.
func readSeries(j *job, items items) ([]*table, error) {
	m := newMetrics(j)
	j.documents = nil // the account goes by metrics, since all their values have the same key
	var add func(series gjson.Result)
	add = func(series gjson.Result) {
		if series.Get("status").Str == "error" {
			j.err = cmp.Or(j.err, answerError(j, series))
		}
		if result := series.Get("data.result"); result.IsArray() { // one of several answers
			for warning := range elements(series.Get("warnings")) {
				j.warn("%s contains a Prometheus warning: %.200s", j.file, warning.Str)
			}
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
				labels = append(labels, field{name: l.key, cell: cellOf(l.value)})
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
	return m.table(), j.err
}
