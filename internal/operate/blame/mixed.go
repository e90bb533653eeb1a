package blame

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
)

// errMixed is of a file that tells nobody's accusations from another's.
var errMixed = errors.New("so several members wrote this file; want a file a member, or host names before the lines, as journalctl prints them")

// author is what the lines of one file show of the member that wrote them.
type author struct {
	role   string // "server" or "client", as Consul marks its lines
	roles  int    // how often that changed
	failed map[failure]time.Time
	// accused is whom it accused last in each pool, each of which an agent probes for itself.
	accused map[string]Event
	begin   time.Time      // of the lines since time last went back
	latest  time.Time      // before this line
	passed  [][2]time.Time // from when to when it had gone before
	last    map[*Line]string
	// heard and own are how many lines of their kind were as the one before: of those that each member writes, and of
	// those that only one does.
	heard, own share
}

type share struct{ part, of int }

type failure struct {
	member
	line *Line
}

var role = regexp.MustCompile(`\bagent\.(server|client)\b`)

// goesBack says whether time has gone through this moment before, as where logs of several members were put one behind
// the other. A clock may be corrected, a local one goes back by an hour, and older files may follow newer ones.
func (a *author) goesBack(now time.Time) bool {
	if a.begin.IsZero() {
		a.begin = now
	}
	if back := a.latest.Sub(now); back > time.Minute && (back-time.Hour).Abs() > time.Minute {
		a.passed = append(a.passed[max(0, len(a.passed)-20):], [2]time.Time{a.begin, a.latest})
		a.begin = now
	}
	a.latest = now
	return slices.ContainsFunc(a.passed, func(s [2]time.Time) bool { return now.Sub(s[0]) > settling && s[1].Sub(now) > settling })
}

// doubled says whether most lines that each member writes are there twice, and none that only one does. Of a file that was
// collected twice, all are.
func (a *author) doubled(found *Line, text string) bool {
	count := &a.heard
	switch {
	case found.own || found.kind == Refuted || found.kind == RefutedDeath:
		count = &a.own
	case found.kind != Failed && found.kind != Returned:
		return false
	}
	count.of++
	if a.last[found] == text {
		count.part++
	}
	a.last[found] = text
	return a.heard.part >= fewest && 2*a.heard.part >= a.heard.of && a.own.of >= fewest && a.own.part == 0
}

// differs says why a line cannot be by the member that wrote those before it, if it cannot.
func (a *agent) differs(found *Line, text string, who member) string {
	if a.doubled(found, text) {
		return "comes after others that are there twice, as each member writes them, while those that only one writes are not"
	}
	if a.goesBack(a.now) {
		return fmt.Sprintf("goes back to %s, which lines before it have passed", a.now.Format(time.TimeOnly))
	}
	if m := role.FindStringSubmatch(text); m != nil && m[1] != a.role {
		was := a.role
		a.role = m[1]
		if a.roles++; a.roles > 2 { // a client may have become a server once
			return fmt.Sprintf("is by a %s, and the one before by a %s", m[1], was)
		}
	}
	switch {
	case found.own && who.name != "" && who.name == a.called():
		return fmt.Sprintf("accuses %s, whose log this would be", who.name)
	case found.kind == Accused && len(instants.FindAllString(text, 2)) == 1: // a collector's times may be late
		_, domain, _ := strings.Cut(who.name, ".") // old versions tell the WAN by that alone
		pool := who.pool + domain
		was := a.accused[pool]
		a.accused[pool] = Event{At: a.now, Subject: who.name}
		since := a.now.Sub(was.At)
		if since >= 0 && since < time.Second/2 && (since > 0 || was.Subject != who.name) {
			return fmt.Sprintf("accuses %s %v after %s, and an agent probes one member a second", who.name, since, was.Subject)
		}
	case found.kind == Returned:
		for f := range a.failed {
			if f.member == who {
				delete(a.failed, f)
			}
		}
	case found.kind == Failed && len(found.Forms) == 1: // of several forms, Docker logs each
		was := a.failed[failure{who, found}]
		a.failed[failure{who, found}] = a.now
		// The same time is a line that was collected twice.
		if since := a.now.Sub(was); since > 0 && since < settling {
			return fmt.Sprintf("lists %s as failed again, which had not come back", who.name)
		}
	}
	return ""
}

// renamed says the same of a line that tells its agent's own name.
func (a *agent) renamed(name string) string {
	if was := cmp.Or(a.name, name); bare(was) != bare(name) && !random.MatchString(name) {
		return fmt.Sprintf("is by %s, and those before by %s", name, was)
	}
	return ""
}

// bare is a name without what some get behind it at each start, and servers in the WAN.
func bare(name string) string {
	if m := suffixed.FindStringSubmatch(name); m != nil {
		name = m[1]
	}
	name, _, _ = strings.Cut(name, ".")
	return name
}
