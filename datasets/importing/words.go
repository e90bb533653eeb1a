package importing

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/swimlab/swimlab/datasets"
)

// sense is a bit set of the meanings of a word in a header. For example, "src" means source, and "city" is a placeNoun.
type sense uint32

const (
	source sense = 1 << iota
	destination
	hostNoun    // one node
	placeNoun   // where a node is, which often names it
	groupNoun   // what many nodes share
	addressNoun // where a node is reached
	latency     // says that a number is a round trip or a delay
	vague       // a number that may be a latency, such as "value"
	statistic
	unitWord
	foreign // a number that isn't a latency, such as "jitter"
	stamp   // a timestamp or a sequence number
	kind    // a column that tells different measurements of a pair apart
	loss
	lost
	sent
	received
	percent
	share
	count
	filler

	side = source | destination
	noun = hostNoun | placeNoun | groupNoun | addressNoun
)

// vocabulary maps each known header word to its meanings. Use [senseOf] to look up plurals too.
var vocabulary = map[string]sense{}

// statistics ranks the statistics that a header can name. If a table has several, the importer prefers the lowest rank.
var statistics = map[string]int{
	"median": median, "med": median, "p50": median, "50th": median, "mean": average, "avg": average, "average": average,
	"min": least, "minimum": least, "best": least, "last": tail, "percentile": tail, "max": most, "maximum": most, "worst": most, "wrst": most,
}

const (
	median = iota + 1
	average
	plainly // no statistic is named
	least
	tail
	most
)

// compounds splits common headers that are written as one word.
var compounds = map[string][]string{"oneway": {"one", "way"}, "roundtrip": {"round", "trip"}, "pingtime": {"ping", "time"}, "packetloss": {"packet", "loss"}}

// init fills in the words that are recognized in column names and JSON keys, and their run-together forms, such as "avgrtt".
func init() {
	for s, words := range map[sense]string{
		source:      "source src from origin orig client sender probe prb vantage local start von",
		destination: "destination dest dst to target tgt server receiver peer remote end nach",
		hostNoun:    "host hostname node name id instance label lbl agent pod machine vm member endpoint domain url anchor monitor",
		placeNoun:   "region city site zone az location loc datacenter dc pop place office",
		groupNoun:   "cloud provider country continent asn isp org state os job namespace service",
		addressNoun: "ip addr address ipv4 ipv6",
		latency:     "rtt srtt latency latencies delay ping owd trip latenz",
		vague:       "value time duration weight distance lat elapsed",
		foreign: `jitter stddev stdev sd std dev deviation mdev mad iqr variance var error err ttl bandwidth bw capacity speed throughput bitrate
			size byte bit mbps gbps kbps bps mbit gbit kbit mb gb kb km mile meter lon lng longitude latitude port status up version
			interval timeout period cost price cpu total sum dup duplicate success resolve setup dns lookup offset hops age uptime`,
		stamp:    "timestamp ts date datetime day hour epoch seq sequence run iteration trial attempt index idx unnamed",
		kind:     "metric phase type kind protocol proto test method measure measurement variable field stat statistic direction mode tier module scenario hop quantile percentile",
		loss:     "loss",
		lost:     "lost drop dropped",
		sent:     "sent snt transmitted transmit xmt tx",
		received: "received rcvd rcv recv receive rx",
		percent:  "percent percentage pct perc",
		share:    "ratio fraction share probability",
		count:    "count cnt num number",
		filler: `data result response stats summary item record measurement matrix row link edge report sample packet pkt network net
			round one way in of the between rate measured unit metrics code`,
	} {
		for word := range strings.FieldsSeq(words) {
			vocabulary[word] |= s
		}
	}
	for word := range statistics {
		vocabulary[word] |= statistic
		compounds[word+"rtt"], compounds["rtt"+word] = []string{word, "rtt"}, []string{"rtt", word}
		compounds[word+"latency"] = []string{word, "latency"}
	}
	for _, end := range []string{"source", "src", "target", "dest", "dst"} {
		for _, what := range []string{"id", "ip", "name", "node", "host"} {
			compounds[end+what] = []string{end, what}
		}
	}
	for _, unit := range []string{"ms", "us"} {
		compounds["rtt"+unit], compounds["latency"+unit] = []string{"rtt", unit}, []string{"latency", unit}
	}
}

// senseOf returns what a lowercase word in a header means, such as source for "src", or 0 if it's unknown. It also accepts
// plurals.
func senseOf(word string) sense {
	if s, known := vocabulary[word]; known || len(word) < 4 {
		return s
	}
	return vocabulary[strings.TrimSuffix(word, "s")]
}

