package figures

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/portable"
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
			assert.Equal(t, omitted > 0, strings.Contains(text, "Statistics of wait lack the times"), text)
		}
	}
}

func TestADistributionAgreesWithTheMedianOfLateEvents(t *testing.T) {
	l, p := diceLab(t, nil)
	runAll(t, l, p)
	results, err := l.Runner.Load(p)
	require.NoError(t, err)
	waits := []define.Line{{Value: "wait"}}
	p.Definition.Figures = []define.FigureSpec{{Name: "cdf", Kind: "cdf", Y: waits}, {Name: "bins", Kind: "histogram", Y: waits}}
	check := func(reach float64) {
		o, err := OutcomeOf(results)
		require.NoError(t, err)
		cdf, bins := o.Figures[0].What, o.Figures[1].What
		assert.InDelta(t, reach, slices.Max(cdf.Series[0].Y), 1e-9)
		assert.InDelta(t, reach, portable.Sum(bins.Series[0].Y), 1e-9)
		assert.Equal(t, reach < 1, strings.Contains(cdf.Caption, "ends with the slowest event that came"))
	}
	check(1)
	for _, trials := range results.Trials {
		for i := range trials {
			trials[i].AddWaits("wait", trial.Waits{Missing: slices.Repeat([]float64{1e6}, len(trials[i].Samples["wait"]))})
		}
	}
	check(0.5)
}
