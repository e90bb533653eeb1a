package cli

import (
	"fmt"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/text/number"
)

// checkRequired fails unless every claim with `required: true` holds.
func checkRequired(claims []judge.Claim) error {
	var failed []string
	for _, c := range claims {
		if c.IsRequired() && c.Verdict != judge.Reproduced {
			failed = append(failed, c.ID)
		}
	}
	if failed == nil {
		return nil
	}
	return failure{fmt.Errorf("a required claim doesn't hold: %s", number.InShort(failed))}
}
