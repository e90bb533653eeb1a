package trial

import "slices"

// Waits say how long a trial watched the events of one waiting time, in the metric's unit.
type Waits struct {
	// Missing has, for each event that didn't come, how long it was watched. Its time is longer than that.
	Missing []float64 `json:"missing,omitempty"`
	// Untimed counts further missing events, of which it isn't known how long they were watched.
	Untimed int `json:"untimed,omitempty"`
	// Closed counts the missing events that a longer trial wouldn't bring, as after a restart. Trials of 0.10.0 lack it.
	Closed int `json:"closed,omitempty"`
	// Moot counts events that could no longer happen, such as the detection of a member that nobody lists. They aren't missing.
	Moot int `json:"moot,omitempty"`
	// AreValues says that the times in Missing also stand among the metric's values, as with healthy_removal_s.
	AreValues bool `json:"are_values,omitempty"`
	// Room has, for events that came, how long they could have been watched. It is rounded down to save space.
	Room []int `json:"room,omitempty"`
}

// CountMissing returns how many events didn't come.
func (w Waits) CountMissing() int { return len(w.Missing) + w.Untimed }

// AddWaits adds to a metric's entry in [Observations.Waits].
func (o *Observations) AddWaits(metric string, more Waits) {
	if o.Waits == nil {
		o.Waits = map[string]Waits{}
	}
	w := o.Waits[metric]
	o.Waits[metric] = Waits{
		Missing: slices.Concat(w.Missing, more.Missing), Untimed: w.Untimed + more.Untimed, Closed: w.Closed + more.Closed, Moot: w.Moot + more.Moot,
		AreValues: w.AreValues || more.AreValues, Room: slices.Concat(w.Room, more.Room),
	}
}
