package live

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Nobody pings a member that the others refuse. Serf's agents list it a moment before their first
// ping, which is no reason to blame the network.
func TestTheTimeOfARefusalDoesNotCountAsUnreached(t *testing.T) {
	cfg := LAN("moved")
	var err error
	cfg.Transport, err = Listen("127.0.0.1:0")
	require.NoError(t, err)
	m, err := Start(cfg)
	require.NoError(t, err)
	defer m.Shutdown()
	m.mu.Lock()
	defer m.mu.Unlock()

	m.standing = standing{disputed: time.Second, expects: time.Second, answered: 40 * time.Second}
	m.isListed(self, 41*time.Second)
	m.reaches(42 * time.Second)
	assert.True(t, m.standing.listed)
}
