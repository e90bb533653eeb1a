package importing

import (
	"cmp"
	"encoding/json"
	"errors"
	"iter"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/tidwall/gjson"
)

// items are the elements of a list, or the values of a file that has one a line.
type items = iter.Seq[gjson.Result]

var jsonStart = regexp.MustCompile(`^\s*(?:(?:#|//).*\n\s*)*(?:\{|\[\s*(?:[\[{"\]]|$|(?:-?[\d.]+|null|NaN)\s*,))`)

// markdownRule is the line below a table's header. A page may begin with braces, as in "{: #march}", but JSON never has this.
var markdownRule = regexp.MustCompile(`(?m)^ *\|? *:?-+:? *\|`)

// readJSON reads one value, or one a line.
func readJSON(j *job, text string) ([]*table, error) {
	head := text[:min(len(text), 1<<16)]
	if !jsonStart.MatchString(head) || markdownRule.MatchString(head) {
		return nil, nil
	}
	values, err := j.splitJSON(text)
	if err != nil {
		return nil, err
	}
	j.documents = func(yield func(gjson.Result) bool) {
		offset := 0
		for _, value := range values {
			document := gjson.Parse(value)
			if document.Index, offset = offset, offset+len(value); !yield(document) {
				return
			}
		}
	}
	w := &walker{records: j.newRecords("JSON"), oneDocument: len(values) == 1}
	var tables []*table
	switch {
	case j.o.Path != "":
		tables, err = readPath(j)
	case len(values) == 1:
		tables, err = w.readValue(firstOf(j.documents))
	default:
		tables, err = w.readItems(j.documents)
	}
	if err == nil && j.err == nil && !slices.ContainsFunc(tables, func(t *table) bool { return len(t.rows) > 0 }) {
		err = noTimes{j.errorf(0, "no round-trip times found in the JSON; use --path to say where they are, or see docs/use-datasets.md for the supported layouts")}
	}
	return tables, err
}

// splitJSON finds the values of a file and checks them: first their depth, in one pass.
// It turns Python's NaN and Infinity into null.
func (j *job) splitJSON(text string) (values []string, err error) {
	var mended strings.Builder // the present value, up to copied
	depth, start, copied := 0, 0, 0
	lineAt := func(i int) int { return 1 + strings.Count(text[:min(i, len(text))], "\n") }
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '{' || c == '[':
			if depth == 0 {
				start, copied = i, i
			}
			depth++
			if err := j.limits.CheckNesting(j.file, depth); err != nil {
				return nil, err
			}
		case depth == 0 && (c == '#' || strings.HasPrefix(text[i:], "//")):
			line, _, _ := strings.Cut(text[i:], "\n")
			j.leave(isRemark, 0)
			j.countText(inRemarks, line)
			i += len(line)
		case depth == 0:
			if c > ' ' && c != ',' {
				return nil, j.errorf(lineAt(i), "invalid JSON (unexpected %s after a value); check that the file is complete and contains only JSON", short(text[i:]))
			}
		case c == '"':
			for i++; i < len(text) && text[i] != '"'; i++ {
				if text[i] == '\\' {
					i++
				}
			}
		case c == 'N' || c == 'I' || c == '-':
			for _, word := range []string{"NaN", "Infinity", "-Infinity"} {
				if strings.HasPrefix(text[i:], word) {
					mended.WriteString(text[copied:i])
					mended.WriteString("null")
					copied = i + len(word)
					i = copied - 1
				}
			}
		case c == '}' || c == ']':
			if depth--; depth > 0 {
				continue
			}
			value := text[copied : i+1]
			if copied > start {
				mended.WriteString(value)
				value = mended.String()
				mended.Reset()
			}
			if !gjson.Valid(value) {
				wrong, _ := errors.AsType[*json.SyntaxError](json.Unmarshal([]byte(value), new(json.RawMessage)))
				wrong = cmp.Or(wrong, &json.SyntaxError{})
				line := lineAt(start) + strings.Count(value[:min(int(wrong.Offset), len(value))], "\n")
				return nil, j.errorf(line, "invalid JSON (%v); check that the file is complete and contains only JSON", wrong)
			}
			if values = append(values, value); !j.fits(len(values)) || !j.step("value", len(values)) {
				return nil, j.err
			}
		}
	}
	if depth > 0 {
		return nil, j.errorf(lineAt(len(strings.TrimRight(text, "\n"))), "unexpected end of JSON; check whether the file is truncated")
	}
	return values, nil
}

type member struct {
	key   string
	value gjson.Result
}

func members(object gjson.Result) (all []member) {
	if object.IsObject() {
		object.ForEach(func(key, value gjson.Result) bool {
			all = append(all, member{key.Str, value})
			return true
		})
	}
	return all
}

