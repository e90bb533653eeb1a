package coordinates

import (
	"fmt"

	"github.com/swimlab/swimlab/internal/trial"
)

// Warnings names the keys that a trial accepts although its other settings take away their effect. It returns nil for
// a trial of another protocol.
func Warnings(spec trial.Spec) (warnings []string) {
	if spec.System["protocol"] != Protocol {
		return nil
	}
	p, err := decodeAny(spec)
	if err != nil { // Planning has reported it.
		return nil
	}
	warnIf := func(applies bool, key, why string) {
		if applies {
			warnings = append(warnings, fmt.Sprintf("Warning: %s has no effect, because %s.", key, why))
		}
	}
	hasAttack := p.Attack.Kind != "none"
	startsTooLate := p.inRounds && p.AttackAfter > (p.turns-1)*p.Neighbours
	warnIf(hasAttack && spec.Given("system.attack.share") == nil, "system.attack",
		"no node is malicious. Set system.attack.share")
	warnIf(hasAttack && startsTooLate, "system.attack",
		"no round begins after run.attack_after. Lower that key, or run more rounds")
	warnIf(p.Asymmetric == "mean" && p.Frames > 0, "network.asymmetric",
		"network.frames always keeps the two directions apart. Remove one of the two keys")
	warnIf(p.Asymmetric == "directed" && p.DataCentres > 0, "network.asymmetric",
		"system.data_centres always averages the two directions. Remove one of the two keys")
	warnIf(p.Churn > 0 && p.turns == p.frame, "network.churn",
		"nodes are replaced between frames, and the trial has only one. Raise network.frames or run.passes")
	warnIf(p.Method != "vivaldi" && p.Noise > 0, "network.noise",
		"method "+p.Method+" reads exact RTTs. Set it only for system.method: vivaldi")
	warnIf(p.Method != "vivaldi" && spec.Given("run.samples_per_frame") != nil, "run.samples_per_frame",
		"method "+p.Method+" takes no samples. Remove the key")
	if p.Frames > 1 && isSynthetic(p.Dataset) {
		warnings = append(warnings, fmt.Sprintf("Warning: %s has no time slices, so all frames have the same RTTs. "+
			"For RTTs that change, use a dataset such as seattle99.", p.Dataset))
	}
	return warnings
}
