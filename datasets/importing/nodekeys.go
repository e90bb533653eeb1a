package importing

import (
	"math"
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/swimlab/swimlab/internal/trial/quantile"
)

// This file uses a JSON file's structure to decide which keys are node names. A "row" is one source's entry in a nested map.

// isNode reports whether the file's structure or --node shows that a key is a node name. --node doesn't apply to the fields of a
// pair's measurement, so that a node called "min" doesn't hide that statistic.
func (w *walker) isNode(m member) bool {
	return w.nodeKeys.has(m.value.Index) || containsFold(w.o.Nodes, m.key) && !w.pairFields.has(m.value.Index)
}

// isOwner reports whether a JSON field names the node that its object describes, as "name" does in
// {"name": "ams", "next": {"fra": 8}}.
func (w *walker) isOwner(m member) bool { return w.ownerFields.has(m.value.Index) }

// meaning returns what the words in a JSON key mean, such as a statistic and a unit for "avg_ms". A key that is known to be a
// node's name gets no meaning.
func (w *walker) meaning(m member) *heading {
	if w.isNode(m) {
		return meaningless
	}
	return w.heading(m.key)
}

// isMapOfNodes reports whether the keys in all are node names, as in {"fra": 8, "sin": 160} but not {"min": 7, "count": 5}. A few
// of them may be known words, unless the enclosing record already names both nodes.
func (w *walker) isMapOfNodes(all, record []member) bool {
	words := 0
	for _, m := range all {
		if w.meaning(m).isPlain() && !w.isWrapper(m.key) {
			words++
		}
	}
	fewWords := words == 0 || 2*words < len(all) && w.o.Value == "" && !w.namesPair(record)
	return !w.isRecord(all) && (fewWords || slices.ContainsFunc(all, w.isNode))
}

// isMapWithSummary reports whether an object such as {"fra": 8, "sin": 160, "avg": 84} maps nodes to times, although "avg" makes
// it look like a record. Either a key must be a known node, or the object must be the whole file and have mostly unknown keys.
func (w *walker) isMapWithSummary(v gjson.Result, all []member) bool {
	unknown := 0
	for _, m := range all {
		if !isScalar(m.value) || !holdsTimes(m.value) {
			return false
		}
		if w.meaning(m).senses == 0 {
			unknown++
		}
	}
	alone := v.Index == 0 && w.oneDocument && w.o.To == ""
	return w.o.Value == "" && (slices.ContainsFunc(all, w.isNode) || alone && 2*unknown > len(all))
}

// doubtKeys records the keys that were read as statistics but could be nodes, such as "best" in {"fra": 8, "best": 25}.
// It ignores objects that contain names or nested values.
func (w *walker) doubtKeys(all []member) {
	var keys []string
	for _, m := range all {
		if !isScalar(m.value) || !holdsTimes(m.value) {
			return
		}
		if !w.isNode(m) {
			keys = append(keys, m.key)
		}
	}
	w.doubtAmong(keys, 1)
}

// doubtDestinations is for an object of times in a record that names only a source. If any of its keys is an unknown word, they
// could all be destinations, so it records the known words, such as "best".
func (w *walker) doubtDestinations(all []member) {
	isWord := func(m member) bool { return w.meaning(m).isPlain() || w.isMeasurement(m) }
	if words := slices.DeleteFunc(slices.Clone(all), func(m member) bool { return !isWord(m) }); len(words) < len(all) {
		for _, m := range words {
			w.doubtKey(m, nil)
		}
	}
}

// noteShallowRecord remembers the measurement keys of a record that is only one key deep. They may turn out to be destinations,
// like "avg" in {"ams": {"fra": 8}, "fra": {"avg": 150}}.
func (w *walker) noteShallowRecord(all []member) {
	hasLongitude := slices.ContainsFunc(all, func(m member) bool { return isLongitude(m.key) })
	for _, m := range all {
		if w.isMeasurement(m) && (m.key != "lat" || !hasLongitude) {
			w.shallowKeys[m.key] = true
		}
	}
}

// doubtKey records that a key with numbers below it wasn't read as a node but could be one. If all lists
// its siblings, one of them must look like a node and be nested equally deep.
func (w *walker) doubtKey(m member, all []member) {
	if !holdsTimes(m.value) || !strings.ContainsAny(m.value.Raw, "0123456789") {
		return
	}
	depth := depthOf(m.value)
	isAlike := func(other member) bool {
		return (!w.meaning(other).isPlain() || w.meaning(other).namesNode() && !w.isWrapper(other.key)) &&
			depthOf(other.value) == depth && other.key != m.key
	}
	if all == nil || slices.ContainsFunc(all, isAlike) {
		if w.doubtName(m.key); all != nil && w.isWrapper(m.key) { // "data" beside "web"
			w.askIfNode(m.key)
		}
	}
}

// holdsTimes reports whether a JSON value could be or contain a time, which rules out only Booleans and names.
func holdsTimes(v gjson.Result) bool {
	return !v.IsBool() && (v.Type != gjson.String || !isName(cellOf(v)))
}

