package paper

import (
	"slices"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
)

// ScorecardOf is like [scorecard.Of], but a built-in experiment gets the same summary in a user's workspace as in a
// checkout. That summary can depend on other built-in experiments, whose committed results are used.
func ScorecardOf(project *lab.Project, profile define.Profile, definitions []*define.Definition, claims []judge.Claim) scorecard.Card {
	related, committed := findRelatedBuiltIn(project, profile, definitions)
	claims = withLibraryClaims(project, profile, slices.Concat(definitions, related), claims)
	card := scorecard.Of(definitions, claims)
	if len(related) == 0 {
		return card
	}
	return scorecard.Of(slices.Concat(definitions, related), slices.Concat(claims, committed)).Where(func(line scorecard.Line) bool {
		return slices.ContainsFunc(card, func(own scorecard.Line) bool { return own.Paper == line.Paper && own.Item == line.Item })
	})
}

// withLibraryClaims adds the claims of other experiments that the definitions show under `library`, unless claims has them.
func withLibraryClaims(project *lab.Project, profile define.Profile, definitions []*define.Definition, claims []judge.Claim) []judge.Claim {
	claims = slices.Clone(claims)
	isMissing := func(q define.Quotation) bool {
		return !slices.ContainsFunc(claims, func(c judge.Claim) bool { return c.ID == q.Claim })
	}
	for _, d := range scorecard.Scored(definitions) {
		wanted := slices.DeleteFunc(d.LibraryQuotations(), func(q define.Quotation) bool { return !isMissing(q) })
		if len(wanted) == 0 {
			continue
		}
		quotes, _ := project.Quotes(d, profile) // Running d reports a broken reference. Until then, the values show as not run.
		for _, q := range wanted {
			if quote, found := quotes[q.Claim]; found {
				claims = append(claims, quote.Claim)
			}
		}
	}
	return claims
}

func findRelatedBuiltIn(project *lab.Project, profile define.Profile, definitions []*define.Definition) ([]*define.Definition, []judge.Claim) {
	builtIn := slices.DeleteFunc(scorecard.Scored(definitions), func(d *define.Definition) bool { return d.Root() != project.Swimlab })
	if project.Swimlab == "" || len(builtIn) == 0 {
		return nil, nil
	}
	all, _ := project.Catalog(run.Standard).BuiltInScored() // These files parse, because they have been compared with the embedded ones.
	related := slices.DeleteFunc(scorecard.Related(builtIn, all), func(d *define.Definition) bool {
		return slices.ContainsFunc(definitions, func(own *define.Definition) bool { return own.ID == d.ID })
	})
	if len(related) == 0 || profile != define.Standard {
		return related, nil
	}
	lock, err := lockfile.Read(project.Swimlab)
	if err != nil {
		return related, nil // They count as not run, and `repro scorecard PAPER` reports the error.
	}
	return related, lock.Claims(related)
}
