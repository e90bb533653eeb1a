package importing

import (
	"cmp"
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/swimlab/swimlab/internal/text/shellword"
)

// walker flattens nested JSON into a table. It reads each object either as a record, whose keys are column names
// ({"to": "fra", "rtt": 8}), or as a map, whose keys are node names ({"fra": 8, "sin": 160}).
type walker struct {
	*records
	context place // top-level metadata that applies to all rows
	levels  levels
	// nodeKeys has the offsets of the values whose keys are nodes, and ownerFields those that name the node of their record.
	nodeKeys, ownerFields bitset
	summaryKeys           bitset          // the offsets of summary rows, such as "mean"
	pairValues            bitset          // the offsets of values below a source key and a destination key
	pairFields            bitset          // the offsets of the fields inside those values
	shallowKeys           map[string]bool // the keys of measurements in records that lie below one key only
	oneDocument           bool            // the file is one JSON value, not JSON Lines
}

// place is what a JSON value inherits from the objects that enclose it.
type place struct {
	keys   []string // the keys of the enclosing maps, outermost first
	fields []field  // the fields of the enclosing records
	prefix string   // goes before column names, such as "stats."
	value  string   // the column of a bare number
}

// tables returns the rows collected from the JSON as one table. If they come from the pingparsing tool, it marks the times as RTTs
// in milliseconds.
func (w *walker) tables() []*table {
	w.title = w.context.value
	if slices.Contains(w.columns, "packet_transmit") { // pingparsing
		w.unit, w.rtt = units["ms"], true
	}
	return []*table{w.table}
}

// namesHost reports whether a JSON key says that its value is a host, as in {"host": "lhr", "results": …}. "name", "region", and
// "build_host" don't.
func (h *heading) namesHost() bool {
	return h.namesNode() && h.pure() && h.has(side|hostNoun) && !labelWords[h.words[0]]
}

// takeContext saves a JSON file's top-level metadata. A host name becomes a field of every row. Other values are kept as text,
// such as "unit: ms", which is later searched for the unit.
func (w *walker) takeContext(m member) {
	cell, h := cellOf(m.value), w.heading(m.key)
	switch {
	case len(w.remarks) > 100:
	case m.value.IsObject():
		for _, inner := range members(m.value) {
			if isScalar(inner.value) || w.heading(inner.key).has(latency) {
				w.takeContext(member{strings.TrimPrefix(inner.key, "metadata"), inner.value})
			}
		}
	case cell == "":
	case h.namesHost() && !strings.ContainsAny(cell, " /"):
		w.context.fields = append(w.context.fields, fieldOf(m.key, m.value))
	default:
		w.remarks = append(w.remarks, strings.Join(h.words, " ")+": "+cell)
	}
}

// isWrapper reports whether a key only wraps the data and isn't a node, such as "results", "regions", or "podResults".
func (w *walker) isWrapper(key string) bool {
	h := w.heading(key)
	if len(h.words) == 0 || h.ordinal != "" {
		return false
	}
	last := h.words[len(h.words)-1]
	plural := vocabulary[last] == 0 && senseOf(last)&(side|noun) != 0
	holdsData := senseOf(last) == filler || plural // {"data": …} or {"regions": …}
	return h.pure() && h.rank() == unranked && holdsData || last == "results"
}

// namesMeasurement reports whether a key means a time or a loss, as "avg", "icmp_rtt", and "loss" do. Node names such as "ping-eu"
// and "lost-hills" don't.
func (h *heading) namesMeasurement() bool {
	qualified := h.has(latency|unitWord) && h.rank() < unranked && !slices.Contains(h.words, "ping")
	ofLoss := h.pure() && h.has(loss|lost)
	return qualified || ofLoss || h.isPlain() && h.namesTime()
}

// isRecord reports whether an object's keys are column names rather than node names. One field such as "rtt": 8 or "host": "fra"
// is enough.
func (w *walker) isRecord(all []member) bool {
	holdsName := func(m member) bool {
		return m.value.Type == gjson.String && (isName(m.value.Str) || saysFailed(m.value.Str) && (labelWords[m.key] || w.hasTimeKey(all)))
	}
	flat := !slices.ContainsFunc(all, func(m member) bool { return !isScalar(m.value) })
	for _, m := range all {
		h := w.meaning(m)
		switch {
		case m.value.IsBool() && flat, w.isOwner(m):
			return true
		case h.senses == 0:
		case isScalar(m.value) && h.namesMeasurement():
			return true
		case h.namesNode() && holdsName(m):
			return true
		case h.namesNode() && h.isPlain() && h.has(side) && slices.ContainsFunc(members(m.value), holdsName): // "source": {"name": "ams"}
			// If each member has a time of its own, they are nodes, of which one is called "server".
			if slices.ContainsFunc(all, func(other member) bool { return !w.hasTimeKey(members(other.value)) }) {
				return true
			}
		}
	}
	return false
}

