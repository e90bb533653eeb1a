package doctest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestPagesQuoteTheResults holds numbers in prose to paper/values.json. A comment on a line of its
// own names the results that the paragraph, list item or table above it quotes, in their order:
//
//	<!-- results: joining/missed.at-8 .at-98 joining/repair.bound[1] -->
//	# results: joining/missed.at-8    (in YAML, below a text)
//
// Each must stand there, rounded to the digits that the text shows. Other numbers may stand between,
// so a neighbour that happens to round alike can hide a wrong one: keep blocks short.
//
//	.id                       a result of the experiment named last
//	id[1]                     one element of a list, from 0; a bare id stands for all elements
//	id:low :high :published   an end of the interval, the published value
//	id%                       a share that the text gives in percent
//	results by column:        reads a table downwards
func TestPagesQuoteTheResults(t *testing.T) {
	known := readResults(t, "paper/values.json")
	maps.Copy(known, starvedResults(t))
	definitions, err := filepath.Glob("experiments/*/*.yaml")
	require.NoError(t, err)
	total := 0
	for _, page := range slices.Concat(pages(t), definitions, []string{"notebooks/papers/questions.yaml"}) {
		if slices.Contains(tutorials, page) || olderVersion.MatchString(page) {
			continue // their results are not in paper/
		}
		checked, problems := known.checkPage(page, read(t, page))
		total += checked
		for _, problem := range problems {
			t.Error(problem)
		}
	}
	assert.Positive(t, total)
	t.Logf("%d numbers checked", total)
}

func TestAMisquotedResultIsFound(t *testing.T) {
	known := results{
		"a/b.mean":  {"measured": "1249.6", "low": "-3.04", "published": "1300"},
		"a/b.share": {"measured": "0.056"},
		"a/b.sizes": {"measured": "8, 64"},
		"a/b.times": {"measured": "12.7, 61.4"},
		"a/b.order": {"measured": "holds"},
	}
	const table = "| members | time |\n|---|---|\n| 8 | 13 s |\n| 64 | 61 s |\n"
	for _, c := range []struct{ page, text, want string }{
		{"p.md", "Of 9, 1,250 (from −3.0; published 1,300) in 5.6 %.\n<!-- results: a/b.mean .mean:low\n.mean:published .share% -->", ""},
		{"p.md", table + "\n<!-- results by column: a/b.sizes .times -->", ""},
		{"p.md", "```\n<!-- results: an/example.only -->\n```", ""},
		{"d.yaml", "finding: >-\n  It takes\n  61 s.\n# results: a/b.times[1]", ""},

		{"p.md", "# Title\n\nIt takes 13 s,\nor 62 s.\n<!-- results: a/b.times -->", "p.md:4: a/b.times[1] is 61.4; the text has 62"},
		{"p.md", "It takes 12.8 s.\n<!-- results: a/b.times[0] -->", "p.md:1: a/b.times[0] is 12.7; the text has 12.8"},
		{"p.md", "From 3.\n<!-- results: a/b.mean:low -->", "p.md:1: a/b.mean:low is -3.04; the text has 3"},
		{"p.md", "It takes 61 s, or 13 s.\n<!-- results: a/b.times -->", "p.md:2: a/b.times[1] is 61.4; the text has no number in its place"},
		{"p.md", "13 s.\n\nSee `13`, [v13](a/13), Set-13.\n<!-- results: a/b.times[0] -->", "p.md:4: a/b.times[0] is 12.7; the text has no number in its place"},
		{"d.yaml", "published: 61\nfinding: It takes 70 s.\n# results: a/b.times[1]", "d.yaml:2: a/b.times[1] is 61.4; the text has 70"},
		{"p.md", "8\n<!-- results: a/b.size -->", "p.md:2: a/b.size is not in values.json; want a claim or value of a definition, after make repro"},
		{"p.md", "8\n<!-- results: a/b.sizes[2] -->", "p.md:2: a/b.sizes[2] is past the end; want an index below 2"},
		{"p.md", "8\n<!-- results: a/b.order -->", `p.md:2: a/b.order is "holds"; want numbers`},
		{"p.md", "8\n<!-- results: a/b.sizes:top -->", "p.md:2: a/b.sizes:top is no name; want ID[INDEX]:FIELD%, with the field low, high or published"},
		{"p.md", "8\n<!-- results a/b.sizes -->", `p.md:2: the comment names nothing; want "results: ID ..." or "results by column: ID ..."`},
	} {
		_, problems := known.checkPage(c.page, c.text)
		assert.Equal(t, c.want, strings.Join(problems, "\n"), c.text)
	}
}

