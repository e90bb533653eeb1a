package logs_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/operate/blame"
)

func TestALastingCutSaysWhoIsOutAndSinceWhen(t *testing.T) {
	others := log(t, "12:00:04 suspect dora,12:00:09 confirm dora,12:00:09 fail dora,12:09:00 retry dora")
	r := read(t, map[string]string{"ada.log": others, "bert.log": others, "cleo.log": others, "dora.log": log(t,
		"12:00:03 suspect ada,12:00:07 suspect bert,12:00:15 suspect cleo,12:00:27 mark ada,12:00:27 fail ada,"+
			"12:00:31 mark bert,12:00:31 fail bert,12:00:39 mark cleo,12:00:39 fail cleo,12:10:00 retry bert")}, "")
	require.Equal(t, []string{"cut dora"}, kinds(r))
	assert.Equal(t, []any{"12:00:03", blame.StillOut}, []any{r.Faults[0].Since, r.Faults[0].State})
	assert.Contains(t, r.Verdict, "dora has been cut off from the 3 other members since 12:00:03, and is still unreachable as of 12:10:00.")
	assert.Contains(t, r.Verdict, "Check its network")
	assert.NotContains(t, r.Verdict, "restart", "Serf tries again by itself")
}

func TestACutThatHealsSaysWhen(t *testing.T) {
	r, err := report(forms[0].files(recording(t, "healed-several")))
	require.NoError(t, err)
	assert.Equal(t, blame.Back, r.Faults[0].State)
	assert.Regexp(t, `^web-2 and web-3 were cut off from the 3 other members at .*23:59:32, and back in contact at .*00:05:30\.`, r.Verdict)
}

// mimir writes lines as Mimir does: "12:00:05 suspect db-1". A member's name has the ending of its life, "-a" unless it has another.
func mimir(events string) (text string) {
	says := map[string]string{
		"start": `msg="Using memberlist cluster label and node name" cluster_label= node=%s`, "rejoin": `msg="re-joined memberlist cluster" reached_nodes=1%.0s`,
		"suspect": `msg="Suspect %s has failed, no acks received"`, "mark": `msg="Marking %s as failed, suspect timeout reached (0 peer confirmations)"`,
		"confirm": `msg="Marking %s as failed, suspect timeout reached (2 peer confirmations)"`, "other": `msg="compaction done"%.0s`,
		"pull": `msg="Push/Pull with %s failed: dial tcp 10.0.0.1:7946: i/o timeout"`, "stray": `msg="Got ping for unexpected node '%s' from=10.0.0.1:7946"`,
		"tcp": `msg="Was able to connect to %s over TCP but UDP probes failed, network may be misconfigured"`,
	}
	for event := range strings.SplitSeq(events, ",") {
		f := strings.Fields(event + " -")
		name, life, _ := strings.Cut(f[2]+"/a", "/")
		text += fmt.Sprintf("ts=2026-12-18T%sZ level=info "+says[f[1]]+"\n", f[0], name+"-0000000"+life[:1])
	}
	return text
}

// alone is the log of db-4, which is cut off. It probes every 5 s, so that a suspicion lasts 120 s.
const alone = "11:00:00 start db-4,12:00:05 suspect db-1,12:00:25 suspect db-2,12:00:31 pull db-2,12:01:00 suspect db-3,12:01:11 pull db-2,12:01:40 suspect db-1," +
	"12:01:51 pull db-2,12:02:05 mark db-1,12:02:20 suspect db-2,12:02:25 mark db-2,12:03:00 suspect db-3,12:03:00 mark db-3,12:10:00 other"

func TestPlainMemberlistDoesNotShowWhetherACutLasts(t *testing.T) {
	files := map[string]string{
		"db-1.log": mimir("12:00:06 suspect db-4,12:00:26 confirm db-4"), "db-2.log": mimir("12:00:12 suspect db-4,12:09:00 other"),
		"db-3.log": mimir("12:00:18 suspect db-4"), "db-4.log": mimir(alone),
	}
	r := read(t, files, "")
	require.Equal(t, []string{"cut db-4"}, kinds(r))
	assert.Empty(t, r.Faults[0].State)
	assert.Contains(t, r.Verdict, "The logs don't show whether the two sides reconnected")
	assert.Contains(t, r.Verdict, "restart db-4. In Loki, Mimir and Tempo, set rejoin_interval.")
	assert.NotContains(t, strings.Join(r.Notes, " "), "Open TCP", "its healthy peers are not accused")
	for _, row := range r.Rows {
		assert.Equal(t, []int{3, 0}, []int{row.Declared, row.Refuted})
	}
}

func TestALongSuspicionIsOneAccusation(t *testing.T) {
	for _, events := range []string{alone, "12:00:05 suspect db-1,12:00:52 suspect db-2,12:01:47 suspect db-3,12:02:53 suspect db-1,12:04:05 mark db-1,12:04:52 mark db-2,12:05:47 mark db-3"} {
		r := read(t, map[string]string{"db-4.log": mimir(events)}, "")
		require.Len(t, r.Rows, 1)
		assert.Equal(t, []int{3, 3, 0}, []int{r.Rows[0].Accusations, r.Rows[0].Declared, r.Rows[0].Refuted})
		assert.Contains(t, r.Verdict, "It lost contact with all 3 members in its log")
	}
}

