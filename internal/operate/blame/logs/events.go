package logs

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/operate/blame"
)

// wan is the pool of Consul's servers of all data centres.
const wan = "wan"

// member identifies a member within a gossip pool. name holds its address if its name changes at each start.
type member struct{ pool, name string }

// pool returns the gossip pool that a log line is about: "wan" for Consul's pool between data centers, and "" for the
// local one.
func (e entry) pool() string {
	if e.marks&inWAN != 0 {
		return wan
	}
	return ""
}

// same says whether two entries are one line, as where pieces of a log overlap.
func (e entry) same(other entry) bool {
	return e.at == other.at && e.line == other.line && e.name == other.name && e.address == other.address && e.pool() == other.pool()
}

// causalOrder breaks ties between entries with the same timestamp, so that causes come before their effects.
var causalOrder = []blame.Kind{
	starts, selfNamed, claimed, keyedPing, blame.OnlyStreams, stallBegins, blame.Accused, overheard, blame.Failed, blame.Removed, blame.Left, stallEnds,
	blame.Retried, blame.Refuted, blame.RefutedDeath, blame.Cleared, blame.Returned, joins,
}

// rank returns a sort key for log lines with the same timestamp. It puts causes before effects, such as a failed probe
// before the member is declared dead.
func (e *entry) rank() int {
	rank := 2 * (1 + slices.Index(causalOrder, e.kind))
	switch {
	case e.marks&early != 0:
		return 2*(1+slices.Index(causalOrder, claimed)) + 1
	case e.line.own || e.kind == claimed && e.name != "":
		return rank - 1
	}
	return rank
}

// compareEntries orders log lines by time, then causes before effects, and then by content, so that the order of the
// input doesn't matter.
func compareEntries(a, b *entry) int {
	if a.at != b.at {
		return cmp.Compare(a.at, b.at)
	}
	if order := a.rank() - b.rank(); order != 0 {
		return order
	}
	return cmp.Or(cmp.Compare(a.name, b.name), cmp.Compare(a.line.Forms[0], b.line.Forms[0]), cmp.Compare(a.address, b.address), cmp.Compare(a.pool(), b.pool()))
}

// sort orders one agent's log entries by time. If a member's join and failure have the same timestamp, the failure
// comes first unless the member was already dead.
func (w *writer) sort() {
	inOrder := func() { slices.SortStableFunc(w.entries, func(a, b entry) int { return compareEntries(&a, &b) }) }
	inOrder()
	since, again, moved := map[member]int64{}, map[member]int64{}, false
	for i := range w.entries {
		e := &w.entries[i]
		who := member{e.pool(), e.name}
		switch from, failed := since[who]; {
		case e.line.own || e.line.again:
		case e.kind == blame.Failed && !failed:
			since[who] = e.at
		case e.kind == blame.Failed && e.at > from:
			again[who] = e.at
		case e.kind == blame.Returned && again[who] == e.at:
			e.marks, moved = e.marks|early, true
		case e.kind == blame.Returned:
			delete(since, who)
		}
	}
	if moved {
		inOrder()
	}
}

// agent is the state of one log writer while its entries are replayed, across all of its streams.
type agent struct {
	name string
	serf bool // it logs every join and failure, as Serf does
	// started is its latest start, and starting says that it has not yet listed itself since.
	started  int64
	starting bool
	keyed    int64 // when a TCP ping last failed because of an encryption key
	last     *entry
}

// continuesStart says whether a line belongs to the agent's latest start: "Serf agent starting" after "Starting Serf agent",
// or the "EventMemberJoin" with which it lists itself, once in each pool.
func (a *agent) continuesStart(in *entry, pool string) bool {
	since := in.at - a.started
	switch {
	case in.kind == starts:
		return a.starting && since <= 2*second
	case a.starting:
		return since <= minute
	}
	return since <= 2*second || pool == wan && since <= startup
}

// view is a map key for what one agent believes about one member.
type view struct {
	*agent
	member
}

