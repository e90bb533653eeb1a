package cluster

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/worlds/loopback"
)

// Three members, of which two hold the third for failed.
func threeMembers() *clusterView {
	v := newClusterView(3)
	all := map[string]string{memberName(0): "alive", memberName(1): "alive", memberName(2): "alive"}
	for i := range 3 {
		v.rows[i].addr, v.rows[i].pid = fmt.Sprintf("127.0.0.%d:1", i+1), 4000+i
		v.hear(i, loopback.Report{Status: &loopback.Status{At: 1e9, Known: 3, Changed: all, Memory: 2e6, RTT: 250 * time.Microsecond}})
	}
	for i := range 2 {
		v.hear(i, loopback.Report{Status: &loopback.Status{
			At: 2e9, Known: 2, Changed: map[string]string{memberName(2): "failed"}, Memory: 2e6, CPU: 20 * time.Millisecond, Health: i, Suspected: 1, FalsePositives: uint64(i),
		}})
	}
	return v
}

func TestAMemberIsWhatMostHoldItFor(t *testing.T) {
	v := threeMembers()
	assert.Equal(t, "failed", v.majority(memberName(2)))
	assert.Equal(t, "alive", v.majority(memberName(0)))
	assert.Equal(t, "unknown", v.majority("nobody"))
	assert.Equal(t, "2 alive, 1 failed; worst health score 1; sums over members: 2 suspicions and 1 false positive seen, CPU 4.0 %, memory 6 MB", v.summary())
}

func TestTheClustersTableShowsTroubleFirst(t *testing.T) {
	lines := strings.Split(threeMembers().table(allColumns), "\n")
	require.Len(t, lines, 8)
	assert.Contains(t, lines[1], "coordinate error (%)")
	assert.Regexp(t, `member-02 +│ 4002 │ 127\.0\.0\.3:1 +│ failed .* 0\.25 `, lines[3])
	assert.Regexp(t, `member-00 .* alive .* 2\.0 │ +2\.0 │`, lines[4])
}

func TestATableIsCutToItsTerminal(t *testing.T) {
	shown := fit("top\nhead\nline\na row\nb row\nc row\nbottom\n", "3 alive", 4, 8)
	assert.Equal(t, "top\nhead\nline\na ro\nb ro\n… an\n3 al\n", shown)
	assert.Contains(t, fit("top\nhead\nline\na\nb\nc\nbottom\n", "3 alive", 40, 8), "… and 1 more\n3 alive\n")
	assert.Equal(t, "top\na\nbottom\n1 alive\n", fit("top\na\nbottom\n", "1 alive", 40, 20))

	narrow := threeMembers().table(fewestColumns)
	assert.Equal(t, 43, widthOf(narrow))
	assert.NotContains(t, narrow, "health")
	assert.Contains(t, fitted(threeMembers(), "3 alive", Screen{Size: func() (int, int) { return 0, 0 }}), "memory (MB)", "elsewhere there is room")
}

func TestStoppedMembersDoNotOutvoteRunningOnes(t *testing.T) {
	v := threeMembers()
	v.now = 10e9
	v.hear(0, loopback.Report{Status: &loopback.Status{At: v.now, Changed: map[string]string{memberName(1): "failed"}}})
	assert.Contains(t, v.summary(), "1 alive, 2 failed;")
}
