package swim_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/lifeguard"
	"github.com/swimlab/swimlab/swim"
)

// unwelcomed returns member 0, which has asked member 1 for the list in vain, and has heard of 2 and 3.
func unwelcomed(t *testing.T, policies ...swim.Policy) subject {
	s := subject{process(0, paper()), t}
	require.NoError(t, s.SetPolicy(policies...))
	s.Join(0, 1, new(swim.Output))
	s.learn(rtt, 2, alive(2, 0), alive(3, 0))
	return s
}

// A welcome that arrives between a ping and its ack leaves the probe its whole period.
func TestAWelcomeDoesNotEndAnOpenProbe(t *testing.T) {
	const ms = time.Millisecond
	s := unwelcomed(t)
	ping := s.period(T)

	s.hear(T+ms, 1, swim.Message{Kind: swim.Welcome, Updates: []swim.Update{alive(1, 0)}})

	assert.Empty(t, s.tick(T+ms).Events)
	s.ack(T+2*ms, ping)
	assert.Empty(t, s.tick(2*T).Events)
}

// A member that waits for its welcome probes as usual: for as long as its policy says, and with helpers.
func TestAJoiningMemberKeepsThePeriodOfItsPolicy(t *testing.T) {
	unhealthy := atEase()
	unhealthy.period, unhealthy.timeout = 4*T, 2*T
	s := unwelcomed(t, unhealthy.policy())
	s.period(T)

	assert.Empty(t, s.tick(2*T).Events)
	assert.Len(t, sends(s.tick(3*T), swim.PingReq), 1)
	assert.Contains(t, kinds(s.tick(5*T)), swim.ProbeFailed)
}

// One failed probe is one author, whoever passes the suspicion on.
func TestAWelcomeConfirmsNoSuspicion(t *testing.T) {
	cfg := paper()
	s := subject{process(0, cfg), t}
	require.NoError(t, s.SetPolicy(lifeguard.New(cfg, lifeguard.Paper()).Policy))
	s.Join(0, 1, new(swim.Output))
	listed := swim.Update{Member: 4, From: 1, State: swim.Suspect} // in the contact's name
	s.hear(rtt, 1, swim.Message{Kind: swim.Welcome, Updates: []swim.Update{alive(1, 0), alive(2, 0), alive(3, 0), listed}})

	out := s.learn(rtt, 2, swim.Update{Member: 4, From: 2, State: swim.Suspect})

	assert.NotContains(t, kinds(out), swim.Confirmation)
}

// The contact may have gone, so each repeated request also goes to another member.
func TestAJoiningMemberAlsoAsksAMemberThatItHasHeardOf(t *testing.T) {
	requests := sends(unwelcomed(t).tick(T), swim.Join)

	require.Len(t, requests, 2)
	assert.Equal(t, swim.ID(1), requests[0].To)
	assert.Contains(t, []swim.ID{2, 3}, requests[1].To)
}