// hasTimeKey reports whether any of a JSON object's keys means a time or a loss, such as "rtt", "avg", or "loss".
func (w *walker) hasTimeKey(all []member) bool {
	return slices.ContainsFunc(all, func(m member) bool { return w.meaning(m).namesMeasurement() })
}

// walk adds a table row for each measurement in a JSON value, recursively. It reads each object either as a record, such as
// {"to": "fra", "rtt": 8}, or as a map of nodes, such as {"fra": 8}. at holds the enclosing keys and fields.
func (w *walker) walk(v gjson.Result, at place) {
	switch {
	case w.err != nil || v.IsBool():
	case v.IsArray():
		w.checkTuples(v, at)
		for inner := range elements(v) {
			w.walk(inner, at)
		}
	case isScalar(v):
		if len(at.keys)+len(at.fields) > 0 {
			w.emit(at, []field{fieldOf(cmp.Or(at.value, w.context.value, "value"), v)})
		}
	default:
		all := members(v)
		if w.oneDocument && len(w.rows) == 0 {
			w.findPairKeys(all)
		}
		if w.isRecord(all) && !w.isMapWithSummary(v, all) {
			if !w.pairValues.has(v.Index) {
				w.doubtKeys(all)
			}
			if len(at.keys) == 1 {
				w.noteShallowRecord(all)
			}
			w.walkRecord(all, at)
		} else {
			w.walkMap(all, at)
		}
	}
}

// checkTuples sets w.err for an array of arrays such as [[1, 8.1], [2, 8.3]]. The inner arrays could be batches of RTTs, or each
// hold one RTT beside a timestamp or sample number.
func (w *walker) checkTuples(list gjson.Result, at place) {
	first := firstOf(elements(list))
	if len(scalars(first)) < 2 || len(at.keys)+len(at.fields) == 0 {
		return
	}
	w.err = w.errorf(0, "can't tell which numbers in lists such as %s are RTTs; use --path, ending in *.1 for the second (0 is the first) "+
		"or in *.* for all, as in '{from}.{to}.*.1'", short(first.Raw))
}

// walkMap adds rows for a JSON object whose keys are mostly node names, such as {"fra": 8, "sin": 160}. Metadata and summaries get
// no rows, and keys such as "results" or "rtt" are entered without becoming nodes.
func (w *walker) walkMap(all []member, at place) {
	nested := slices.ContainsFunc(all, func(m member) bool { return m.value.IsObject() })
	for _, m := range all {
		inner := at
		switch h := w.meaning(m); {
		case w.isNode(m):
			inner.keys = append(slices.Clip(at.keys), m.key)
		case nested && isScalar(m.value) && (h.senses != 0 || isName(cellOf(m.value))):
			if len(at.keys) == 0 {
				w.takeContext(m)
			}
			continue
		case isScalar(m.value) && h.namesMeasurement(), w.summaryKeys.has(m.value.Index): // a summary beside the nodes
			w.doubtName(m.key)
			continue
		case h.isPlain() && h.namesTime():
			w.doubtKey(m, all)
			inner.value = strings.TrimSpace(at.value + " " + m.key)
			inner.prefix = inner.value + "."
		case h.pure() && h.has(loss) && m.value.IsObject():
			if !w.hasTimeKey(slices.DeleteFunc(slices.Clone(all), func(other member) bool { return other.key == m.key })) {
				w.doubtKey(m, nil)
			}
			inner.value = m.key
		case h.isPlain() && h.has(foreign) || m.key == "metadata" || m.key == "meta":
			w.doubtKey(m, nil)
			if len(at.keys) == 0 {
				w.takeContext(m)
			}
			continue
		case w.isWrapper(m.key) && !isScalar(m.value):
			w.doubtKey(m, all)
		case h.senses == 0 && len(m.key) > 7 && isStamp(m.key):
		default:
			if isNumber(cellOf(m.value)) && h.isPlain() && (h.has(count|stamp|sent|received) || isPlural(h)) {
				w.askIfNode(m.key)
			}
			inner.keys = append(slices.Clip(at.keys), m.key)
		}
		if len(at.keys) == 1 && len(inner.keys) == 1 && m.value.IsArray() && !firstOf(elements(m.value)).IsObject() {
			w.shallowKeys[m.key] = true // {"ams": {"fra": [8, 9]}, "fra": {"best": [150, 152]}}
		}
		w.walk(m.value, inner)
	}
}

