package logs_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/operate/blame"
	"github.com/swimlab/swimlab/internal/operate/blame/logs"
)

// The same accusation as agents of many versions log it, with what collectors put around it.
// Each must be told as one by ada of bert, at 12:00:05 in universal time.
func TestALineIsReadInWhateverFormItIsFound(t *testing.T) {
	const says = "memberlist: Suspect bert has failed, no acks received"
	for what, c := range map[string]struct{ file, line string }{
		"Serf, Consul until 2019":   {"logs/ada.log", "    2026/12/18 12:00:05 [INFO] " + says},
		"Consul since":              {"ada.log.3", "2026-12-18T12:00:05.012Z [INFO]  agent.server.memberlist.lan: " + says},
		"debug has one space":       {"ada.log", "2026-12-18T12:00:05.012Z [DEBUG] agent.client.memberlist.lan: " + says},
		"another time zone":         {"ada.txt", "2026-12-18T07:00:05.012-0500 [INFO]  agent.client.memberlist.lan: " + says},
		"Consul as JSON":            {"ada.log", `{"@level":"info","@message":"` + says + `","@module":"agent.memberlist.lan","@timestamp":"2026-12-18T12:00:05.012000Z"}`},
		"Alertmanager":              {"ada.log", `ts=2026-12-18T12:00:05.012Z caller=cluster.go:339 level=debug component=cluster memberlist="2026/12/18 14:00:05 [INFO] ` + says + `\n"`},
		"Alertmanager since 0.28":   {"ada.log", `time=2026-12-18T12:00:05.012Z level=DEBUG source=cluster.go:1 msg="2026/12/18 14:00:05 [INFO] ` + says + `" component=cluster`},
		"journalctl":                {"", "Dec 18 14:00:05 ada consul[5968]:     2026/12/18 12:00:05 [INFO] " + says},
		"journalctl -o short-iso":   {"", "2026-12-18T13:00:05+0100 ada consul[5968]:     2026/12/18 12:00:05 [INFO] " + says},
		"journalctl -o json":        {"", `{"_HOSTNAME":"ada","MESSAGE":"    2026/12/18 12:00:05 [INFO] ` + says + `"}`},
		"syslog":                    {"", "<134>1 2026-12-18T12:00:05Z ada consul 77 - - 2026-12-18T12:00:05.012Z [INFO]  agent: " + says},
		"docker logs -t":            {"ada.log", "2026-12-18T12:00:05.012345678Z     2026/12/18 14:00:05 [INFO] " + says},
		"docker's own files":        {"ada.log", `{"log":"    2026/12/18 12:00:05 [INFO] ` + says + `\n","stream":"stderr","time":"2026-12-18T12:00:05.012345678Z"}`},
		"docker compose":            {"all.log", "ada  |     2026/12/18 12:00:05 [INFO] " + says},
		"Kubernetes' own files":     {"ada.log", "2026-12-18T12:00:05.012345678Z stderr F 2026-12-18T12:00:05.012Z [INFO]  agent: " + says},
		"kubectl logs --prefix":     {"", "[pod/ada/consul] 2026-12-18T12:00:05.012Z [INFO]  agent: " + says},
		"grep in several files":     {"", "agents/ada.log:    2026/12/18 12:00:05 [INFO] " + says},
		"colours within JSON":       {"ada.log", `{"log":"\u001b[0;32m2026-12-18T12:00:05.012Z \u001b[1m[INFO]\u001b[0m  agent: ` + says + `\u001b[0m"}`},
		"lines that end as Windows": {"ada.log", "    2026/12/18 12:00:05 [INFO] " + says + "\r"},
	} {
		t.Run(what, func(t *testing.T) {
			r := read(t, map[string]string{c.file: c.line}, "")
			require.Len(t, r.Rows, 1)
			assert.Regexp(t, `^(ada|the writer of \S*ada\S*)$`, r.Rows[0].Accusers[0])
			assert.Equal(t, []string{"bert"}, r.Rows[0].Accused)
			denied := strings.ReplaceAll(c.line, "Suspect bert has failed, no acks received", "Refuting a suspect message (from: bert)")
			r = read(t, map[string]string{c.file: denied}, "")
			assert.Regexp(t, `^(12:00|13:00|07:00):05(\.012)?  (ada|the writer of \S*ada\S*) learns that bert suspects it, and refutes the suspicion$`, r.Story[0], "as the log has it")
		})
	}
}

