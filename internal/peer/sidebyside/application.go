package main

// application is the same quiet program for both implementations: it sends no messages, and a small state in each
// push/pull. It keeps nothing, so that the memory that is measured is the library's.
type application struct{}

const stateBytes = 64

// These methods make it a live.Application.

func (application) Receive([]byte)     {}
func (application) State(bool) []byte  { return make([]byte, stateBytes) }
func (application) Merge([]byte, bool) {}

// These make it a memberlist.Delegate.

func (application) NodeMeta(int) []byte             { return nil }
func (application) NotifyMsg([]byte)                {}
func (application) GetBroadcasts(_, _ int) [][]byte { return nil }
func (a application) LocalState(join bool) []byte   { return a.State(join) }
func (application) MergeRemoteState([]byte, bool)   {}
