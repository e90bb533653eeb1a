package blame

import (
	"bufio"
	"bytes"
	"cmp"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"net/netip"
	"path/filepath"
	"regexp"
	"strings"
	"time"
)

// Logs reads agents' logs: in any order, several agents in one or one in several, whatever
// a collector has put around the lines.
type Logs struct {
	// Name is whose log it is, if the lines do not tell and the file's name does not, either.
	Name string

	events   []logged
	agents   map[[2]string]*agent
	warnings []warning
	files    int
	lines    int // read
	known    int // of them in [Lines]
	foreign  int // of memberlist or Serf, and not in it
	example  string
	undated  int  // of them before any that has a time
	old      bool // an agent is older than Lifeguard
	// called is how people call members whose names mean nothing to them: by an address.
	called map[string]string
}

var (
	// Alertmanager gives itself a new name of this form at each start.
	random = regexp.MustCompile(`^01[0-9A-HJKMNP-TV-Z]{24}$`)
	// Docker's engines have names of this form, and tell their own behind the host's.
	engine     = regexp.MustCompile(`^[0-9a-f]{12}$`)
	engineSelf = regexp.MustCompile(`\(([0-9a-f]{12})\): Node `)
	// suffixed is a host's or pod's name with what Docker, Loki and Mimir put behind it.
	suffixed = regexp.MustCompile(`^(.+)-[0-9a-f]{8,12}$`)
)

// agent is one whose lines are read.
type agent struct {
	name     string               // as it says itself
	label    string               // as its file or its lines are marked
	marked   bool                 // by its lines
	now      time.Time            // of its latest line
	listed   map[member]string    // at which address it lists a member
	before   map[member]string    // and at which it did before
	claimed  map[member]string    // and at which other one it has heard of it
	former   map[string]bool      // names that members had before they were started again
	joined   map[string]time.Time // when a member last said that it joins
	serf     bool                 // tells which members join and fail
	refused  Event                // the latest
	starting bool                 // the first member that it lists is itself
	started  bool                 // its start has yet to be noted, with the time of the next line
	author
}

// member is one of a pool, by its name, or by its address where names change at each start.
type member struct{ pool, name string }

// logged is an event whose observer may tell its name later.
type logged struct {
	Event
	by  *agent
	own bool // it found it out itself
}

// longestLine is what is read of a line; collectors cut them sooner.
const longestLine = 64 << 10

// Read takes in a log, which may be compressed by gzip. By its file's name goes whose log it is,
// unless the lines tell; an empty one stands for a log without a file. A file whose lines cannot
// be by one member, and do not tell by whom they are, is an error.
func (l *Logs) Read(file string, from io.Reader) error {
	if l.agents == nil {
		l.agents, l.called = map[[2]string]*agent{}, map[string]string{}
	}
	l.files++
	in := bufio.NewReaderSize(from, longestLine)
	if magic, _ := in.Peek(2); bytes.Equal(magic, []byte{0x1f, 0x8b}) {
		unzipped, err := gzip.NewReader(in)
		if err != nil {
			return err
		}
		in = bufio.NewReaderSize(unzipped, longestLine)
	}
	for n := 1; ; n++ {
		line, more, err := in.ReadLine()
		for rest := more; rest && err == nil; {
			_, rest, err = in.ReadLine()
		}
		if err != nil && !errors.Is(err, io.EOF) {
			return err
		}
		if err != nil && len(line) == 0 {
			return nil
		}
		l.lines++
		if mayTell(line) {
			if mixed := l.line(file, string(line)); mixed != "" {
				return fmt.Errorf("line %d %s, %w", n, mixed, errMixed)
			}
		}
	}
}

// mayTell says, quickly, whether a line can be about members at all.
func mayTell(line []byte) bool {
	for _, word := range []string{"ember", "serf", "cluster", "ode name", "tarting", "Node ", "node TTL", "ailed to join", "ailed to resolve", "server health"} {
		if bytes.Contains(line, []byte(word)) {
			return true
		}
	}
	return false
}

