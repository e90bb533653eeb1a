package swim

import (
	"math/rand/v2"
	"time"
)

// Order is a name of release 179c4b91.
//
// Deprecated: Use [Precedence].
type Order = Precedence

// PaperOrder is a name of release 179c4b91.
//
// Deprecated: Use [PaperPrecedence].
const PaperOrder = PaperPrecedence

// DeployedOrder is a name of release 179c4b91.
//
// Deprecated: Use [DeployedPrecedence].
const DeployedOrder = DeployedPrecedence

// News is a name of release 179c4b91.
//
// Deprecated: Use [Gossip].
const News = Gossip

// Sync is a name of release 179c4b91.
//
// Deprecated: Use [PushPull].
const Sync = PushPull

// SyncReply is a name of release 179c4b91.
//
// Deprecated: Use [PushPullReply].
const SyncReply = PushPullReply

// Confirmed is a name of release 179c4b91.
//
// Deprecated: Use [DeclaredFaulty].
const Confirmed = DeclaredFaulty

// SuspicionConfirmed is a name of release 179c4b91.
//
// Deprecated: Use [Confirmation].
const SuspicionConfirmed = Confirmation

// NewDenseTable is a name of release 179c4b91.
//
// Deprecated: Use the zero [DenseTable].
func NewDenseTable() *DenseTable { return &DenseTable{} }

// Sample is a name of release 179c4b91.
//
// Deprecated: Use [DenseTable.Pick].
func (t *DenseTable) Sample(dst []ID, k int, without ID, rng *rand.Rand) []ID {
	return sample(t, dst, k, without, rng)
}

// Fixed is a name of release 179c4b91.
//
// Deprecated: Use [Recommended], which corrects more of [Deployed].
func Fixed() Config {
	c := Deployed()
	c.PushPullConfirms, c.KeepPace, c.LossyQueue, c.AwaitFallback = false, false, false, false
	return c
}

// Hold is a name of release 179c4b91.
//
// Deprecated: Use [Node.BlockSends].
func (n *Node) Hold() { n.BlockSends() }

// Release is a name of release 179c4b91.
//
// Deprecated: Use [Node.UnblockSends].
func (n *Node) Release(now time.Duration, out *Output) { n.UnblockSends(now, out) }

// Exchange is a name of release 179c4b91.
//
// Deprecated: Use [Node.PushPull].
func (n *Node) Exchange(now time.Duration, to ID, out *Output) { n.PushPull(now, to, out) }

// Forget is a name of release 179c4b91.
//
// Deprecated: Use [Node.Reap].
func (n *Node) Forget(id ID) bool { return n.Reap(id) }

// Trim is a name of release 179c4b91.
//
// Deprecated: Use [Node.Compact].
func (n *Node) Trim() bool { return n.Compact() }

// Announce is a name of release 179c4b91.
//
// Deprecated: Use [Node.BumpIncarnation].
func (n *Node) Announce(out *Output) { n.BumpIncarnation(0, out) }

// Rest is a name of release 179c4b91.
//
// Deprecated: Use [Node.Deadline], which leaves out idle rounds of gossip.
func (n *Node) Rest() time.Duration { return n.Deadline() }

// CatchUp is a name of release 179c4b91.
//
// Deprecated: Use [Node.Tick] and [Node.Handle] alone, which catch up by themselves.
func (n *Node) CatchUp(now time.Duration) { n.skipIdleRounds(now) }

// Adapt is a name of release 179c4b91.
//
// Deprecated: Use [Node.SetPolicy].
func (n *Node) Adapt(p interface {
	Probe() (period, timeout time.Duration)
	NackAfter() (time.Duration, bool)
	ProbeEnded(ProbeResult)
	Refuted()
	SuspicionTimeout(n, confirmations int) time.Duration
	Confirmations(n int) int
	TellSuspect() bool
}) {
	policy := Policy{Name: "adapted", Probe: p.Probe, ProbeEnded: p.ProbeEnded, Refuted: p.Refuted, Confirmations: p.Confirmations, TellSuspect: p.TellSuspect()}
	policy.Confirmed = func(_ time.Duration, n, confirmations int) time.Duration { return p.SuspicionTimeout(n, confirmations) }
	if after, nacks := p.NackAfter(); nacks {
		policy.NackAfter = max(after, time.Nanosecond)
	}
	_ = n.SetPolicy(policy) // only two policies can conflict
}
