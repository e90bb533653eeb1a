package paper

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/publish/report"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/provenance"
	"github.com/swimlab/swimlab/internal/text/table"
)

// The scorecard's generated files, which papers and READMEs can include.
const (
	scorecardFile    = "paper/scorecard.json"
	scorecardPicture = "paper/scorecard.svg"
)

const pictureText = "![Each published number as a dot at ours ÷ published, with a row for each figure or table]"

// scorecardFiles renders scorecard.json and, if any value has been compared, scorecard.svg. An empty card has no files.
func scorecardFiles(card scorecard.Card) ([]artifact, error) {
	if len(card) == 0 {
		return nil, nil
	}
	lines, err := scorecardJSON(card)
	if err != nil {
		return nil, err
	}
	files := []artifact{{path: scorecardFile, data: lines}}
	picture, err := report.RatiosPicture(card)
	if picture != nil {
		files = append(files, artifact{path: scorecardPicture, data: picture})
	}
	return files, err
}

// scorecardJSON renders scorecard.json, which groups the results by paper. Its texts are preformatted, so that a document
// can print them as they are.
func scorecardJSON(card scorecard.Card) ([]byte, error) {
	type fields = map[string]any
	papers, rows := fields{}, card.Counted().MainFirst()
	for _, p := range card.Papers() {
		var lines []fields
		for _, l := range p.Lines {
			values := []fields{}
			for _, v := range l.Values {
				published, measured := v.Texts()
				values = append(values, fields{"claim": v.Claim, "statement": v.Statement, "label": v.Label, "published": published, "measured": measured, "ratio": v.RatioText(), "verdict": v.Words(), "sampling_error": v.SamplingError()})
			}
			quantities := []fields{}
			for i, q := range l.Quantities {
				quantities = append(quantities, fields{
					"label": q.Label(), "claim": q.Claim, "published": q.PublishedText(), "ours": q.OursText(),
					"difference": q.Difference(), "far": q.IsFar(), "bands": l.BandsBeside(i), "library": q.LibraryText(),
				})
			}
			lines = append(lines, fields{
				"item": l.Item, "shows": l.Shows, "effect": l.Effect, "numbers": l.Numbers, "counts": l.Counts(), "ratios": l.Ratios(),
				"setup": l.Setup, "source": l.Source, "control": l.Control, "note": l.Note, "checks": append([]scorecard.Check{}, l.Checks...), "values": values,
				"quantities": quantities, "bands": l.Bands, "closeness": l.Closeness(), "outcome": l.EffectWords(), "marks": append([]string{}, l.Marks()...), "details": l.Details(), "against": l.Against,
				"topic": l.Topic, "repeats": l.Repeats, "reproduced": l.Reproduced, "summary": l.Summary, "limited_by": l.LimitedBy, "library": l.Library,
			})
			if at := slices.IndexFunc(rows, func(row scorecard.Line) bool { return row.Paper == l.Paper && row.Item == l.Item }); at >= 0 {
				lines[len(lines)-1]["row"] = fields{
					"place": at + 1, "finding": l.Statement(), "holds": l.FindingHolds().Word, "match": l.NumbersMatch().Word,
					"miss": l.MainMiss(), "library": l.LibraryCell(), "footnotes": l.Footnotes(),
				}
			}
		}
		named := fields{}
		for _, grade := range []string{scorecard.Wholly, scorecard.InPart, scorecard.NotAtAll} {
			named[grade] = p.Lines.Named(grade)
		}
		papers[p.Name] = fields{
			"title": p.Title, "tally": p.Tally(), "lines": lines, "bands": p.Lines.Bands(), "closeness": p.Closeness(), "findings": p.Findings(),
			"reproduced": named, "rule": scorecard.StoredRule,
		}
	}
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetIndent("", " ")
	enc.SetEscapeHTML(false)
	err := enc.Encode(papers)
	return b.Bytes(), err
}

// backgroundValues returns values that the README and the paper quote next to the scorecard: the percentage of each paper's
// trials that a run computes rather than reads, and the outcome counts of the agreement/ experiments, which compare the
// simulator with real code.
func backgroundValues(card scorecard.Card, lock *lockfile.Lock, claims []judge.Claim) (values []Value) {
	for _, p := range card.Papers() {
		all, read := 0, 0
		for _, e := range lock.Experiments {
			if len(p.Lines.OfExperiments(e.ID)) == 0 {
				continue
			}
			configurations, recorded := e.CountConfigurations()
			all, read = all+e.Trials*configurations, read+e.Trials*recorded
			if e.Reference != nil {
				read += e.Reference.Read
			}
		}
		if read > 0 {
			values = append(values, Value{ID: "all." + p.Name + "_recomputed_percent", Measured: number.Fixed(100*float64(all-read)/float64(all), 2), Unit: "%"})
		}
	}
	againstCode := slices.DeleteFunc(slices.Clone(claims), func(c judge.Claim) bool { return !strings.HasPrefix(c.ID, "agreement/") })
	if len(againstCode) == 0 {
		return values
	}
	values = append(values, Value{ID: "all.agreement_claims", Measured: strconv.Itoa(len(againstCode))})
	for _, verdict := range judge.Verdicts {
		values = append(values, Value{ID: "all.agreement_" + string(verdict), Measured: strconv.Itoa(judge.Count(againstCode)[verdict])})
	}
	return values
}

const detailsHeading = "## How close the values are\n\n"

// scorecardMarkdown renders the scorecard for paper/claims.md: the overview, each paper's summaries, and then how many of its
// values match at each threshold.
func scorecardMarkdown(card scorecard.Card) string {
	var b strings.Builder
	main, others := card.Split()
	scope := ""
	if len(others) > 0 {
		scope = "These counts leave out the [other papers and talks](#other-papers-and-talks)."
	}
	b.WriteString(provenance.JoinSentences(table.EscapeMarkdown(main.Lead()), scope) + "\n\n")
	b.WriteString(cmp.Or(overviewMarkdown(main), scorecard.MatchRule+"\n\n"))
	b.WriteString(provenance.JoinSentences("The following tables explain each result.", table.EscapeMarkdown(card.Legend())) + "\n\n")
	for _, p := range main.MainFirst().Papers() {
		fmt.Fprintf(&b, "## %s\n\n%s", table.EscapeMarkdown(p.Title), SummaryTable(p.Lines))
	}
	if len(others) > 0 {
		b.WriteString("## Other papers and talks\n\nThese results aren't in the total.\n\n" + SummaryTable(others))
	}
	b.WriteString(detailsHeading)
	if main.Bands().Compared > 0 {
		b.WriteString(table.EscapeMarkdown(main.Closeness()) + "\n\n" + pictureText + "(scorecard.svg)\n\n")
	}
	b.WriteString(scorecard.Key + " To see every value, run `repro scorecard --verbose`.\n\n")
	for _, p := range card.Sections() {
		text := provenance.JoinSentences(cmp.Or(p.Closeness(), "We score none of its numbers."), strings.Join(p.Caveats(), " "))
		fmt.Fprintf(&b, "### %s\n\n%s\n\n", table.EscapeMarkdown(p.Heading()), table.EscapeMarkdownProse(text))
	}
	return b.String()
}
