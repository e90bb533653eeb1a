package scorecard

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// papers are those that have a title, in the order in which they are shown; any other follows
// under its short name.
var papers = []struct{ name, title string }{
	{"swim2002", "SWIM"}, {"lifeguard2018", "Lifeguard"}, {"vivaldi2004", "Vivaldi"},
	{"zhu2017", "Zhu and others"}, {"fu2019", "Fu and others"}, {"currey2019", "Currey's talk"}, {"rapid2018", "Rapid"},
	{"ledlie2006", "Ledlie and others, 2006"}, {"ledlie2007", "Ledlie and others, 2007"}, {"lee2006", "Lee and others"},
}

// mainPapers is how many of them swimlab exists to reproduce.
const mainPapers = 3

// IsMain says whether a paper is one of those that swimlab exists to reproduce.
func IsMain(paper string) bool { return placeOf(paper) < mainPapers }

// MainFirst orders a card for reading. It starts with Lifeguard's main result, that it prevents most false positives
// without delaying detection, and the rest of that paper. JSON keeps the order of [Of], on which programs may rely.
func (c Card) MainFirst() Card {
	leading := []string{"Table IV", "Table V"}
	rank := func(l Line) int {
		if l.Paper != "lifeguard2018" {
			return len(leading) + 1
		}
		if at := slices.Index(leading, cmp.Or(l.Repeats, l.Item)); at >= 0 {
			return at
		}
		return len(leading)
	}
	return slices.SortedStableFunc(slices.Values(c), func(a, b Line) int { return cmp.Compare(rank(a), rank(b)) })
}

func placeOf(paper string) int {
	for i, p := range papers {
		if p.name == paper {
			return i
		}
	}
	return len(papers)
}

// Title returns a paper's display name, such as "SWIM" for "swim2002".
func Title(paper string) string {
	if at := placeOf(paper); at < len(papers) {
		return papers[at].title
	}
	return paper
}

func comparePapers(a, b string) int {
	return cmp.Or(cmp.Compare(placeOf(a), placeOf(b)), strings.Compare(a, b))
}

// Split separates the lines of SWIM, Lifeguard, and Vivaldi from the others. If there are none, as in a user's
// workspace, all lines are main.
func (c Card) Split() (main, others Card) {
	at := slices.IndexFunc(c, func(l Line) bool { return placeOf(l.Paper) >= mainPapers })
	if at <= 0 {
		return c, nil
	}
	return c[:at], c[at:]
}

// compareItems orders a paper's figures and tables by name and number. Unscored lines come after scored ones, and
// comparisons with a source other than the paper come last.
func compareItems(a, b Line) int {
	last := func(l Line) int {
		if l.Effect == NotScored {
			return 1
		}
		return 0
	}
	return cmp.Or(strings.Compare(a.Against, b.Against), cmp.Compare(last(a), last(b)), strings.Compare(sortable(a.Item), sortable(b.Item)))
}

var numeral = regexp.MustCompile(`\b([0-9]+|[IVX]+\b)`)

// sortable returns a sort key in which Arabic and Roman numerals have a fixed width, so that "Table V" sorts before
// "Table IX".
func sortable(item string) string {
	return numeral.ReplaceAllStringFunc(item, func(text string) string { return strconv.Itoa(10000 + define.ParseNumeral(text)) })
}
