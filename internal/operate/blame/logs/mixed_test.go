package logs_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/operate/blame/logs"
)

// A file in which several members' lines lack the host's name is nobody's log, and the error says why.
func TestAFileOfSeveralMembersIsNobodysLog(t *testing.T) {
	consul := func(role, text string) string {
		return "2026-12-22T09:14:02.113Z [INFO]  agent." + role + ".memberlist.lan: memberlist: " + text + "\n"
	}
	later := func(minute, next, line string) string { return strings.Replace(line, minute, next, 1) }
	const own = "2026/12/22 09:14:02 [WARN] memberlist: Refuting an alive message for 'NAME' (10.0.0.1:7946)\n"
	const suspect = "Suspect app-17 has failed, no acks received"
	for what, c := range map[string]struct{ text, says string }{
		"it suspects itself":          {log(t, "09:14:02 suspect app-17,09:14:05 suspect all"), "line 2 suspects all, the member that seems to have written the log"},
		"it suspects its own name":    {"Node name: 'ada'\n" + log(t, "09:14:02 suspect ada"), "line 2 suspects ada, the member that seems to have written the log"},
		"it has two names":            {strings.ReplaceAll(own, "NAME", "ada") + strings.ReplaceAll(own, "NAME", "bert"), "line 2 is by bert, and others by ada"},
		"servers and clients":         {consul("server", suspect) + later("14:", "15:", consul("client", suspect)) + later("14:", "16:", consul("server", suspect)), "line 3 follows alternating server and client lines"},
		"two probe at once":           {log(t, "09:14:02 suspect app-17,09:14:02 suspect db-02"), "line 2 suspects db-02 only 0s after app-17, but by default an agent probes one member per second (if yours probes faster, give its name with --name)"},
		"one behind the other":        {log(t, "09:14:02 fail app-17,09:20:00 join app-17") + log(t, "09:14:03 fail app-17"), "line 3 marks app-17 dead again"},
		"sorted by time":              {log(t, "09:14:02 suspect ada,09:14:05 fail ada,09:14:05 fail ada,09:14:07 join ada,09:14:07 join ada,09:15:02 suspect ada,09:15:05 fail ada,09:15:05 fail ada,09:16:02 suspect ada"), "line 8 is duplicated"},
		"two list the same as failed": {log(t, "09:14:02 fail app-17,09:14:03 fail app-17"), "line 2 marks app-17 dead again"},
	} {
		t.Run(what, func(t *testing.T) {
			_, err := report(map[string]string{"all.log": c.text})
			assert.ErrorContains(t, err, c.says)
			assert.ErrorContains(t, err, "several members wrote this file; use one file per member, or prefix each line with its host name, as journalctl does")
		})
	}
	marked := strings.ReplaceAll(consul("server", suspect), "2026-12-22T", "Dec 22 09:14:02 srv-1 consul[7]: 2026-12-22T") +
		strings.ReplaceAll(consul("client", suspect), "2026-12-22T", "Dec 22 09:14:02 web-3 consul[7]: 2026-12-22T")
	assert.Equal(t, []string{"srv-1", "web-3"}, read(t, map[string]string{"all.log": marked + marked}, "").Rows[0].Accusers)
}

// A server probes the LAN's members and the WAN's at the same time, and a collector may write many lines at once.
func TestAServersLogIsOfOneMember(t *testing.T) {
	read(t, map[string]string{"srv-1.log": log(t, "09:14:02 suspect srv-2,09:14:02 suspect srv-2.dc1,09:14:03 fail srv-2,09:14:03 fail srv-2.dc1,09:14:04 join srv-2,09:14:05 fail srv-2")}, "")
	late := ""
	for _, name := range []string{"ada", "bert"} {
		late += `{"log":"2026/12/22 09:14:02 [INFO] memberlist: Suspect ` + name + ` has failed, no acks received\n","time":"2026-12-22T09:14:09.1Z"}` + "\n"
	}
	read(t, map[string]string{"srv-1.log": late}, "")
}

// Logs that were put one behind the other are each of the agent that starts there.
func TestEachStartTellsWhoseTheLinesAfterItAre(t *testing.T) {
	text := ""
	for _, name := range []string{"ada", "bert"} {
		text += "    2026/12/18 12:00:00 [INFO] agent: Serf agent starting\n" + log(t, "12:00:00 join "+name+",12:00:05 suspect cleo")
	}
	assert.Equal(t, []string{"ada", "bert"}, read(t, map[string]string{"all.log": text}, "").Rows[0].Accusers)
}

// A file's name is no culprit, unless the logs have that name or names like it.
func TestAFileIsNoCulprit(t *testing.T) {
	accused := "12:00:05 suspect db-1,12:00:09 mark db-1,12:00:09 fail db-1,12:00:10 join db-1,12:01:05 suspect db-2,12:01:09 mark db-2,12:01:09 fail db-2,12:01:10 join db-2," +
		"12:02:05 suspect db-3,12:02:09 mark db-3,12:02:09 fail db-3,12:02:10 join db-3"
	r := read(t, map[string]string{"incident-7.log": log(t, accused)}, "")
	assert.Empty(t, r.Culprits)
	assert.Empty(t, r.Faults[0].Members)
	assert.Contains(t, r.Verdict, "The writer of incident-7.log is the likely culprit")
	assert.Contains(t, r.Verdict, "--name")
	for _, file := range []string{"consul.log", "export.csv", "db-3141.log", "server-1.log"} {
		assert.Empty(t, read(t, map[string]string{file: log(t, accused)}, "").Culprits, file)
	}
	assert.Contains(t, read(t, map[string]string{"web-7.log": log(t, accused)}, "").Verdict, "The name web-7 comes from the file name, and doesn't appear in the logs.")
	assert.Equal(t, []string{"db-7"}, read(t, map[string]string{"db-7.log": log(t, accused)}, "").Culprits)
	assert.Equal(t, []string{"ada"}, read(t, map[string]string{"ada.log": log(t, accused), "db-1.log": log(t, "12:00:00 join ada")}, "").Culprits)
	named := logs.Reader{Name: "ada"}
	require.NoError(t, named.Read("x.log", strings.NewReader(log(t, accused))))
	r, err := named.Report("")
	require.NoError(t, err)
	assert.Equal(t, []string{"ada"}, r.Culprits)
}

func TestFileThatIsOnlyNamedLikeAHostStillCannotProbeTwiceAtOnce(t *testing.T) {
	_, err := report(map[string]string{"merged-1.log": log(t, "09:14:02 suspect app-17,09:14:02 suspect db-02")})
	assert.ErrorContains(t, err, "several members wrote this file")
}