// walkRecord adds a record as one row, with nested fields named like "stats.avg". If the record contains lists or maps of
// measurements, it adds rows for those instead, and they inherit its fields.
func (w *walker) walkRecord(record []member, at place) {
	fields := make([]field, 0, len(record))
	var inside []member
	var flatten func(prefix string, all []member)
	flatten = func(prefix string, all []member) {
		for _, m := range all {
			name, holds := prefix+m.key, w.heading(m.key).namesTime() || w.isWrapper(m.key)
			switch inner := members(m.value); {
			case w.nodeKeys.has(m.value.Index) && w.isTimedItself(record) && !w.isChosenField(prefix, m): // a node isn't a column
			case isScalar(m.value):
				fields = append(fields, fieldOf(name, m.value))
			case m.value.IsArray():
				if first := firstOf(elements(m.value)); first.IsObject() || holds && first.Type == gjson.Number {
					inside = append(inside, member{name, m.value})
				}
			case holds && len(inner) > 0 && w.isMapOfNodes(inner, record):
				inside = append(inside, member{name, m.value})
			default:
				if sides := w.findSides(record); sides == source && holds && len(at.keys)+len(at.fields) == 0 {
					w.doubtDestinations(inner)
				} else if sides != side {
					w.doubtKeys(inner)
				}
				flatten(name+".", inner)
			}
		}
	}
	flatten(at.prefix, record)
	if slices.ContainsFunc(fields, func(f field) bool { return w.heading(f.name).rank() < rankTimed }) {
		// The record already summarizes its samples, so keep only the arrays that name more nodes.
		inside = slices.DeleteFunc(inside, func(m member) bool {
			return m.value.IsArray() && !slices.ContainsFunc(members(firstOf(elements(m.value))), func(m member) bool { return w.heading(m.key).namesNode() })
		})
	}
	mayHoldTimes := func(m member) bool {
		first := firstOf(elements(m.value))
		return !first.IsObject() || w.hasTimeKey(members(first)) || !slices.ContainsFunc(record, w.isOwner)
	}
	if !slices.ContainsFunc(inside, mayHoldTimes) && w.walkPeers(record, at) {
		return
	}
	if len(inside) == 0 {
		w.emit(at, fields)
		return
	}
	for _, m := range inside {
		inner := place{keys: at.keys, fields: w.inherit(at.fields, fields), prefix: m.key + "."}
		if w.heading(m.key).namesTime() {
			inner.value = m.key
		}
		w.walk(m.value, inner)
	}
}

// isTimedItself reports whether a record has its own RTT field, which takes priority over nested times. A statistic such as
// avg_rtt may just summarize the nested times, so it counts only if the record names both nodes.
func (w *walker) isTimedItself(all []member) bool {
	return slices.ContainsFunc(all, func(m member) bool {
		h := w.meaning(m)
		return w.isMeasurement(m) && isNumber(cellOf(m.value)) && h.has(latency) && (h.pure() && !h.has(statistic) || w.namesPair(all))
	})
}

// namesPair reports whether a record has fields for both a source and a destination.
func (w *walker) namesPair(all []member) bool { return w.findSides(all) == side }

// findSides returns which of source and destination a record's scalar fields name.
func (w *walker) findSides(all []member) sense {
	var fields []field
	for _, m := range all {
		if isScalar(m.value) {
			fields = append(fields, fieldOf(m.key, m.value))
		}
	}
	return w.sides(fields) & side
}

// isChosenField reports whether --value or --to selects a scalar field. It ignores --to on an owner field, because that record's
// map of peers still holds the times.
func (w *walker) isChosenField(prefix string, m member) bool {
	name := prefix + m.key
	return name != "" && isScalar(m.value) && (strings.EqualFold(name, w.o.Value) || strings.EqualFold(name, w.o.To) && !w.isOwner(m))
}

