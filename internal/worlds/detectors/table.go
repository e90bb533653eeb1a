package detectors

import (
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// table is a member's list of the others: when the silence of each will have lasted too long.
type table struct {
	id      uint32
	due     []time.Duration // or one of the states below
	overdue time.Duration   // when the first of them will be, if nothing more comes
}

// In place of a time: who is not on the list, who left for good, and who is on the list and
// watched by others.
const (
	unlisted time.Duration = -1 - iota
	left
	unwatched
)

// newTable lists the members of a group at time 0, if id is one of them.
func newTable(id uint32, members int, state time.Duration) table {
	t := table{id: id, overdue: scenario.Never}
	if int(id) < members {
		t.due = make([]time.Duration, members)
		for i := range t.due {
			t.due[i] = state
		}
		t.due[id] = unlisted
	}
	return t
}

func (t *table) lists(id uint32) bool {
	return int(id) < len(t.due) && (t.due[id] >= 0 || t.due[id] == unwatched)
}

// hear notes that a member lives, and until when it may be silent now, or that others watch
// it.
func (t *table) hear(id uint32, due time.Duration, out *scenario.Output) {
	for int(id) >= len(t.due) {
		t.due = append(t.due, unlisted)
	}
	if id == t.id || t.due[id] == left {
		return
	}
	if t.due[id] == unlisted {
		out.Conclude(swim.Joined, t.id, id)
	}
	t.due[id] = due
	if due >= 0 {
		t.overdue = min(t.overdue, due)
	}
}

// remove takes a member off the list as faulty.
func (t *table) remove(id uint32, out *scenario.Output) {
	t.due[id] = unlisted
	out.Conclude(swim.DeclaredFaulty, t.id, id)
}

// expire removes whoever has been silent for too long, and returns them.
func (t *table) expire(now time.Duration, out *scenario.Output) (faulty []uint32) {
	if now < t.overdue {
		return nil
	}
	t.overdue = scenario.Never
	for id, due := range t.due {
		switch {
		case due < 0:
		case now >= due:
			out.Conclude(swim.ProbeFailed, t.id, uint32(id))
			t.remove(uint32(id), out)
			faulty = append(faulty, uint32(id))
		default:
			t.overdue = min(t.overdue, due)
		}
	}
	return faulty
}
