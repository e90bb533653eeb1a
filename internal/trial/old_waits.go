package trial

// Trials that 0.9.0 or an earlier release stored have no [Waits], and neither have those of external worlds. Some of them
// count their missing events in another way. One that doesn't is read as complete.

// Restarts is how 0.9.0 counted the crashes that a restart under the same name followed.
type Restarts struct {
	TooSoon  int `json:"too_soon,omitempty"` // The restart ended the measurement, so the crash has no value.
	Measured int `json:"measured,omitempty"` // The crash had its value before the restart.
}

// WaitsOf returns what a trial of any release says about the missing events of a metric with these traits.
func (o *Observations) WaitsOf(metric string, traits Traits, spec Spec) Waits {
	if w, isRecorded := o.Waits[metric]; isRecorded {
		return w
	}
	w := o.readSecondMetric(metric)
	if traits.UnobservedNote == "" {
		w.Untimed += o.Omitted[metric]
	}
	if !traits.IsWaitingTime {
		return w
	}
	values := o.Samples[metric]
	if metric == "agreement" { // It has one value for each run.
		_, runs, _ := Unpool(spec) // The trial ran, so run.pool is valid.
		w.Untimed = max(runs-len(values), 0)
	}
	// If only other crashes have values, the restarts were too quick to be detected.
	if restarts := o.Restarts[metric]; restarts.Measured == 0 && len(values) > 0 {
		w.Missing = append(w.Missing, make([]float64, restarts.TooSoon)...)
	} else {
		w.Untimed += restarts.TooSoon
	}
	return w
}

var secondMetrics = map[string]string{
	"healthy_removal_s": "unremoved", "join_latency": "join_missed", "join_complete": "join_missed",
	"infection_latency": "infection_missed", "infection_max": "infection_missed",
}

// readSecondMetric finds the missing events in the metric that counts them, if the trial measured that too.
func (o *Observations) readSecondMetric(metric string) (w Waits) {
	second := secondMetrics[metric]
	for i, missed := range o.Samples[second] {
		switch {
		case missed == 0:
		case second == "unremoved" && i < len(o.Samples[metric]):
			w.Missing, w.AreValues = append(w.Missing, o.Samples[metric][i]), true
		case metric == "join_latency", metric == "infection_latency":
			w.Untimed += int(missed)
		default:
			w.Untimed++
		}
	}
	return w
}
