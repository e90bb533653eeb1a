package blame

import (
	"fmt"
	"regexp"
	"strings"
)

// Line is a log line about failure detection. Lines is the one list of them: the reader goes
// by it, and the operators' page is written from it.
type Line struct {
	// Forms are the line in the words of several versions, the latest first, without what
	// comes before and after. NAME is the member that it is about, and other words in
	// capitals stand for anything.
	Forms []string
	// Means and Do are for the person who looks the line up.
	Means, Do string

	kind  Kind // what the reader makes of it; 0 is nothing
	own   bool // the agent found it out itself
	again bool // Serf has said it, unless its lines are left out
	forms []form
}

type form struct {
	pattern *regexp.Regexp
	// sure is the longest part that never changes.
	sure string
}

// Section is the lines of one program.
type Section struct {
	Title string
	Lines []*Line
}

// Lines are the log lines about failure detection, by who writes them.
var Lines = []Section{
	{"memberlist: in the logs of Consul, Nomad, Serf, Alertmanager, Docker Swarm, Loki, Mimir, MetalLB and all others that use it", []*Line{
		{Forms: []string{"Suspect NAME has failed, no acks received"}, kind: Accused, own: true,
			Means: "NAME answered this agent neither directly, nor through helpers, nor over TCP. The agent tells the group.",
			Do:    "Many names in one log: this host is slow. One name in many logs: NAME is."},
		{Forms: []string{"Marking NAME as failed, suspect timeout reached"}, kind: Failed, own: true,
			Means: "Nobody cleared NAME in time, so this agent declares it failed. `peer confirmations` counts the others that accused it.",
			Do:    "If NAME is running, look for the host that accuses many: often this one."},
		{Forms: []string{"Refuting a suspect message (from: NAME)"}, kind: Refuted,
			Means: "This agent heard that it is suspect, and denied it. NAME accused it or passed that on. If NAME is this agent itself, it found that in another's list.",
			Do:    "Now and then: nothing. Often: this host is slow, or NAME is."},
		{Forms: []string{"Refuting a dead message (from: NAME)"}, kind: RefutedDeath,
			Means: "The group had declared this agent failed, although it runs. It is listed again from now on.",
			Do:    "After a restart it is normal. Otherwise this host is slow, or NAME is."},
		{Forms: []string{"Refuting an alive message for 'NAME'"}, kind: selfNamed,
			Means: "Somebody spreads other facts about this agent than its own: its state before a restart, or another agent with its name.",
			Do:    "If it goes on, give each agent a name of its own."},
		{Forms: []string{"Was able to connect to NAME over TCP but UDP probes failed", "Was able to connect to NAME but other probes failed", "Was able to reach NAME via TCP but not UDP"}, kind: OnlyStreams,
			Means: "NAME answers over TCP and not over UDP. It stays listed.",
			Do:    "Open UDP and TCP on the gossip port, in both directions, between all members. Loki, Mimir, Cortex and Tempo send pings over TCP, too: there NAME was late."},
		{Forms: []string{"Failed UDP ping: NAME (timeout reached)", "Failed ping: NAME (timeout reached)"},
			Means: "NAME did not answer within the probe timeout. Helpers are asked next.",
			Do:    "Nothing, unless `Suspect NAME has failed` follows."},
		{Forms: []string{"Failed fallback TCP ping: ERROR", "Failed fallback ping: ERROR", "Failed TCP fallback ping: ERROR"},
			Means: "The attempt over TCP failed, too.",
			Do:    "Nothing, unless `Suspect NAME has failed` follows."},
		{Forms: []string{"Failed to send UDP ping: ERROR", "Failed to send ping: ERROR", "Failed to send indirect UDP ping: ERROR", "Failed to send indirect ping: ERROR", "Failed to send ack: ERROR", "Failed to send gossip to ADDRESS: ERROR"}, kind: Mute,
			Means: "This host could not send at all.",
			Do:    "Look at its own network: routes, firewall, full buffers. With `invalid argument`, the kernel's table of neighbours may be full (`dmesg`): raise `net.ipv4.neigh.default.gc_thresh3`."},
		{Forms: []string{"handler queue full, dropping message"}, kind: Overwhelmed,
			Means: "Messages arrive faster than this agent handles them. It may lose denials and declare healthy members failed.",
			Do:    "Give this host processor time."},
		{Forms: []string{"Potential blocking operation. Last command took TIME"},
			Means: "An old version took more than 10 ms for one message.",
			Do:    "If there are many: give this host processor time."},
		{Forms: []string{"Too many pending push/pull requests"}, kind: Overwhelmed,
			Means: "More than 128 members exchange their lists with this agent at once.",
			Do:    "Look for a lack of processor time here, or for many agents that start together."},
		{Forms: []string{"Push/Pull with NAME failed: ERROR"}, kind: Known,
			Means: "This agent could not exchange its list of members with NAME.",
			Do:    "Once: nothing. Often: open TCP on the gossip port."},
		{Forms: []string{"Got ping for unexpected node NAME from", "Got ping for unexpected node 'NAME' from"}, kind: Misdirected,
			Means: "A ping for NAME arrived here: others list it at this agent's address, which it had, or wrongly advertises.",
			Do:    "After a start under another name: wait for minutes. If it goes on, correct the address that NAME advertises."},
		{Forms: []string{"Conflicting address for NAME. Mine: ADDRESS Theirs: ADDRESS"}, kind: claimed,
			Means: "NAME was started again at another address, and this agent does not take it in before it has been failed for half a minute. Or two agents call themselves NAME.",
			Do:    "After a move: wait for a minute. If it goes on, give each agent a name of its own."},
		{Forms: []string{"Updating address for left or failed node NAME from ADDRESS to ADDRESS"}, kind: claimed,
			Means: "NAME is back at another address, and this agent has taken that in.",
			Do:    "Nothing."},
		{Forms: []string{"Failed to join ADDRESS: ERROR connection refused"}, kind: Refused,
			Means: "The host at ADDRESS runs, and no agent listens there, or a firewall rejects it.",
			Do:    "Start the agent there, or correct the address and port."},
		{Forms: []string{"Failed to join ADDRESS: ERROR i/o timeout"}, kind: Unreachable,
			Means: "Nothing answers at ADDRESS.",
			Do:    "Look for a firewall, for a host that is gone, and for an address that members advertise and nobody else can reach."},
		{Forms: []string{"Failed to resolve ADDRESS: ERROR"}, kind: Unresolved,
			Means: "The name service knows no such host, so this agent cannot join it.",
			Do:    "In Kubernetes, this is normal while pods start. If it goes on, correct the name, or set `publishNotReadyAddresses` in the headless service."},
		{Forms: []string{"no installed keys could decrypt the message", "No installed keys could decrypt the message"},
			Means: "The other side encrypts with a key that this agent does not have.",
			Do:    "Give all members the same key. A keyring file in the data folder overrules the key in the configuration."},
		{Forms: []string{"encryption is configured but remote state is not encrypted", "Encryption is configured but remote state is not encrypted"},
			Means: "This agent has a key, and somebody connected without one.",
			Do:    "If that is a member, give it the key. If it is a health check or a metrics scraper, have it ask another port."},
		{Forms: []string{"remote state is encrypted and encryption is not configured", "Remote state is encrypted and encryption is not configured"},
			Means: "The other side has a key, and this agent has none.",
			Do:    "Give this agent the group's key."},
		{Forms: []string{"discarding stream with unacceptable label", "discarding packet with unacceptable label"},
			Means: "The sender has another label: it belongs to another group, or is configured wrongly.",
			Do:    "Compare the labels of both. Another group may still list an address that this agent has now."},
		{Forms: []string{"Failed to join ADDRESS: ERROR"},
			Means: "This agent could not exchange its list of members with ADDRESS.",
			Do:    "Go by the error behind it."},
		{Forms: []string{"Decrypt packet failed: ERROR"},
			Means: "The sender has another key, or none. Its messages are dropped.",
			Do:    "Compare the keys of both members."},
		{Forms: []string{"failed to receive: ERROR", "Failed to receive remote state: ERROR", "Failed to read remote state: ERROR"},
			Means: "Somebody opened a connection to the gossip port and broke it off. With `EOF` it is mostly a health check or a port scan.",
			Do:    "Have health checks ask another port."},
		{Forms: []string{"Initiating push/pull sync with: NAME", "Stream connection from=ADDRESS", "TCP connection from=ADDRESS"}, kind: Known,
			Means: "Two members exchange their lists, as they do regularly.",
			Do:    "Nothing."},
	}},
	{"Serf: in the logs of Serf, Consul and Nomad", []*Line{
		{Forms: []string{"EventMemberFailed: NAME ADDRESS"}, kind: Failed,
			Means: "This agent lists NAME as failed. It may have heard so from others.",
			Do:    "Look for `Marking NAME as failed` in all logs: whoever wrote it declared NAME failed."},
		{Forms: []string{"EventMemberJoin: NAME ADDRESS"}, kind: Returned,
			Means: "NAME is new, or back.",
			Do:    "Seconds after `EventMemberFailed`: NAME had been running all the time."},
		{Forms: []string{"EventMemberLeave: NAME ADDRESS"}, kind: Left, Means: "NAME left of its own will.", Do: "Nothing."},
		{Forms: []string{"EventMemberLeave (forced): NAME ADDRESS"}, Means: "An operator removed a failed member.", Do: "Nothing."},
		{Forms: []string{"EventMemberReap: NAME"}, Means: "NAME has been gone for a day or more and is forgotten.", Do: "Nothing."},
		{Forms: []string{"EventMemberUpdate: NAME"}, kind: Known, Means: "NAME has new tags.", Do: "Nothing."},
		{Forms: []string{"attempting reconnect to NAME ADDRESS"}, kind: Retried,
			Means: "This agent tries a failed member again, over TCP, as it does every 30 s.",
			Do:    "If NAME is gone for good: `serf force-leave` or `consul force-leave`. If it is back at once and soon fails again: open UDP."},
		{Forms: []string{"forgoing reconnect for random throttling"}, Means: "It leaves that attempt to others this time.", Do: "Nothing."},
		{Forms: []string{"Name conflict for 'NAME' both ADDRESS and ADDRESS are claiming"}, kind: claimed,
			Means: "NAME was started again at another address, or two agents have the same name.",
			Do:    "After a move: wait for a minute. If it goes on, rename one, or both flap."},
		{Forms: []string{"Node name conflicts with another node at ADDRESS. Names"}, kind: claimed,
			Means: "Another agent has this agent's name, or it is this agent itself, at the address that it had before.",
			Do:    "After a move: wait for a minute. If it goes on, rename one of the two."},
		{Forms: []string{"minority in name conflict resolution, quit"},
			Means: "Most members list this agent's name at another address, so this agent ends.",
			Do:    "Give it a name of its own. After a move: start it again in a minute."},
		{Forms: []string{"majority in name conflict resolution"},
			Means: "Another agent has this agent's name, and most members list this one.",
			Do:    "Rename the other."},
		{Forms: []string{"queue depth: COUNT"},
			Means: "Messages wait to be spread: many events, or a group in turmoil.",
			Do:    "Look for members that flap."},
		{Forms: []string{"messageJoinType: NAME"}, kind: joins, Means: "The agent passes on that NAME joins, as it does after each start.", Do: "Nothing."},
		{Forms: []string{"messageLeaveType: NAME"}, Means: "The agent passes on that NAME leaves.", Do: "Nothing."},
		{Forms: []string{"Shutdown without a Leave"},
			Means: "This agent stopped and told nobody. The group will declare it failed.",
			Do:    "Stop agents by `serf leave` or `consul leave`, if they are not to come back at once."},
		{Forms: []string{"Failed to re-join any previously known node"},
			Means: "After its start this agent reached nobody that it knew.",
			Do:    "Join it to a running member."},
	}},
	{"Consul", []*Line{
		{Forms: []string{"member failed, marking health critical: member=NAME", "member 'NAME' failed, marking health critical"}, kind: Failed, again: true,
			Means: "The leader lists NAME as failed, so its services no longer count as healthy in the catalog.",
			Do:    "Find out who declared it: `Marking NAME as failed`."},
		{Forms: []string{"member joined, marking health alive: member=NAME", "member 'NAME' joined, marking health alive"}, kind: Returned, again: true, Means: "NAME is back in the catalog.", Do: "Nothing."},
		{Forms: []string{"error getting server health from server: server=NAME", "error getting server health from \"NAME\""}, kind: Late,
			Means: "A server did not answer the leader's RPC in time. This is not gossip.",
			Do:    "If gossip accuses NAME, too, its host is slow."},
	}},
	{"Alertmanager, with `--log.level=debug`", []*Line{
		{Forms: []string{"NotifyLeave node=NAME addr=ADDRESS"}, kind: Failed,
			Means: "This Alertmanager lists NAME as failed, or NAME has left.",
			Do:    "Look for `Marking NAME as failed`: whoever wrote it declared NAME failed."},
		{Forms: []string{"NotifyJoin node=NAME addr=ADDRESS"}, kind: Returned,
			Means: "NAME is new, or back.",
			Do:    "Seconds after `NotifyLeave`: NAME had been running all the time."},
		{Forms: []string{"reconnect result=failure peer=NAME addr=ADDRESS", "reconnect result=failure"}, Means: "It tried a failed member again, as it does every 10 s.", Do: "Nothing, if the member is gone."},
	}},
	{"Docker Swarm", []*Line{
		{Forms: []string{"Node NAME/ADDRESS, left gossip cluster", "Node NAME change state NodeActive --> NodeFailed"}, kind: Failed,
			Means: "This engine lists NAME as failed, or NAME has left. Containers no longer reach services there.",
			Do:    "Look for `Marking NAME as failed`: whoever wrote it declared NAME failed."},
		{Forms: []string{"Node NAME/ADDRESS, joined gossip cluster", "Node join event for NAME/ADDRESS", "Node NAME change state NodeFailed --> NodeActive"}, kind: Returned,
			Means: "NAME is new, or back.",
			Do:    "Seconds after it failed: NAME had been running all the time."},
	}},
	{"MetalLB", []*Line{
		{Forms: []string{`"node event":"NodeLeave","node name":"NAME"`}, kind: Failed,
			Means: "This speaker lists NAME as failed. Its addresses are announced from elsewhere.",
			Do:    "Look for `Marking NAME as failed`: whoever wrote it declared NAME failed."},
		{Forms: []string{`"node event":"NodeJoin","node name":"NAME"`}, kind: Returned,
			Means: "NAME is new, or back.",
			Do:    "Seconds after it failed: NAME had been running all the time."},
	}},
	{"Nomad", []*Line{
		{Forms: []string{"node TTL expired"},
			Means: "A client missed its heartbeat to the servers. Only Nomad's servers gossip, its clients do not.",
			Do:    "Look at that client, and at the leader's load."},
	}},
}

