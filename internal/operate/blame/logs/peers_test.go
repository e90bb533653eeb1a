package logs_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestKnownPeerIsNotCalledAPortScan(t *testing.T) {
	for evidence, isPeer := range map[string]bool{
		"memberlist: Failed fallback TCP ping: read tcp 10.2.0.1:40110->10.2.0.7:7946: i/o timeout":         true,
		"memberlist: Push/Pull with kv-7 failed: dial tcp 10.2.0.7:7946: i/o timeout":                       true,
		"memberlist: Initiating push/pull sync with: kv-7 10.2.0.7:7946":                                    true,
		"memberlist: Failed to send ping: write udp 10.2.0.1:7946->10.2.0.7:7946: sendto: invalid argument": true,
		"memberlist: Failed to join 10.2.0.7:7946: dial tcp 10.2.0.7:7946: i/o timeout":                     true,
		"memberlist: Got ping for unexpected node 'kv-9' from=10.2.0.7:7946":                                true,
		`TCPTransport: WriteTo failed addr=10.2.0.7:7946 err="i/o timeout"`:                                 true,
		"serf: EventMemberFailed: kv-7 10.2.0.7":                                                            true,
		"serf: EventMemberLeave: kv-7 10.2.0.7":                                                             true,
		"Node 3f9a1c2b7d4e/10.2.0.7, joined gossip cluster":                                                 true,
		"serf: EventMemberJoin: kv-1 10.2.0.7":                                                              false, // the writer itself
		"serf: EventMemberFailed: kv-70 10.2.0.70":                                                          false,
		"memberlist: Stream connection from=10.2.0.7:51200":                                                 false,
		"memberlist: Failed to resolve kv: lookup kv on 10.2.0.7:53: no such host":                          false,
		"memberlist: Failed fallback TCP ping: read tcp 10.2.0.7:40110->10.2.0.2:7946: i/o timeout":         false,
	} {
		for _, hangUp := range []string{
			"memberlist: failed to receive: EOF from=10.2.0.7:51200",
			"memberlist: failed to receive: read tcp 10.2.0.1:7946->10.2.0.7:51200: read: connection reset by peer",
			"TCPTransport: failed to read message type err=EOF remote=10.2.0.7:51200",
		} {
			log := "2026/05/04 08:00:00 [ERR] " + hangUp + "\n2026/05/04 08:00:09 [WARN] " + evidence + "\n"
			report := describeReport(t, []string{"kv-1.log"}, map[string]string{"kv-1.log": log})
			assert.Regexp(t, "sent nothing|broke off", report, log)
			if isPeer || strings.Contains(hangUp, "EOF") {
				assert.Equal(t, !isPeer, strings.Contains(report, "port scan"), log+report)
			}
		}
	}
}
