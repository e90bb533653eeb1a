package importing

import (
	"cmp"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Name derives a host or dataset name from a file's path. For example, it returns "london" for pings/london.txt.gz,
// and "10.0.0.1" for 10.0.0.1.txt.
func Name(file string) string {
	labels := strings.Split(filepath.Base(file), ".")
	if address := strings.Join(labels[:min(len(labels), 4)], "."); isAddress(address) {
		return address
	}
	return labels[0]
}

var (
	extensions = wordSet("txt log out csv tsv dat json jsonl md prom xlsx gz bz2 xz zst ping pings fping mtr")
	// plainWords make up the names of files that are named after their content, not their host.
	plainWords = wordSet("ping pings fping mtr rtt rtts latency latencies result results output out report log data metrics from to")
)

// stem is a file's name without its extensions.
func stem(file string) string {
	name := filepath.Base(file)
	for ext := filepath.Ext(name); ext != name && extensions[strings.ToLower(strings.TrimPrefix(ext, "."))]; ext = filepath.Ext(name) {
		name = strings.TrimSuffix(name, ext)
	}
	return name
}

func isDocumentation(file string) bool {
	return slices.Contains([]string{"readme", "license", "licence", "copying", "sha256sums"}, strings.ToLower(Name(file)))
}

// fileHost is a placeholder for the source in a file that doesn't name one. nameHosts names it after all files are read.
type fileHost struct {
	file string
	node int32

	hasSeveralDestinations bool // in this file alone
}

// host returns the node number for a source's name. For "", it returns a placeholder node for the host that produced the current
// file, which is later named after the file.
func (g *gatherer) host(name string) int32 {
	if name != "" {
		return g.node(name)
	}
	if len(g.hosts) == 0 || g.hosts[len(g.hosts)-1].file != g.file {
		g.hosts, g.nodes = append(g.hosts, fileHost{file: g.file, node: int32(len(g.nodes))}), append(g.nodes, g.file)
	}
	return g.hosts[len(g.hosts)-1].node
}

// datedFolder matches the name of a directory that is a date, with or without a time.
var datedFolder = regexp.MustCompile(`^20\d\d[-_.]?[01]\d[-_.]?[0-3]\d([-_T ][\d:._Z+-]+)?$`)

// nameHosts names each [fileHost] after its file's path. It prefers a name that is already a node, so that ping-ams.txt matches
// the destination "ams" in other files. Otherwise, it uses the file's name, or its directory's if the file name is generic.
func (g *gatherer) nameHosts() {
	only := map[int32]int32{} // the one destination of a host, or -1
	for _, s := range g.samples[:len(g.samples)*min(len(g.hosts), 1)] {
		if to, seen := only[s.from]; !seen {
			only[s.from] = s.to
		} else if to != s.to && to >= 0 {
			only[s.from] = -1
		}
	}
	names, stems := make([]string, len(g.hosts)), map[string]map[string]bool{}
	for _, h := range g.hosts {
		if stems[Name(h.file)] == nil {
			stems[Name(h.file)] = map[string]bool{}
		}
		stems[Name(h.file)][withoutTurn(stem(h.file))] = true
	}
	folders := map[string]string{}
	for i, h := range g.hosts {
		target := ""
		if to, is := only[h.node]; is && to >= 0 {
			target = g.nodes[to]
		}
		g.hosts[i].hasSeveralDestinations = only[h.node] < 0
		if names[i] = g.knownHost(h.file, target); names[i] != "" {
			continue
		}
		folder, name := filepath.Base(filepath.Dir(h.file)), Name(h.file)
		if len(stems[name]) > 1 && !isAddress(name) {
			name = withoutTurn(stem(h.file))
		}
		if len(g.hosts) > 1 && folder != "." && (bareName(name, target) == "" || strings.EqualFold(stem(h.file), target)) {
			name = folder
		}
		// a/b.txt and c/b.txt may be two measurements from b, or those from a and c to b, unless a date or an address tells.
		isRepeat := g.o.Repeated != "" || datedFolder.MatchString(folder) || isAddress(name) && (target == "" || isAddress(target))
		if before, is := folders[name]; is && filepath.Dir(before) != filepath.Dir(h.file) && !isRepeat {
			g.file = h.file
			g.ask("%s has the same file name; name each file after its source, use --repeated median if %s measured both, or --from HOST if one host measured everything", before, name)
		}
		names[i], folders[name] = cmp.Or(name, stem(h.file)), h.file
	}
	for i, h := range g.hosts {
		name := printable(norm.NFC.String(names[i]))
		known, is := g.index[strings.ToLower(name)]
		if !is {
			known, g.index[strings.ToLower(name)] = h.node, h.node
		}
		if g.nodes[h.node], g.same[h.node] = name, known; h.node < known {
			g.nodes[known] = name // the first spelling holds
		}
	}
	if len(names) > 0 {
		slices.SortFunc(names, byName)
		g.note("measured by %s, as the names of the files say (--from names another host)", listed(slices.Compact(names)))
	}
}

// warnOfUnmatchedSources warns if several sources are never destinations, and some destination is never a source.
// The same hosts may then have two names each, such as OsloPing from a file name and "Oslo Norway" from a row.
func (g *gatherer) warnOfUnmatchedSources() {
	if g.links {
		return // A graph declares its nodes.
	}
	roles := make([]sense, len(g.nodes))
	noteRoles := func(p pair) {
		roles[p.from] |= source
		roles[p.to] |= destination
	}
	for _, s := range g.samples {
		noteRoles(s.pair)
	}
	for _, s := range g.losses {
		noteRoles(s.pair)
	}
	names := map[sense][]string{}
	for node, role := range roles {
		names[role] = append(names[role], g.nodes[node])
	}
	if sources, destinations := names[source], names[destination]; len(sources) > 1 && len(destinations) > 0 {
		g.warn("%d sources, such as %s, never appear as destinations; if they are the same hosts as destinations such as %s, "+
			"give each host one name in all rows and file names",
			len(sources), short(slices.MinFunc(sources, byName)), short(slices.MinFunc(destinations, byName)))
	}
}

// knownHost returns the existing node whose name appears in a file's path, or "". It skips target, the file's only destination.
func (g *gatherer) knownHost(file, target string) string {
	file = norm.NFC.String(file)
	candidates := []string{filepath.Base(file)}
	for name := stem(file); name != ""; name = strings.TrimSuffix(name, cmp.Or(filepath.Ext(name), name)) {
		if candidates = append(candidates, name); isAddress(name) {
			break
		}
	}
	candidates = append(candidates, bareName(stem(file), ""), bareName(stem(file), target), filepath.Base(filepath.Dir(file)))
	for _, name := range candidates {
		for _, spelled := range []string{name, g.aliases[name], strings.NewReplacer("+", " ", "_", " ").Replace(name)} {
			if _, is := g.index[strings.ToLower(spelled)]; is && spelled != "" && !strings.EqualFold(spelled, target) {
				return spelled
			}
		}
	}
	return ""
}

// nameMarks separate the parts of a file name.
const nameMarks = "-_. "

// bareName extracts a host from a file name. It returns "a" for "ping-a" and "aPing", and for "a_to_b" if the target is "b".
func bareName(name, target string) string {
	if rest, is := strings.CutSuffix(name, target); is && target != "" && strings.TrimRight(rest, nameMarks) != rest {
		name = strings.TrimRight(rest, nameMarks)
	}
	for {
		words := wordsOf(name)
		if len(words) == 0 {
			return ""
		}
		switch first, last := words[0], words[len(words)-1]; {
		case plainWords[first] && strings.EqualFold(name[:min(len(name), len(first))], first):
			name = strings.TrimLeft(name[len(first):], nameMarks)
		case plainWords[last] && strings.EqualFold(name[max(len(name)-len(last), 0):], last):
			name = strings.TrimRight(name[:len(name)-len(last)], nameMarks)
		default:
			return name
		}
	}
}

// withoutTurn drops a run number or date after a dot, so that london.1 and london.2 belong to the same host.
func withoutTurn(name string) string {
	if ext := filepath.Ext(name); strings.Count(name, ".") == 1 && strings.Trim(ext, ".0123456789-_T") == "" {
		return strings.TrimSuffix(name, ext)
	}
	return name
}

// printable replaces each run of unprintable characters with a space, and drops those at either end.
func printable(text string) string {
	hidden := func(r rune) bool { return !unicode.IsPrint(r) }
	if !strings.ContainsFunc(text, hidden) {
		return text
	}
	return strings.Join(strings.FieldsFunc(text, hidden), " ")
}

// byName orders names as people do: n2 before n10.
func byName(a, b string) int {
	digits := func(r rune) bool { return r >= '0' && r <= '9' }
	headA, headB := strings.TrimRightFunc(a, digits), strings.TrimRightFunc(b, digits)
	if headA != headB {
		return cmp.Compare(a, b)
	}
	return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b))
}