// tutorials quote the results of their own workspaces, which TestTheTutorialWorks computes.
var tutorials = []string{"docs/write-a-paper.md", "docs/change-a-protocol.md"}

var (
	olderVersion    = regexp.MustCompile(`\.v\d+\.yaml$`)
	markdownComment = regexp.MustCompile(`(?ms)^ *<!-- *results\b(.*?)-->`)
	yamlComment     = regexp.MustCompile(`(?m)^ *# results\b(.*)$`)
	yamlKey         = regexp.MustCompile(`^[ -]*[a-z_]+:( |$)`)
	resultName      = regexp.MustCompile(`^([\w/-]*)(\.[\w.-]+)(?:\[(\d+)\])?(?::(low|high|published))?(%?)$`)
	// Digits in code, in a link's target and in names such as Seattle-99 or Figure 9 are no numbers.
	notProse = regexp.MustCompile("`[^`]*`|\\]\\([^)]*\\)|\\pL-?\\d[\\d.]*|(?i:figure|table) \\d+")
	numeral  = regexp.MustCompile(`(?:−|\B-)?(?:\d{1,3}(?:,\d{3})+|\d+)(?:\.(\d+))?`)
)

// results are the entries of a values.json by id, each with its fields.
type results map[string]map[string]string

func readResults(t *testing.T, file string) results {
	var entries []map[string]string
	require.NoError(t, json.Unmarshal([]byte(read(t, file)), &entries), file)
	known := results{}
	for _, entry := range entries {
		known[entry["id"]] = entry
	}
	return known
}

// result is one number that a comment names.
type result struct {
	name  string
	value float64
}

// quote is one number in a text.
type quote struct {
	text         string
	line, column int
	value, step  float64 // step is the unit of its last digit
}

// rounds accepts either neighbour of a tie, because values.json is itself rounded.
func (q quote) rounds(r result) bool { return math.Abs(q.value-r.value) <= q.step*0.500001 }

// checkPage returns how many numbers the comments of a page name, and a line for each problem.
func (known results) checkPage(page, text string) (checked int, problems []string) {
	isYAML := filepath.Ext(page) == ".yaml"
	comment := markdownComment
	if isYAML {
		comment = yamlComment
	}
	text = fenced.ReplaceAllStringFunc(text, func(code string) string { return strings.Repeat("\n", strings.Count(code, "\n")) })
	lines := strings.Split(text, "\n")
	free := 0 // the first line below the previous comment
	for _, m := range comment.FindAllStringSubmatchIndex(text, -1) {
		at := strings.Count(text[:m[0]], "\n")
		first := free + startOfBlock(lines[free:at], isYAML)
		quotes := quotesIn(lines[first:at], first+1)
		free = strings.Count(text[:m[1]], "\n") + 1

		order, names, _ := strings.Cut(text[m[2]:m[3]], ":")
		named, err := known.resolve(strings.Fields(names))
		if err == nil && (len(named) == 0 || order != "" && order != " by column") {
			err = fmt.Errorf("the comment names nothing; want %q or %q", "results: ID ...", "results by column: ID ...")
		}
		if err != nil {
			problems = append(problems, fmt.Sprintf("%s:%d: %v", page, at+1, err))
			continue
		}
		if order != "" {
			slices.SortStableFunc(quotes, func(a, b quote) int { return a.column - b.column })
		}
		checked += len(named)
		for _, miss := range findMisquotes(named, quotes) {
			line, has := at+1, []string(nil)
			for _, q := range miss.instead {
				line, has = min(line, q.line), append(has, q.text)
			}
			problems = append(problems, fmt.Sprintf("%s:%d: %s is %.6g; the text has %s",
				page, line, miss.name, miss.value, cmp.Or(strings.Join(has, ", "), "no number in its place")))
		}
	}
	return checked, problems
}