func elements(list gjson.Result) items {
	return func(yield func(gjson.Result) bool) {
		if list.IsArray() {
			list.ForEach(func(_, value gjson.Result) bool { return yield(value) })
		}
	}
}

func firstOf(all items) gjson.Result {
	for item := range all {
		return item
	}
	return gjson.Result{}
}

func isScalar(v gjson.Result) bool { return v.Type != gjson.JSON }

func cellOf(v gjson.Result) string {
	switch v.Type {
	case gjson.String:
		return strings.TrimSpace(v.Str)
	case gjson.Null, gjson.JSON:
		return ""
	}
	return v.Raw
}

func fieldOf(name string, v gjson.Result) field {
	return field{name: name, cell: cellOf(v), offset: v.Index}
}

// scalars are the cells of a list that holds no lists or objects; nil of anything else.
func scalars(list gjson.Result) (cells []string) {
	for v := range elements(list) {
		if !isScalar(v) {
			return nil
		}
		cells = append(cells, cellOf(v))
	}
	return cells
}

func isRows(v gjson.Result) bool { return scalars(firstOf(elements(v))) != nil }

// depthOf goes by the first elements of lists.
func depthOf(v gjson.Result) int {
	if isScalar(v) {
		return 0
	}
	deepest, seen := 0, 0
	v.ForEach(func(_, inner gjson.Result) bool {
		deepest, seen = max(deepest, depthOf(inner)), seen+1
		return seen < 3 || v.IsObject() && seen < 50
	})
	return deepest + 1
}

// readValue goes down to the data, and recognises its form.
func (w *walker) readValue(v gjson.Result) ([]*table, error) {
	if v.IsArray() {
		return w.readItems(elements(v))
	}
	if tables, known, err := readReports(w.job, slices.Values([]gjson.Result{v})); known {
		return tables, err
	}
	all := members(v)
	if tables := w.readFrame(all); tables != nil {
		return tables, nil
	}
	data := w.findData(all)
	if data >= 0 {
		w.findCrossingKeys(all)
	}
	if data < 0 || w.isNode(all[data]) {
		return w.readNested(slices.Values([]gjson.Result{v}))
	}
	key := all[data].key
	w.doubtKey(all[data], all)
	isOther := func(m member) bool {
		return m.key != key && !slices.Contains([]string{"null", "[]", "{}"}, m.value.Raw)
	}
	if all[data].value.IsObject() && !slices.ContainsFunc(all, isOther) { // A lone key may be the source.
		w.doubtName(key)
	}
	for i, m := range all {
		if i != data {
			w.takeContext(m)
		}
	}
	if h := w.heading(key); h.rank() < unranked {
		w.context.value = key
	}
	if (key == "links" || key == "edges") && all[data].value.IsArray() {
		w.links, w.bothWays = true, v.Get("directed").Type != gjson.True
	}
	return w.readValue(all[data].value)
}

// findData is the member that holds the data beside facts about it, or -1: a graph's links,
// or the only member that lies deeper than the others and is no node.
func (w *walker) findData(all []member) int {
	data, deepest, alone := -1, 0, false
	for i, m := range all {
		switch depth := depthOf(m.value); {
		case (m.key == "links" || m.key == "edges") && depth > 1:
			return i
		case depth > deepest:
			data, deepest, alone = i, depth, true
		case depth == deepest:
			alone = false
		}
	}
	if !alone {
		return -1
	}
	h := w.heading(all[data].key)
	if h.namesTime() && deepest == 1 && w.isRecord(members(all[data].value)) || h.namesNode() && h.has(side) && deepest == 1 && !w.isWrapper(all[data].key) {
		return -1 // the fields of one record
	}
	described := slices.ContainsFunc(all, func(m member) bool {
		return m.key != all[data].key && (m.value.Type == gjson.String || m.value.Type == gjson.Number || depthOf(m.value) > 0 && len(m.value.Raw) > 2)
	})
	if w.isWrapper(all[data].key) || h.namesTime() || described && !w.isRecord(all) {
		return data
	}
	return -1
}

// readItems recognises a list by its first item.
func (w *walker) readItems(all items) ([]*table, error) {
	if tables, known, err := readReports(w.job, all); known {
		return tables, err
	}
	if scalars(firstOf(all)) != nil {
		t := w.newTable("JSON")
		t.remarks, t.title = w.remarks, w.context.value
		t.addRows(all, nil)
		return []*table{t}, nil
	}
	return w.readNested(all)
}