// visitKeys visits an object's members, and those of up to depth levels of nested objects. The depth that it passes to visit counts down.
func visitKeys(v gjson.Result, depth int, visit func(m member, depth int)) {
	for _, m := range members(v) {
		if visit(m, depth); depth > 0 {
			visitKeys(m.value, depth-1, visit)
		}
	}
}

// findNodeKeys marks the JSON keys in v that are node names, so that a node called "mad" or "min" isn't read as a
// statistic. It recognizes a name that identifies one entry and is also a key inside another, as in
// {"mad": {"fra": 25}, "fra": {"mad": 26}}.
func (w *walker) findNodeKeys(v gjson.Result) {
	if v.IsArray() {
		w.findPeerKeys(elements(v))
		return
	}
	if isScalar(v) || !strings.Contains(v.Raw[1:], "{") || w.ctx.Err() != nil {
		return
	}
	if all := members(v); !w.findCrossingKeys(all) {
		for _, m := range all {
			w.findNodeKeys(m.value)
		}
	}
}

// findCrossingKeys marks the keys that name one row and appear inside another, as in {"mad": {"fra": 25}, "fra": {"mad": 26}}.
// It reports whether it found any. The two rows must be nested equally deep, which rules out a summary next to the data.
func (w *walker) findCrossingKeys(all []member) bool {
	const deepest = 2
	rows, depths := map[string]member{}, map[string]int{}
	for _, m := range all {
		if !isScalar(m.value) {
			rows[m.key], depths[m.key] = m, depthOf(m.value)
		}
	}
	if len(rows) < 2 {
		return false
	}
	// A node can have the same name as a field, so use only the level whose keys match the most rows.
	var crossing [deepest + 1]map[string]bool
	for depth := range crossing {
		crossing[depth] = map[string]bool{}
	}
	for _, row := range all {
		visitKeys(row.value, deepest, func(m member, depth int) {
			other, is := rows[m.key]
			if is && m.key != row.key && holdsTimes(m.value) && (depths[m.key] == depths[row.key] || len(other.value.Raw) == len("{}")) {
				crossing[depth][m.key] = true
			}
		})
	}
	level := 0
	for depth := range crossing {
		if len(crossing[depth]) >= len(crossing[level]) {
			level = depth
		}
	}
	nodes := crossing[level]
	if len(nodes) == 0 || len(nodes) == 1 && !w.isHalfOfSquare(rows, nodes) {
		return false
	}
	for key := range nodes {
		if w.heading(key).namesMargin() && (w.summarisesRows(key, all, false) || w.summarisesRows(key, all, true)) {
			delete(nodes, key)
			w.summaryKeys.insert(rows[key].value.Index)
		}
	}
	for _, row := range all {
		if nodes[row.key] {
			w.nodeKeys.insert(row.value.Index)
		}
		visitKeys(row.value, deepest, func(m member, depth int) {
			if depth == level {
				w.pairValues.insert(m.value.Index)
			} else if depth < level {
				w.pairFields.insert(m.value.Index)
			}
			if depth == level && nodes[m.key] {
				w.nodeKeys.insert(m.value.Index)
			}
		})
	}
	if len(nodes) == len(rows) && len(rows) > 2 && level == deepest {
		w.askAboutCounters(all, nodes)
	}
	return true
}

// askAboutCounters asks about a key that may be a node or a counter: it has an integer in every row, and no row of its own.
func (w *walker) askAboutCounters(rows []member, nodes map[string]bool) {
	integers := map[string]int{}
	for _, row := range rows {
		for _, m := range members(row.value) {
			isInteger := m.value.Type == gjson.Number && !strings.Contains(m.value.Raw, ".")
			if !isInteger || w.isNode(m) || w.heading(m.key).senses != 0 {
				continue
			}
			if integers[m.key]++; integers[m.key] == len(nodes) {
				w.askIfNode(m.key)
			}
		}
	}
}

// summarisesRows reports whether a key such as "mean" or "total" really holds that statistic of each row's other times, within
// 5%. If only is set, other keys that sound like summaries count as nodes.
func (w *walker) summarisesRows(key string, rows []member, only bool) bool {
	isSummary := func(name string) bool { return name == key || !only && w.heading(name).namesMargin() }
	fitting := 0
	for _, row := range rows {
		var times []float64
		stated := 0.0
		for _, m := range members(row.value) {
			if m.key == key {
				stated = m.value.Num
			} else if m.value.Num > 0 && !isSummary(m.key) {
				times = append(times, m.value.Num)
			}
		}
		if isSummary(row.key) || stated == 0 || len(times) < 2 {
			continue
		}
		sum := mean(times) * float64(len(times))
		expected := map[int][]float64{
			plainly: {sum}, average: {mean(times), sum / float64(len(times)+1)}, // without and with the diagonal
			median: {quantile.Median(times)}, least: {slices.Min(times)}, most: {slices.Max(times)},
		}[w.heading(key).statistic]
		if !slices.ContainsFunc(expected, func(value float64) bool { return math.Abs(value-stated) <= 0.05*stated }) {
			return false
		}
		fitting++
	}
	return fitting > 1
}

