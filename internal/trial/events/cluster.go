package events

import (
	"cmp"
	"context"
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// Run runs a cluster's trial and streams its events to sink. If the trial fails, there is no trial_end event.
func Run(ctx context.Context, s *scenario.Session, messages bool, sink Sink) error {
	initial := s.Log.Running()
	header := Header{TimeUnit: "s", Members: len(initial), Capacity: len(s.Log.Histories), Period: s.Log.Period, Warmup: s.Log.Warmup}
	x := &exporter{session: s, sink: sink, processes: make([]process, header.Capacity)}
	if s.Vivaldi != nil {
		header.Dimensions = s.Vivaldi(0).Coordinate().Dimensions
		x.scheduleSnapshot(0)
	}
	if err := sink.Start(header); err != nil {
		return err
	}
	for _, id := range initial {
		x.startRow(0, "process_start", id).Reason = "initial"
		x.writeRow()
	}
	s.Log.Listen(x.writeEvent)
	s.Log.OnEmit("", x.writeEmission)
	if messages {
		x.followMessages()
	}
	if _, err := s.Run(ctx); err != nil {
		return cmp.Or(x.err, err)
	}
	if s.Vivaldi != nil {
		x.writeSnapshot()
	}
	end := x.startRow(s.Log.End, "trial_end", scenario.Nobody)
	end.Reason = "duration"
	if s.Log.End < s.Duration {
		end.Reason = "stop_condition"
	}
	x.writeRow()
	return x.err
}

// exporter translates a trial's log into rows.
type exporter struct {
	session   *scenario.Session
	sink      Sink
	err       error     // the sink's first
	row       Event     // reused, so that a row needs no allocation
	processes []process // each member's latest
	lastFault *scenario.Cause
}

type process struct {
	number            int
	leaving, excluded bool
}

// rowKinds gives the name of each kind of log event and, if it changes a membership list, the new state.
var rowKinds = [...]struct{ name, state string }{
	scenario.Joined:       {"add", "alive"},
	scenario.Suspected:    {"suspect", "suspect"},
	scenario.Cleared:      {"clear", "alive"},
	scenario.Faulty:       {"remove", "dead"},
	scenario.Left:         {"remove", "left"},
	scenario.ProbeFailed:  {name: "probe_fail"},
	scenario.Confirmation: {name: "confirm"},
	scenario.StreamAcked:  {name: "tcp_ack"},
	scenario.Refuted:      {name: "refute"},
	scenario.Excluded:     {name: "excluded"},
	scenario.Started:      {name: "process_start"},
	scenario.Leaving:      {name: "leave"},
	scenario.Stopped:      {name: "process_stop"},
	scenario.Crashed:      {name: "process_stop"},
	scenario.FaultBegan:   {name: "fault_start"},
	scenario.FaultEnded:   {name: "fault_end"},
	scenario.FaultSkipped: {name: "fault_skip"},
	scenario.Paused:       {name: "pause"},
	scenario.Blocked:      {name: "block"},
	scenario.Resumed:      {name: "resume"},
}

func (x *exporter) startRow(at time.Duration, kind string, member uint32) *Event {
	x.row = New(seconds(at), kind)
	if member != scenario.Nobody {
		x.row.Member, x.row.Process = int(member), x.processes[member].number
	}
	return &x.row
}

func (x *exporter) writeRow() {
	if x.err != nil {
		return
	}
	if x.err = x.sink.Write(&x.row); x.err != nil {
		x.session.Stop()
	}
}

func (x *exporter) writeEvent(e *scenario.Event) {
	switch {
	case e.Kind == 0: // the log has no kind for it, as when a member forgets a long-dead one
	case e.Observer == scenario.Nobody || e.Kind == scenario.Stopped:
		x.writeProcessEvent(e)
	default:
		if e.Kind == scenario.Excluded {
			x.processes[e.Observer].excluded = true
		}
		row := x.startRow(e.At, rowKinds[e.Kind].name, e.Observer)
		row.Subject, row.State = memberNumber(e.Subject), rowKinds[e.Kind].state
		row.Incarnation, row.Source = int(e.Incarnation), memberNumber(e.Source)
		x.writeRow()
	}
}

// writeProcessEvent writes something that happens to a member, as opposed to something that it concludes.
func (x *exporter) writeProcessEvent(e *scenario.Event) {
	if e.Kind == scenario.FaultBegan && e.Cause != x.lastFault {
		x.lastFault = e.Cause
		x.writeFaultPeers(e)
	}
	row := x.startRow(e.At, rowKinds[e.Kind].name, e.Subject)
	row.Text = e.Words
	if e.Cause != nil {
		row.Fault, row.FaultIndex = e.Cause.Kind, e.Cause.Index
	}
	switch e.Kind {
	case scenario.Started:
		row.Reason, row.Contact = "join", memberNumber(e.Cause.Contact)
		if e.Cause.Replaces == e.Subject {
			row.Reason = "restart"
			row.Process++
		} else {
			row.Replaces = memberNumber(e.Cause.Replaces)
		}
		x.processes[e.Subject] = process{number: row.Process}
	case scenario.Leaving:
		x.processes[e.Subject].leaving = true
	case scenario.Crashed, scenario.Stopped:
		row.Reason = stopReason(e, x.processes[e.Subject])
	case scenario.FaultBegan:
		row.Impairs = e.Subject != scenario.Nobody && !e.Cause.Harmless
	}
	x.writeRow()
}

func stopReason(e *scenario.Event, p process) string {
	switch crashed := e.Kind == scenario.Crashed; {
	case crashed && e.Cause == nil:
		return "layer_crash"
	case crashed && e.Cause.Kind == "join":
		return "join_timeout"
	case crashed:
		return "crash"
	case e.Cause != nil:
		return "leave_timeout"
	case p.leaving:
		return "left"
	case p.excluded:
		return "excluded"
	}
	return "shutdown"
}

func (x *exporter) writeFaultPeers(e *scenario.Event) {
	for _, id := range e.Cause.Peers {
		row := x.startRow(e.At, "fault_peer", id)
		row.Fault, row.FaultIndex = e.Cause.Kind, e.Cause.Index
		x.writeRow()
	}
}

func (x *exporter) writeEmission(e scenario.Emission) {
	switch {
	case e.Step != nil:
		for _, line := range e.Step.Prints {
			x.startRow(e.Step.At, "print", e.Step.Member).Text = line
			x.writeRow()
		}
	case e.Text != "":
		x.startRow(e.At, "note", e.By).Text = e.Text
		x.writeRow()
	default:
		row := x.startRow(e.At, "emit", e.By)
		if e.IsMark {
			row.Kind = "mark"
		}
		row.Subject, row.Name, row.Value = memberNumber(e.About), e.Name, e.Value
		x.writeRow()
	}
}

func memberNumber(id uint32) int {
	if id == scenario.Nobody {
		return None
	}
	return int(id)
}

// seconds rounds once, unlike Duration.Seconds, so the result prints with at most nine decimals.
func seconds(d time.Duration) float64 { return float64(d) / 1e9 }