var (
	confirmed = regexp.MustCompile(`\((\d+) peer confirmations?\)`)
	// unsent are reasons of the operating system for not sending.
	unsent = regexp.MustCompile(`no route to host|network is (?:unreachable|down)|operation not permitted|permission denied|invalid argument|message too long|no buffer space available`)
	// notRunning is of a name whose old address is known to be failed or left.
	notRunning = regexp.MustCompile(`Old state: [23]`)
	colours    = regexp.MustCompile("\x1b\\[[0-9;]*m")
	nodeName   = regexp.MustCompile(`Node name: \\?["']?([^\s"'\\]+)`)
	starts     = regexp.MustCompile(`Starting (?:Serf|Consul|Nomad) agent|(?:Serf|Consul|Nomad) agent starting|Starting Alertmanager`)
	// markers are what collectors write before or into a line to say whose it is.
	markers = []*regexp.Regexp{
		regexp.MustCompile(`^(?:<\d+>)?(?:[A-Z][a-z]{2} [ \d]\d [\d:]{8}|\d{4}-\d\d-\d\dT\S+) ([\w][\w.-]*) [\w./-]+(?:\[\d+\])?: `), // syslog, journald
		regexp.MustCompile(`^<\d+>\d \S+ ([\w][\w.-]*) `),                                  // syslog since 2009
		regexp.MustCompile(`^([\w@][\w@.-]*) +\| `),                                        // docker compose
		regexp.MustCompile(`^\[pod/([^/\]]+)`),                                             // kubectl logs --prefix
		regexp.MustCompile(`^([^\s:"{]+\.log[^\s:]*): *\S`),                                // grep in several files
		regexp.MustCompile(`^([\w.]*[-\d][\w.-]*) (?:[\w.-]+ )?\d{4}[-/]\d\d[-/]\d\d`),     // stern
		regexp.MustCompile(`"(?:_HOSTNAME|hostname|host|pod_name|pod)": ?"([\w][\w.-]*)"`), // JSON
	}
)

// line takes in a line that may be about members, or says why it cannot be by the member that wrote the others.
func (l *Logs) line(file, text string) (mixed string) {
	if strings.Contains(text, "\x1b") {
		text = colours.ReplaceAllString(text, "")
	}
	found, name, address, other := LookUp(text)
	switch {
	case found != nil:
		l.known++
		if found.kind == 0 {
			l.warn(found, text)
		}
		if found.kind == 0 && name == "" {
			return ""
		}
	case strings.Contains(text, "memberlist: "), strings.Contains(text, "serf: "):
		l.foreign++
		l.example = text
		return ""
	case !strings.Contains(text, "Node name: ") && !strings.Contains(text, "tarting"):
		return ""
	}
	a := l.agentOf(file, text)
	if at, told := instant(text); told {
		a.now = at
	}
	if a.now.IsZero() && found != nil {
		l.undated++
		if found.kind >= OnlyStreams && found.kind != Retried { // these tell something without a time
			l.warn(found, text)
		}
		return ""
	}
	if found == nil {
		if m := nodeName.FindStringSubmatch(text); m != nil {
			a = l.named(a, file, m[1])
		}
		if starts.MatchString(text) {
			a.starting, a.started = true, true
		}
		return ""
	}
	if a.starting && found.kind == Returned { // an agent lists itself first
		a = l.named(a, file, name)
	}
	if m := engineSelf.FindStringSubmatch(text); m != nil {
		l.called[m[1]] = a.label
	}
	if address != "" && l.called[name] == "" && (random.MatchString(name) || engine.MatchString(name) && strings.Contains(text, name+"/"+address)) {
		l.called[name] = address
	}
	if a.started {
		a.started = false
		l.events = append(l.events, logged{Event{At: a.now, Kind: Started}, a, true})
	}
	if found.kind == 0 || a.former[name] || found.again && a.serf {
		return ""
	}
	a.serf = a.serf || !found.again && (found.kind == Failed || found.kind == Returned) && !found.own
	e := Event{At: a.now, Kind: found.kind, Subject: name}
	if strings.Contains(text, "list.wan: ") || strings.Contains(text, "serf.wan: ") {
		e.Pool = wan
	}
	if !a.marked {
		if mixed = a.differs(found, text, member{e.Pool, name}); mixed != "" {
			return mixed
		}
	}
	if address != "" && (e.Kind == Failed || e.Kind == Returned) {
		if words := a.lists(e.Pool, name, address); words != "" {
			l.events = append(l.events, logged{Event{At: a.now, Kind: Started, Subject: name, Pool: e.Pool, Words: words}, a, false})
		}
		if a.former[name] {
			return ""
		}
	}
	switch found.kind {
	case Known:
		if _, err := netip.ParseAddrPort(name); err == nil || name == "" {
			return "" // older versions tell the address
		}
	case selfNamed:
		if mixed = a.renamed(name); mixed != "" && !a.marked {
			return mixed
		}
		a.name = name
		return ""
	case claimed:
		if name == "" { // its own, which memberlist has told just before
			for who, at := range a.claimed {
				if a.name == "" && at == address {
					a.name = who.name
				}
			}
			name, other = a.name, address
		}
		who := member{e.Pool, name}
		if strings.Contains(text, "Conflicting") && !notRunning.MatchString(text) {
			l.events = append(l.events, logged{Event{At: a.now, Kind: Claimed, Subject: name, Pool: e.Pool, Words: other}, a, false})
		}
		if a.claimed[who] == other {
			return ""
		}
		a.claimed[who] = other
		e.Kind, e.Subject, e.Words = Started, name, TurnedUp+other
	case joins:
		last, known := a.joined[name]
		a.joined[name] = a.now
		if !known || a.now.Sub(last) <= 2*settling { // it is passed on several times
			return ""
		}
		e.Kind = Started
	case Refused, Unreachable, Unresolved:
		e.Subject = address
		if a.refused.Subject == address && e.At.Sub(a.refused.At) < time.Second {
			return "" // Alertmanager says it twice
		}
		a.refused = e
	case Failed:
		if m := confirmed.FindStringSubmatch(text); m != nil {
			e.Unconfirmed = m[1] == "0"
			e.Confirmed = !e.Unconfirmed
		} else if found.own { // Lifeguard counts them
			l.old = true
		}
	case Refuted, RefutedDeath:
		e.Subject, e.Source = "", name
	case Overwhelmed:
		e.Subject = ""
	case Late:
		if !strings.Contains(text, "deadline exceeded") {
			return "" // it was not asked at all
		}
	case Mute:
		if e.Subject, e.Words = "", unsent.FindString(text); e.Words == "" {
			return "" // the agent stops
		}
	}
	l.events = append(l.events, logged{e, a, found.own})
	return ""
}

