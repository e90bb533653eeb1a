package experiments

import (
	"github.com/swimlab/swimlab/internal/lab/judge"
)

// JudgeClaims evaluates the definition's claims, which the public API only shows.
func (r *Results) JudgeClaims() ([]judge.Claim, error) {
	release, err := useAdditions(*r.additions)
	if err != nil {
		return nil, err
	}
	defer release()
	return judge.EvidenceOf(r.results).Judge()
}
