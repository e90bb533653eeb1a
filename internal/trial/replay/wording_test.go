package replay_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/swim"
)

func TestAnUnknownAccuserHasNoNumber(t *testing.T) {
	trace := mustTrace(t, specOf(t, 1, `
system: {protocol: swim, members: 3, preset: lan}
network: {latency: 1ms}
faults:
  - {at: 1s, restart: {ids: [1], same_name: true, down: 10s}}
  - {at: 13s, restart: {ids: [1], same_name: true, down: 10s}}
run: {duration: 30s}`), trial.TraceOptions{Messages: true, Summary: true})
	assert.Contains(t, trace, "report from an unnamed member")
	assert.NotContains(t, trace, fmt.Sprint(uint32(swim.Nobody)))
}

func TestAMemberIsNeverItsOwnAccuser(t *testing.T) {
	trace := mustTrace(t, specOf(t, 1, `
system: {protocol: swim, members: 3, preset: memberlist}
network: {latency: 1ms}
faults: [{at: 1s, restart: {ids: [1], same_name: true, down: 15s}}]
run: {duration: 30s}`), trial.TraceOptions{})
	assert.Contains(t, trace, "1  refutes a report in a peer's list")
	assert.NotContains(t, trace, "1  refutes a report from 1 ")
}
