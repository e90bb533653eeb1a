package scorecard

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/judge"
)

func TestLaterPapersAreSummarizedWithTheirMisses(t *testing.T) {
	lineWith := func(paper, item string, ratios ...float64) Line {
		l := Line{Paper: paper, Item: item, Topic: "errors"}
		for _, ratio := range ratios {
			l.Values = append(l.Values, Value{Comparison: judge.Comparison{Ratio: []float64{ratio}}})
		}
		l.Bands = bandsOf(l.Values)
		return l
	}
	card := Card{lineWith("zhu2017", "Figure 9", 1, 0.5), lineWith("zhu2017", "Figure 10", 1.02, 0.923), lineWith("fu2019", "Figure 9"), lineWith("rapid2018", "Table 1", 1)}
	assert.Equal(t, "Zhu et al. later published Vivaldi's results on data that we have. We match all 2 values of Zhu's Figure 10 (errors) within 8%. "+
		"Within 25%, we match only 1 of 2 in Zhu's Figure 9 (errors).", card.describeLaterPapers("vivaldi2004"))
	assert.Empty(t, card.describeLaterPapers("swim2002"))
	assert.Empty(t, card[2:].describeLaterPapers("vivaldi2004"), "no value has been compared")
}
