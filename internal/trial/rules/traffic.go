package rules

import (
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// floodLimit is the most messages that the average member may send in one protocol period.
const floodLimit = 5000

// Traffic is an amount of sent data. Payload is in bytes, except for the built-in SWIM, which may run
// without a codec. There, each message and each piggybacked update counts as 1.
type Traffic struct{ Messages, Payload float64 }

// Add counts a message.
func (t *Traffic) Add(m *scenario.Message) {
	size := m.Bytes
	if content, isSWIM := m.Content.(*swim.Message); isSWIM {
		size = 1
		if !content.Stream && content.Kind != swim.Join && content.Kind != swim.Welcome {
			size += len(content.Updates)
		}
	}
	t.Messages++
	t.Payload += float64(size)
}

// meter counts what each member sends during one window.
type meter struct {
	since time.Duration
	all   []Traffic
	// toListed leaves out attempts to reconnect to removed members, which a correct design may keep up forever.
	toListed []Traffic
}

func (w *Watcher) resetTraffic(now time.Duration) {
	w.traffic = meter{now, make([]Traffic, len(w.lists)), make([]Traffic, len(w.lists))}
}

func (w *Watcher) countMessages(stop func()) {
	w.resetTraffic(0)
	var periodEnds time.Duration
	count, limit := 0, floodLimit*len(w.lists)
	w.log.OnMessage(scenario.Written, func(now time.Duration, m *scenario.Message) {
		if now > w.traffic.since {
			w.traffic.all[m.From].Add(m)
			if int64(m.To) >= int64(len(w.lists)) || w.lists[m.From][m.To].listed {
				w.traffic.toListed[m.From].Add(m)
			}
		}
		if now >= periodEnds {
			periodEnds, count = now+w.log.Period, 0
		}
		if count++; count > limit {
			w.mistakes.add("runs", m.From, scenario.Nobody, "Members flood the network with over %d messages in one protocol period", limit)
			stop()
		}
	})
}

func (w *Watcher) checkTraffic(found violations) {
	w.checkLimit(found, "calms", w.traffic.all, Traffic{w.check.MaxMessages, w.check.MaxPayload})
	w.checkLimit(found, "quiets", w.traffic.toListed, Traffic{w.check.QuietMessages, w.check.QuietPayload})
}

func (w *Watcher) checkLimit(found violations, rule string, sent []Traffic, limit Traffic) {
	var mean Traffic
	running, busiest := w.log.Running(), scenario.Nobody
	memberPeriods := float64(len(running) * scenario.RecoveryWindow)
	for _, id := range running {
		mean.Messages += sent[id].Messages / memberPeriods
		mean.Payload += sent[id].Payload / memberPeriods
		if busiest == scenario.Nobody || sent[id].Payload > sent[busiest].Payload {
			busiest = id
		}
	}
	w.exercise(rule, w.changed && len(running) > 1 && limit != Traffic{})
	if limit := limit.Messages; limit > 0 && mean.Messages > limit {
		found.add(rule, busiest, scenario.Nobody, "Members still send %.1f messages each per protocol period (limit: %g)", mean.Messages, limit)
	}
	if limit := limit.Payload; limit > 0 && mean.Payload > limit {
		found.add(rule, busiest, scenario.Nobody, "Members still send a payload of %.1f each per protocol period (limit: %g)", mean.Payload, limit)
	}
}
