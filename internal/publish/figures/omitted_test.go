package figures

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
)

func TestAStatisticOverSomeCrashesSaysSo(t *testing.T) {
	l, p := diceLab(t, nil)
	runAll(t, l, p)
	results, err := l.Runner.Load(p)
	require.NoError(t, err)
	for _, omitted := range []int{0, 3} {
		for _, trials := range results.Trials {
			trials[0].Omit("wait", omitted)
		}
		o, err := OutcomeOf(results)
		require.NoError(t, err)
		claims, err := judge.EvidenceOf(results).Judge()
		require.NoError(t, err)
		texts, first := []string{o.Figures[0].What.Caption, claims[0].Reason}, o.Tables[0].What
		for _, render := range []func() (string, error){first.Markdown, first.LaTeX, first.Typst} {
			text, err := render()
			require.NoError(t, err)
			texts = append(texts, text)
		}
		for _, text := range texts {
			assert.Equal(t, omitted > 0, strings.Contains(text, "Statistics of wait leave out"), text)
		}
	}
}

func TestACDFSaysThatItShowsOnlyTheEventsThatCame(t *testing.T) {
	l, p := diceLab(t, nil)
	runAll(t, l, p)
	results, err := l.Runner.Load(p)
	require.NoError(t, err)
	p.Definition.Figures = []define.FigureSpec{{Name: "cdf", Kind: "cdf", Y: []define.Line{{Value: "wait"}}}}
	for omitted, label := range []string{"Cumulative fraction", "Fraction of the events that came"} {
		results.Trials[0][0].Omit("wait", omitted)
		o, err := OutcomeOf(results)
		require.NoError(t, err)
		assert.Equal(t, label, o.Figures[0].What.Y.Label)
		assert.Equal(t, omitted > 0, strings.Contains(o.Figures[0].What.Caption, "shows only the events that came"))
	}
}
