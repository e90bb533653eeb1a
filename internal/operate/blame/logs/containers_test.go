package logs_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/operate/blame/logs"
)

func TestAContainerCanBeAskedAboutByItsAddress(t *testing.T) {
	const text = `2026-05-04T08:00:00Z [INFO] serf: EventMemberJoin: 3f9a1c2b7d4e 172.20.0.5
2026-05-04T08:00:00Z [INFO] serf: EventMemberJoin: 8c1d5e7f9a2b 172.20.0.6
2026-05-04T08:05:00Z [INFO] memberlist: Suspect 3f9a1c2b7d4e has failed, no acks received
`
	var reader logs.Reader
	require.NoError(t, reader.Read("consul.log", strings.NewReader(text)))
	want, err := reader.Report("3f9a1c2b7d4e")
	require.NoError(t, err)
	got, err := reader.Report("172.20.0.5")
	require.NoError(t, err)
	assert.Equal(t, want, got)
	_, err = reader.Report("172.20.0.7")
	assert.ErrorContains(t, err, "don't mention")
}