// narrator turns entries into events.
type narrator struct {
	names  *roster
	zone   *time.Location
	events []blame.Event
	// These hold a member's current address in an agent's list, its previous address, and any conflicting address
	// claimed for it.
	listed, before, claimed map[view]string
	joined                  map[view]int64
	// lives holds the names with random suffixes seen so far, and their base names.
	lives map[string]bool
	// current maps each member to the full name in its latest start line, and births maps each full name to its start
	// time.
	current map[string]string
	births  map[string]int64
	// ranBefore marks members that appear under a name from before their first logged start.
	ranBefore map[string]bool
	// firstListed and firstMissed are by member.
	firstListed, firstMissed map[string]int64
	// joinAttempts are the first and last push/pull with each address that no member advertises, which is their subject.
	joinAttempts []blame.Event
	addresses
	stalls
	// overheard says that an agent has heard others accuse a member that it suspects.
	overheard map[view]bool
	former    map[view]bool
	// containers holds the latest container under which an agent has listed a member.
	containers map[view]*container
	// runs holds the latest ID under which an agent has mentioned a Docker Swarm host.
	runs map[view]*engineRun
	// missedOldIDs holds, by agent, when it suspected an ID that a restarted member no longer uses.
	missedOldIDs map[string][]int64
	// otherKeys are pairs of a writer and a member that answered with another key.
	otherKeys map[[2]string]bool
	// awaited holds the failed joins that count as resolved once an agent adds a given member. An empty name matches any
	// member.
	awaited map[view][]*tally
}

// narrate merges all agents' log entries in chronological order, drops duplicates, and converts them to membership
// events, such as suspicions, joins, and restarts. They are in the result's events field.
func narrate(writers []*writer, names *roster) *narrator {
	n, all := newNarrator(names, chooseZone(writers)), mergeLogs(writers)
	n.findBirths(all)
	n.events = make([]blame.Event, 0, len(all))
	for _, e := range all {
		// Pieces of one agent's log may overlap. Merging has put the copies of a line next to each other.
		if e.by.last == nil || !e.same(*e.by.last) || e.tally != e.by.last.tally {
			n.take(e.by, e.entry)
		}
		e.by.last = e.entry
	}
	return n
}

// newNarrator returns a narrator that has seen no line yet.
func newNarrator(names *roster, zone *time.Location) *narrator {
	return &narrator{
		names: names, zone: zone,
		listed: map[view]string{}, before: map[view]string{}, claimed: map[view]string{}, joined: map[view]int64{},
		lives: map[string]bool{}, current: map[string]string{}, births: map[string]int64{}, ranBefore: map[string]bool{},
		firstListed: map[string]int64{}, firstMissed: map[string]int64{}, containers: map[view]*container{}, runs: map[view]*engineRun{},
		missedOldIDs: map[string][]int64{},
		overheard:    map[view]bool{}, former: map[view]bool{}, otherKeys: map[[2]string]bool{}, awaited: map[view][]*tally{},
		stalls:    stalls{marked: map[view]int64{}, stallsOf: map[string][]*stall{}},
		addresses: addresses{holders: map[view]string{}, shared: map[string]map[[2]string]bool{}, sharing: map[string]bool{}},
	}
}

// chooseZone returns the time zone in which events are shown. It is that of the first log that isn't in UTC, if any.
func chooseZone(writers []*writer) *time.Location {
	for _, w := range writers {
		if w.zone != nil && w.zone != time.UTC {
			return w.zone
		}
	}
	return time.UTC
}

// written is a log entry and the agent that wrote it.
type written struct {
	*entry
	by *agent
}

// mergeLogs returns the entries of all logs in chronological order. Writers with the same name are one agent.
func mergeLogs(writers []*writer) (all []written) {
	agents := map[string]*agent{}
	for _, w := range slices.Backward(writers) {
		if agents[w.name] == nil {
			agents[w.name] = &agent{name: w.name}
		}
		for i := range w.entries {
			all = append(all, written{&w.entries[i], agents[w.name]})
		}
	}
	slices.SortFunc(all, func(a, b written) int {
		if order := compareEntries(a.entry, b.entry); order != 0 {
			return order
		}
		return cmp.Or(cmp.Compare(a.by.name, b.by.name), cmp.Compare(a.marks, b.marks))
	})
	return all
}

// lingering is how long after a restart the other members may first mention the name of the member's previous process.
const lingering = 5 * minute

