package rules

import (
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// MinTolerant is the smallest cluster that has to tolerate a short pause or a cut link.
const MinTolerant = 4

// member is what the rules remember about one member.
type member struct {
	running      bool // and not leaving
	declaredDead bool // by anyone, at any time
	buried       bool // it had stopped when the cluster was last healthy, and hasn't restarted

	// The rest covers only the current incident.
	impaired  bool // a lasting fault, such as a partition, chose it
	restarted bool
	accused   bool // it was suspected or removed while it was running
}

// incident describes the faults since the cluster was last healthy.
type incident struct {
	first   *scenario.Fault // nil before the first fault
	subject uint32          // of the first fault
	single  bool            // that fault hit one member of a healthy cluster, and no other has followed
	// mild is set if the faults only stop or start members and duplicate messages, or are one short pause or one cut link.
	mild bool
	// disconnected is set if a fault disturbed the network, which can cut off members that it doesn't name.
	disconnected bool
	ends         time.Duration
}

// recordFault updates the incident with one step of a fault, before that step is applied to w.members.
func (w *Watcher) recordFault(e *scenario.Event) {
	if !scenario.Of(scenario.Started, scenario.Crashed, scenario.Leaving, scenario.FaultBegan).Has(e.Kind) {
		return
	}
	f, in := e.Cause.Fault, &w.incident
	switch {
	case f == in.first && e.Subject == in.subject: // the second half of a restart
	case w.isHealthy(e.At):
		tolerable := (w.isShortPause(f) || isCutLink(f)) && len(w.log.Running()) >= MinTolerant
		*in = incident{first: f, subject: e.Subject, single: true, mild: tolerable || losesNothing(f)}
		for id, m := range w.members {
			w.members[id] = member{running: m.running, declaredDead: m.declaredDead, buried: !m.running && m.declaredDead}
		}
	case in.first == nil: // the cluster hasn't formed yet
		in.first, in.subject = f, e.Subject
	default:
		in.single, in.mild = false, in.mild && losesNothing(in.first) && losesNothing(f)
	}
	in.disconnected = in.disconnected || disturbsNetwork(f)
	in.ends = max(in.ends, e.At+f.Lasts())
	if e.Kind == scenario.FaultBegan && f.Lasts() == 0 {
		in.ends = scenario.Never
	}
	if e.Subject != scenario.Nobody {
		m := &w.members[e.Subject]
		m.impaired = m.impaired || e.Kind == scenario.FaultBegan
		m.restarted = m.restarted || e.Kind == scenario.Started && e.Cause.Replaces == e.Subject
	}
}

// isHealthy reports whether every list is right, and any earlier faults and their effects have been over for a while.
func (w *Watcher) isHealthy(now time.Duration) bool {
	hadFault := w.incident.first != nil
	if hadFault && now-w.window < w.incident.ends {
		return false
	}
	for a, list := range w.lists {
		for b, e := range list {
			wrong := e.listed != w.members[b].running || e.suspected || hadFault && now-w.window < e.changed
			if a != b && w.members[a].running && wrong {
				return false
			}
		}
	}
	return true
}

// losesNothing reports whether running members still get all of each other's messages on time.
func losesNothing(f *scenario.Fault) bool {
	return f.Crash != nil || f.Leave != nil || f.Join != nil || f.Restart != nil ||
		f.Rule != nil && f.Rule.Effect == scenario.Effect{Duplicate: f.Rule.Duplicate}
}

func disturbsNetwork(f *scenario.Fault) bool {
	return f.Partition != nil || f.OneWay != nil || f.Loss != nil || f.Rule != nil && !losesNothing(f)
}

func (w *Watcher) isShortPause(f *scenario.Fault) bool {
	return f.Pause != nil && f.Lasts() > 0 && f.Lasts() <= w.log.Period*3/2
}

func isCutLink(f *scenario.Fault) bool {
	return f.OneWay != nil && max(f.OneWay.To.Named(), f.OneWay.To.Members) == 1
}
