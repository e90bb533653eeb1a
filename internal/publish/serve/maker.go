package serve

import (
	"context"
	"net/http"
	"net/url"
	"slices"
)

// maker makes replays, one at a time, and keeps the latest few: a page that is
// loaded again, or shared, need not wait.
type maker struct {
	make func(ctx context.Context, query url.Values) ([]byte, error)
	turn chan struct{} // holds a token while nobody makes a replay
	made []kept        // the latest last; for whoever has the token
}

type kept struct {
	query  string
	replay []byte
}

// keptReplays bounds memory: a replay of the largest size has tens of megabytes.
const keptReplays = 4

func newMaker(make_ func(context.Context, url.Values) ([]byte, error)) *maker {
	m := &maker{make: make_, turn: make(chan struct{}, 1)}
	m.turn <- struct{}{}
	return m
}

func (m *maker) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	replay, err := m.replay(r.Context(), r.URL.Query())
	if err != nil {
		refuseReplay(w, err)
		return
	}
	w.Header().Set("Content-Type", "application/octet-stream")
	_, _ = w.Write(replay)
}

func (m *maker) replay(ctx context.Context, query url.Values) ([]byte, error) {
	name := query.Encode()
	select {
	case <-ctx.Done():
		return nil, ctx.Err()
	case <-m.turn:
	}
	defer func() { m.turn <- struct{}{} }()
	for _, r := range m.made {
		if r.query == name {
			return r.replay, nil
		}
	}
	replay, err := m.make(ctx, query)
	if err != nil {
		return nil, err
	}
	m.made = append(m.made, kept{name, replay})
	if len(m.made) > keptReplays {
		m.made = slices.Delete(m.made, 0, 1)
	}
	return replay, nil
}
