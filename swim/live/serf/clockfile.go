package serf

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"sync"
	"time"

	"github.com/swimlab/swimlab/internal/text/atomicfile"
)

// A query's only timestamp is its logical time. If the whole cluster restarts, the logical clocks reset,
// and a replayed query looks new. Saving the clocks in a file prevents that.

// clocks is the content of the clock file. After a restart, events and queries with earlier logical times
// are rejected.
type clocks struct {
	Events  uint64 `json:"events"`
	Queries uint64 `json:"queries"`
}

type clockFile struct {
	path    string
	atStart clocks
	saving  bool // the host's lock guards it

	mu    sync.Mutex // guards saved; never held together with the host's lock
	saved clocks
}

// KeepClocks persists the logical clocks for queries and user events in the file at path, so that
// old messages can't be replayed after the whole cluster restarts. It loads the file, or creates it
// if it doesn't exist, and the node then updates it as the clocks advance. Call it before the node
// handles any messages. It returns an error if the file is invalid or can't be read or created.
func (n *Node) KeepClocks(path string) error {
	f := &clockFile{path: path}
	b, err := os.ReadFile(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		err = f.write(clocks{})
	case err == nil && (json.Unmarshal(b, &f.atStart) != nil || max(f.atStart.Events, f.atStart.Queries) >= 2*endOfTime):
		err = fmt.Errorf(`%s is not a valid clock file; delete it, or replace its contents with JSON such as {"events":7,"queries":3}`, path)
	}
	if err != nil {
		return fmt.Errorf("live: clock file: %w", err)
	}
	f.saved = f.atStart
	n.clockFile, n.eventClock, n.queryClock = f, f.atStart.Events, f.atStart.Queries
	n.seenEvents.rejectBefore(f.atStart.Events)
	n.seenQueries.rejectBefore(f.atStart.Queries)
	return nil
}

// clocks returns the current Lamport times for user events and queries.
func (n *Node) clocks() clocks { return clocks{n.eventClock, n.queryClock} }

// saveClocks writes the clock file in the background. If the clocks advance during a write, one more write follows it.
func (n *Node) saveClocks() {
	f := n.clockFile
	if f == nil || f.saving {
		return
	}
	f.saving = true
	times := n.clocks()
	n.host.Go(time.Minute, func(context.Context) {
		if err := f.save(times); err != nil {
			n.cfg.Log.Warn("clocks not saved", "error", err)
		}
	}, func(time.Duration) {
		if f.saving = false; n.clocks() != times {
			n.saveClocks()
		}
	})
}

// save writes the Lamport times in c to the clock file, unless it already has
// these times or later ones. It does nothing if f is nil.
func (f *clockFile) save(c clocks) error {
	if f == nil {
		return nil
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	c = clocks{max(c.Events, f.saved.Events), max(c.Queries, f.saved.Queries)}
	if c == f.saved {
		return nil
	}
	return f.write(c)
}

func (f *clockFile) write(c clocks) error {
	b, err := json.Marshal(c)
	if err == nil {
		err = atomicfile.WritePrivate(f.path, append(b, '\n'))
	}
	if err == nil {
		f.saved = c
	}
	return err
}
