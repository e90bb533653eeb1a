package logs_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// reportOnRepeated diagnoses logs in which each member repeats its lines every two seconds.
func reportOnRepeated(t *testing.T, lines map[string][]string) string {
	texts := map[string]string{}
	for member, repeated := range lines {
		for i := range 10 {
			for _, line := range repeated {
				texts[member+".log"] += fmt.Sprintf("2026/05/04 08:00:%02d [ERR] memberlist: %s\n", 2*i, line)
			}
		}
	}
	return describeReport(t, slices.Sorted(maps.Keys(texts)), texts)
}

func sendError(what, to, reason string) string {
	return fmt.Sprintf("Failed to send %s: write udp [::]:7946->%s:7946: sendto: %s from=10.2.0.9:4001", what, to, reason)
}

const suspectsKV9 = "Suspect kv-9 has failed, no acks received"

func TestUnroutableAddressIsBlamedInsteadOfItsSenders(t *testing.T) {
	for _, address := range []string{"10.9.0.2", "[fd00::9]"} {
		for _, reason := range []string{"network is unreachable", "no route to host", "invalid argument", "operation not permitted"} {
			healthy := []string{sendError("ack", address, reason), suspectsKV9}
			report := reportOnRepeated(t, map[string][]string{"kv-1": healthy, "kv-2": healthy, "kv-9": {
				"Was able to connect to kv-1 over TCP but UDP probes failed", "Was able to connect to kv-2 over TCP but UDP probes failed",
			}})
			assert.Regexp(t, `^fault: wrong_address \[kv-9\]`, report)
			assert.Equal(t, 1, strings.Count(report, "fault: "), report)
			assert.NotContains(t, report, "CPU starvation")
		}
	}
}

func TestSilentAddressIsNotCalledWrong(t *testing.T) {
	healthy := []string{sendError("ping", "10.9.0.2", "network is unreachable"), suspectsKV9}
	report := reportOnRepeated(t, map[string][]string{"kv-1": healthy, "kv-2": healthy})
	assert.Contains(t, report, "to kv-9 at 10.9.0.2")
	assert.NotRegexp(t, "wrong_address|cannot_send", report)
}

func TestHostsThatFailTowardSeveralAddressesAreBlamed(t *testing.T) {
	broken := []string{sendError("ack", "10.2.0.8", "invalid argument"), sendError("ack", "10.2.0.9", "invalid argument"), suspectsKV9}
	report := reportOnRepeated(t, map[string][]string{"kv-1": broken, "kv-2": broken})
	assert.Contains(t, report, "cannot_send [kv-1]")
	assert.NotContains(t, report, "wrong_address")
}

func TestFailedRejoinIsASplitOnlyIfThereWasAPeer(t *testing.T) {
	for attempt, isSplit := range map[string]bool{
		"": false,
		"2026/05/04 08:00:00 [INFO] serf: Attempting re-join to previously known node: kv-2: 10.2.0.2:8301\n": true,
	} {
		log := "==> Starting Consul agent...\n  Node name: 'kv-1'\n2026/05/04 08:00:00 [INFO] serf: EventMemberJoin: kv-1 10.2.0.1\n" + attempt +
			"2026/05/04 08:00:01 [WARN] serf: Failed to re-join any previously known node\n2026/05/04 08:12:00 [INFO] agent: Synced node info\n"
		report := describeReport(t, []string{"kv-1.log"}, map[string]string{"kv-1.log": log})
		assert.Equal(t, isSplit, strings.Contains(report, "fault: split"), report)
		assert.Equal(t, isSplit, strings.Contains(report, "fault: "), report)
		assert.NotContains(t, report, "()")
	}
}

func TestTwoUnroutableAddressesAreBothBlamed(t *testing.T) {
	healthy := []string{sendError("ack", "10.9.0.2", "network is unreachable"), sendError("ack", "10.9.0.3", "network is unreachable")}
	report := reportOnRepeated(t, map[string][]string{"kv-1": healthy, "kv-2": healthy, "kv-3": healthy})
	assert.Contains(t, report, "wrong_address [10.9.0.2]")
	assert.Contains(t, report, "wrong_address [10.9.0.3]")
	assert.NotContains(t, report, "cannot_send")
}

func TestLoneSenderIsBlamedOnlyIfAnotherHostHasNoErrors(t *testing.T) {
	lines := map[string][]string{"kv-1": {sendError("ack", "10.9.0.2", "network is unreachable"), suspectsKV9}}
	assert.Regexp(t, `^fault: wrong_address \[kv-9\]`, reportOnRepeated(t, lines))
	lines["kv-2"] = []string{"Stream connection from=10.2.0.1:4001"}
	assert.Contains(t, reportOnRepeated(t, lines), "cannot_send [kv-1]")
}