// findPairKeys marks the keys of {"ams-ping": 8, "ping-sin": 150, "sin-ams": 160}, each of which names two nodes.
func (w *walker) findPairKeys(all []member) {
	keys := make([]string, len(all))
	for i, m := range all {
		keys[i] = m.key
	}
	isUnknown := func(key string) bool { return w.heading(key).senses == 0 }
	if slices.ContainsFunc(all, w.isMeasurement) && slices.ContainsFunc(keys, isUnknown) && pairSeparator(slices.Values(keys)) != "" {
		for _, m := range all {
			w.nodeKeys.insert(m.value.Index)
		}
	}
}

// isHalfOfSquare reports whether rows with just one crossing key form a triangle, like {"ams": {"mad": 8}, "mad": {"sin": 150}}.
// The key could instead be a field of every row, or a statistic, as in {"rtt": {"avg": 8, "jitter": 1}, "jitter": {"max": 2}}.
func (w *walker) isHalfOfSquare(rows map[string]member, crossing map[string]bool) bool {
	for key, row := range rows {
		holdsStatistics := !crossing[key] && w.meaning(row).isPlain() && depthOf(row.value) < 2
		if crossing[key] && strings.Contains(row.value.Raw, `"`+key+`"`) || holdsStatistics {
			return false
		}
	}
	return true
}

// findPeerKeys handles records that refer to each other. Here, it marks the keys under "next" as nodes, and "name" as the owner field:
//
//	[{"name": "ams", "next": {"fra": 8}}, {"name": "fra", "next": {"ams": 9}}]
func (w *walker) findPeerKeys(all items) {
	var records []gjson.Result
	for item := range all {
		if records = append(records, item); len(records) == maxNodes {
			break
		}
	}
	if !slices.ContainsFunc(records, func(v gjson.Result) bool { return !isScalar(v) && strings.Contains(v.Raw[1:], "{") }) {
		return
	}
	owner, names := findOwnerField(records)
	for item := range all {
		if owner == "" {
			w.findNodeKeys(item)
			continue
		}
		for _, m := range members(item) {
			if m.key == owner {
				w.ownerFields.insert(m.value.Index)
			}
			w.markPeers(m.value, names)
		}
	}
}

// markPeers marks the keys in v that are among the given node names. It doesn't look below a key that it has marked.
func (w *walker) markPeers(v gjson.Result, names map[string]bool) {
	for _, m := range members(v) {
		if names[m.key] && holdsTimes(m.value) {
			w.nodeKeys.insert(m.value.Index)
		} else {
			w.markPeers(m.value, names)
		}
	}
}

// findOwnerField returns the field that names each record's node, along with all of its values. That's the field whose values
// appear most often as keys in the records' nested maps. It returns "" if too few do.
func findOwnerField(records []gjson.Result) (owner string, names map[string]bool) {
	var fields []string
	keys, values := map[string]bool{}, map[string]map[string]bool{}
	for _, record := range records {
		all := members(record)
		for _, m := range all {
			if cell := cellOf(m.value); cell != "" {
				if values[m.key] == nil {
					fields, values[m.key] = append(fields, m.key), map[string]bool{}
				}
				values[m.key][cell] = true
			}
			visitKeys(m.value, 1, func(inner member, _ int) { keys[inner.key] = keys[inner.key] || holdsTimes(inner.value) })
		}
	}
	most := 1
	for _, field := range fields {
		if n := shared(values[field], keys); n > most && 2*n >= len(values[field]) {
			owner, most = field, n
		}
	}
	return owner, values[owner]
}

// findPeerMaps returns the objects in a record that map destinations to times, such as "next": {"fra": 8, "sin": 160}. One of
// their keys must be a known node. If the record has no other time (timed is false), numbers under unknown names are enough.
func (w *walker) findPeerMaps(prefix string, all []member, timed bool) (found []member) {
	for _, m := range all {
		inner := members(m.value)
		unknown, times := 0, 0
		for _, peer := range inner {
			isTime := isNumber(cellOf(peer.value)) || slices.ContainsFunc(members(peer.value), w.isMeasurement)
			if isTime {
				times++
			}
			if isTime && !w.meaning(peer).isPlain() && !w.isMeasurement(peer) {
				unknown++
			}
		}
		switch {
		case w.heading(m.key).has(foreign | loss | lost | count):
		case slices.ContainsFunc(inner, w.isNode),
			!timed && (times > 1 || w.list) && 2*unknown >= times && 2*times > len(inner) && !w.isRecord(inner):
			found = append(found, member{prefix + m.key, m.value})
		default:
			found = append(found, w.findPeerMaps(prefix+m.key+".", inner, timed)...)
		}
	}
	if sure := slices.DeleteFunc(slices.Clone(found), func(m member) bool { return !w.nodeKeys.hasWithin(m.value) }); len(sure) > 0 {
		return sure
	}
	return found
}

// isMeasurement reports whether a JSON field holds a single value under a key that means a time or a loss, such as "avg": 8 or
// "loss": 0. A key that is known to be a node's name doesn't count.
func (w *walker) isMeasurement(m member) bool {
	return isScalar(m.value) && w.meaning(m).namesMeasurement()
}
