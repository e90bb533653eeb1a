package lockfile

import (
	"regexp"
	"strings"
)

// oldAgreements finds the outcomes of a claim of kind agrees in a reason, with what follows each.
var oldAgreements = regexp.MustCompile(`(: agrees|: differs|: undecided|values agree)($|[;.]|, as )`)

var currentAgreements = strings.NewReplacer(
	"agrees", "reproduced within sampling error", "agree", "are reproduced within sampling error",
	"differs", "not reproduced within sampling error", "undecided", "inconclusive",
)

// readOldReason converts an outcome of formats 1 to 3, which had its caveats only in the reason, after fixed phrases.
func (o *Outcome) readOldReason() {
	doubt, isLacking := strings.CutPrefix(o.Reason, "the claim can't be decided, because ")
	if !isLacking {
		_, doubt, _ = strings.Cut(o.Reason, "; but that decides nothing, because ")
	}
	o.Doubt, _, _ = strings.Cut(doubt, ". ")
	if at := strings.Index(o.Reason, "Statistics of "); at >= 0 {
		o.Omitted = o.Reason[at:]
	}
	if o.Comparisons != nil {
		o.Reason = oldAgreements.ReplaceAllStringFunc(o.Reason, currentAgreements.Replace)
	}
}
