package search

import (
	"context"
	"encoding/json"
	"errors"
	"slices"

	"github.com/swimlab/swimlab/internal/worlds/program"
)

// heartbeat is a member program that runs inside the test. Every second, it sends its membership list to
// every member that it has heard of. It always recovers, unless bug names a rule for it to break, or another defect.
type heartbeat struct {
	bug     string
	timeout float64

	known, listed, removed [MaxMembers]bool
	heard                  [MaxMembers]float64
	actions                []program.Action
}

func (h *heartbeat) Launch(context.Context) (program.Process, error) {
	return &heartbeat{bug: h.bug, timeout: h.timeout}, nil
}

func (h *heartbeat) Close() {}

func (h *heartbeat) Answer(e program.Event) (program.Answer, error) {
	h.actions = nil
	switch e.Type {
	case "start":
		for _, id := range e.Members {
			h.known[id], h.listed[id], h.heard[id] = true, true, e.Now
		}
		h.tick(e)
	case "timer":
		h.tick(e)
	case "message":
		if h.bug != "deaf" {
			h.receive(e)
		}
	case "leave":
		if h.bug == "runs" {
			return program.Answer{Printed: []string{"KeyError: leave"}}, errors.New("exited")
		}
	}
	return program.Answer{Actions: h.actions}, nil
}

func (h *heartbeat) say(state string, id uint32) {
	h.listed[id] = state != "faulty"
	h.actions = append(h.actions, program.Action{Say: state, About: &id})
}

func (h *heartbeat) receive(e program.Event) {
	from := *e.From
	h.known[from], h.heard[from] = true, e.Now
	if h.bug == "settles" && h.removed[from] {
		h.say("suspect", from)
	} else {
		h.say("alive", from)
	}
	for id := range h.known {
		h.known[id] = h.known[id] || e.Body[1+id] == '1' && h.bug != "agrees"
	}
}

func (h *heartbeat) tick(e program.Event) {
	list, copies := json.RawMessage(`"00000000"`), 1
	if h.bug == "calms" && slices.Contains(h.removed[:], true) {
		copies = 25
	}
	for id := range uint32(MaxMembers) {
		if id == e.Me || !h.known[id] {
			continue
		}
		if h.listed[id] && e.Now-h.heard[id] > h.timeout && !(h.bug == "removes" && h.removed[id]) {
			h.say("faulty", id)
			h.removed[id], h.known[id] = true, h.bug != "heals"
		}
		if h.bug == "expires" && e.Now-h.heard[id] > 400 {
			h.say("alive", id)
		}
		if h.listed[id] {
			list[1+id] = '1'
		}
		for range copies {
			h.actions = append(h.actions, program.Action{Send: &id, Body: list})
		}
	}
	h.actions = append(h.actions, program.Action{After: new(1.0), Body: json.RawMessage("0")})
}