func TestTwoMembersThatDeclareEachOtherFailedAreCut(t *testing.T) {
	lost := func(name string) string {
		return log(t, fmt.Sprintf("12:00:05 suspect %s,12:00:08 suspect %[1]s,12:00:09 mark %[1]s,12:00:09 fail %[1]s", name))
	}
	r := read(t, map[string]string{"ada.log": lost("bert"), "bert.log": lost("ada")}, "")
	require.Len(t, r.Faults, 1)
	assert.Equal(t, blame.Cut, r.Faults[0].Kind)
	assert.Contains(t, r.Verdict, "Both sides were running")
	assert.Empty(t, r.Culprits, "neither is more to blame")
}

func TestMembersThatAreAllAloneAreAllCutOff(t *testing.T) {
	files, names := map[string]string{}, []string{"ada", "bert", "cleo"}
	for i, name := range names {
		files[name+".log"] = log(t, fmt.Sprintf("12:00:05 suspect %s,12:00:08 suspect %s,12:00:09 mark %[1]s,12:00:09 fail %[1]s,12:00:12 mark %[2]s,12:00:12 fail %[2]s,12:05:00 retry %[1]s", names[(i+1)%3], names[(i+2)%3]))
	}
	r := read(t, files, "")
	assert.Equal(t, []string{"cut ada bert cleo"}, kinds(r))
	assert.Contains(t, r.Verdict, "cut off from one another")
}

func TestACrashBesideACutIsNoPartOfIt(t *testing.T) {
	others := log(t, "12:00:04 suspect dora,12:00:09 confirm dora,12:00:09 fail dora,12:05:04 suspect emil,12:05:09 confirm emil,12:05:09 fail emil,12:09:00 retry dora")
	r := read(t, map[string]string{"ada.log": others, "bert.log": others, "emil.log": log(t, "12:00:09 fail dora"), "dora.log": log(t,
		"12:00:03 suspect ada,12:00:07 suspect bert,12:00:15 suspect emil,12:00:27 mark ada,12:00:27 fail ada,12:00:31 mark bert,12:00:31 fail bert,12:00:39 mark emil,12:00:39 fail emil")}, "")
	assert.Equal(t, []string{"cut dora", "dead emil"}, kinds(r), r.Verdict)
}

// A member that stood still accuses nobody meanwhile.
func TestOneLongPauseIsNoCut(t *testing.T) {
	others := log(t, "12:00:04 suspect dora,12:00:09 confirm dora,12:00:09 fail dora,12:03:01 join dora")
	r := read(t, map[string]string{"ada.log": others + log(t, "12:03:01 refute dora"), "bert.log": others, "cleo.log": others, "dora.log": log(t, "12:03:00 suspect ada,12:03:01 refute bert")}, "")
	assert.Equal(t, []string{"slow dora"}, kinds(r), r.Verdict)
}

// Whether a member that is out still runs is told by its own log, with any line of the same program.
func TestAnyLineShowsThatItsWriterRuns(t *testing.T) {
	journal := func(host, program, events string) string {
		return strings.NewReplacer("    2026/12/18", "Dec 18", " [INFO]", " "+host+" "+program+"[7]: [INFO]").Replace(log(t, events))
	}
	const missed = "12:00:04 suspect db-3,12:00:09 confirm db-3,12:00:09 fail db-3,12:09:00 retry db-3"
	for _, c := range []struct{ what, own, fault, says string }{
		{"no log", "", "unreachable db-3", "It is down or cut off. Add its own log to find out which."},
		{"its log ends", journal("db-3", "consul", "11:59:00 other x"), "dead db-3", "has not responded or logged anything"},
		{"its log goes on", journal("db-3", "consul", "11:59:00 other x,12:08:00 other x"), "unreachable db-3", "although its own log continues until 12:08:00"},
		{"another program's does", journal("db-3", "consul", "11:59:00 other x") + journal("db-3", "sshd", "12:08:00 other x"), "dead db-3", "db-3 is down"},
	} {
		r := read(t, map[string]string{"all.log": journal("db-1", "consul", missed) + journal("db-2", "consul", missed) + c.own}, "")
		require.Equal(t, []string{c.fault}, kinds(r), c.what)
		assert.Contains(t, r.Verdict, c.says)
		assert.Regexp(t, "from 12:00:04 (until at least|to the end of the logs at) 12:09:00", r.Verdict)
	}
	files := map[string]string{"db-1/consul.log": log(t, missed), "db-2/consul.log": log(t, missed), "db-3/consul.log": "", "db-3/nginx.log": log(t, "12:08:00 other x")}
	assert.Equal(t, []string{"dead db-3"}, kinds(read(t, files, "")), "an empty log beside another program's")
}

func TestAProcessThatGetsANewNameAtEachStartIsOneMember(t *testing.T) {
	r := read(t, map[string]string{"previous.log": mimir("12:00:00 start pod-x/1,12:05:00 start pod-x/2,12:10:00 start pod-x/3,12:15:00 start pod-x/4")}, "")
	assert.Equal(t, []string{"crash_loop pod-x"}, kinds(r))
	assert.Contains(t, r.Verdict, "started 4 times in 15m0s")
	assert.Contains(t, r.Notes[0], "from 1 agent")

	others := mimir("12:00:10 suspect db-3/1,12:00:40 suspect db-3/1,12:00:50 confirm db-3/1,12:09:00 other")
	r = read(t, map[string]string{"db-1.log": others, "db-2.log": others, "db-3.log": mimir("12:00:20 start db-3/2,12:00:35 stray db-3/1")}, "")
	assert.Equal(t, []string{"restart db-3"}, kinds(r), "its former name is still accused")
}
