package search

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/worlds/program"
)

// harmEvidence is what the members of one trial said and sent. It doesn't depend on the search's rules.
type harmEvidence struct {
	from              float64 // the counts start at this time
	lists             map[uint32]map[uint32]string
	changes           map[string]int // by new state
	revivals          [MaxMembers]int
	messages, updates int
}

func (h *harmEvidence) record(e program.Event, actions []program.Action) error {
	if e.Type == "start" {
		h.lists[e.Me] = map[uint32]string{}
		for _, id := range e.Members {
			h.lists[e.Me][id] = "alive"
		}
	}
	list, counts := h.lists[e.Me], e.Now >= h.from
	for _, a := range actions {
		switch {
		case a.Say != "" && *a.About != e.Me && list[*a.About] != a.Say:
			if counts {
				h.changes[a.Say]++
			}
			if counts && list[*a.About] == "faulty" {
				h.revivals[*a.About]++
			}
			list[*a.About] = a.Say
		case a.Send != nil && counts:
			body, err := decodePlantedBody(a.Body)
			if err != nil {
				return err
			}
			h.messages++
			if body.kind != pushMessage && body.kind != pullMessage {
				h.updates += len(body.updates)
			}
		}
	}
	return nil
}

// listsWith counts the other members that end up listing a member.
func listsWith(id uint32) func(*harmEvidence) int {
	return func(h *harmEvidence) (count int) {
		for owner, list := range h.lists {
			if owner != id && (list[id] == "alive" || list[id] == "suspect") {
				count++
			}
		}
		return count
	}
}

func listsWithout(id uint32) func(*harmEvidence) int {
	return func(h *harmEvidence) int { return len(h.lists) - 1 - listsWith(id)(h) }
}

func changesTo(state string) func(*harmEvidence) int {
	return func(h *harmEvidence) int { return h.changes[state] }
}

func revivalsOf(id int) func(*harmEvidence) int {
	return func(h *harmEvidence) int { return h.revivals[id] }
}

func messagesOver(budget int) func(*harmEvidence) int {
	return func(h *harmEvidence) int { return max(0, h.messages-budget) }
}

func gossipedUpdates(h *harmEvidence) int { return h.updates }

// Some bugs need a race, so a bug must do harm with at least one seed, and the correct member with none.
func TestPlantedBugsDoHarm(t *testing.T) {
	const seeds = 10
	s, err := newSearcher(programOptions(1))
	require.NoError(t, err)
	for _, b := range plantedBugs {
		t.Run(b.name, func(t *testing.T) {
			measure := func(bug string) (harm [seeds]int) {
				for seed := range seeds {
					h := history{members: b.members, seed: seed, faults: b.faults}
					session, err := s.newSession(h, ticks(b.until)*period-h.end())
					require.NoError(t, err)
					evidence := &harmEvidence{from: float64(b.from), lists: map[uint32]map[uint32]string{}, changes: map[string]int{}}
					ctx := program.Allow(t.Context(), &plantedMember{bug: bug, evidence: evidence})
					_, err = session.Run(program.WithOptions(ctx, program.Options{SkipRepeatCheck: true}))
					require.NoError(t, err)
					harm[seed] = b.harm(evidence)
				}
				return harm
			}
			correct, buggy := measure(""), measure(b.name)
			t.Logf("harm by seed: %v without the bug, %v with it", correct, buggy)
			require.Zero(t, correct)
			require.NotZero(t, buggy)
		})
	}
}