// lists notes where an agent lists a member, and tells how the member was started again if that has changed.
func (a *agent) lists(pool, name, address string) (words string) {
	who, is := member{pool, name}, address
	words = MovedTo + address
	renamed := random.MatchString(name)
	if renamed {
		who, is, words = member{pool, address}, name, "was started again"
	}
	was := a.listed[who]
	a.listed[who] = is
	if was == "" || was == is {
		return ""
	}
	if !renamed && a.before[who] == is {
		words = MovedBack + address
	}
	a.before[who] = was
	if renamed { // such names are in the order of their time
		a.former[min(was, is)], a.listed[who] = true, max(was, is)
	}
	return words
}

// LookUp finds a log line in [Lines], and the name and the addresses in it; nil if it is not there.
func LookUp(text string) (found *Line, name, address, other string) {
	for _, section := range Lines {
		for _, known := range section.Lines {
			for _, f := range known.forms {
				if !strings.Contains(text, f.sure) {
					continue
				}
				if m := f.pattern.FindStringSubmatch(text); m != nil {
					m[0] = "" // of a part that is not there
					part := func(name string) string { return m[max(f.pattern.SubexpIndex(name), 0)] }
					return known, part("name"), part("address"), part("other")
				}
			}
		}
	}
	return nil, "", "", ""
}

func newAgent(label string, marked bool) *agent {
	return &agent{
		label: label, marked: marked, listed: map[member]string{}, before: map[member]string{}, claimed: map[member]string{}, former: map[string]bool{}, joined: map[string]time.Time{},
		author: author{failed: map[failure]time.Time{}, accused: map[string]Event{}, last: map[*Line]string{}},
	}
}

// named notes an agent's name, which it tells when it starts. It may be another's whose log follows in the
// same file, or the same one's that was renamed.
func (l *Logs) named(a *agent, file, name string) *agent {
	if !a.marked && a.renamed(name) != "" {
		l.agents[[2]string{file, "once " + a.name}] = a
		next := newAgent(a.label, false)
		next.now, next.started, a.started = a.now, a.started, false
		l.agents[[2]string{file, ""}] = next
		a = next
	}
	a.starting, a.name = false, cmp.Or(a.name, name)
	return a
}

// agentOf is whose line it is.
func (l *Logs) agentOf(file, text string) *agent {
	label := ""
	for _, marker := range markers {
		if m := marker.FindStringSubmatch(text); m != nil {
			label = m[1]
			break
		}
	}
	key := [2]string{file, label}
	if l.agents[key] == nil {
		name := stem(label)
		if label == "" {
			name = cmp.Or(l.Name, stem(file))
		}
		l.agents[key] = newAgent(name, label != "")
	}
	return l.agents[key]
}

// wan is the pool of Consul's servers of all data centres.
const wan = "wan"

// thisAgent is one that nothing gives a name.
const thisAgent = "this agent"

// stem is a file's name without what tells its kind: agents/web-7.log.2.gz is of web-7.
func stem(file string) string {
	if file == "" {
		return thisAgent
	}
	name := filepath.Base(file)
	if at := strings.Index(name, ".log"); at > 0 {
		return name[:at]
	}
	return strings.TrimSuffix(strings.TrimSuffix(name, ".gz"), ".txt")
}