// walkPeers handles a JSON record that maps destinations to times, such as {"name": "ams", "next": {"fra": 8}}. It adds a row for
// each destination, and reports whether it did. Each such map gets its own column of times.
func (w *walker) walkPeers(all []member, at place) bool {
	if len(at.keys) > 1 || !slices.ContainsFunc(all, func(m member) bool { return m.value.IsObject() }) {
		return false
	}
	if w.isTimedItself(all) || slices.ContainsFunc(all, func(m member) bool { return w.isChosenField(at.prefix, m) }) {
		return false
	}
	var own []field
	timed, owner := w.o.Value != "", ""
	for _, m := range all {
		h := w.heading(m.key)
		if w.isOwner(m) {
			owner = at.prefix + m.key
		}
		if isScalar(m.value) && (h.namesNode() && !strings.Contains(m.value.Raw, ".") || !isNumber(cellOf(m.value)) || w.isOwner(m)) {
			own = append(own, fieldOf(at.prefix+m.key, m.value))
		}
		timed = timed || h.rank() < unranked && holdsTimes(m.value) || slices.ContainsFunc(members(m.value), w.isMeasurement)
	}
	fields := w.inherit(at.fields, own)
	isChosen := func(m member) bool { return strings.EqualFold(at.prefix+m.key, w.o.Value) && m.value.IsObject() }
	peerMaps := w.findPeerMaps(at.prefix, all, timed && !slices.ContainsFunc(all, isChosen))
	if len(peerMaps) == 0 || w.sides(fields)&side == side || owner == "" && w.sides(fields)&destination != 0 {
		return false
	}
	// An owner field such as "server" or "peer" is still the source, unless the map has a name such as "sources".
	misleads := w.heading(owner).has(destination) && !w.o.namesAnEnd() && !w.heading(peerMaps[0].key).has(source)
	if c := findField(fields, owner); c >= 0 && misleads {
		fields[c].name, owner = "source", "source"
	}
	if w.sides(fields)&destination == 0 {
		w.from = cmp.Or(w.from, owner)
	}
	w.list = true
	for _, m := range peerMaps {
		rival := slices.IndexFunc(all, func(m member) bool {
			return m.value.Type == gjson.Number && (w.meaning(m).senses == 0 || w.meaning(m).namesTime())
		})
		if owner == "" && !w.nodeKeys.hasWithin(m.value) && rival >= 0 && w.o.Value == "" {
			w.ask("can't tell whether the keys under %s are nodes; use --value %s if they are, or --value %s if that field has the RTT",
				m.key, shellword.Quote(m.key), shellword.Quote(at.prefix+all[rival].key))
		}
		inner := place{keys: at.keys, fields: fields, value: m.key}
		if w.heading(m.key).namesNode() && w.o.Value == "" {
			inner.value = ""
		}
		w.walk(m.value, inner)
	}
	return true
}

// sides returns the kinds of node that the fields name: source, destination, or hostNoun for a field without a direction, such as "host".
func (w *walker) sides(fields []field) (sides sense) {
	for _, f := range fields {
		if h := w.heading(f.name); h.namesNode() {
			sides |= h.senses & side
			if !h.has(side) && h.has(hostNoun) && !labelWords[h.words[len(h.words)-1]] {
				sides |= hostNoun
			}
		}
	}
	return sides
}

// inherit prepends the enclosing records' fields to a record's own. It drops an outer source or destination that the record overrides.
func (w *walker) inherit(outer, own []field) []field {
	if len(outer) == 0 {
		return own
	}
	sides := w.sides(own)
	if sides&hostNoun != 0 && sides&side != 0 {
		sides |= side
	}
	kept := slices.DeleteFunc(slices.Clone(outer), func(f field) bool { h := w.heading(f.name); return h.namesNode() && h.has(sides&side) })
	return append(kept, own...)
}

// emit adds a record's fields as a row. If they lack a source or destination, the keys of the enclosing maps supply it.
func (w *walker) emit(at place, own []field) {
	w.noteKeys(at.keys, own)
	keys, others := w.levels.part(at.keys)
	if len(keys) == 2 && w.sides(own)&side != side {
		fields := slices.DeleteFunc(own, func(f field) bool { return w.heading(f.name).namesNode() })
		if len(others) > 0 {
			fields = append(fields, field{name: groupColumn, cell: strings.Join(others, "/")})
		}
		w.addRecord(0, append(fields, field{name: "source", cell: keys[0]}, field{name: "destination", cell: keys[1]}))
		return
	}
	fields := w.inherit(at.fields, own)
	if len(keys) == 1 {
		isKey := func(f field) bool { return f.cell == keys[0] && w.heading(f.name).namesNode() }
		sides := w.sides(fields)
		listsHosts := at.prefix != "" && len(own) > 1 && sides == hostNoun // "ams": {"ping": {"host": "fra", "rtt": 8}}
		switch {
		case sides&side == side || sides == destination|hostNoun || slices.ContainsFunc(fields, isKey):
		case sides&destination != 0 || w.levels.sources && sides&source == 0 || listsHosts:
			fields = append(fields, field{name: "source", cell: keys[0]})
		default:
			fields = append(fields, field{name: "destination", cell: keys[0]})
		}
	}
	w.addRecord(0, w.inherit(w.context.fields, fields))
}
