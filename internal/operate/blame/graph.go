package blame

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/text/number"
)

// fewest is how many wrong accusations it takes to name a culprit.
const fewest = 3

// mostSearched bounds the pairs that the search for culprits looks at, once for each culprit.
const mostSearched = 2_000_000

type pair struct{ by, of string }

// graph is who accused whom, and how often.
type graph struct {
	pairs map[pair]*Row
	// members is all that are known of, and tells those whose own accusations are; all
	// do if somebody heard others' accusations.
	members, tells map[string]bool
	allTell        bool
	// refutes holds the members whose own logs show that they ran while a peer suspected them.
	refutes map[string]bool
}

func graphOf(events []Event, all []*accusation) *graph {
	g := &graph{pairs: map[pair]*Row{}, members: map[string]bool{}, tells: map[string]bool{}, refutes: findRefuters(events)}
	for _, e := range events {
		g.members[e.Observer], g.tells[e.Observer] = true, true
		if e.Kind != Claimed {
			g.members[e.Subject] = true
		}
		g.allTell = g.allTell || e.Kind == Accused && e.Source != e.Observer
	}
	for _, a := range all {
		g.members[a.by] = true
		p := pair{a.by, a.of}
		row := g.pairs[p]
		if row == nil {
			row = &Row{}
			g.pairs[p] = row
		}
		row.Accusations++
		if a.wrong {
			row.Wrong++
		}
		if a.refuted {
			row.Refuted++
		}
		if a.declared {
			row.Declared++
		}
	}
	return g
}

// findRefuters returns the members whose own logs show that they ran while a peer suspected them. A refutation in a
// push/pull follows a pause as well as a restart. It counts only if the logs show joins, and the member didn't start or add
// a new peer at that time. An excerpt of its log may lack the start.
func findRefuters(events []Event) map[string]bool {
	refuters, lost, added := map[string]bool{}, map[pair]bool{}, map[string][]time.Time{}
	for _, e := range events {
		p := pair{e.Observer, e.Subject}
		if e.Kind == Returned && !lost[p] || e.isOwnStart() {
			added[e.Observer] = append(added[e.Observer], e.At)
		}
		lost[p] = lost[p] || e.Kind == Failed
	}
	showsJoins := slices.ContainsFunc(events, func(e Event) bool { return e.Kind == Returned })
	for _, e := range events {
		if e.Kind == Refuted || e.Kind == RefutedDeath {
			times := added[e.Observer]
			next, _ := slices.BinarySearchFunc(times, e.At.Add(-settling), time.Time.Compare)
			isJoining := next < len(times) && times[next].Sub(e.At) <= settling
			refuters[e.Observer] = refuters[e.Observer] || e.refutesPeer() || showsJoins && !isJoining
		}
	}
	return refuters
}

// suspect is a member and how much speaks against it.
type suspect struct {
	name string
	// accused and accusers are how many others it accused wrongly, and was by.
	accused, accusers int
	// unanswered is how many got no answer from it, wrong or not, and asked how often.
	unanswered, asked int
	// score is the larger of the two, as a share of what could be known.
	score     float64
	others    int // with whom it shares any accusation
	wrong     int // accusations by it and of it
	by        int // it alone
	next      int // of the member that has most after it
	standsOut bool
}

// evidence is what speaks against it.
func (s suspect) evidence() string {
	var parts []string
	tell := func(text string, members, times int) {
		if members == 0 {
			return
		}
		text = fmt.Sprintf(text, number.Counted(members, "member"))
		if times > members {
			text += fmt.Sprintf(", %d times in total", times)
		}
		parts = append(parts, text)
	}
	switch {
	case s.accusers == 0:
	case s.unanswered == 0:
		parts = append(parts, fmt.Sprintf("it was declared dead %s", number.Counted(s.asked, "time")))
	default:
		tell("%s got no answer from it", s.unanswered, s.asked)
	}
	tell("it falsely suspected %s", s.accused, s.by)
	return strings.Join(parts, ", and ")
}