// findBirths fills in births and ranBefore, for members that get a new name such as "loki-0-3f9a1c2b" at each start.
func (n *narrator) findBirths(all []written) {
	firstBirth := map[string]int64{}
	for _, e := range slices.Backward(all) { // Going backward leaves each member with its earliest start.
		if e.kind == starts && e.name != "" {
			n.births[e.name], firstBirth[n.names.member(e.name)] = e.at, e.at
		}
	}
	// A member's log often begins with a restart, so the start of its previous process is in no log. The others go on
	// suspecting that process for a while. [narrator.meet] would take its unknown name for yet another restart, and blame
	// the running process for those suspicions. So if a name without a start line turns up before the member's first start
	// or soon after it, we date its birth one microsecond before that start, which makes it the older process.
	for _, e := range all {
		member := n.names.member(e.name)
		born, hasStarted := firstBirth[member]
		if hasStarted && n.births[e.name] == 0 && isLife(e.name, member) && e.at-born < lingering {
			n.births[e.name], n.ranBefore[member] = born-1, true
		}
	}
}

// add appends a copy of event e with another kind, subject (the member that it's about), and description.
func (n *narrator) add(e blame.Event, kind blame.Kind, subject, words string) {
	e.Kind, e.Subject, e.Words = kind, subject, words
	n.events = append(n.events, e)
}

// take converts one line of agent a's log to membership events, such as a suspicion, join, or restart. It also updates
// what is known about members' starts and addresses.
func (n *narrator) take(a *agent, in *entry) {
	subject := n.names.member(in.name)
	e := blame.Event{At: time.UnixMicro(in.at).In(n.zone), Kind: in.kind, Observer: a.name, Subject: subject, Pool: in.pool(), Quote: in.quote}
	isEngine := n.names.runs[in.name] != nil
	if ending, ok := strings.CutPrefix(in.name, subject); ok && ending != "" && !isEngine {
		if ending[0] == '.' { // a server has its data centre or region behind its name in the WAN
			e.Pool = wan
		} else if in.tally == nil && !n.meet(e, in) {
			n.add(e, blame.Known, a.name, "")
			return
		}
	}
	v := view{a, member{e.Pool, subject}}
	if in.tally == nil && (isEngine && !n.followEngine(v, e, in) || len(n.names.recreated) > 0 && !n.followContainer(v, e, in)) {
		n.skipOldID(e, in)
		return
	}
	if in.line.own {
		e.Source = a.name
	}
	switch {
	case in.from.self != "" && in.tally == nil && (n.takeStall(v, e, in) || n.takeLive(v, e, in)):
	case in.tally != nil:
		if in.kind != blame.Known || !n.names.members[subject] {
			subject = a.name
		}
		n.add(e, cmp.Or(in.line.counted, blame.Known), subject, in.tally.reason)
		n.awaitListing(a, in)
		n.noteJoinAttempt(e, in)
	case in.kind == starts, in.kind == blame.Returned && subject == a.name && !in.line.again: // an agent lists itself when it starts
		if a.started == 0 || !a.continuesStart(in, e.Pool) {
			a.started = in.at
			words := ""
			if n.ranBefore[a.name] {
				words, n.ranBefore[a.name] = "was restarted", false
			}
			n.add(e, blame.Started, a.name, words)
		}
		if in.kind != starts || in.from.self != "" { // swim/live logs each join, and not its own
			n.add(e, blame.SelfListed, a.name, "")
		}
		if a.starting = in.kind == starts; in.address != "" && !isRandom(in.name) {
			n.listed[v] = in.address
			n.note(v, in.address, true)
		}
	case in.kind == blame.Rejoined:
		n.add(e, in.kind, a.name, "")
	case in.kind == selfNamed:
		n.add(e, blame.Known, a.name, "")
	case in.kind == keyedPing:
		a.keyed = in.at
	case in.kind == claimed:
		n.claim(v, e, in)
	case in.kind == joins:
		last, known := n.joined[v]
		if n.joined[v] = in.at; known && in.at-last > 10*second && subject != a.name { // it is passed on several times
			n.add(e, blame.Started, subject, "")
		}
	case in.kind == blame.Refuted || in.kind == blame.RefutedDeath:
		e.Source = subject
		n.add(e, in.kind, a.name, "")
	case in.line.again && (a.serf || subject == a.name) || n.former[view{a, member{name: in.name}}]:
	default:
		listing := in.kind == blame.Failed || in.kind == blame.Returned
		a.serf = a.serf || listing && !in.line.own && !in.line.again
		first := n.firstMissed
		if in.kind == blame.Returned {
			first = n.firstListed
			n.endErrors(view{a, member{in.pool(), subject}})
			n.endErrors(view{a, member{pool: in.pool()}})
		}
		if _, is := first[subject]; !is && (listing || in.kind == blame.Accused) {
			first[subject] = in.at
		}
		if (listing || in.kind == blame.Left) && in.address != "" {
			n.note(v, in.address, in.kind == blame.Returned)
		}
		if listing && in.address != "" && !n.list(v, e, in) {
			return
		}
		if in.kind == blame.Accused && a.keyed != 0 && in.at-a.keyed <= startup {
			n.otherKeys[[2]string{a.name, subject}], a.keyed = true, 0
		}
		e.Confirmed, e.Unconfirmed = in.marks&confirmed != 0, in.marks&unconfirmed != 0
		e.Reconnects = in.line.reconnects
		n.events = append(n.events, e)
	}
}

