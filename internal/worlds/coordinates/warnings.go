package coordinates

import (
	"fmt"

	"github.com/swimlab/swimlab/internal/trial"
)

// findIdleValues returns the values whose effect the trial's other settings take away, in ways that no tag can state.
func (p *plan) findIdleValues(spec trial.Spec) (unread trial.Unread) {
	blameIf := func(applies bool, key, why, want string) {
		if given := spec.Given(key); applies {
			unread = append(unread, &trial.KeyError{Key: key, Got: given, Err: fmt.Errorf("%v has no effect, because %s", given, why), Want: want})
		}
	}
	hasAttack := p.Attack.Kind != "none"
	blameIf(hasAttack && spec.Given("system.attack.share") == nil, "system.attack.kind",
		"no node is malicious", "system.attack.share (or remove the attack)")
	blameIf(hasAttack && p.inRounds && p.AttackAfter > (p.turns-1)*p.Neighbours, "run.attack_after",
		"no round begins after it", "a lower value, or more rounds")
	blameIf(p.Asymmetric == "mean" && p.Frames > 0, "network.asymmetric",
		"network.frames always keeps the two directions apart", "only one of the two keys")
	blameIf(p.Asymmetric == "directed" && p.DataCentres > 0, "network.asymmetric",
		"system.data_centres always averages the two directions", "only one of the two keys")
	blameIf(p.Churn > 0 && p.turns == p.frame, "network.churn",
		"nodes are replaced between frames, and the trial has only one", "more network.frames or run.passes (or remove this key)")
	return unread
}

// Warnings names what would make a comparison between trials misleading. It returns nil for a trial of another protocol.
func Warnings(spec trial.Spec) (warnings []string) {
	if spec.System["protocol"] != Protocol {
		return nil
	}
	p, err := decodeAny(spec)
	if err != nil { // Planning has reported it.
		return nil
	}
	if p.Method != "vivaldi" && p.Noise > 0 {
		warnings = append(warnings, "network.noise has no effect, because method "+p.Method+" reads exact RTTs. Set it only for system.method: vivaldi.")
	}
	if p.Frames > 1 && isSynthetic(p.Dataset) {
		warnings = append(warnings, fmt.Sprintf("%s has no time slices, so all frames have the same RTTs. "+
			"For RTTs that change, use a dataset such as seattle99.", p.Dataset))
	}
	return warnings
}
