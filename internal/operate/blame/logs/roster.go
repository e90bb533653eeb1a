package logs

import (
	"maps"
	"net/netip"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/swimlab/swimlab/internal/operate/blame"
)

// roster holds the members that the logs mention, and maps their aliases and addresses to one name each.
type roster struct {
	members map[string]bool
	aliases map[string]string
	// short finds members by their [bare] name, and hosts by their IP address. An empty value means that the key is
	// ambiguous.
	short, hosts map[string]string
	// peers holds the IP addresses of members, including those whose names the logs don't give.
	peers map[netip.Addr]bool
	// shapes and patterns hold the [shapeOf] results for the members' names, each with the length of its longest number.
	shapes, patterns map[string]int
	// moved holds the members whose names, which differ in a random suffix, joined at several addresses.
	moved map[string]bool
	// recreated holds the result of [findRecreated].
	recreated map[string]*container
	engines
}

var (
	// Alertmanager gives itself a new name of this form at each start.
	random = regexp.MustCompile(`^01[0-9A-HJKMNP-TV-Z]{24}$`)
	// Docker's engines have names of this form, and so has an agent that is named after its container.
	engine = regexp.MustCompile(`^[0-9a-f]{12}$`)
	// suffixed is a host's or pod's name with what Docker, Loki and Mimir put behind it at each start.
	suffixed = regexp.MustCompile(`^(.+)-[0-9a-f]{8,12}$`)
	numbers  = regexp.MustCompile(`\d+`)
	ipInName = regexp.MustCompile(`(\d{1,3})[._-](\d{1,3})[._-](\d{1,3})[._-](\d{1,3})`)
)

func isRandom(name string) bool { return len(name) == 26 && random.MatchString(name) }

func isDockerID(name string) bool { return len(name) == 12 && engine.MatchString(name) }

// hasMadeUpName recognises names that mean nothing to people: Alertmanager's, and "Node 3f9a1c2b7d4e/10.2.0.1, joined gossip cluster".
// A container's ID counts as a real name, because commands such as force-leave take it. [findRecreated] has the exception.
func (e entry) hasMadeUpName() bool {
	return isRandom(e.name) || e.line.namesEngine && isDockerID(e.name)
}

// hostOf is an address without its port.
func hostOf(address string) string {
	if at, err := netip.ParseAddrPort(address); err == nil {
		return at.Addr().String()
	}
	return address
}

func isAddress(name string) bool {
	_, err := netip.ParseAddr(hostOf(name))
	return err == nil
}

// bare returns a member's name in lowercase, without its domain, data center, or random suffix. For example,
// "Web-4.dc1" becomes "web-4".
func bare(name string) string {
	if m := suffixed.FindStringSubmatch(name); m != nil {
		name = m[1]
	}
	if first, _, _ := strings.Cut(name, "."); first != "" && !isAddress(name) {
		name = first
	}
	return strings.ToLower(name)
}

// parentOf returns a member's name without its random suffix or last dotted part, such as "loki-0" for
// "loki-0-3f9a1c2b" and "web-4" for "web-4.dc1". It returns "" for an address, or if there is nothing to remove.
func parentOf(name string) string {
	if m := suffixed.FindStringSubmatch(name); m != nil {
		return m[1]
	}
	if at := strings.LastIndexByte(name, '.'); at > 0 && !isAddress(name) {
		return name[:at]
	}
	return ""
}

// member resolves an alias, such as "web-4.dc1", to the member's name in the report, such as "web-4". Other names are
// returned unchanged.
func (r *roster) member(name string) string {
	if alias, ok := r.aliases[name]; ok {
		return alias
	}
	return name
}

// noteUnique sets index[key] to value, or to "" to mark the key as ambiguous if it already has a different value.
func noteUnique(index map[string]string, key, value string) {
	if was, ok := index[key]; ok && was != value {
		value = ""
	}
	index[key] = value
}

