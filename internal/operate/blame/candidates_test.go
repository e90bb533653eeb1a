package blame

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// candidateCase is a cluster whose members are named by single letters, from a to h.
type candidateCase struct {
	name       string
	logs       string // the members whose logs we have; "*" adds observed gossip, which shows everyone's suspicions
	suspicions string // see parseSuspicions
	candidates string
	want       string
}

var candidateCases = []candidateCase{
	{"slow member", "abcdefgh", "a>bcd", "a", "a"},
	{"two weak candidates", "abcdefgh", "a>defgh b>defgh", "ab", "ab"},
	{"three weak candidates stand out by chance", "abcdefgh", "a>defgh b>defgh c>defgh", "abc", ""},
	{"three strong candidates", "abcdefgh", "a>dddeeefff b>dddeeefff c>dddeeefff", "abc", "abc"},

	{"unbroken run is a partition", "abcdefgh", "1s a>bcde", "a", ""},
	{"unbroken run against one peer", "abcdefgh", "1s a>bbbb", "a", "a"},
	{"refutation after the run", "abcdefgh", "1s a>bcde a<b", "a", ""},
	{"refutation before the last probe", "abcdefgh", "1s a>bcd a<b a>e", "a", ""},
	{"refutation during the run", "abcdefgh", "1s a>bc a<b a>de", "a", "a"},
	{"refutations long after the run", "abcdefgh", "1s a>bcde 1m a<bc", "a", "a"},
	{"probes fail only as it resumes", "abcdefgh", "1s a>b 0s a>cd 1s a<b", "a", "a"},
	{"peer answers during the run", "abcdefgh", "1s a+b a>cd a+e a<b", "a", "a"},
	{"later suspect answers first", "abcdefgh", "1s a*b a+c a>de", "a", "a"},
	{"peer restarts during the run", "abcdefgh", "1s a^b a>cde", "a", ""},
	{"peer answers after the run", "abcdefgh", "1s a>bcd a+e", "a", ""},

	{"one burst against a member without a log", "bcd", "1s bcd>a", "a", ""},
	{"repeated suspicions of a member without a log", "bcd", "bcd>a", "a", "a"},
	{"one burst against a member whose log shows nothing", "abcd", "1s bcd>a", "a", ""},
	{"one burst against a member that refutes it", "abcd", "1s bcd>a a<b", "a", "a"},
	{"one burst in observed gossip", "b*", "1s bcd>a", "a", "a"},

	{"burst relayed after a partition", "bcd", "1s bcd<a", "a", ""},
	{"burst that the member's own log doesn't show", "abcd", "1s bcd<a", "a", ""},
	{"burst that the member's own log shows", "abcd", "1s bcd<a a>b", "a", "a"},
	{"burst from a member that others suspect", "bcd", "1s bcd<a b>a", "a", "a"},
	{"suspicions spread over time", "bcd", "bcd<a", "a", "a"},

	{"both directions with few logs", "ab", "a>cd a<ef", "a", ""},
	{"both directions with most logs", "abcdgh", "a>cd a<ef", "a", "a"},
	{"both directions in observed gossip", "ab*", "a>cd a<ef", "a", "a"},
	{"both directions without the candidate's log", "bc", "bc>a bc<a", "a", "a"},
	{"many in both directions", "ab", "a>cdefg a<cdefg", "a", "a"},
	{"mostly raised with few logs", "ab", "a>cde a<f", "a", "a"},
	{"refutations name a peer without a log", "abc", "a<bcd", "a", ""},
	{"refutations name only peers with logs", "abc", "a<bc?", "a", "a"},

	{"others suspect the same peers", "abcdefgh", "a>bcd e>bc", "a", ""},
	{"others suspect one of the peers", "abcdefgh", "a>bcd e>b", "a", "a"},
	{"unknown members suspect the same peers", "abcdefgh", "a>bcd bcd<?", "a", "a"},
	{"only refutations, some of them from unknown members", "abcdefgh", "bcd<a efg<?", "a", ""},
	{"others confirm the suspicions", "abcdefgh", "a=bcd", "a", ""},
	{"candidates suspect only each other", "abcdefgh", "a>bbb b>aaa", "ab", ""},
	{"other pairs have many suspicions", "abcdefgh", "a>bcd e>fgh", "a", ""},
	{"other pairs have only correct suspicions", "abcdefgh", "a>bcd e!bcd", "a", "a"},
	{"pairs without logs aren't evidence", "ab", "a>cde b>f", "a", ""},

	{"single log suspects many", "a", "a>bcd", "a", "a"},
	{"unknown source isn't a member", "ab", "a>cdecdecde b>fg b<?", "a", ""},
	{"single log suspects two", "a", "a>bcbc", "a", ""},
	{"single log mostly suspects two", "a", "a>bcbcbcbcd", "a", ""},
	{"single log is too short to single out two", "a", "a>bcbcbcd", "a", "a"},
	{"single log suspects many often", "a", "a>bcdbcdbcd", "a", "a"},
	{"single log is suspected by many", "a", "a<bcdbcdbcd", "a", "a"},
	{"single log is suspected by two", "a", "a<bcbcbcbcb", "a", ""},
	{"single log is balanced", "a", "a>bcdef a<bcdef", "a", ""},
	{"single log is nearly balanced", "a", "a>bcdefg a<bcde", "a", ""},
	{"single log shows stalls", "a", strings.Repeat("1m a>b 0s a<c ", 5), "a", "a"},
	{"single log has two coincidences", "a", strings.Repeat("1h a>b 0s a<c ", 2) + "1h a>bcd a<bcd", "a", ""},
	{"single log has coincidences by chance", "a", strings.Repeat("5s a>b 0s a<c ", 5), "a", ""},
}

