package logs_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/operate/blame"
)

// log writes lines of an agent of Serf: "12:00:05 suspect bert", one behind the other.
func log(t *testing.T, events string) string {
	t.Helper()
	says := map[string]string{
		"suspect": "[INFO] memberlist: Suspect %s has failed, no acks received", "mark": "[INFO] memberlist: Marking %s as failed, suspect timeout reached (0 peer confirmations)",
		"confirm": "[INFO] memberlist: Marking %s as failed, suspect timeout reached (2 peer confirmations)", "refute": "[WARN] memberlist: Refuting a suspect message (from: %s)",
		"fail": "[INFO] serf: EventMemberFailed: %s 10.0.0.1", "join": "[INFO] serf: EventMemberJoin: %s 10.0.0.1", "move": "[INFO] serf: EventMemberJoin: %s 10.0.0.9",
		"conflict": "[ERR] memberlist: Conflicting address for %s. Mine: 10.0.0.1:7946 Theirs: 10.0.0.9:7946 Old state: 2",
		"claim":    "[ERR] memberlist: Conflicting address for %s. Mine: 10.0.0.1:7946 Theirs: 10.0.0.9:7946 Old state: 0",
		"late":     "[WARN] agent: error getting server health from server: server=%s error=\"context deadline exceeded\"",
		"tcp":      "[WARN] memberlist: Was able to connect to %s over TCP but UDP probes failed, network may be misconfigured",
		"retry":    "[INFO] serf: attempting reconnect to %s 10.0.0.1:7946", "other": "[INFO] agent: Synced check %s",
		"refused": "[DEBUG] memberlist: Failed to join %s: dial tcp %[1]s:7946: connect: connection refused",
	}
	var b strings.Builder
	for event := range strings.SplitSeq(events, ",") {
		f := strings.Fields(event)
		fmt.Fprintf(&b, "    2026/12/18 %s "+says[f[1]]+"\n", f[0], f[2])
	}
	return b.String()
}

const group = "11:00:00 join bert,11:00:00 join cleo,11:00:00 join dora,11:00:00 join emil,"

// Whoever was merely restarted or moved is nobody's culprit, and neither is who noticed.
func TestARestartIsNobodysFault(t *testing.T) {
	for what, c := range map[string]struct{ ada, says, story string }{
		"moved": {
			"12:00:05 suspect bert,12:00:07 conflict bert,12:00:09 confirm bert,12:00:09 fail bert,12:00:14 suspect bert,12:00:50 move bert",
			"bert came back at another address, 10.0.0.9.", "12:00:07  bert turned up at another address, 10.0.0.9:7946",
		},
		"suspected at the address that it had": {
			"12:00:03 conflict bert,12:00:05 suspect bert,12:00:09 fail bert,12:00:50 move bert", "bert came back at another address, 10.0.0.9.", "",
		},
		"away for long":    {"12:00:05 suspect bert,12:00:09 fail bert,12:09:05 join bert", "bert was away for 9m0s (first missed at 12:00:05). If that wasn't a restart, check", ""},
		"away for seconds": {"12:00:05 suspect bert,12:00:09 confirm bert,12:00:09 fail bert,12:00:20 join bert", "bert was away for 15s (first missed at 12:00:05). If that wasn't a restart, check", ""},
		"several, one after the other": {
			"12:00:05 suspect bert,12:00:09 fail bert,12:00:20 join bert,12:05:05 suspect cleo,12:05:09 fail cleo,12:05:20 join cleo,12:10:05 suspect dora,12:10:09 fail dora,12:10:20 join dora",
			"bert, cleo and dora were away for a while (first missed at 12:00:05). If that wasn't a restart, check", "",
		},
		"still away": {"12:00:05 suspect bert,12:00:09 confirm bert,12:00:09 fail bert", "bert has been unreachable from 12:00:05 until at least 12:00:09", ""},
	} {
		t.Run(what, func(t *testing.T) {
			r := readAda(t, group+c.ada)
			assert.NotRegexp(t, "Nobody|No member was", r.Verdict)
			assert.Contains(t, r.Verdict, c.says)
			assert.Empty(t, r.Culprits)
			assert.Contains(t, strings.Join(r.Story, "\n"), c.story)
		})
	}
}

// An Alertmanager has a new name after each start, and is known by its address.
func TestAnAlertmanagerThatWasRestarted(t *testing.T) {
	const was, is = "01EZR3DSRZQ3HWZZ0TF22N1DNX", "01EZR3MYX774JJ7YP1J5F47HFT"
	line := func(at, text string) string {
		return fmt.Sprintf("ts=2026-12-18T12:00:%sZ component=cluster %s\n", at, text)
	}
	before := line("00.100", "received=NotifyJoin node="+was+" addr=10.0.0.1:9094")
	after := line("10.000", `memberlist="2026/12/18 12:00:10 [INFO] memberlist: Suspect `+was+` has failed, no acks received\n"`) +
		line("12.250", "received=NotifyJoin node="+is+" addr=10.0.0.1:9094") +
		line("14.000", "received=NotifyLeave node="+was+" addr=10.0.0.1:9094")
	for at, text := range map[string]string{"12:00:12.250": before + after, "12:00:14.000": after} {
		r := read(t, map[string]string{"am-0.log": text}, "")
		assert.Equal(t, "At "+at+", 10.0.0.1:9094 was restarted.", r.Verdict)
		assert.Contains(t, r.Story, at+"  10.0.0.1:9094 was restarted")
	}
}

