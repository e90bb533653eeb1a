package paper

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/table"
)

const (
	claimsBegin = "<!-- claims:begin -->"
	claimsEnd   = "<!-- claims:end -->"
)

// readme returns README.md with the main results between its markers; ok is
// false when there is no such file or no such place in it.
func readme(root string, claims []judge.Claim, card scorecard.Card) (text []byte, ok bool, err error) {
	text, err = os.ReadFile(filepath.Join(root, "README.md"))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, false, nil
	}
	if err != nil {
		return nil, false, err
	}
	before, rest, found := bytes.Cut(text, []byte(claimsBegin))
	_, after, closed := bytes.Cut(rest, []byte(claimsEnd))
	if !found || !closed {
		return nil, false, nil
	}
	tally := summary(card)
	if len(card) == 0 {
		tally = ByOrigin(claims, "**") + " [Each one](paper/claims.md) has both values, and the reason if they differ."
	}
	return fmt.Appendf(nil, "%s%s\n%s\n%s%s", before, claimsBegin, tally, claimsEnd, after), true, nil
}

// HowKnown explains the words that stand beside published values.
const HowKnown = "We read each published value in the paper itself, unless it is marked as second-hand, digitised, derived, analytic or remembered. " +
	"Remembered values are unverified, so we evaluate them against our own thresholds. Values marked as expected are our own predictions."

// splitByOrigin separates the claims about published results from those about our own expectations.
func splitByOrigin(claims []judge.Claim) (published, own []judge.Claim) {
	for _, c := range claims {
		if c.Expected() || c.Known == "remembered" {
			own = append(own, c)
		} else {
			published = append(published, c)
		}
	}
	return published, own
}

// ByOrigin counts the published claims, between marks of emphasis, apart from our own. It is
// the tally where no definition declares a line of the scorecard.
func ByOrigin(claims []judge.Claim, emphasis string) string {
	published, own := splitByOrigin(claims)
	if slices.ContainsFunc(own, func(c judge.Claim) bool { return c.Spec.IsHypothesis() }) {
		return emphasis + number.Counted(len(claims), "claim") + ": " + judge.CountText(claims) + "." + emphasis
	}
	n := judge.Count(published)
	return fmt.Sprintf("%sOf %d published claims: %d reproduced, %d not reproduced, %d inconclusive, %d not run.%s Of %d claims that we added: %d reproduced.",
		emphasis, len(published), n[judge.Reproduced], n[judge.NotReproduced], n[judge.Undecided], n[judge.NotRunVerdict], emphasis, len(own), judge.Count(own)[judge.Reproduced])
}

// Counts counts the verdicts of the claims in each folder of experiments, or in each
// experiment of a single folder.
func Counts(claims []judge.Claim) table.Table {
	t := table.New("papers", "experiments", "claims")
	outcomes := judge.ListOutcomes(claims)
	for _, words := range outcomes {
		t.Columns = append(t.Columns, table.Column{Name: words})
	}
	folder := func(c judge.Claim) string { return strings.SplitN(c.Experiment, "/", 2)[0] }
	group := folder
	if !slices.ContainsFunc(claims, func(c judge.Claim) bool { return folder(c) != folder(claims[0]) }) {
		group = func(c judge.Claim) string { return c.Experiment }
	}
	groups := map[string][]judge.Claim{}
	for _, c := range claims {
		groups[group(c)] = append(groups[group(c)], c)
	}
	add := func(name string, claims []judge.Claim) {
		row := []any{name, len(claims)}
		for _, words := range outcomes {
			row = append(row, judge.CountOutcome(claims, words))
		}
		t.Add(row...)
	}
	for _, name := range slices.Sorted(maps.Keys(groups)) {
		add(name, groups[name])
	}
	add("all", claims)
	return t
}

// claimsFile renders paper/claims.md: the scorecard, and why published results aren't reproduced. Without a scorecard, it lists every claim.
func claimsFile(claims []judge.Claim, card scorecard.Card) ([]byte, error) {
	const written = "`repro` generates this file from the `standard` profile. Don't edit it.\n\n"
	const key = "A claim is inconclusive if other seeds could change its outcome. " + scorecard.KeyOfValues + " " + HowKnown + "\n\n"
	misses := "What is not reproduced, and why"
	if len(card) > 0 {
		published, own := splitByOrigin(claims)
		everyClaim := "## Every claim\n\nA claim is an assertion about an experiment's results. " +
			"The next section lists every failed claim about a published result. " +
			fmt.Sprintf("The others test our own expectations, and %d of those %d failed. ", judge.Count(own)[judge.NotReproduced], len(own)) +
			"To see every claim with its values and outcome, and why any failed or is inconclusive, run `repro claims`, or open All claims in the report.\n"
		others := slices.DeleteFunc(slices.Clone(published), isBeyondSamplingError)
		differences, err := listDifferences(published)
		text := "# Full scorecard\n\n" + written + scorecardMarkdown(card) + everyClaim + explainClaims(misses, others, judge.NotReproduced) + differences
		return []byte(scorecard.TightenPercent(text)), err
	}
	bothKinds := " The table counts both kinds. "
	if slices.ContainsFunc(claims, func(c judge.Claim) bool { return c.Spec.IsHypothesis() }) {
		misses, bothKinds = "What doesn't hold, and why", " "
	}
	counts, err := Counts(claims).Markdown()
	if err != nil {
		return nil, err
	}
	every, err := ClaimsTable(claims).Markdown()
	text := "# Claims and outcomes\n\n" + written + ByOrigin(claims, "") + bothKinds + key +
		strings.TrimSpace(counts) + "\n\n" + strings.TrimSpace(every) + "\n" +
		explainClaims(misses, claims, judge.NotReproduced) + explainClaims("What is inconclusive, and why", claims, judge.Undecided)
	return []byte(scorecard.TightenPercent(text)), err
}

// explainClaims renders a section with the reason for each claim that has the given outcome.
func explainClaims(heading string, claims []judge.Claim, verdict judge.Verdict) string {
	var b strings.Builder
	b.WriteString("\n## " + heading + "\n")
	for _, c := range claims {
		if c.Verdict == verdict {
			b.WriteString("\n- **" + c.ID + "**: " + table.EscapeMarkdown(c.Statement+". "+upperFirst(c.Reason)) + "\n")
		}
	}
	return b.String()
}

func upperFirst(s string) string {
	r, size := utf8.DecodeRuneInString(s)
	return string(unicode.ToUpper(r)) + s[size:]
}

// ClaimsTable shows claims as people compare them: published beside measured,
// with the verdict.
func ClaimsTable(claims []judge.Claim) table.Table {
	t := table.Table{ID: "claims", Columns: []table.Column{
		{Name: "claim"}, {Name: "statement"}, {Name: "published", Align: table.Right},
		{Name: "measured", Align: table.Right}, {Name: "outcome"},
	}}
	for _, c := range claims {
		published, measured := c.Texts()
		t.Rows = append(t.Rows, []table.Cell{
			table.Text(c.ID), table.Text(c.Statement), table.Text(published), table.Text(measured), table.Text(scorecard.OutcomeOf(c)),
		})
	}
	return t
}
