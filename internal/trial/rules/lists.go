package rules

import (
	"fmt"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// entry is what one member's list says about another member.
type entry struct {
	listed, suspected, everListed bool
	buried                        bool // it was removed after it had stopped
	lost                          bool // it was removed while it was running
	relapses                      int  // see maxRelapses
	changed                       time.Duration
}

func isRemoval(e *scenario.Event) bool { return e.Kind == scenario.Faulty || e.Kind == scenario.Left }

func (w *Watcher) updateEntry(e *scenario.Event) {
	entry, m, removed := &w.lists[e.Observer][e.Subject], &w.members[e.Subject], isRemoval(e)
	entry.listed, entry.suspected, entry.changed = !removed, e.Kind == scenario.Suspected, e.At
	entry.everListed, entry.buried = entry.everListed || !removed && e.Observer != e.Subject, removed && !m.running
	if w.isInitialList(e) {
		return
	}
	m.declaredDead = m.declaredDead || removed
	m.accused = m.accused || m.running && (removed || entry.suspected)
	if w.incident.first != nil {
		w.changed, entry.lost = true, entry.lost || removed && m.running
		w.exercise("buries", entry.buried && !m.accused && !m.restarted)
	}
}

// isListed reports whether any other running member lists a member.
func (w *Watcher) isListed(id uint32) bool {
	return slices.ContainsFunc(w.log.Running(), func(a uint32) bool { return a != id && w.lists[a][id].listed })
}

// ListsAreEmpty reports whether no member lists any other.
func (w *Watcher) ListsAreEmpty() bool {
	for a, list := range w.lists {
		for b, e := range list {
			if a != b && e.listed {
				return false
			}
		}
	}
	return true
}

func (w *Watcher) checkLists(found violations, now time.Duration) {
	lists := func(a, b uint32) bool { return a == b || w.lists[a][b].listed }
	running := w.log.Running()
	w.exercise("settles", w.changed)
	w.exercise("agrees", w.changed && len(running) > 1)
	w.exercise("spares", w.incident.mild && !losesNothing(w.incident.first))
	w.exercise("relays", w.incident.mild && isCutLink(w.incident.first))
	for _, a := range running {
		for other, e := range w.lists[a] {
			b, history := uint32(other), w.log.Histories[other]
			w.exercise("heals", e.lost && history.Running())
			if e.changed > now-w.window {
				found.add("settles", a, b, "Member %d keeps changing the state of member %d", a, b)
			}
			switch {
			case !history.Running():
				if e.listed {
					found.add("removes", a, b, "Member %d still lists member %d, which %s", a, b, describeDeparture(history, now))
				}
			case e.suspected:
				found.add("settles", a, b, "Member %d has suspected member %d for %.0f s, although it is running", a, b, (now - e.changed).Seconds())
			case !lists(a, b):
				if e.everListed {
					found.add("heals", a, b, "Member %d removed member %d and never lists it again, although it is running", a, b)
				}
				if slices.ContainsFunc(running, func(c uint32) bool { return (lists(a, c) || lists(c, a)) && lists(c, b) }) {
					found.add("agrees", a, b, "Member %d doesn't list member %d, which is running in the same cluster", a, b)
				}
			}
		}
	}
}

func describeDeparture(h scenario.History, now time.Duration) string {
	verb, at := "stopped", h.Gone
	switch {
	case h.Started == scenario.Never:
		return "never started"
	case h.Crashed != scenario.Never:
		verb = "crashed"
	case h.Leaving != scenario.Never && h.Leaving >= h.Started:
		verb, at = "left", h.Leaving
	}
	return fmt.Sprintf("%s %.0f s ago", verb, (now - at).Seconds())
}

// checkArrival applies if the only fault is that a member joined or restarted. The joins rule asks for little,
// because it has to hold for every design, including those with partial views or frequent false positives.
func (w *Watcher) checkArrival(found violations) {
	if !w.incident.single || w.incident.subject == scenario.Nobody {
		return
	}
	id := w.incident.subject
	others := slices.DeleteFunc(w.log.Running(), func(a uint32) bool { return a == id })
	switch {
	case len(others) == 0:
	case w.incident.first.Join != nil:
		w.Exercised["joins"] = true
		if !slices.ContainsFunc(w.lists, func(list []entry) bool { return list[id].everListed }) {
			found.add("joins", id, others[0], "Member %d tried to join a healthy cluster, but nobody ever lists it", id)
		}
	case w.members[id].restarted:
		w.Exercised["rejoins"] = true
		for _, a := range others {
			if !w.lists[a][id].listed {
				found.add("rejoins", a, id, "Member %d restarted, but member %d doesn't list it", id, a)
			} else if !w.lists[id][a].listed {
				found.add("rejoins", id, a, "Member %d restarted, but doesn't list member %d", id, a)
			}
		}
	}
}
