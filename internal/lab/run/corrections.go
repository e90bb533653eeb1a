package run

import (
	"cmp"
	"encoding/json"
	"slices"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// countedTheWarmup lists the metrics that included the warm-up in releases up to 1f8bb447.
var countedTheWarmup = []string{
	"false_positives", "false_positives_at_healthy", "false_suspicions", "flaps", "flaps_of_healthy",
	"own_verdicts_at_healthy", "own_verdicts_at_impaired", "refutations", "verdicts_on_impaired",
}

// nameCorrection returns a sentence about the correction to swimlab that could explain why a
// trial no longer matches its stored line, or "" if there is none.
func nameCorrection(spec trial.Spec, storedLine []byte, seen trial.Observations) string {
	return cmp.Or(nameWarmupCorrection(spec, storedLine, seen), NameTCPCorrection(spec))
}

// NameTCPCorrection tells how to get a trial's former result if its preset now turns on await_fallback. Otherwise it returns "".
func NameTCPCorrection(spec trial.Spec) string {
	if spec.World != "simulation" || spec.System["protocol"] != "swim" || spec.System["await_fallback"] != nil {
		return ""
	}
	awaits := func(part scenario.Part) bool { return part.System.AwaitFallback && part.System.StreamFallback }
	s, err := scenario.Decode(spec)
	if err != nil || !awaits(scenario.Part{System: &s.System}) && !slices.ContainsFunc(s.System.Mixed, awaits) {
		return ""
	}
	return `Releases up to 1f8bb447 modeled memberlist's TCP fallback ping wrongly, which may explain this (see "Corrected results" in ` +
		"CHANGELOG.md). To get the old results, set system.await_fallback to false. "
}

func nameWarmupCorrection(spec trial.Spec, storedLine []byte, seen trial.Observations) string {
	var stored trial.Observations
	if spec.Run["warmup"] == nil || json.Unmarshal(storedLine, &stored) != nil {
		return ""
	}
	for name, values := range stored.Samples {
		if order := slices.Compare(seen.Samples[name], values); order > 0 || order < 0 && !slices.Contains(countedTheWarmup, name) {
			return "" // the correction only lowers these counts
		}
	}
	for _, name := range countedTheWarmup {
		if !slices.Equal(seen.Samples[name], stored.Samples[name]) {
			return "Releases up to 1f8bb447 wrongly included the warm-up in " + name + `, which may explain this (see "Corrected results" in CHANGELOG.md). `
		}
	}
	return ""
}