// startOfBlock finds the first line of the last paragraph or table, or in YAML of the last key.
func startOfBlock(lines []string, isYAML bool) int {
	inBlock := false
	for i, line := range slices.Backward(lines) {
		blank := strings.TrimSpace(line) == ""
		switch {
		case isYAML && yamlKey.MatchString(line):
			return i
		case !isYAML && blank && inBlock:
			return i + 1
		}
		inBlock = inBlock || !blank
	}
	return 0
}

func quotesIn(lines []string, firstLine int) (quotes []quote) {
	for i, line := range lines {
		line = notProse.ReplaceAllString(line, " ")
		for _, m := range numeral.FindAllStringSubmatchIndex(line, -1) {
			text := line[m[0]:m[1]]
			value, _ := strconv.ParseFloat(strings.NewReplacer(",", "", "−", "-").Replace(text), 64) // numeral admits nothing else
			quotes = append(quotes, quote{text, firstLine + i, strings.Count(line[:m[0]], "|"), value, math.Pow10(m[2] - m[3])})
		}
	}
	return quotes
}

// resolve looks up the names of one comment.
func (known results) resolve(names []string) (named []result, err error) {
	experiment := ""
	for _, name := range names {
		m := resultName.FindStringSubmatch(name)
		if m == nil {
			return nil, fmt.Errorf("%s is no name; want ID[INDEX]:FIELD%%, with the field low, high or published", name)
		}
		experiment = cmp.Or(m[1], experiment)
		id, index, field, percent := experiment+m[2], m[3], cmp.Or(m[4], "measured"), m[5] != ""
		name = experiment + strings.TrimPrefix(name, m[1])
		entry, ok := known[id]
		if !ok {
			return nil, fmt.Errorf("%s is not in values.json; want a claim or value of a definition, after make repro", id)
		}
		elements := strings.Split(entry[field], ", ")
		if index != "" {
			i, err := strconv.Atoi(index)
			if err != nil || i >= len(elements) {
				return nil, fmt.Errorf("%s is past the end; want an index below %d", name, len(elements))
			}
			elements = elements[i : i+1]
		}
		for i, element := range elements {
			r := result{name: name}
			if r.value, err = strconv.ParseFloat(element, 64); err != nil {
				return nil, fmt.Errorf("%s is %q; want numbers", name, entry[field])
			}
			if percent {
				r.value *= 100
			}
			if len(elements) > 1 {
				r.name = fmt.Sprintf("%s[%d]%s", id, i, strings.TrimPrefix(name, id))
			}
			named = append(named, r)
		}
	}
	return named, nil
}

// misquote is a result that a text lacks, with the numbers between its neighbours there.
type misquote struct {
	result
	instead []quote
}

// findMisquotes aligns by the longest common subsequence, so that one wrong number gives one problem.
func findMisquotes(named []result, quotes []quote) (missing []misquote) {
	common := make([][]int, len(named)+1) // of named[i:] and quotes[j:]
	for i := range common {
		common[i] = make([]int, len(quotes)+1)
	}
	for i, r := range slices.Backward(named) {
		for j, q := range slices.Backward(quotes) {
			common[i][j] = max(common[i+1][j], common[i][j+1])
			if q.rounds(r) {
				common[i][j] = common[i+1][j+1] + 1
			}
		}
	}
	i, j, gapNamed, gapQuotes := 0, 0, 0, 0
	closeGap := func(endNamed, endQuotes int) {
		for _, r := range named[gapNamed:endNamed] {
			missing = append(missing, misquote{r, quotes[gapQuotes:endQuotes]})
		}
		gapNamed, gapQuotes = endNamed+1, endQuotes+1
	}
	for i < len(named) && j < len(quotes) {
		switch {
		case quotes[j].rounds(named[i]):
			closeGap(i, j)
			i, j = i+1, j+1
		case common[i][j+1] >= common[i+1][j]:
			j++
		default:
			i++
		}
	}
	closeGap(len(named), len(quotes))
	return missing
}