// wordsOf splits a name into lowercase words. "sourceRegion", "source_region", and "Source region" give the same two words.
// Digits after a known word, as in "city1", become a separate word.
func wordsOf(name string) (words []string) {
	var spaced strings.Builder
	var before rune
	for _, r := range name {
		if unicode.IsUpper(r) && unicode.IsLower(before) {
			spaced.WriteByte(' ')
		}
		spaced.WriteRune(unicode.ToLower(r))
		before = r
	}
	for word := range strings.FieldsFuncSeq(spaced.String(), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }) {
		stem := strings.TrimRight(word, "0123456789")
		switch {
		case compounds[word] != nil:
			words = append(words, compounds[word]...)
		case stem != word && vocabulary[word] == 0 && vocabulary[stem] != 0:
			words = append(words, stem, word[len(stem):])
		default:
			words = append(words, word)
		}
	}
	return words
}

// heading is a parsed column name, JSON key, or title. For example, "avg_rtt_ms" has a statistic, a quantity, and a unit.
type heading struct {
	words     []string
	senses    sense
	unknown   string // the words that aren't in the vocabulary
	ordinal   string // "1" of city1, "b" of node_b
	statistic int
	unit      time.Duration
	quantity  datasets.Quantity
}

// has reports whether any word in the column name or key has one of the meanings in s.
func (h *heading) has(s sense) bool { return h.senses&s != 0 }

// pure reports whether a column name or key consists only of recognized words, as "avg_rtt" does and "icmp_rtt" doesn't.
func (h *heading) pure() bool { return h.unknown == "" && len(h.words) > 0 }

// isPlain reports whether a column name or key has only recognized words and isn't numbered: "rtt_ms", but not "rtt2" or
// "ping-eu".
func (h *heading) isPlain() bool { return h.pure() && h.ordinal == "" }

// heading returns what the words in a column name or JSON key mean. It caches the result of [parseHeading].
func (j *job) heading(name string) *heading {
	h := j.headings[name]
	if h == nil {
		if h = parseHeading(name); len(j.headings) < 100_000 {
			j.headings[name] = h
		}
	}
	return h
}

var (
	roundTripWords = wordSet("rtt rtts trip trips ping")
	percentileWord = regexp.MustCompile(`^(?:[pq]\d+|\d+th)$`)
	medianPhrase   = regexp.MustCompile(`(?i)^50 ?%$|\b[pq][_ ]50\b|(?:percentile|quantile|rtt|latency)[_ ](?:50|0\.5)(?:$|[^\d])`)
)

// parseHeading works out what a column name, JSON key, or title means from its words. For example, "avg_rtt_ms" is a mean RTT in
// milliseconds, and "node_b" is a destination.
func parseHeading(name string) *heading {
	name = name[:min(len(name), 200)]
	h := &heading{words: wordsOf(name), statistic: plainly}
	for i, word := range h.words {
		s, last := senseOf(word), i == len(h.words)-1
		switch {
		case statistics[word] != 0:
			if h.statistic > average {
				h.statistic = statistics[word]
			}
		case percentileWord.MatchString(word):
			if s = statistic; h.statistic > average {
				h.statistic = tail
			}
		case h.isUnit(name, i):
			s, h.unit = unitWord, units[word]
			if i > 0 && h.unit == time.Second { // "mS" and "milli_seconds" are split after their prefix
				h.unit = cmp.Or(units[h.words[i-1]+"s"], h.unit)
			}
		case word == "total" && i == 0 && len(h.words) > 1: // "total_delay" is one delay, not a sum over rows
			s = filler
		case (word == "start" || word == "end") && slices.Contains(h.words, "time"):
			s = stamp
		case i > 0 && last && isOrdinal(word):
			s, h.ordinal = filler, word
		case word == "way" && i > 0 && h.words[i-1] == "one" || word == "owd":
			s, h.quantity = latency, datasets.OneWay
		}
		if s == 0 {
			h.unknown += " " + word
		}
		h.senses |= s
	}
	if medianPhrase.MatchString(name) {
		h.statistic, h.senses, h.ordinal = median, h.senses|statistic, ""
		h.unknown = strings.NewReplacer(" p", "", " q", "", " 50", "", " 0", "").Replace(h.unknown)
	}
	if strings.Contains(name, "%") {
		h.senses |= percent
	}
	if h.quantity == "" && slices.ContainsFunc(h.words, func(w string) bool { return roundTripWords[w] }) {
		h.quantity = datasets.RTT
	}
	if h.has(noun) && !h.has(side) {
		h.senses |= map[string]sense{"1": source, "a": source, "2": destination, "b": destination}[h.ordinal]
	}
	return h
}