// rosterOf collects the members' names and aliases. It treats web-4.dc1 as an alias of web-4 if that name appears in
// a line, path, or label, unless web-4 suspects it or web-4.dc2 also exists. given is the name from --name.
func rosterOf(entries []entry, streams []*stream, given string, swarm engines) *roster {
	r := &roster{members: map[string]bool{}, aliases: map[string]string{}, short: map[string]string{}, hosts: map[string]string{}, shapes: map[string]int{}, patterns: map[string]int{}}
	r.engines = swarm
	for id, run := range swarm.runs {
		r.aliases[id] = run.member
	}
	parents, hints, strangers := map[string]string{}, map[string]bool{given: true}, map[string]bool{}
	own := map[*stream]map[string]bool{}
	tellers := map[string]*stream{} // by base name, the stream that logs its start; nil if several do, as they may be different members
	for _, s := range streams {
		own[s] = map[string]bool{}
		if s.self != "" {
			parents[s.self] = parentOf(s.self)
		}
		for _, hint := range append(pathParts(s.file), s.labels[:]...) {
			hints[hint], own[s][hint] = true, true
		}
	}
	for _, e := range entries {
		if _, seen := parents[e.name]; !seen && e.name != "" && (e.kind != blame.Known || !isAddress(e.name)) {
			parents[e.name] = parentOf(e.name)
		}
		switch {
		case e.kind == selfNamed && e.other != "":
			r.aliases[e.other] = e.name
		case e.address != "" && r.aliases[e.name] == "" && e.hasMadeUpName():
			r.aliases[e.name] = e.address
		case e.kind == starts && suffixed.MatchString(e.name):
			if teller, is := tellers[parents[e.name]]; is && teller != e.from {
				tellers[parents[e.name]] = nil
			} else if !is {
				tellers[parents[e.name]] = e.from
			}
		case e.kind == blame.Accused && own[e.from][parents[e.name]]:
			strangers[parents[e.name]] = true
		}
	}
	dotted := map[string]string{}
	for name, parent := range parents {
		if parent != "" && name[len(parent)] == '.' {
			noteUnique(dotted, parent, name)
		}
	}
	for name, parent := range parents {
		_, named := parents[parent]
		known := parent != "" && (named || hints[parent] || tellers[parent] != nil) // by a line, a file, or a start
		if known && !strangers[parent] && (name[len(parent)] == '-' || dotted[parent] == name) {
			r.aliases[name] = parent
		}
	}
	r.recreated = findRecreated(entries)
	maps.DeleteFunc(r.recreated, func(id string, _ *container) bool { return swarm.runs[id] != nil })
	for name := range parents {
		if c := r.recreated[r.member(name)]; c != nil {
			r.aliases[name] = c.address
		}
		name = r.member(name)
		r.members[name] = true
		noteUnique(r.short, bare(name), name)
		if shape, pattern, digits := shapeOf(bare(name)); digits > 0 {
			r.shapes[shape], r.patterns[pattern] = max(r.shapes[shape], digits), max(r.patterns[pattern], digits)
		}
	}
	addresses := map[string]string{}
	r.moved = map[string]bool{}
	for _, e := range entries {
		if base := r.aliases[e.name]; base != "" && e.kind == blame.Returned && e.address != "" && suffixed.MatchString(e.name) {
			if noteUnique(addresses, base, e.address); addresses[base] == "" {
				r.moved[base] = true
			}
		}
		if e.address != "" && (e.kind == blame.Returned || e.kind == blame.Failed || e.kind == blame.Retried) {
			member, host := r.member(e.name), hostOf(e.address)
			if ip, err := netip.ParseAddr(host); err == nil && ip.IsLoopback() { // which all on one machine share
				member = ""
			}
			noteUnique(r.hosts, host, member)
		}
	}
	return r
}

// exactly returns the member named by hint, which is a file name or label, ignoring case, domain, and random suffix.
// It returns "" if there is none.
func (r *roster) exactly(hint string) string {
	if name := r.member(hint); r.members[name] || hint == "" {
		return name
	}
	return r.short[bare(hint)]
}

