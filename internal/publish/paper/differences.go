package paper

import (
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/text/provenance"
	"github.com/swimlab/swimlab/internal/text/table"
)

// isBeyondSamplingError reports whether a claim failed because one of its values failed the test for sampling error.
func isBeyondSamplingError(c judge.Claim) bool {
	return c.Kind == define.Agrees && c.Verdict == judge.NotReproduced &&
		slices.ContainsFunc(c.Comparisons, func(one judge.Comparison) bool { return one.Verdict == judge.NotReproduced })
}

// listDifferences renders a table of the values that are beyond sampling error, followed by the causes that their
// definitions give. It is empty if there are no such values.
func listDifferences(claims []judge.Claim) (string, error) {
	t := table.New("differences", "claim", "published", "ours", "ours ÷ published [95% CI]")
	t.Columns[1].Align, t.Columns[2].Align = table.Right, table.Right
	var causes strings.Builder
	for _, c := range claims {
		if !isBeyondSamplingError(c) {
			continue
		}
		for _, one := range c.Comparisons {
			if one.Verdict == judge.NotReproduced {
				published, ours := scorecard.Value{Comparison: one}.Texts()
				t.Add(strings.TrimSpace(c.ID+" "+one.Label), published, strings.TrimSpace(ours+" "+c.Spec.Unit), one.RatioText())
			}
		}
		if c.Spec.Finding != "" {
			causes.WriteString("\n- **" + c.ID + "**: " + table.EscapeMarkdown(c.Statement+". "+provenance.OneLine(c.Spec.Finding)) + "\n")
		}
	}
	if len(t.Rows) == 0 {
		return "", nil
	}
	rows, err := t.Markdown()
	const lead = "\n### Values beyond sampling error\n\nSampling error can't explain these differences, although some are small. " +
		"To see what a claim measures, run `repro claims EXPERIMENT`.\n\n"
	return lead + strings.TrimSpace(rows) + "\n" + causes.String(), err
}
