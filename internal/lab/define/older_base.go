package define

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/trial"
)

// SuggestOlderBase adds advice to err, which check returned for d, if d passes the check with an older version of the
// definition that it extends. This happens after an upgrade when `extends` names no version.
func (d *Definition) SuggestOlderBase(err error, check func(*Definition) error) error {
	return d.doc.suggestOlderBase(err, d.base, func(address string) bool {
		older, err := d.WithBase(address)
		return err == nil && check(older) == nil
	})
}

func (d *document) suggestOlderBase(err error, base *Definition, worksWith func(address string) bool) error {
	if extends := valueAt(d.root, "extends"); base == nil || extends == nil || strings.Contains(extends.Value, "@") {
		return err
	}
	for _, address := range slices.Backward(base.OlderVersions()) {
		if worksWith(address) {
			advice := fmt.Errorf("%s is now at version %d; if you wrote this definition for an earlier version, use `extends: %s`",
				base.ID, base.Version, address)
			return errors.Join(err, d.blame(&trial.KeyError{Key: "extends", Err: advice}))
		}
	}
	return err
}