// In a group of three everybody has soon accused everybody. The overloaded one has done so most often.
func TestTheCulpritOfASmallGroupIsKnownByNumbers(t *testing.T) {
	logs := map[string][]string{}
	accuse := func(minute int, by, of string) {
		at := fmt.Sprintf("%02d:%02d:", 12+minute/60, minute%60)
		logs[by+".log"] = append(logs[by+".log"], at+"05 suspect "+of, at+"09 mark "+of, at+"09 fail "+of, at+"10 join "+of)
	}
	for i := range 31 {
		accuse(3*i, "ada", []string{"bert", "cleo"}[i%2])
	}
	for i := range 6 {
		accuse(15*i+1, "bert", []string{"ada", "cleo"}[i%2])
	}
	texts := map[string]string{"cleo.log": log(t, "12:00:00 join ada,14:00:00 join bert")}
	for name, events := range logs {
		texts[name] = log(t, strings.Join(events, ","))
	}
	r := read(t, texts, "")
	assert.Equal(t, []string{"ada"}, r.Culprits)
	assert.Contains(t, r.Verdict, "it falsely suspected 2 members, 31 times in total. It explains 34 of 37 false suspicions.")
}

// A member that does not answer again and again is slow, or restarts all the time: it is the one to look at.
func TestAMemberThatFlapsIsTheCulprit(t *testing.T) {
	r := readAda(t, group+"12:00:05 suspect bert,12:00:09 confirm bert,12:00:09 fail bert,12:00:10 join bert,12:00:25 suspect bert,12:00:29 confirm bert,"+
		"12:00:29 fail bert,12:00:30 join bert,12:01:05 suspect bert,12:01:09 confirm bert,12:01:09 fail bert,12:01:20 join bert")
	assert.Equal(t, []string{"bert"}, r.Culprits)
	assert.Contains(t, r.Verdict, "Add logs from other members to confirm this.")
	assert.Equal(t, []string{"12:00:05  ada gets no answer from bert and suspects it", "12:00:09  ada declares bert dead, because the suspicion timed out", "12:00:10  ada lists bert again"},
		r.Story, "of one incident, at the times that the log has")
}

// The story is about the member asked for, and by it only if nobody accused it.
func TestTheStoryIsOfTheMemberAskedFor(t *testing.T) {
	logs := map[string]string{
		"ada.log":  log(t, group+"12:00:05 suspect bert,12:00:09 mark bert,12:00:09 fail bert,12:00:10 join bert"),
		"bert.log": log(t, "12:10:00 join ada,12:10:05 suspect cleo,12:10:09 mark cleo,12:10:09 fail cleo,12:10:10 join cleo"),
	}
	assert.Equal(t, "12:00:05  ada gets no answer from bert and suspects it", read(t, logs, "bert").Story[0])
	assert.Equal(t, "12:10:05  bert gets no answer from cleo and suspects it", read(t, logs, "cleo").Story[0])
	assert.Equal(t, "12:00:05  ada gets no answer from bert and suspects it", read(t, logs, "ada").Story[0])
}

// A firewall loses every datagram. One that is lost is no firewall, and neither is a member that did not
// answer over TCP, either.
func TestOneLostDatagramIsNoFirewall(t *testing.T) {
	of := func(events string) string {
		return readAda(t, group+events).Verdict
	}
	assert.Equal(t, "Only TCP answered 1 probe between ada and bert: UDP packets were lost, or a host paused briefly.", of("12:00:05 tcp bert"))
	assert.Equal(t, "UDP is blocked or mostly lost between ada and bert: they reached each other over TCP only, 3 times.", of("12:00:05 tcp bert,12:00:09 tcp bert,12:00:12 tcp bert"))
	assert.NotContains(t, of("12:00:05 tcp bert,12:00:09 tcp bert,12:00:12 tcp bert,12:00:15 suspect bert,12:00:18 fail bert"), "blocked")
}

func TestAHostThatCannotSendIsNamed(t *testing.T) {
	line := "2026/12/18 12:00:05 [ERR] memberlist: Failed to send ping: write udp [::]:7946->10.0.0.7:7946: sendto: operation not permitted\n"
	r := read(t, map[string]string{"ada.log": line + line + log(t, "12:00:06 suspect bert")}, "")
	assert.Contains(t, r.Verdict, "The writer of ada.log could not send 2 packets (operation not permitted). Check that host's routes")
}

func TestAnAddressWithoutAnAgentIsNamed(t *testing.T) {
	r := readAda(t, "12:00:05 refused 10.0.0.7,12:00:15 refused 10.0.0.7")
	assert.Equal(t, "10.0.0.7 refused 2 connections: no agent listens there, or a firewall rejects it.", r.Verdict)
}

// A member that was paused finds itself failed on another's list, which names no accuser.
func TestADenialWithoutAnAccuserIsTold(t *testing.T) {
	r := blame.Judge([]blame.Event{{Kind: blame.Refuted, Observer: "ada", Subject: "ada"}}, "")
	assert.Contains(t, r.Verdict, "ada had to refute one")
}