// worst is the member against whom most speaks of what is left. A slow member accuses many,
// or is accused by many; those at the other end have few accusations each. Where both ends
// have as many, as after a cut in the network, nobody stands out.
func (g *graph) worst() (suspect, bool) {
	at := map[string]*suspect{}
	of := func(name string) *suspect {
		if at[name] == nil {
			at[name] = &suspect{name: name}
		}
		return at[name]
	}
	for p, row := range g.pairs {
		by, accused := of(p.by), of(p.of)
		by.others++
		accused.others++
		if accused.asked += row.Accusations; p.by != somebody {
			accused.unanswered++
		}
		if row.Wrong > 0 {
			by.accused++
			accused.accusers++
			by.wrong += row.Wrong
			by.by += row.Wrong
			accused.wrong += row.Wrong
		}
	}
	delete(at, somebody)
	if len(at) == 0 {
		return suspect{}, false
	}
	for _, s := range at {
		// Its own log would tell of all others; those of others, of these alone. Two more
		// than those keep a single accusation from weighing as much as many.
		known := len(g.members)
		if !g.tells[s.name] && !g.allTell {
			known = len(g.tells) + 2
		}
		s.score = float64(max(s.accused, s.accusers)) / float64(known)
	}
	worst := slices.MaxFunc(slices.Collect(maps.Values(at)), func(a, b *suspect) int {
		return cmp.Or(cmp.Compare(a.score, b.score), cmp.Compare(a.wrong, b.wrong), cmp.Compare(a.others, b.others), cmp.Compare(b.name, a.name))
	})
	ends, scores := 0, 0.0
	for _, name := range slices.Sorted(maps.Keys(at)) {
		forth, back := g.pairs[pair{worst.name, name}], g.pairs[pair{name, worst.name}]
		if forth != nil && forth.Wrong > 0 || back != nil && back.Wrong > 0 {
			ends++
			scores += at[name].score
		}
		if name != worst.name {
			worst.next = max(worst.next, at[name].wrong)
		}
	}
	// In a small group everybody soon has accused everybody, and counts say more than names.
	often := 2*worst.wrong >= g.wrong() && 10*worst.wrong >= 13*worst.next
	// Whoever accused one member alone may be right that it is slow. And whoever writes the only log has a
	// part in every accusation.
	parts := worst.accusers > 0 || worst.accused > 1
	if author := g.author(); author != "" {
		few, unclear := g.fewAccuse(author)
		if worst.name == author {
			parts = max(worst.accusers, worst.accused) >= fewest && few == nil
		} else {
			parts = parts || few != nil && !unclear
		}
	}
	worst.standsOut = worst.wrong >= fewest && parts && (often || worst.score >= 1.3*scores/float64(ends))
	return *worst, true
}

// author is whose log is the only one.
func (g *graph) author() string {
	if len(g.tells) == 1 && !g.allTell {
		for name := range g.tells {
			return name
		}
	}
	return ""
}

// fewAccuse names those who accused a member wrongly, if they are fewer than would if it were slow: then all others come
// upon it alike. Its log has all that did. It is unclear if that names one or two and nobody else, so that the group may have no more.
func (g *graph) fewAccuse(name string) (accusers []string, unclear bool) {
	times, others := 0, 0
	for _, member := range slices.Sorted(maps.Keys(g.members)) {
		if member == name || member == somebody {
			continue
		}
		others++
		if row := g.pairs[pair{member, name}]; row != nil && row.Wrong > 0 {
			accusers = append(accusers, member)
			times += row.Wrong
		}
	}
	// The chance that so few would do all of it, if each accusation were by any. They can be chosen in so many ways.
	chance := math.Pow(float64(len(accusers))/float64(others), float64(times))
	for i := range accusers {
		chance *= float64(others-i) / float64(i+1)
	}
	unclear = len(accusers) == others
	if unclear && len(accusers) >= fewest || times < fewest || times < 2*len(accusers) || !unclear && chance > 0.05 {
		return nil, false
	}
	return accusers, unclear
}

// take sums up and removes the accusations of some pairs.
func (g *graph) take(wanted func(pair) bool) Row {
	var sum Row
	for p, row := range g.pairs {
		if !wanted(p) {
			continue
		}
		sum.Accusers, sum.Accused = append(sum.Accusers, p.by), append(sum.Accused, p.of)
		sum.Accusations += row.Accusations
		sum.Wrong += row.Wrong
		sum.Refuted += row.Refuted
		sum.Declared += row.Declared
		delete(g.pairs, p)
	}
	for _, names := range []*[]string{&sum.Accusers, &sum.Accused} {
		slices.Sort(*names)
		*names = slices.Compact(*names)
	}
	return sum
}

// takeOf is the accusations by some members and those of them, the more wrong ones first.
func (g *graph) takeOf(names ...string) []Row {
	among := membersOf([]Fault{{Members: names}})
	rows := []Row{
		g.take(func(p pair) bool { return among[p.by] }),
		g.take(func(p pair) bool { return among[p.of] }),
	}
	slices.SortStableFunc(rows, func(a, b Row) int { return b.Wrong - a.Wrong })
	return rows
}

// culprits are the members that most wrong accusations have in common, the worst first.
func (g *graph) culprits() []suspect {
	left := *g
	left.pairs = maps.Clone(g.pairs)
	var worst []suspect
	for len(worst) < mostSearched/(len(g.pairs)+1)+mostCulprits {
		s, _ := left.worst()
		if !s.standsOut || len(worst) > 0 && (4*s.score < worst[0].score || 4*s.wrong < worst[0].wrong) {
			break
		}
		worst = append(worst, s)
		left.takeOf(s.name)
	}
	// Whoever shares most of its wrong accusations with other culprits is their victim.
	for i := len(worst) - 1; i >= 0; i-- {
		others := slices.Delete(slices.Clone(worst), i, i+1)
		is := func(name string) bool {
			return slices.ContainsFunc(others, func(s suspect) bool { return s.name == name })
		}
		balance := 0
		for p, row := range g.pairs {
			switch {
			case row.Wrong == 0 || p.by != worst[i].name && p.of != worst[i].name:
			case is(p.by) || is(p.of):
				balance++
			default:
				balance--
			}
		}
		if balance > 0 {
			worst = others
		}
	}
	return worst
}

// wrong is the number of wrong accusations.
func (g *graph) wrong() (sum int) {
	for _, row := range g.pairs {
		sum += row.Wrong
	}
	return sum
}
