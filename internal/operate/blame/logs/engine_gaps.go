package logs

import (
	"slices"

	"github.com/swimlab/swimlab/internal/operate/blame"
	"github.com/swimlab/swimlab/internal/operate/blame/envelope"
)

// Docker also logs while it doesn't gossip: before it joins a swarm, and while it stops or starts. This file keeps those
// lines from counting as signs of a running member.

// dateStartsByJoins gives each run that lacks its startup line the time at which it listed itself. People remove that line
// from their logs, because it has the cluster's keys.
func (g *engines) dateStartsByJoins(writers []*writer) {
	for _, w := range writers {
		for _, e := range w.entries {
			run := g.runs[e.name]
			if run == nil || run.started != 0 || run.member != w.name || e.known == envelope.Untimed {
				continue
			}
			if e.kind == blame.Returned && e.at <= run.told { // After that, the next run may list it too.
				run.started = e.at
			}
		}
	}
}

// isPrecededBy reports whether an entry is from before the run's start, and after the previous run last logged its ID.
func (run *engineRun) isPrecededBy(e entry) bool {
	if run.started == 0 || e.known == envelope.Untimed {
		return false
	}
	if run.previous == nil {
		return e.at < run.started-startup
	}
	return run.previous.told < e.at && e.at < run.started
}

// hasUnknownRun reports whether a host logged gossip before its first matched run.
func (g *engines) hasUnknownRun(w *writer) bool {
	runs := g.runsOf[w.name]
	return len(runs) > 0 && slices.ContainsFunc(w.entries, func(e entry) bool { return e.line != anyLine && runs[0].isPrecededBy(e) })
}

// dropLinesBetweenRuns removes the lines that aren't about gossip if they precede a run. Otherwise, joining a swarm would
// look like a restart, and a host that is booting would look alive. It returns the logs without those of the hosts'
// files that are then empty.
func (g *engines) dropLinesBetweenRuns(writers []*writer) []*writer {
	return slices.DeleteFunc(writers, func(w *writer) bool {
		runs := g.runsOf[w.name]
		w.entries = slices.DeleteFunc(w.entries, func(e entry) bool {
			return e.line == anyLine && slices.ContainsFunc(runs, func(run *engineRun) bool { return run.isPrecededBy(e) })
		})
		return len(runs) > 0 && len(w.entries) == 0
	})
}