// readNested reads the reports of a tool within some values, or else their records and maps. Options that name columns are about the latter.
func (w *walker) readNested(all items) ([]*table, error) {
	if !w.o.namesAnEnd() && w.o.Where == nil && slices.Contains([]string{"", "avg", "min", "max"}, w.o.Value) {
		if tables, known, err := readReports(w.job, slices.Values(w.findReports(all))); known {
			return tables, err
		}
	}
	w.findPeerKeys(all)
	w.shallowKeys = map[string]bool{}
	tables := w.walkAll(all)
	if len(w.levels.keys) > 1 { // other rows have nodes at that depth
		for _, key := range slices.Sorted(maps.Keys(w.shallowKeys)) {
			w.doubtName(key)
		}
	}
	return tables, nil
}

// addRows adds lists of cells, each after its label if there are labels.
func (t *table) addRows(rows items, labels []string) {
	for row := range rows {
		var cells []field
		for v := range elements(row) {
			if !isScalar(v) {
				cells = nil
				break
			}
			cells = append(cells, fieldOf("", v))
		}
		if i := len(t.rows); i < len(labels) {
			cells = slices.Insert(cells, 0, field{cell: labels[i]})
		}
		if len(cells) == 0 {
			t.leave(isUnknown, 0)
		} else if t.addFields(0, cells); t.err != nil {
			return
		}
	}
}

// readFrame recognises a table that is stored in parts: rows beside their names, or column by column.
func (w *walker) readFrame(all []member) (tables []*table) {
	for _, m := range all {
		if !isRows(m.value) || (m.key == "links" || m.key == "edges") {
			continue
		}
		t := w.newTable("JSON")
		rows, width := 0, len(scalars(firstOf(elements(m.value))))
		for range elements(m.value) {
			rows++
		}
		from, to := w.findNames(all, rows, source, "index"), w.findNames(all, width, destination, "columns")
		if t.title, t.columns = m.key, to; from != nil && to != nil {
			t.columns = slices.Insert(to, 0, "")
		}
		t.addRows(elements(m.value), from)
		tables = append(tables, t)
	}
	if tables == nil {
		return w.readColumns(all)
	}
	for _, m := range all {
		w.takeContext(m)
	}
	for _, t := range tables {
		t.remarks = append(slices.Clip(w.remarks), w.context.value)
	}
	return tables
}

// findNames finds the names of a matrix's rows or columns among the lists beside it.
func (w *walker) findNames(all []member, n int, of sense, key string) (names []string) {
	best := 0
	for _, m := range all {
		cells := scalars(m.value)
		if first := firstOf(elements(m.value)); first.IsObject() {
			for node := range elements(m.value) {
				cells = append(cells, cmp.Or(cellOf(node.Get("name")), cellOf(node.Get("label")), cellOf(node.Get("id"))))
			}
		}
		fit, h := 0, w.heading(m.key)
		switch {
		case len(cells) != n || slices.Contains(cells, ""):
		case m.key == key || h.senses&side == of:
			fit = 3
		case m.key == "index" || m.key == "columns" || h.has(side):
		case h.has(hostNoun | placeNoun):
			fit = 2
		case isName(cells[0]) && !isStamp(cells[0]) && len(slices.Compact(slices.Sorted(slices.Values(cells)))) == n:
			fit = 1
		}
		if fit > best {
			best, names = fit, cells
		}
	}
	return names
}

// readColumns recognises what pandas writes by default, {"source": {"0": "a"}}, and a list for each column.
func (w *walker) readColumns(all []member) []*table {
	if len(all) < 2 || len(all) > maxColumns {
		return nil
	}
	t, columns, named := w.newTable("JSON"), make([][]field, len(all)), false
	for c, m := range all {
		for _, cell := range children(m.value) {
			if !isScalar(cell.value) || strings.Trim(cell.key, "0123456789") != "" {
				return nil
			}
			columns[c] = append(columns[c], fieldOf(m.key, cell.value))
		}
		if columns[c] == nil || len(columns[c]) != len(columns[0]) {
			return nil
		}
		t.columns = append(t.columns, m.key)
		named = named || isName(columns[c][0].cell) || w.meaning(m).namesTime()
	}
	square := len(columns[0]) == len(all) && all[0].value.IsArray()
	for c := range all {
		square = square && isNothing(columns[c][c].cell)
	}
	switch {
	case named && !square:
		if !slices.ContainsFunc(columns, func(cells []field) bool { return isName(cells[0].cell) }) {
			w.doubtAmong(t.columns, 1)
		}
		for i := range columns[0] {
			cells := make([]field, len(all))
			for c := range cells {
				cells[c] = columns[c][i]
			}
			t.addFields(0, cells)
		}
	case square:
		for _, cells := range columns {
			t.addFields(0, cells)
		}
	default:
		return nil
	}
	t.remarks = w.remarks
	return []*table{t}
}