// Kinds of lines that are no events.
const (
	selfNamed = Misdirected + 1 + iota // an agent tells its own name
	claimed                            // a name has another address
	joins                              // a member has started
)

var placeholder = regexp.MustCompile(`[A-Z]{4,}`)

func init() {
	for _, section := range Lines {
		for _, l := range section.Lines {
			for _, text := range l.Forms {
				l.forms = append(l.forms, formOf(text))
			}
		}
	}
}

func formOf(text string) form {
	var f form
	pattern, at := "", 0
	add := func(part string) {
		pattern += regexp.QuoteMeta(part)
		if len(part) > len(f.sure) {
			f.sure = part
		}
	}
	for _, m := range placeholder.FindAllStringIndex(text, -1) {
		add(text[at:m[0]])
		// Names and addresses end where the text goes on, or the form in which it was logged.
		switch name := strings.ToLower(text[m[0]:m[1]]); {
		case name != "name" && name != "address":
			pattern += `.+`
		case strings.Contains(pattern, "?P<"+name+">"):
			name = "other"
			fallthrough
		default:
			pattern += `(?P<` + name + `>[^\s"'\\,()/[:cntrl:]]*)`
		}
		at = m[1]
	}
	add(text[at:])
	f.pattern = regexp.MustCompile(pattern)
	return f
}

// Page is the operators' page of log lines, in Markdown.
func Page() string {
	var b strings.Builder
	b.WriteString(`# What the log line means

For people who search for a line that Consul, Nomad, Serf or Alertmanager has logged about members. NAME stands for a member.
Where a line has several forms, versions differ. This command reads whole logs and names the slow host:

    go run ./cmd/repro blame consul.log agents/*.log
`)
	for _, section := range Lines {
		fmt.Fprintf(&b, "\n## %s\n\n| log line | what it means | what to do |\n|---|---|---|\n", section.Title)
		for _, l := range section.Lines {
			fmt.Fprintf(&b, "| `%s` | %s | %s |\n", strings.Join(l.Forms, "`<br>`"), l.Means, l.Do)
		}
	}
	b.WriteString("\nWhat to do about slow hosts, firewalls and new addresses: [operating guide](OPERATING.md#from-symptom-to-setting).\n")
	return b.String()
}