// awaitListing records a failed join, which is resolved once the agent adds the member at that address. If no member
// has the address and the log includes the agent's start, adding any member resolves it.
func (n *narrator) awaitListing(a *agent, in *entry) {
	if in.line.counted != blame.JoinFailed {
		return
	}
	v := view{a, member{in.pool(), in.tally.member(n.names)}}
	if !n.names.members[v.member.name] {
		if a.started == 0 {
			return
		}
		v.member.name = ""
	}
	in.tally.over, n.awaited[v] = false, append(n.awaited[v], in.tally)
}

// endErrors marks an agent's earlier failed attempts to join a member as resolved, now that it has added that member. v
// identifies the agent and the member.
func (n *narrator) endErrors(v view) {
	for _, t := range n.awaited[v] {
		t.over = true
	}
	delete(n.awaited, v)
}

// isLife reports whether name is member plus a suffix for one run of its process, such as "loki-0-3f9a1c2b" for
// "loki-0".
func isLife(name, member string) bool { return strings.HasPrefix(name, member+"-") }

// meet tracks members that get a random suffix at each start, as in "loki-0-3f9a1c2b", and emits a restart if the
// suffix has changed. It returns false for a name from before the member's latest start, because suspicions of that old
// process should be ignored.
func (n *narrator) meet(e blame.Event, in *entry) bool {
	born, told := n.births[in.name]
	if in.kind == starts {
		n.current[e.Subject] = in.name
	} else if !told && !n.lives[in.name] && n.lives[e.Subject] {
		n.add(e, blame.Started, e.Subject, "was restarted")
	}
	n.lives[in.name], n.lives[e.Subject] = true, true
	return !told || born >= n.births[n.current[e.Subject]]
}

// claim handles a line that reports a member's name at a second address, which means a restart or a name conflict.
func (n *narrator) claim(v view, e blame.Event, in *entry) {
	other := in.other
	if in.name == "" {
		v.member.name, other = v.agent.name, in.address
	}
	if other == "" { // the line is truncated
		return
	}
	if in.marks&conflicts != 0 {
		n.add(e, blame.Claimed, v.member.name, other)
	}
	if n.claimed[v] != other {
		n.claimed[v] = other
		n.add(e, blame.Started, v.member.name, blame.TurnedUp+other)
	}
}

// list records the address (or random name) under which an agent lists a member, and emits a restart if it has
// changed. It returns false if the line is about a name that the member no longer uses.
func (n *narrator) list(v view, e blame.Event, in *entry) bool {
	is, words, renamed := in.address, blame.MovedTo+in.address, isRandom(in.name)
	if renamed {
		is, words = in.name, "was restarted"
	}
	was := n.listed[v]
	if was == is {
		return true
	}
	if n.listed[v] = is; was == "" {
		return true
	}
	if !renamed && n.before[v] == is {
		words = blame.MovedBack + in.address
	}
	n.before[v] = was
	n.add(e, blame.Started, e.Subject, words)
	if renamed { // these names sort by creation time
		n.former[view{v.agent, member{name: min(was, is)}}], n.listed[v] = true, max(was, is)
	}
	return !renamed || is > was
}