// Whose log it is is told by the agent itself if it says so, and not by the file's name.
func TestAnAgentTellsItsName(t *testing.T) {
	for _, start := range []string{
		"==> Starting Consul agent...\n           Node name: 'ada'\n",
		"==> Starting Consul agent...\n           Node name: \"ada\"\n",
		"==> Starting Nomad agent...\n    2026/12/18 12:00:00 [INFO] serf: EventMemberJoin: ada 10.0.0.1\n",
		"    2026/12/18 12:00:00 [WARN] memberlist: Refuting an alive message for 'ada' (10.0.0.1:7946) meta:([] VS [])\n",
	} {
		r := read(t, map[string]string{"old.log": start + "    2026/12/18 12:00:05 [INFO] memberlist: Suspect bert has failed, no acks received\n"}, "")
		assert.Equal(t, []string{"ada"}, r.Rows[0].Accusers, start)
	}
}

// An agent's own log tells of its start, though others may log its return sooner.
func TestAnAgentTellsOfItsStart(t *testing.T) {
	ada := log(t, "12:00:05 suspect bert,12:00:09 fail bert,12:00:19 join bert,12:02:05 suspect bert,12:02:09 fail bert,12:02:10 join bert")
	assert.Equal(t, 2, read(t, map[string]string{"ada.log": ada}, "").Rows[0].Wrong)
	bert := "==> Starting Serf agent...\n    2026/12/18 12:00:20 [INFO] agent: Serf agent starting\n    2026/12/18 12:00:20 [INFO] serf: EventMemberJoin: bert 10.0.0.2\n"
	assert.Equal(t, 1, read(t, map[string]string{"ada.log": ada, "bert.log": bert}, "").Rows[0].Wrong)
}

// What was not understood is counted, and a file without a single line about members is an
// error that says which have some.
func TestWhatIsNotUnderstoodIsSaid(t *testing.T) {
	r := read(t, map[string]string{"ada.log": "2026/12/18 12:00:05 [INFO] serf: EventMemberJoin: bert 10.0.0.2\n2026/12/18 12:00:05 [INFO] memberlist: Something new about bert\nraft: elected\n"}, "")
	assert.Equal(t, []string{`Read 3 lines from 1 agent, 1 of them about members. The lines in ada.log don't identify their agent, so they are assumed to come from a single agent. Didn't recognize 1 more from memberlist or Serf, such as "memberlist: Something new about bert".`}, r.Notes)
	var reader logs.Reader
	require.NoError(t, reader.Read("raft.log", strings.NewReader("raft: elected\n")))
	_, err := reader.Report("")
	assert.ErrorContains(t, err, "read 1 line, but found no membership messages; use a log")
}

// readAda reads one log, which the user says is ada's.
func readAda(t *testing.T, events string) blame.Report {
	t.Helper()
	reader := logs.Reader{Name: "ada"}
	require.NoError(t, reader.Read("", strings.NewReader(log(t, events))))
	r, err := reader.Report("")
	require.NoError(t, err)
	return r
}

func read(t *testing.T, files map[string]string, about string) blame.Report {
	t.Helper()
	var reader logs.Reader
	for name, text := range files {
		require.NoError(t, reader.Read(name, strings.NewReader(text)))
	}
	r, err := reader.Report(about)
	require.NoError(t, err)
	return r
}
