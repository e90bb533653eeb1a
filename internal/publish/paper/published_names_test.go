package paper

import (
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
)

// committedScorecard returns the built-in experiments that declare results, and their scorecard from the lockfile.
func committedScorecard(t *testing.T) (*labtest.Fixture, []*define.Definition, scorecard.Card) {
	t.Helper()
	l := labtest.New(t, "../../..", nil)
	definitions, err := l.DiscoverScored()
	require.NoError(t, err)
	lock, err := l.Lock()
	require.NoError(t, err)
	return l, definitions, scorecard.Of(definitions, lock.Claims(scorecard.Scored(definitions)))
}

func TestEveryNumberedItemResolvesByItsPublishedName(t *testing.T) {
	l, definitions, card := committedScorecard(t)
	card = card.Where(func(line scorecard.Line) bool {
		return regexp.MustCompile(`^(Figure|Table) \S+$`).MatchString(line.Item)
	})
	require.Greater(t, len(card), 10)
	abbreviate := strings.NewReplacer("Figure", "fig", "Table", "table", "VII", "7", "VI", "6", "IV", "4", "V", "5")
	for _, line := range card {
		long := strings.NewReplacer(" ", "", "(", "", ")", "").Replace(line.Item)
		for _, name := range []string{long, strings.ToLower(long), abbreviate.Replace(long)} {
			chosen, err := l.ChooseExperiments(definitions, []string{line.Paper + "/" + name})
			if line.Experiments == nil {
				assert.ErrorContains(t, err, line.Note)
				continue
			}
			require.NoError(t, err)
			var ids []string
			for _, d := range scorecard.Scored(chosen) {
				ids = append(ids, d.ID)
			}
			assert.Equal(t, line.Experiments, ids, name)
		}
	}
}

func TestHintsOfferNoUnrelatedExperiment(t *testing.T) {
	l, definitions, _ := committedScorecard(t)
	for name, want := range map[string]string{
		"swim2002/fig3":          "(did you mean swim2002/fig3a or swim2002/fig3b or swim2002/fig3c?)",
		"swim/fig3a":             "(did you mean swim2002/fig3a?)",
		"tableIV":                "(did you mean lifeguard2018/table4?)",
		"lifeguard2018/tabel4":   "(did you mean lifeguard2018/table4?)",
		"swim2002/figrue4":       "(did you mean swim2002/fig4?)",
		"lifeguard2018/tabel9":   "(lifeguard2018 has fig1, ",
		"lifeguard":              "(did you mean lifeguard2018/...?)",
		"lifeguard2018/fig9":     "(lifeguard2018 has fig1, fig2, fig3, table4, ",
		"lifeguard2018/table4@4": "use lifeguard2018/interval",
		"lifeguard2018/zebra":    `zebra"; run`,
		"vivaldi2004/fig5":       "aren't named by figure",
	} {
		_, err := l.ChooseExperiments(definitions, []string{name})
		assert.ErrorContains(t, err, want)
	}
}

func TestPublishedTablesFitTheTerminalAndMarkEveryMiss(t *testing.T) {
	_, _, card := committedScorecard(t)
	require.NotEmpty(t, card.Counted())
	for _, line := range card.Counted() {
		for _, width := range []int{60, 80, 100} {
			text := ""
			for _, grid := range line.Grids() {
				text += grid.Text(width)
			}
			for row := range strings.SplitSeq(text, "\n") {
				assert.LessOrEqual(t, utf8.RuneCountInString(row), width, row)
			}
			assert.Equal(t, line.Bands.Compared-line.Bands.Within25, strings.Count(text, " ✗"), text)
		}
	}
}

func TestScoredResultsAreKnownBeforeTheyRun(t *testing.T) {
	_, definitions, card := committedScorecard(t)
	names := func(c scorecard.Card) (all []string) {
		main, _ := c.Split()
		for _, line := range main {
			all = append(all, line.RunName())
		}
		return all
	}
	require.NotEmpty(t, names(card.Counted()))
	const needsDataset = "vivaldi2004/king"
	assert.Equal(t, append(names(card.Counted()), needsDataset), names(scorecard.Of(definitions, nil).Where(scorecard.Line.IsScored)))
}

func TestRemarksBesideGridsRepeatOnlyTheHeadlineAndTheLargestMiss(t *testing.T) {
	_, _, card := committedScorecard(t)
	remarks := map[string]string{}
	for _, line := range card.Counted() {
		remarks[line.RunName()] = strings.Join(line.ExplainBesideGrids()[1:], "\n")
		assert.Contains(t, remarks[line.RunName()], line.LargestMiss())
	}
	assert.Regexp(t, `^Headline value: Mean time.*\nLargest miss.*$`, remarks["swim2002/fig3a"])
	assert.Regexp(t, `^Headline value: Remaining false positives`, remarks["lifeguard2018/fig2"], "no grid has this headline")
}

func TestOnlyMethodsAndCausesWaitForVerboseOutput(t *testing.T) {
	_, _, card := committedScorecard(t)
	caveats, methods := map[string]string{}, map[string]string{}
	for _, line := range card {
		name := line.RunName()
		caveats[name], methods[name] = strings.Join(line.QualifyValues(), "\n"), line.DescribeMethods()
		assert.Equal(t, line.Calibrated(), strings.Contains(caveats[name], scorecard.CalibratedLegend), name)
		if line.Note != "" {
			everything := strings.Join(line.ExplainBesideGrids(), " ") + caveats[name] + methods[name]
			assert.Equal(t, 1, strings.Count(everything, line.Note), name)
		}
	}
	assert.Contains(t, caveats["lifeguard2018/table4"], "partly luck")
	assert.Regexp(t, `^Possible cause: rare bursts.* We use the paper's design.* memberlist's headline value is .*95% interval`, methods["lifeguard2018/table4"])
	assert.NotContains(t, caveats["swim2002/fig4"], "memberlist")
	assert.Contains(t, caveats["zhu2017/fig9"], "weak evidence")
	assert.Contains(t, caveats["swim2002/fig3c"], "only shows that we implemented the same formula")
}

func TestReadmeHasTheTallyAndTheFullScorecardOpensWithItsRows(t *testing.T) {
	_, _, card := committedScorecard(t)
	main, _ := card.Split()
	assert.NotContains(t, summary(card), "\n")
	assert.Contains(t, summary(card), main.Disclosure())
	top, _, _ := strings.Cut(scorecardMarkdown(card), "\n## ")
	assert.Contains(t, top, OverviewTable(main))
	assert.Contains(t, top, "We lack the Vivaldi paper's dataset")
}
