package logs_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/operate/blame"
)

// logAt returns a line that Consul logs some seconds after 08:00.
func logAt(seconds int, message string) string {
	at := time.Date(2030, 5, 6, 8, 0, seconds, 0, time.UTC)
	return at.Format("2006-01-02T15:04:05.000Z") + " [INFO]  agent: " + message + "\n"
}

func joinAt(seconds int, name string) string {
	return logAt(seconds, fmt.Sprintf("serf: EventMemberJoin: %s 10.0.0.%s", name, name[len(name)-1:]))
}

func TestRefutationInAPushPullIsAPauseOnlyIfARestartWouldShow(t *testing.T) {
	refutation := logAt(110, "memberlist: Refuting a suspect message (from: web-0)")
	files := map[string]string{"web-0.log": refutation}
	for i := 1; i <= 9; i++ {
		files[fmt.Sprintf("web-%d.log", i)] = logAt(100, "memberlist: Suspect web-0 has failed, no acks received") +
			logAt(104, "memberlist: Marking web-0 as failed, suspect timeout reached (2 peer confirmations)") +
			logAt(104, "serf: EventMemberFailed: web-0 10.0.0.0") + joinAt(110, "web-0")
	}
	assert.Equal(t, []string{"slow web-0"}, kinds(read(t, files, "")))

	withoutJoins := read(t, grep(files, "memberlist"), "")
	assert.Empty(t, withoutJoins.Culprits)
	assert.Contains(t, withoutJoins.Verdict, "All false suspicions are of web-0")

	files["web-0.log"] = refutation + joinAt(110, "web-1") + joinAt(110, "web-2")
	withoutStart := read(t, files, "")
	assert.Empty(t, withoutStart.Culprits, "only a restarted agent adds its peers anew")
	assert.NotContains(t, withoutStart.Verdict, "each other")

	files["web-0.log"] = joinAt(109, "web-0") + files["web-0.log"]
	assert.NotContains(t, kinds(read(t, files, "")), "slow web-0")
}

func TestOnlyARestartExcusesRequestsThatTimeOut(t *testing.T) {
	const restart = 600
	stop := logAt(restart-3, "serf: Shutdown without a Leave")
	for _, c := range []struct {
		name       string
		before     string // the server's last line before its restart
		timeouts   []int
		overloaded bool
	}{
		{"while it is down", stop, []int{restart - 2, restart - 1}, false},
		{"while it is down after a kill", "", []int{restart - 4}, false},
		{"over an old connection", stop, []int{restart + 32}, false},
		{"repeatedly after the restart", stop, []int{restart + 49, restart + 53, restart + 57}, true},
		{"while it is down, and over an old connection", stop, []int{restart - 2, restart - 1, restart + 32}, false},
		{"while it is down, and repeatedly afterward", stop, []int{restart - 1, restart + 30, restart + 35}, true},
		{"long after the restart", stop, []int{restart + 5, restart + 120}, true},
		{"before it is stopped", stop, []int{restart - 30, restart - 20}, true},
		{"before it refutes", logAt(restart-10, "memberlist: Refuting a suspect message (from: srv-1)"), []int{restart - 20}, true},
		{"soon after its first start", stop, []int{20, 30}, true},
	} {
		leader := joinAt(0, "srv-1") + joinAt(1, "srv-2")
		for _, at := range c.timeouts {
			leader += logAt(at, `error getting server health from server: server=srv-2 error="context deadline exceeded"`)
		}
		server := joinAt(0, "srv-2") + joinAt(1, "srv-1") + c.before + joinAt(restart, "srv-2") + joinAt(restart+1, "srv-1")
		r := read(t, map[string]string{"srv-1.log": leader, "srv-2.log": server}, "")
		assert.Equal(t, c.overloaded, strings.Contains(r.Verdict, "srv-2 did not answer"), "%s: %s", c.name, r.Verdict)
		assert.Contains(t, kinds(r), "restart srv-2", c.name)
	}
}

func TestARestartDoesNotExcuseAStallThatTheNewProcessRefutes(t *testing.T) {
	const restart = 600
	leader := joinAt(0, "srv-1") + joinAt(1, "srv-2") +
		logAt(restart+21, `error getting server health from server: server=srv-2 error="context deadline exceeded"`)
	server := joinAt(0, "srv-2") + joinAt(1, "srv-1") + joinAt(restart, "srv-2") + joinAt(restart+1, "srv-1")
	for refutation, isSlow := range map[int]bool{restart + 1: false, restart + 24: true} {
		refutes := logAt(refutation, "memberlist: Refuting a suspect message (from: srv-1)")
		r := read(t, map[string]string{"srv-1.log": leader, "srv-2.log": server + refutes}, "")
		assert.Equal(t, isSlow, strings.Contains(r.Verdict, "srv-2 did not answer"), r.Verdict)
	}
}

func TestMemberThatMayHaveBeenCutOffIsNamedBesideASlowOne(t *testing.T) {
	files := map[string]string{}
	suspect := func(at int, by, of string) {
		files[by+".log"] += logAt(at, "memberlist: Suspect "+of+" has failed, no acks received")
		files[of+".log"] += logAt(at+5, "memberlist: Refuting a suspect message (from: "+by+")")
	}
	for i := range 4 {
		suspect(100+i, "web-1", fmt.Sprint("web-", 3+i))
		suspect(200+60*i, "web-2", fmt.Sprint("web-", 5+i))
	}
	r := read(t, files, "")
	assert.Equal(t, []string{"slow web-2"}, kinds(r))
	assert.Equal(t, []string{"web-2", "web-1"}, r.Culprits)
	assert.Contains(t, r.Verdict, "web-1 was either slow or cut off")

	clear(files)
	for i := range 4 {
		suspect(100+i, "web-1", fmt.Sprint("web-", 3+i))
		suspect(200+i, "web-2", fmt.Sprint("web-", 5+i))
	}
	both := read(t, files, "")
	assert.Equal(t, []string{"unclear"}, kinds(both))
	assert.ElementsMatch(t, []string{"web-1", "web-2"}, both.Culprits)
	assert.Contains(t, both.Verdict, "were either slow or cut off")
}

func TestLeaderMayRepeatThatAMemberFailed(t *testing.T) {
	const critical = "member failed, marking health critical: member=web-4"
	text := logAt(5, "serf: EventMemberFailed: web-4 10.0.0.4") + logAt(5, critical) + logAt(62, critical)
	assert.Equal(t, []string{"unreachable web-4"}, kinds(read(t, map[string]string{"srv-1.log": text}, "")))
}

func TestErrorsThatEitherEndLogsHaveNoDirection(t *testing.T) {
	for _, c := range []struct {
		cause, says string
		kind        blame.FaultKind
	}{
		{"Encryption is configured but remote state is not encrypted", "db-2 required a key, but 192.0.2.9 used none", blame.WrongKey},
		{"Member 'web-9' is not a server", "db-2 rejected web-9", blame.MergedGroups},
		{"Member 'web-9' part of wrong datacenter 'eu-west'", "web-9 is in eu-west, and db-2 is not", blame.MergedGroups},
	} {
		for _, line := range []string{"Failed to join 192.0.2.9: %s", "failed to receive: %s from=192.0.2.9:4000"} {
			r := read(t, map[string]string{"": journal("[ERR] memberlist: " + fmt.Sprintf(line, c.cause))}, "")
			assert.Equal(t, []string{string(c.kind)}, kinds(r), line)
			assert.Contains(t, r.Verdict, c.says, line)
		}
	}
}
