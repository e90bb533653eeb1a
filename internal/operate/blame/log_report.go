package blame

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/publish/draw/number"
)

// Report says who is to blame, as far as the logs tell, and [Judge] has the story's member.
func (l *Logs) Report(about string) (Report, error) {
	if l.known == 0 {
		return Report{}, fmt.Errorf("%s, and none about members; want the log of an agent: Consul, Serf and Nomad write such lines at level INFO, Alertmanager with --log.level=debug", number.Counted(l.lines, "line"))
	}
	if l.undated == l.known && len(l.warnings) == 0 {
		return Report{}, fmt.Errorf("%s about members, and none has a time; want the lines as the agent wrote them", number.Counted(l.known, "line"))
	}
	events := l.resolve()
	if about != "" && !slices.ContainsFunc(events, func(e Event) bool { return e.Subject == about || e.Observer == about || e.Source == about }) {
		return Report{}, fmt.Errorf("no line is about or by a member %q", about)
	}
	r := Judge(events, about)
	for _, name := range r.Culprits {
		if l.fileOnly(name) {
			r.Verdict += fmt.Sprintf(" No line mentions %s: that is the file's name.", name)
		}
	}
	warned := l.warned()
	if r.quiet && len(warned) > 0 {
		r.Verdict, warned = warned[0], warned[1:]
	}
	r.Notes = append(r.Notes, warned...)
	for _, name := range r.Culprits {
		if at := l.onDockersBridge(name); at != "" {
			r.Verdict += fmt.Sprintf(" But first: %s advertises %s, as a container on Docker's default bridge does, which other hosts cannot reach.", name, at)
		}
	}
	if l.old {
		r.Notes = append(r.Notes, "This version has no Lifeguard, with which slow members accuse few others. Consul has it since version 0.7, of 2016: upgrade.")
	}
	r.Notes = append(r.Notes, l.coverage())
	return r, nil
}

// onDockersBridge is a member's address, if that looks like one which only its own host reaches.
func (l *Logs) onDockersBridge(name string) (address string) {
	for _, a := range l.agents {
		if at := a.listed[member{name: name}]; strings.HasPrefix(at, "172.17.0.") {
			address = max(address, at)
		}
	}
	return address
}

// fileOnly says whether a member is called so by the name of its log's file alone.
func (l *Logs) fileOnly(name string) bool {
	file := false
	for _, a := range l.agents {
		file = file || !a.marked && a.name == "" && a.label == name && name != l.Name && name != thisAgent
	}
	return file && !slices.ContainsFunc(l.events, func(e logged) bool {
		return bare(e.Subject) == bare(name) || bare(e.Source) == bare(name)
	})
}

// resolve gives the events their observers' names, in the order of time.
func (l *Logs) resolve() []Event {
	names := map[string]bool{}
	for i := range l.events {
		e := &l.events[i]
		for _, name := range []*string{&e.Subject, &e.Source, &e.by.name} {
			*name = cmp.Or(l.called[*name], *name)
		}
		names[e.by.called()], names[e.Subject] = true, true
	}
	known := func(name string) string {
		if m := suffixed.FindStringSubmatch(name); m != nil && names[m[1]] {
			return m[1]
		}
		return name
	}
	events := make([]Event, len(l.events))
	for i, e := range l.events {
		e.Observer, e.Source = known(e.by.called()), known(e.Source)
		if e.Kind != Misdirected { // which may be for the name before its last start
			e.Subject = known(e.Subject)
		}
		if e.own {
			e.Source = e.Observer
		}
		if e.Subject == "" {
			e.Subject = e.Observer
		}
		// Consul's servers have the data centre's name behind their own in the WAN's group.
		if at := strings.LastIndexByte(e.Subject, '.'); at > 0 && names[e.Subject[:at]] {
			e.Subject, e.Pool = e.Subject[:at], wan
		}
		if e.Kind == Returned && e.Subject == e.Observer { // an agent lists itself when it starts
			e.Kind = Started
		}
		events[i] = e.Event
	}
	datesOf(events)
	slices.SortStableFunc(events, func(a, b Event) int { return a.At.Compare(b.At) })
	return events
}

// assumed is the files in which nothing tells that one agent alone has written them.
func (l *Logs) assumed() string {
	var files []string
	for key, a := range l.agents {
		if !a.marked && a.name == "" && a.label != l.Name {
			files = append(files, cmp.Or(key[0], "the input"))
		}
	}
	slices.Sort(files)
	if len(files) > 2 {
		return number.Counted(len(files), "file")
	}
	return strings.Join(files, " and ")
}

func (a *agent) called() string { return cmp.Or(a.name, a.label) }

// coverage says what was read, and what of it was not understood.
func (l *Logs) coverage() string {
	text := fmt.Sprintf("Read %s of %s, %d of them about members.", number.Counted(l.lines, "line"), number.Counted(max(len(l.agents), 1), "agent"), l.known)
	if assumed := l.assumed(); assumed != "" {
		text += fmt.Sprintf(" The lines of %s do not say whose they are, and are taken for one agent's.", assumed)
	}
	if l.undated > 0 {
		text += fmt.Sprintf(" Left out: %d that come before any time.", l.undated)
	}
	if l.foreign > 0 {
		text += fmt.Sprintf(" Not understood: %d more of memberlist or Serf, such as %q.", l.foreign, l.example)
	}
	return text
}

// warning is a kind of line that is no event and asks for something to be done.
type warning struct {
	*Line
	first string
	times int
}

// warn counts such a line.
func (l *Logs) warn(line *Line, text string) {
	if strings.HasPrefix(line.Do, "Nothing") {
		return
	}
	at := slices.IndexFunc(l.warnings, func(w warning) bool { return w.Line == line })
	if at < 0 {
		at, l.warnings = len(l.warnings), append(l.warnings, warning{Line: line, first: line.quote(text)})
	}
	l.warnings[at].times++
}

// quote is a log line from where it begins to be this one, as far as people want to read it.
func (l *Line) quote(text string) string {
	for _, f := range l.forms {
		if at := f.pattern.FindStringIndex(text); at != nil {
			text, _, _ = strings.Cut(text[at[0]:], `",`) // where a field of JSON ends
			break
		}
	}
	return fmt.Sprintf("%.120q", text)
}

// warned explains them, the most frequent first.
func (l *Logs) warned() (lines []string) {
	slices.SortStableFunc(l.warnings, func(a, b warning) int { return b.times - a.times })
	named := strings.NewReplacer("NAME ", "That member ", " NAME", " that member", "ADDRESS", "that address")
	for _, w := range l.warnings {
		lines = append(lines, fmt.Sprintf("Logged %s: %s. %s %s", number.Counted(w.times, "time"), w.first, named.Replace(w.Means), named.Replace(w.Do)))
	}
	return lines
}
