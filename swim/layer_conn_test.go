package swim_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/swim"
)

// recordConns returns a layer that records the states of its member's connections.
func recordConns(seen *[]string) swim.Layer {
	return swim.Layer{ConnState: func(peer swim.ID, seq uint32, s swim.ConnState) { *seen = append(*seen, words(peer, seq, s)) }}
}

// keepOpen is how long the shell is asked to keep a TCP ping open, or 0 if it needn't report the connection.
func keepOpen(s sent) time.Duration {
	if a := shell.AttachmentOf(&s.Message); a != nil {
		return a.KeepOpen
	}
	return 0
}

// dial sends a TCP ping to member 1.
func (a addedLayer) dial() sent {
	a.do(func() { a.PingTCP(1) })
	return a.member.sent[len(a.member.sent)-1]
}

func TestConnStateFollowsTheTCPPingsOfProtocolAndLayers(t *testing.T) {
	l := newLayered(t, layerConfig(withTCPPings), probesFirstPeer())
	l.silent = true
	var seen []string
	layer := l.add("a", recordConns(&seen))
	l.wait(T + rtt)
	probe := l.sent[0].Message.Seq
	var own uint32
	layer.do(func() { own = layer.PingTCP(2) })
	ping := l.sent[len(l.sent)-1]
	assert.Equal(t, "2 ping true", words(ping.To, ping.Message.Kind, ping.Message.Stream))
	assert.Equal(t, own, ping.Message.Seq)
	assert.Greater(t, own, probe)

	l.stack.SetConnState(1, probe, swim.ConnEstablished)
	l.stack.SetConnState(2, own, swim.ConnRefused)
	l.stack.SetConnState(swim.Nobody, probe, swim.ConnClosed) // the peer was reaped
	l.hear(9, swim.Message{Kind: swim.Ping, Stream: true})    // an ack opens no connection
	assert.Equal(t, []string{
		words(1, probe, "dialing"), words(2, own, "dialing"), words(1, probe, "established"), words(2, own, "refused"),
	}, seen)
}

func TestShellReportsAConnectionOnlyIfALayerNeedsIt(t *testing.T) {
	for name, c := range map[string]struct {
		layer swim.Layer
		dials bool
		want  time.Duration
	}{
		"no interest":        {scales(swim.StreamTimeout, 1), false, 0},
		"a ConnState hook":   {recordConns(new([]string)), false, streamTimeout},
		"a longer timeout":   {scales(swim.StreamTimeout, 2), false, 2 * streamTimeout},
		"a layer's TCP ping": {swim.Layer{}, true, streamTimeout},
	} {
		l := newLayered(t, layerConfig(withTCPPings))
		l.silent = true
		layer := l.add("a", c.layer)
		if c.dials {
			layer.dial()
		}
		layer.do(func() { layer.Send(gossipTo(1)) })
		l.wait(T + rtt)
		ping := l.sent[len(l.sent)-1]
		require.True(t, ping.Message.Stream)
		assert.Equal(t, c.want, keepOpen(ping), name)
	}
}

func TestPingBeyond128ConnectionsIsSentButReportedAsFailed(t *testing.T) {
	l := newLayered(t, layerConfig())
	var seen []string
	layer := l.add("a", recordConns(&seen))
	for range 128 {
		ping := layer.dial()
		require.Positive(t, keepOpen(ping))
		l.stack.SetConnState(1, ping.Message.Seq, swim.ConnEstablished)
	}
	seen = nil
	extra := layer.dial()
	assert.Len(t, l.sent, 129)
	assert.Zero(t, keepOpen(extra))
	l.wait(rtt - 1)
	assert.Equal(t, []string{words(1, extra.Message.Seq, "dialing")}, seen)
	l.wait(1)
	assert.Equal(t, []string{words(1, extra.Message.Seq, "failed")}, seen[1:])
	assert.Zero(t, keepOpen(layer.dial()), "the extra ping had no slot to free")

	for i, end := range []swim.ConnState{swim.ConnClosed, swim.ConnRefused, swim.ConnFailed} {
		l.stack.SetConnState(1, l.sent[i].Message.Seq, end)
		assert.Positive(t, keepOpen(layer.dial()), "a %v connection frees its slot", end)
		assert.Zero(t, keepOpen(layer.dial()))
	}
	l.stack.SetConnState(swim.Nobody, l.sent[3].Message.Seq, swim.ConnClosed)
	assert.Positive(t, keepOpen(layer.dial()), "a connection to a reaped peer frees its slot")
}

func TestRedirectedTCPPingIsTimedAndReportedForItsNewPeer(t *testing.T) {
	l := newLayered(t, layerConfig())
	var seen []string
	layer := l.add("a", recordConns(&seen))
	l.add("b", swim.Layer{
		Send:    func(p swim.Packet, next nextPacket) { p.Peer = 2; next(p) },
		Timeout: func(_ swim.TimeoutKind, peer swim.ID, _ time.Duration) time.Duration { return time.Duration(peer) * T },
	})
	ping := layer.dial()
	assert.Equal(t, 2*T, keepOpen(ping))
	assert.Equal(t, []string{words(2, ping.Message.Seq, "dialing")}, seen)
}
