package lab

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial/added"
)

const lossyTCPKey = "network.loss_harms_streams"

// warnOfLosslessTCP returns one warning if packet loss spares TCP although nobody chose that, and lossy TCP would probably
// make at least one more probe fail in some configuration.
func (l *Lab) warnOfLosslessTCP(r *run.Results) []string {
	ofDatasets := map[string]datasetLinks{}
	for i, c := range r.Plan.Cells {
		hasUnknownNetwork := c.Spec.World != "simulation" && slices.Contains(added.Names(added.AWorld), c.Spec.World)
		if len(r.Trials[i]) == 0 || c.Spec.System["protocol"] != "swim" || c.Spec.Given(lossyTCPKey) != nil || hasUnknownNetwork {
			continue
		}
		s, runs := decodeScenario(c.Spec)
		if findTCPProber(s) == nil {
			continue
		}
		hosts := fmt.Sprint(s.Network.Dataset, s.Network.Sites)
		if _, isKnown := ofDatasets[hosts]; !isKnown {
			ofDatasets[hosts] = l.readDatasetLinks(&s.Network)
		}
		var elapsed time.Duration // The mean of the runs, which stop_when may end early. Stored results don't record it.
		for _, seen := range r.Trials[i] {
			elapsed += cmp.Or(seen.Virtual/time.Duration(runs), s.Run.Duration) / time.Duration(len(r.Trials[i]))
		}
		if key, rescued := countRescuedProbes(s, ofDatasets[hosts], elapsed); rescued*float64(runs*len(r.Trials[i])) >= 1 {
			return []string{l.describeLosslessTCP(r.Plan, c, key)}
		}
	}
	return nil
}

// describeLosslessTCP words the warning about the loss that a key causes in a configuration. Where the author can't
// set [lossyTCPKey], or would lose results by it, this is a plain note.
func (l *Lab) describeLosslessTCP(p *run.Plan, c run.Cell, key string) string {
	effect := "so the TCP fallback ping rescues probes that would otherwise fail"
	if len(p.Cells) > 1 {
		effect += " (first with " + p.Name(c) + ")"
	}
	hasRealTCP := c.IsRecorded() || l.MayBeRecorded(p.Definition)
	remedy, losesResults := "set "+lossyTCPKey+" to true", l.editWouldOrphan(p, c)
	if p.Overridden { // One more flag leaves the definition and its stored results alone.
		remedy, losesResults = "add --set "+lossyTCPKey+"=true", c.Source == run.Referenced
	}
	if isUnchangedBuiltIn(p) || hasRealTCP || losesResults {
		return fmt.Sprintf("In this experiment, %s drops only UDP packets, %s. Only the simulator can also lose TCP segments, with %s.", key, effect, lossyTCPKey)
	}
	return fmt.Sprintf("Warning: %s drops only UDP packets, %s, which can hide suspicions and false positives. "+
		"To lose TCP segments too, %s. If only UDP should be lossy, set it to false.", key, effect, remedy)
}
