package swim_test

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim"
)

func TestValidateNamesWhatIsWrong(t *testing.T) {
	for _, c := range []struct {
		change func(*swim.Config)
		want   string
	}{
		{func(c *swim.Config) { c.ProtocolPeriod = 0 }, "swim: protocol period 0s is not valid; expected more than 0 and at most 8760h0m0s"},
		{func(c *swim.Config) { c.PingTimeout = -time.Second }, "swim: ping timeout -1s is not valid; expected more than 0 and less than the protocol period 2s"},
		{func(c *swim.Config) { c.PingTimeout = 2 * time.Second }, "swim: ping timeout 2s is not valid; expected more than 0 and less than the protocol period 2s"},
		{func(c *swim.Config) { c.PingReqMembers = -1 }, "swim: -1 ping-req members is not valid; expected 0 to 255"},
		{func(c *swim.Config) { c.PingReqMembers = 256 }, "swim: 256 ping-req members is not valid; expected 0 to 255"},
		{func(c *swim.Config) { c.Selection = 9 }, "swim: selection 9 is not valid; expected RoundRobin or RandomTarget"},
		{func(c *swim.Config) { c.Dissemination = 9 }, "swim: dissemination 9 is not valid; expected Infection, Multicast or NoDissemination"},
		{func(c *swim.Config) { c.SuspicionMult = math.NaN() }, "swim: suspicion multiplier NaN is not valid; expected a number above 0"},
		{func(c *swim.Config) { c.RetransmitMult = math.Inf(1) }, "swim: retransmit multiplier +Inf is not valid; expected a number above 0"},
		{func(c *swim.Config) { c.RetransmitMinMembers = -1 }, "swim: RetransmitMinMembers -1 is not valid; expected 0 to 1000000000"},
		{func(c *swim.Config) { c.MaxUpdates = 0 }, "swim: 0 updates per message is not valid; expected 1 to 64"},
		{func(c *swim.Config) { c.MaxUpdates = 65 }, "swim: 65 updates per message is not valid; expected 1 to 64"},
		{func(c *swim.Config) { c.Precedence = 9 }, "swim: precedence 9 is not valid; expected PaperPrecedence or DeployedPrecedence"},
		{func(c *swim.Config) { c.PushPullInterval = -time.Second }, "swim: push/pull interval -1s is not valid; expected 0 to 8760h0m0s"},
		{func(c *swim.Config) { c.PushPullInterval = math.MaxInt64 }, "swim: push/pull interval 2562047h47m16.854775807s is not valid; expected 0 to 8760h0m0s"},
		{func(c *swim.Config) { c.SuspicionMult = 1e9 }, "swim: suspicion multiplier 1e+09 is not valid; lower it so that suspicions time out within 8760h0m0s at any cluster size, given the protocol period of 2s"},
		{func(c *swim.Config) { c.GossipInterval = time.Second }, "swim: gossip to 0 members is not valid; expected 1 or more"},
		{func(c *swim.Config) { c.Precedence = swim.DeployedPrecedence }, "swim: StopWhenExcluded has no effect with DeployedPrecedence, which lets a dead member rejoin; change one of the two settings"},
		{func(c *swim.Config) { c.PacketBytes = 1400 }, "swim: PacketBytes has no effect with no Sizer; change one of the two settings"},
		{func(c *swim.Config) { c.ReconnectInterval = time.Second }, "swim: ReconnectInterval has no effect with PaperPrecedence, which never lets a dead member rejoin; change one of the two settings"},
		{func(c *swim.Config) { c.ReconnectAll = true }, "swim: ReconnectAll has no effect with no ReconnectInterval; change one of the two settings"},
		{func(c *swim.Config) { c.LossyQueue = true }, "swim: LossyQueue has no effect with a queue that is not LargestFirst; change one of the two settings"},
		{func(c *swim.Config) { c.Sizer = scale{} }, "swim: packet size of 0 bytes is not valid; expected 1 or more"},
	} {
		cfg := swim.Paper()
		c.change(&cfg)
		assert.EqualError(t, cfg.Validate(), c.want)
	}
}

func TestPresetsAreValid(t *testing.T) {
	assert.NoError(t, swim.Paper().Validate())
	assert.NoError(t, swim.Deployed().Validate())
	assert.NoError(t, swim.Recommended().Validate())
}

// The largest time-outs that a valid configuration allows are far from the end of
// time.Duration, and a multiplier beyond all bounds is a limit like any other.
func TestWhatIsValidDoesNotOverflow(t *testing.T) {
	cfg := swim.Paper()
	cfg.SuspicionMult, cfg.RetransmitMult = 685_000, 1e300
	require.NoError(t, cfg.Validate())
	for _, cfg.Log10 = range []bool{false, true} {
		assert.Greater(t, cfg.SuspicionTimeout(math.MaxInt32), 100*24*time.Hour)
		assert.Less(t, cfg.SuspicionTimeout(math.MaxInt32), 366*24*time.Hour)
		assert.Equal(t, 1<<14-1, cfg.RetransmitLimit(100))
	}
}

func TestValidateIgnoresWhatIsSwitchedOff(t *testing.T) {
	cfg := swim.Paper()
	cfg.Suspicion, cfg.SuspicionMult = false, 0
	cfg.Dissemination, cfg.RetransmitMult, cfg.MaxUpdates = swim.Multicast, 0, 0
	assert.NoError(t, cfg.Validate())
}