// within returns the member whose name or address appears in hint, a file name or label such as consul-web-4 or
// consul/web-4/f3a9. It returns "" if there is none.
func (r *roster) within(hint string) string {
	if m := ipInName.FindStringSubmatch(hint); m != nil && r.hosts[strings.Join(m[1:], ".")] != "" {
		return r.hosts[strings.Join(m[1:], ".")]
	}
	return longestPart(hint, func(part string) string { return r.short[strings.ToLower(part)] })
}

// alike guesses a member's name from hint, a file name or label. It returns the part that differs from a known member's
// name only in its numbers, as web-7 does from web-1, or "".
func (r *roster) alike(hint string) string {
	return longestPart(hint, func(part string) string {
		if shape, _, digits := shapeOf(strings.ToLower(part)); r.shapes[shape] > 0 && digits <= r.shapes[shape]+1 {
			return part
		}
		return ""
	})
}

// hostLike reports whether a file's base name looks like a member's name. For example, web-7 does if there is a
// member db-1, but a generic name such as log-1 doesn't.
func (r *roster) hostLike(stem string) bool {
	_, pattern, digits := shapeOf(strings.ToLower(stem))
	return r.patterns[pattern] > 0 && digits <= r.patterns[pattern]+1 && !generic.MatchString(stem)
}

var (
	words   = regexp.MustCompile(`\pL+`)
	generic = regexp.MustCompile(`(?i)(^|\PL)(agent|alertmanager|all|case|client|consul|copy|data|day|debug|docker|dump|error|event|export|file|host|incident|issue|journal|log|loki|member|message|mimir|node|nomad|out|outage|output|part|paste|pod|report|result|run|sample|serf|server|syslog|test|ticket)s?(\PL|$)`)
)

// shapeOf generalizes a name for comparison. For "web-17", the shape is "web-0", the pattern is "a-0", and the
// longest number has 2 digits.
func shapeOf(name string) (shape, pattern string, digits int) {
	shape = numbers.ReplaceAllStringFunc(name, func(number string) string {
		digits = max(digits, len(number))
		return "0"
	})
	return shape, words.ReplaceAllString(shape, "a"), digits
}

// longestPart calls find on each run of whole words in hint, such as "web-4" in "consul-web-4". It returns the
// nonempty result for the longest run.
func longestPart(hint string, find func(string) string) (member string) {
	hint = hint[:min(len(hint), longestName)]
	bounds := []int{-1}
	for i, c := range []byte(hint) {
		if strings.IndexByte("-_./@ ", c) >= 0 && len(bounds) < 24 {
			bounds = append(bounds, i)
		}
	}
	bounds = append(bounds, len(hint))
	longest := 1
	for i, from := range bounds {
		for j, to := range bounds[i+1:] {
			part, rest := hint[from+1:to], bounds[i+2+j:]
			// server-2 is not server
			numbered := len(rest) > 0 && hint[to] == '-' && rest[0]-to <= 4 && numbers.FindString(hint[to+1:rest[0]]) == hint[to+1:rest[0]]
			if len(part) > longest && !numbered && find(part) != "" {
				member, longest = find(part), len(part)
			}
		}
	}
	return member
}

// endings matches file extensions, and the numbers and dates that log rotation adds.
var endings = regexp.MustCompile(`(?i)(\.(log|txt|out|err|json|jsonl|ndjson|csv|tsv|gz|bz2|xz|zst|zip|tar|tgz)([.-][\d_.T-]+)?|[._-]\d{10,}|[._-]\d{4}-?\d\d-?\d\d)+$`)

// pathParts are a file's name and those of its folders, the nearest first, without endings:
// agents/web-7.log.2.gz has web-7 and agents.
func pathParts(file string) (parts []string) {
	for file = filepath.ToSlash(file); len(parts) < 6 && strings.Trim(file, "./") != ""; file = path.Dir(file) {
		name := path.Base(file)
		if stem := endings.ReplaceAllString(name, ""); stem != "" {
			name = stem
		}
		parts = append(parts, name)
	}
	return parts
}
