package events

import (
	"reflect"
	"strconv"
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// These names are permanent, so they don't depend on the String methods.
var stateNames = map[swim.State]string{swim.Alive: "alive", swim.Suspect: "suspect", swim.Faulty: "dead", swim.Left: "left"}

func (x *exporter) followMessages() {
	size := x.session.Sizes()
	var updates []byte
	x.session.Log.OnMessage(scenario.Written, func(now time.Duration, m *scenario.Message) {
		row := x.startMessageRow(now, "message_send", m)
		if size != nil {
			row.Bytes = size(m)
		}
		switch content := m.Content.(type) {
		case *swim.Message:
			updates = appendUpdates(updates[:0], content.Updates)
			row.Updates = string(updates)
		case scenario.ProgramMessage:
			row.Text = string(content.Body)
		}
		x.writeRow()
	})
	for station, kind := range map[scenario.Station]string{
		scenario.Waiting: "message_queue", scenario.Read: "message_receive", scenario.Lost: "message_drop",
	} {
		x.session.Log.OnMessage(station, func(now time.Duration, m *scenario.Message) {
			x.startMessageRow(now, kind, m).Text = m.Why
			x.writeRow()
		})
	}
}

func (x *exporter) startMessageRow(now time.Duration, kind string, m *scenario.Message) *Event {
	row := x.startRow(now, kind, scenario.Nobody)
	row.Sender, row.Receiver = int(m.From), memberNumber(m.To)
	row.Message, row.MessageID = messageName(m.Content), int(m.Serial)
	if m.Probe != (scenario.Probe{}) {
		row.Prober, row.Probe = int(m.Probe.Prober), int(m.Probe.Number)
	}
	return row
}

func messageName(content any) string {
	switch m := content.(type) {
	case nil, scenario.ProgramMessage:
		return ""
	case *swim.Message:
		return scenario.TypeOf(m)
	}
	t := reflect.TypeOf(content)
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t.Name()
}

// appendUpdates formats updates as in "3:suspect:0 5:alive:2".
func appendUpdates(b []byte, updates []swim.Update) []byte {
	for i, u := range updates {
		if i > 0 {
			b = append(b, ' ')
		}
		b = strconv.AppendUint(b, uint64(u.Member), 10)
		b = append(append(b, ':'), stateNames[u.State]...)
		b = strconv.AppendUint(append(b, ':'), uint64(u.Incarnation), 10)
	}
	return b
}
