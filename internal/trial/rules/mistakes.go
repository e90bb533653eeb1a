package rules

import "github.com/swimlab/swimlab/internal/trial/scenario"

// maxRelapses is how often a stopped member may reappear in one list of a recovered cluster before that counts as a cycle.
const maxRelapses = 2

// newsPeriods is the time that news gets to reach every member. It's the bound that the course sets for a leave.
const newsPeriods = 7

// awaitNews checks the lists soon after a fault whose member can announce what happened, which a crashed one can't.
// Without a deadline, timeouts and periodic syncs would hide gossip that doesn't work.
func (w *Watcher) awaitNews(e *scenario.Event) {
	f := e.Cause.Fault
	news := ""
	switch {
	case e.Kind == scenario.Started:
		news = "started"
	case e.Kind == scenario.Leaving && f.Leave != nil:
		news = "left"
	case e.Kind == scenario.FaultEnded && f.Pause != nil:
		news = "resumed"
	default:
		return
	}
	id := e.Subject
	w.at(e.At+newsPeriods*w.log.Period, func() {
		if w.incident.first != f || !w.incident.single || !w.incident.mild {
			return
		}
		for _, a := range w.log.Running() {
			w.exercise("spreads", a != id)
			if entry := w.lists[a][id]; a != id && (entry.listed != w.members[id].running || entry.suspected) {
				w.mistakes.add("spreads", a, id, "Member %d %s, but member %d's list doesn't show that %d protocol periods later", id, news, a, newsPeriods)
			}
		}
	})
}

// checkStop reports a member that shuts itself down for no reason. The SWIM paper's members stop when they
// are declared dead, and some designs stop a member that finds itself cut off.
func (w *Watcher) checkStop(e *scenario.Event) {
	voluntary := e.Kind == scenario.Stopped || e.Words == scenario.CrashedByLayer
	if m := w.members[e.Subject]; voluntary && m.running && !m.declaredDead && !m.impaired && !w.incident.disconnected {
		w.mistakes.add("runs", e.Subject, scenario.Nobody,
			"Member %d shuts itself down at %.1f s, although no fault hit it and nobody declared it dead", e.Subject, e.At.Seconds())
	}
}

// checkChange looks for a mistake in a change to a list, before that change is applied.
func (w *Watcher) checkChange(e *scenario.Event) {
	switch {
	case e.Observer == e.Subject || !w.members[e.Observer].running || w.isInitialList(e):
	case w.members[e.Subject].running:
		w.checkAccusation(e)
	case !isRemoval(e) && !w.lists[e.Observer][e.Subject].listed:
		w.checkRevival(e)
	}
}

// isInitialList reports whether a change only corrects the list that the simulator assumes for a new process.
func (w *Watcher) isInitialList(e *scenario.Event) bool {
	return e.At == w.log.Histories[e.Observer].Started
}

func (w *Watcher) checkAccusation(e *scenario.Event) {
	a, b := e.Observer, e.Subject
	if !w.incident.mild || w.members[a].restarted || w.members[b].restarted { // the old process did stop
		return
	}
	if isRemoval(e) {
		w.mistakes.add("spares", a, b, "Member %d removes member %d at %.1f s, although it is running", a, b, e.At.Seconds())
	}
	if isCutLink(w.incident.first) && (isRemoval(e) || e.Kind == scenario.Suspected) {
		w.mistakes.add("relays", a, b, "Member %d stops trusting member %d at %.1f s, although only one link was cut", a, b, e.At.Seconds())
	}
}

// checkRevival handles a stopped member that is added to a list. That's excusable if the member may have announced
// a newer incarnation just before it stopped, or if a severe fault held old news back until the tombstone expired.
func (w *Watcher) checkRevival(e *scenario.Event) {
	a, b := e.Observer, e.Subject
	old, m := &w.lists[a][b], w.members[b]
	excusable := m.accused || m.restarted || !w.incident.mild && e.At-old.changed > w.window
	if m.buried || old.buried && !excusable {
		w.mistakes.add("buries", a, b, "At %.1f s, member %d brings back member %d, which %s",
			e.At.Seconds(), a, b, describeDeparture(w.log.Histories[b], e.At))
	}
	if w.recovered {
		if old.relapses++; old.relapses > maxRelapses {
			w.mistakes.add("settles", a, b, "Member %d keeps bringing back member %d, which %s", a, b, describeDeparture(w.log.Histories[b], e.At))
		}
	}
}
