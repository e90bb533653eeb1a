package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/tune"
)

func TestTuneWarnsWhenIndirectProbersGiveUp(t *testing.T) {
	a := &tune.Answer{RTT: 600 * time.Millisecond, Now: tune.Outcome{Setting: tune.Setting{ProbeInterval: 2 * time.Second, ProbeTimeout: time.Second / 2}}}
	var warning strings.Builder
	warnOfSlowNetwork(&warning, a)
	assert.Empty(t, warning.String())

	a.ShortRelay = true
	warnOfSlowNetwork(&warning, a)
	assert.Contains(t, warning.String(), "must stay below 0.5 s")
	assert.Contains(t, warning.String(), "a probe_timeout above 0.6 s")
}