func TestConfirmCandidates(t *testing.T) {
	for _, c := range candidateCases {
		t.Run(c.name, func(t *testing.T) {
			all, timeline := parseSuspicions(t, c.suspicions)
			g := graphOf(nil, all)
			for name := range strings.SplitSeq("abcdefgh", "") {
				g.members[name] = true
				if strings.Contains(c.logs, name) {
					g.tells[name] = true
				}
			}
			for _, a := range all {
				g.refutes[a.of] = g.refutes[a.of] || a.observer == a.of
			}
			g.allTell = strings.Contains(c.logs, "*")
			var candidates []suspect
			for name := range strings.SplitSeq(c.candidates, "") {
				own := slices.DeleteFunc(slices.Clone(all), func(a *accusation) bool { return a.by != name && a.of != name })
				candidates = append(candidates, suspect{name: name, wrong: len(own)})
			}
			got := ""
			slow, _ := g.confirmCandidates(candidates, all, timeline)
			for _, confirmed := range slow {
				got += confirmed.name
			}
			assert.Equal(t, c.want, got)
		})
	}
}

// parseSuspicions reads a sequence of the following words. Several letters on either side stand for all their pairs.
//
//	a>b  a logs a false suspicion of b
//	a+b  the same, and b answers at once
//	a*b  the same as a>b, and b answers a minute later
//	a^b  the same as a>b, and b restarts at once
//	a=b  the same as a>b, and other members confirm it
//	a!b  a logs a correct suspicion of b
//	a<b  a refutes a suspicion from b, or from an unknown member if b is "?"
//	1s   the time before each later suspicion, which is initially one minute
func parseSuspicions(t *testing.T, text string) (all []*accusation, _ *timeline) {
	line := &timeline{of: map[string][]*episode{}, by: map[string][]attempt{}, timers: map[string]timers{"": {period: time.Second}}}
	now, step := time.Unix(0, 0), time.Minute
	for word := range strings.FieldsSeq(text) {
		at := strings.IndexAny(word, ">+*^=!<")
		if at < 0 {
			var err error
			step, err = time.ParseDuration(word)
			require.NoError(t, err)
			continue
		}
		for writer := range strings.SplitSeq(word[:at], "") {
			for peer := range strings.SplitSeq(word[at+1:], "") {
				now = now.Add(step)
				a := &accusation{observer: writer, by: writer, of: peer, at: now, wrong: word[at] != '!', agreed: word[at] == '='}
				switch word[at] {
				case '<':
					a.by, a.of = strings.Replace(peer, "?", somebody, 1), writer
				case '*':
					line.of[peer] = append(line.of[peer], &episode{misses: []miss{{at: now}}, end: Refuted, until: now.Add(time.Minute)})
				case '^':
					line.of[peer] = append(line.of[peer], &episode{misses: []miss{{at: now}}, end: Started, until: now})
				case '+':
					line.of[peer] = append(line.of[peer], &episode{misses: []miss{{at: now}}, end: Refuted, until: now})
				}
				if all = append(all, a); a.by == writer {
					line.by[writer] = append(line.by[writer], attempt{})
				}
			}
		}
	}
	return all, line
}
