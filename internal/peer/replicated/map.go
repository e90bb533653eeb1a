// Package replicated is an example of an application on swim/live: a map that every member of a group holds,
// and in which the last write wins. Broadcasts carry each write, and push/pulls repair what they miss.
//
//	m := replicated.New("ada")
//	cfg := live.LAN("ada")
//	cfg.Bind, cfg.Family, cfg.Application = "10.0.0.7:7946", live.Plain, m
//	member, err := live.Start(cfg)
//	...
//	m.Connect(member.Broadcast)
//	_, err = member.Join(ctx, "10.0.0.5")
//	m.Set("colour", "green")
package replicated

import (
	"encoding/json"
	"sync"
)

// entry is one write. Of two, the later version wins, and then the writer's name.
type entry struct {
	Value, Writer string
	Version       uint64
}

func (e entry) beats(old entry) bool {
	return e.Version > old.Version || e.Version == old.Version && e.Writer > old.Writer
}

// Map is one member's copy. It implements live.Application.
type Map struct {
	mu        sync.Mutex
	name      string
	entries   map[string]entry
	broadcast func(key string, message []byte) error
}

// New returns the empty map of the member that has this name.
func New(name string) *Map { return &Map{name: name, entries: map[string]entry{}} }

// Connect gives the map its member's Broadcast.
func (m *Map) Connect(broadcast func(key string, message []byte) error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.broadcast = broadcast
}

// Get returns a value, or "" if there is none.
func (m *Map) Get(key string) string {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.entries[key].Value
}

// Set writes a value here, and soon everywhere.
func (m *Map) Set(key, value string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.apply(key, entry{value, m.name, m.entries[key].Version + 1})
}

// apply keeps a write if it is new, and passes it on in place of an older one that still waits.
func (m *Map) apply(key string, e entry) {
	if !e.beats(m.entries[key]) {
		return
	}
	m.entries[key] = e
	if message, err := json.Marshal(map[string]entry{key: e}); err == nil && m.broadcast != nil {
		_ = m.broadcast(key, message) // what is too long for a datagram comes with the next push/pull
	}
}

// Receive takes a broadcast, which is a state of one entry.
func (m *Map) Receive(message []byte) { m.Merge(message, false) }

// State returns the whole map.
func (m *Map) State(bool) []byte {
	m.mu.Lock()
	defer m.mu.Unlock()
	state, _ := json.Marshal(m.entries) // strings and numbers always encode
	return state
}

// Merge takes another member's entries.
func (m *Map) Merge(state []byte, _ bool) {
	var theirs map[string]entry
	if json.Unmarshal(state, &theirs) != nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	for key, e := range theirs {
		m.apply(key, e)
	}
}
