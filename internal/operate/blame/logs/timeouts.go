package logs

import (
	"math"
	"slices"

	"github.com/swimlab/swimlab/internal/operate/blame"
)

// downtime is a period in which a member's process probably wasn't running, or had only just restarted.
type downtime struct {
	from, until int64
	started     int64 // when the new process had started up
}

// findDowntimes returns the periods from each member's failure or leave until its restart, if any. They begin a minute
// early, because detection takes time, and end a minute late, because peers still use connections to the old process.
// A restart counts even if it was too quick to be detected. A member that came back without a restart was never down.
func (n *narrator) findDowntimes() map[string][]downtime {
	downtimes, goneSince, lastRan := map[string][]downtime{}, map[string]int64{}, map[string]int64{}
	for _, e := range n.events {
		at := e.At.UnixMicro()
		since, isGone := goneSince[e.Subject]
		if e.Kind == blame.Stopped || e.Kind == blame.Refuted || e.Kind == blame.RefutedDeath {
			lastRan[e.Subject] = at
		}
		isFirstStart := !isGone && lastRan[e.Subject] == 0 && abs(n.firstListed[e.Subject]-at) <= startup
		switch {
		case !isGone && (e.Kind == blame.Failed || e.Kind == blame.Left):
			goneSince[e.Subject] = at - minute
		case e.Kind == blame.Started && !isFirstStart:
			if !isGone {
				since = max(at-minute, lastRan[e.Subject]-2*second) // Clocks differ.
			}
			downtimes[e.Subject] = append(downtimes[e.Subject], downtime{since, at + minute, at + startup})
			delete(goneSince, e.Subject)
		case e.Kind == blame.Returned:
			delete(goneSince, e.Subject)
		case e.Kind == blame.Refuted || e.Kind == blame.RefutedDeath:
			if all := downtimes[e.Subject]; len(all) > 0 && at > all[len(all)-1].started && at < all[len(all)-1].until {
				all[len(all)-1].until = all[len(all)-1].started // The new process was suspected, so it may really be slow.
			}
			delete(goneSince, e.Subject)
		}
	}
	for name, since := range goneSince {
		downtimes[name] = append(downtimes[name], downtime{since, math.MaxInt64, math.MaxInt64})
	}
	return downtimes
}

// explainTimeouts keeps requests to a member that was down from counting as overload. Only the first and last of an
// agent's timeouts have a time, and both must fall in a downtime. The connection to the old process fails only once, so
// the last two can't both follow a restart.
func (n *narrator) explainTimeouts(writers []*writer) {
	downtimes, wasRunning, isSeen := n.findDowntimes(), map[*tally]bool{}, map[*tally]bool{}
	for _, w := range writers {
		for _, e := range w.entries {
			if e.line.sign != requestTimedOut {
				continue
			}
			isLast := isSeen[e.tally]
			isSeen[e.tally] = true
			explains := func(d downtime) bool {
				return d.from <= e.at && e.at <= d.until && !(isLast && e.at-e.tally.lastGap > d.started)
			}
			if !slices.ContainsFunc(downtimes[e.tally.member(n.names)], explains) {
				wasRunning[e.tally] = true
			}
			e.tally.isExplained = !wasRunning[e.tally]
		}
	}
}
