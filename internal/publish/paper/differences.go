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
	t := table.New("differences", "claim", "value", "published", "ours", "ours ÷ published [95% CI]")
	t.Columns[2].Align, t.Columns[3].Align = table.Right, table.Right
	var causes strings.Builder
	for _, c := range claims {
		if !isBeyondSamplingError(c) {
			continue
		}
		id, statement := c.ID, c.Statement
		if c.Spec.Unit != "" {
			statement += " (" + c.Spec.Unit + ")"
		}
		for _, one := range c.Comparisons {
			if one.Verdict != judge.NotReproduced {
				continue
			}
			value := scorecard.Value{Statement: statement, Comparison: one}
			published, ours := value.Texts()
			t.Add(id, strings.TrimPrefix(value.Name(), ": "), published, ours, one.RatioText())
			id, statement = "", "" // A claim's further values have only their labels.
		}
		if c.Spec.Finding != "" {
			causes.WriteString("\n- **" + c.ID + "**: " + table.EscapeMarkdown(provenance.OneLine(c.Spec.Finding)) + "\n")
		}
	}
	if len(t.Rows) == 0 {
		return "", nil
	}
	rows, err := t.Markdown()
	const lead = "\n### Values beyond sampling error\n\nSampling error can't explain these differences, although some are small.\n\n"
	return lead + strings.TrimSpace(rows) + "\n" + causes.String(), err
}
