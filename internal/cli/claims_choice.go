package cli

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
)

// claimChoice is what the arguments of `repro claims` name: whole experiments, or single claims
// such as witness/held-out.hundredth.
type claimChoice struct {
	definitions []*define.Definition
	whole       []string // the addresses of experiments that are named without a claim
	single      []string // the ids of claims
}

func chooseClaims(catalog lab.Catalog, definitions []*define.Definition, args []string) (claimChoice, error) {
	var choice claimChoice
	var names []string
	for _, arg := range args {
		meant, err := catalog.Choose(definitions, []string{arg})
		if err == nil {
			names = append(names, arg)
			for _, d := range meant {
				choice.whole = append(choice.whole, d.Address())
			}
			continue
		}
		experiment, d, claim := cutClaim(catalog, definitions, arg)
		if d == nil {
			return choice, err
		}
		ids, err := claimIDs(d, claim)
		if err != nil {
			return choice, err
		}
		names, choice.single = append(names, experiment), append(choice.single, ids...)
	}
	var err error
	choice.definitions, err = catalog.Choose(definitions, names)
	return choice, err
}

// cutClaim cuts an argument at the first dot that follows the name of an experiment or of its file. Both parts
// may have dots of their own. The definition is nil if there is no such dot.
func cutClaim(catalog lab.Catalog, definitions []*define.Definition, arg string) (experiment string, d *define.Definition, claim string) {
	if slices.Contains([]string{".", ".yaml", ".yml"}, strings.ToLower(path.Ext(arg))) {
		return "", nil, ""
	}
	for at, letter := range arg {
		if letter != '.' {
			continue
		}
		if meant, err := catalog.ChooseExperiments(definitions, []string{arg[:at]}); err == nil {
			claim = arg[at+1:] // A published name can stand for several experiments.
			owner := slices.IndexFunc(meant, func(d *define.Definition) bool { return len(d.ClaimsNamed([]string{claim})) > 0 })
			return arg[:at], meant[max(owner, 0)], claim
		}
	}
	return "", nil, ""
}

// claimIDs are the ids of the claims that a name stands for. A claim with the key each has one for every level.
func claimIDs(d *define.Definition, name string) ([]string, error) {
	var ids, known []string
	for _, spec := range d.ClaimsNamed([]string{name}) {
		ids = append(ids, judge.ClaimOf(d, spec).ID)
	}
	if ids != nil {
		return ids, nil
	}
	for _, spec := range d.Claims {
		known = append(known, spec.ID, cmp.Or(spec.Entry, spec.ID))
	}
	return nil, fmt.Errorf("%s has no claim %q%s; run `repro claims %[1]s` to list its claims", d.Argument(), name, define.DidYouMean(name, known))
}

// filter keeps the chosen ones among the claims of the choice's definitions.
func (c claimChoice) filter(claims []judge.Claim) []judge.Claim {
	if c.single == nil {
		return claims
	}
	return slices.DeleteFunc(claims, func(claim judge.Claim) bool {
		return !slices.Contains(c.single, claim.ID) && !slices.Contains(c.whole, claim.Experiment)
	})
}