// isOrdinal recognises the last word of "node_b" and "city1".
func isOrdinal(word string) bool {
	return word == "a" || word == "b" || strings.Trim(word, "0123456789") == ""
}

// isUnit reports whether word i is a unit of time. "us" and "s" need context, as in "rtt_us", because "us-east" is a region.
func (h *heading) isUnit(name string, i int) bool {
	word := h.words[i]
	if units[word] == 0 || word != "us" && word != "s" {
		return units[word] != 0
	}
	if word == "us" && strings.Contains(name, "US") && name != strings.ToUpper(name) {
		return false
	}
	if strings.Contains(name, " ("+word+")") || strings.Contains(name, "["+word+"]") || name == "us" {
		return true
	}
	next := i == len(h.words)-1 || statistics[h.words[i+1]] != 0
	return next && h.has(latency|vague|statistic) && !h.has(foreign)
}

// namesNode reports whether the words are those of a column of nodes, such as "ping_target".
func (h *heading) namesNode() bool {
	if !h.has(side|noun) || h.has(foreign|stamp|unitWord|statistic|loss|lost|sent|received|count) {
		return false
	}
	last := len(h.words) - 1
	if h.ordinal != "" {
		last--
	}
	end := senseOf(h.words[last])
	namesOneTime := func(w string) bool { return w != "ping" && senseOf(w)&latency != 0 && !strings.HasSuffix(w, "s") }
	endsInNode := end&(side|noun) != 0 && !slices.ContainsFunc(h.words, namesOneTime) // "ping_target", but not "rtt_to_target"
	return !h.has(latency|vague) || end&noun != 0 && !h.has(side) || endsInNode
}

// Ranks say how likely a column is to hold the RTTs. Lower is better, and the statistic is added to break ties.
const (
	rankLatency   = 10 // rtt_ms, p50
	rankQualified = 20 // icmp_rtt
	rankTimed     = 30 // time_ms
	rankVague     = 40 // value
	rankExtreme   = 50 // min, max_rtt
	rankWeight    = 60 // weight, distance
	rankDoubtful  = 70 // handshake_ms, avg_load
	unranked      = 80
)

// rank scores the heading as the name of the RTT column. Lower is better, and unranked means that it doesn't suggest a time.
func (h *heading) rank() int {
	percentage := h.has(percent) && !h.has(statistic) // "cpu %", but not the percentile "50%"
	latitude := slices.Contains(h.words, "lat") && h.has(side|noun)
	switch {
	case h.has(foreign|stamp|loss|lost|sent|received|count|share) || percentage || latitude || h.namesNode():
		return unranked
	case h.has(latency|statistic) && h.statistic > plainly && (h.pure() || h.has(latency)):
		return rankExtreme + h.statistic
	case h.has(latency|statistic) && h.pure():
		return rankLatency + h.statistic
	case h.has(latency):
		return rankQualified + h.statistic
	case h.has(unitWord) && h.pure():
		return rankTimed
	case h.has(vague) && h.pure() && (slices.Contains(h.words, "weight") || slices.Contains(h.words, "distance")):
		return rankWeight
	case h.has(vague) && h.pure():
		return rankVague
	case h.has(vague | unitWord | statistic):
		return rankDoubtful + h.statistic
	}
	return unranked
}

// namesTime reports whether the heading is a likely name for the RTT column, such as "rtt", "avg", or "value".
func (h *heading) namesTime() bool { return h.rank() < rankDoubtful }

// namesNumbers recognises a list's column of numbers, such as "icmp_rtt" or "jitter", but not a node such as "speed-eu".
func (h *heading) namesNumbers() bool {
	timed := h.rank() < unranked && (h.pure() || h.has(latency|unitWord))
	return timed || h.pure() && h.has(foreign|loss)
}

// namesMargin reports whether the heading names a summary row or column, such as "mean" in ",ams,fra,mean".
func (h *heading) namesMargin() bool {
	sums := slices.Contains(h.words, "total") || slices.Contains(h.words, "sum")
	summary := sums || h.has(statistic) && !percentileWord.MatchString(h.words[0])
	return h.isPlain() && !h.has(side|noun) && summary
}
