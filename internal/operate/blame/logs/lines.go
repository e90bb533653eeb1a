package logs

import "github.com/swimlab/swimlab/internal/operate/blame"

// Line is a log line about failure detection. Lines is the one list of them: the reader goes
// by it, and the operators' page is written from it.
type Line struct {
	// Forms are the line in the words of several versions, the latest first, without what
	// comes before and after. NAME is the member that it is about, and other words in
	// capitals stand for anything. Pairs key=value at the end may stand anywhere, in any order.
	Forms []string
	// Means and Do are for the person who looks the line up. A Do that starts with "Nothing"
	// also marks the line as harmless.
	Means, Do string

	kind       blame.Kind // the event that it is, if any
	counted    blame.Kind // the event that the first and the last of such lines are, if they are only counted
	opening    bool       // it tells of the first read from a connection
	own        bool       // the agent found it out itself
	again      bool       // Serf has said it, unless its lines are left out
	cause      bool       // it stands within other lines, and says more than they do
	loose      bool       // other programs have the same words, so the line must mention gossip, too
	reconnects bool       // its writer tries failed members again
	sign       *sign      // the fault that it shows by itself, if any

	namesEngine bool // it gives the address of a Docker Swarm engine, whose name is made up
}

// Kinds of lines that are no events as they stand.
const (
	starts      blame.Kind = 100 + iota // an agent starts, and may tell its name
	selfNamed                           // an agent tells its own name
	claimed                             // a name has another address
	joins                               // a member has started
	keyedPing                           // the member that is accused next answered with another key
	overheard                           // a member is accused, maybe by another
	stallBegins                         // a member is marked as stalled
	stallEnds                           // that mark is removed
)

// Section is the lines of one program.
type Section struct {
	Title string
	Lines []*Line
}

// Lines are the log lines about failure detection, by who writes them.
var Lines = []Section{
	{"memberlist", []*Line{
		{Forms: []string{"Suspect NAME has failed, no acks received"}, kind: blame.Accused, own: true,
			Means: "This agent's probe of NAME failed directly, indirectly, and over TCP, so it tells the cluster that NAME is suspect.",
			Do:    "If one log names many members, that host is overloaded or disconnected. If many logs name the same member, check that member."},
		{Forms: []string{"Marking NAME as failed, suspect timeout reached"}, kind: blame.Failed, own: true,
			Means: "NAME didn't refute a suspicion in time, so this agent declared it dead. `peer confirmations` is the number of other members that also suspected it.",
			Do:    "If NAME is running, look for a host that suspects many members. It is often this host."},
		{Forms: []string{"Refuting a suspect message (from: NAME)"}, kind: blame.Refuted,
			Means: "This agent learned that it is suspected and announced that it is alive. NAME raised or forwarded the suspicion. If NAME is this agent, it learned of the suspicion in a push/pull sync.",
			Do:    "If it happens often, check whether this host or NAME is overloaded."},
		{Forms: []string{"Refuting a dead message (from: NAME)"}, kind: blame.RefutedDeath,
			Means: "This agent learned that it had been declared dead and announced that it is alive.",
			Do:    "This is normal after a restart. Otherwise, check whether this host or NAME is overloaded."},
		{Forms: []string{"Refuting an alive message for 'NAME'"}, kind: selfNamed,
			Means: "The cluster has conflicting information about this agent, either from before a restart or from another agent with the same name.",
			Do:    "If it continues, check that every agent has a unique name."},
		{Forms: []string{"Was able to connect to NAME over TCP but UDP probes failed", "Was able to connect to NAME but other probes failed", "Was able to reach NAME via TCP but not UDP"}, kind: blame.OnlyStreams,
			Means: "NAME responds over TCP but not over UDP. It stays in the cluster.",
			Do:    "Open the gossip port for UDP and TCP in both directions between all members. Loki, Mimir, Cortex, Tempo, and Alloy don't use UDP, so check their gossip port (the HTTP port in Alloy), its service, and any proxy sidecars."},
		{Forms: []string{"Failed UDP ping: NAME (timeout reached)", "Failed ping: NAME (timeout reached)"},
			Means: "NAME didn't answer within the probe timeout. The agent tries indirect probes next.",
			Do:    "Nothing, unless `Suspect NAME has failed` follows."},
		{Forms: []string{"Failed fallback TCP ping: ERROR", "Failed fallback ping: ERROR", "Failed TCP fallback ping: ERROR"},
			sign:  fallbackFailed,
			Means: "A UDP ping timed out, and the fallback ping over TCP also failed.",
			Do:    "If it happens often, check the firewall rules for UDP and TCP, even if indirect probes still succeed."},
		{Forms: []string{"use of closed network connection"}, cause: true, loose: true, Means: "The agent is shutting down.", Do: "Nothing."},
		{Forms: []string{"sendto: ERROR", "sendmsg: ERROR", "wsasendto: ERROR", "write udp: ERROR", "write udp ERROR", "write udp4", "write udp6"},
			cause: true, loose: true,
			sign:  &sign{fault: blame.CannotSend, of: writers, blames: true, says: "WRITERS could not send #packet (REASON). Check that host's routes and firewall rules, and look for full socket buffers or a full ARP table."},
			Means: "The operating system couldn't send a packet.",
			Do:    "Check this host's routes, firewall, and socket buffers. If the error is `invalid argument`, check `dmesg` for a neighbor table overflow, and raise `net.ipv4.neigh.default.gc_thresh3`."},
		{Forms: []string{"Failed to send gossip to ADDRESS: ERROR", "Failed to send UDP compound ping and suspect message to ADDRESS: ERROR", "Failed to send compound ping and suspect message to ADDRESS: ERROR", "Failed to send UDP ping: ERROR", "Failed to send ping: ERROR", "Failed to send indirect UDP ping: ERROR", "Failed to send indirect ping: ERROR", "Failed to send ack: ERROR", "Failed to send nack: ERROR", "Failed to forward ack: ERROR"},
			sign:  &sign{fault: blame.Unreachable, of: writers, names: true, secondary: true, says: "WRITERS could not send #message to SUBJECTS (REASON)."},
			Means: "The agent couldn't send a message.",
			Do:    "See the error at the end of the line for the cause."},
		{Forms: []string{"too many open files"}, cause: true, loose: true,
			sign:  &sign{fault: blame.OutOfFiles, of: writers, blames: true, says: "WRITERS has too many open files and accepts no connections, TIMES: raise its limit of open files, or find the leak."},
			Means: "The agent has run out of file descriptors.",
			Do:    "Raise the limit (`LimitNOFILE` or `ulimit -n`), or look for a descriptor leak."},
		{Forms: []string{"no private IP address found", "Multiple private IPv4 addresses found", "Failed to get final advertise address"}, cause: true,
			sign:  &sign{fault: blame.CannotStart, of: writers, blames: true, says: "WRITERS did not start: it found no address to advertise, or several. Set bind_addr or advertise_addr."},
			Means: "The agent can't start because it can't decide which address to advertise.",
			Do:    "Set `bind_addr` or `advertise_addr`."},
		{Forms: []string{"Failed to start TCP listener on ERROR", "Failed to start UDP listener on ERROR"}, cause: true,
			sign:  &sign{fault: blame.CannotStart, of: writers, blames: true, says: "WRITERS did not start: it could not listen on the gossip port (REASON)."},
			Means: "The agent can't start because the port is in use or the bind address doesn't belong to this host.",
			Do:    "Stop the process that is using the port, or correct the bind address."},
		{Forms: []string{
			"failed to read memberlist secret key", "Failed to read keyring file: ERROR", "Failed to decode keyring file: ERROR", "Failed to configure keyring: ERROR",
		}, cause: true,
			sign: &sign{fault: blame.CannotStart, of: writers, blames: true,
				says: "WRITERS did not start: it could not read its gossip key (REASON). Check the key file's path, permissions and contents."},
			Means: "The agent can't start because it can't load its encryption key.",
			Do:    "Check the key file's path, permissions, and contents."},
		{Forms: []string{"handler queue full, dropping message"}, sign: overloaded,
			Means: "Messages are arriving faster than the agent can process them. If it drops a refutation, it may declare a healthy member dead.",
			Do:    "Give this host more CPU time."},
		{Forms: []string{"Potential blocking operation. Last command took TIME"},
			Means: "Processing one message took more than 10 ms. Only old versions log this.",
			Do:    "If it happens often, give this host more CPU time."},
		{Forms: []string{"Too many pending push/pull requests"}, sign: overloaded,
			Means: "The agent has reached its limit of 128 concurrent push/pull syncs.",
			Do:    "Check whether this host is short of CPU, or whether many agents started at once."},
		{Forms: []string{"Push/Pull with NAME failed: ERROR"}, kind: blame.Known,
			sign:  pushPull,
			Means: "A push/pull sync with NAME failed.",
			Do:    "If it happens often, check that the gossip port is open for TCP."},
		{Forms: []string{"Got ping for unexpected node 'NAME'", "Got ping for unexpected node NAME"}, sign: strayPing,
			Means: "This agent received a ping meant for NAME. Either NAME used to have this address, or it advertises the wrong address.",
			Do:    "This is normal for a few minutes after a member is renamed. If it continues, correct the address that NAME advertises."},
		{Forms: []string{"Conflicting address for NAME. Mine: ADDRESS Theirs: ADDRESS"}, kind: claimed,
			Means: "Either NAME restarted at a new address or two agents share that name. The new address is rejected until NAME has been dead for a while, normally at least 30 s.",
			Do:    "If the member has just moved, wait a minute or two. If it continues, check that every member has a unique name."},
		{Forms: []string{"Updating address for left or failed node NAME from ADDRESS to ADDRESS"}, kind: claimed,
			Means: "NAME came back at a new address, and this agent accepted the change.",
			Do:    "Nothing."},
		{Forms: []string{"Failed to join ADDRESS: ERROR connection refused"}, loose: true, counted: blame.JoinFailed,
			sign:  &sign{fault: blame.Unreachable, of: subjects, names: true, secondary: true, says: "SUBJECTS refused #connection: no agent listens there, or a firewall rejects it."},
			Means: "Nothing is listening at ADDRESS, or a firewall rejected the connection.",
			Do:    "Start the agent on that host, or correct the address and port."},
		{Forms: []string{"Failed to join ADDRESS: ERROR i/o timeout", "Failed to join ADDRESS: ERROR no route to host"}, loose: true,
			counted: blame.JoinFailed,
			sign:    &sign{fault: blame.Unreachable, of: subjects, names: true, says: "SUBJECTS did not answer #connection: it is behind a firewall or gone, or its agent advertises an address that others cannot reach."},
			Means:   "The host at ADDRESS didn't respond.",
			Do:      "Check that the host is up, that no firewall blocks it, and that it advertises a reachable address."},
		{Forms: []string{"Failed to resolve ADDRESS: lookup : ERROR"}, loose: true, counted: blame.JoinFailed,
			sign:  &sign{fault: blame.Unreachable, of: writers, says: "One of the join addresses of WRITERS is empty. Correct the list."},
			Means: "The list of join addresses has an empty entry, often from an extra comma or an unset variable.",
			Do:    "Correct the list of join addresses."},
		{Forms: []string{"Failed to resolve ADDRESS: ERROR"}, loose: true, counted: blame.JoinFailed,
			sign:  &sign{fault: blame.Unreachable, of: subjects, says: "DNS could not resolve SUBJECTS, TIMES. In Kubernetes that is normal while pods start. If it goes on, correct the name, or set publishNotReadyAddresses in the headless service."},
			Means: "The DNS lookup of a join address failed.",
			Do:    "In Kubernetes, this is normal while pods start. If it continues, correct the name, or set `publishNotReadyAddresses` on the headless service."},
		{Forms: []string{"No installed keys could decrypt the message"}, cause: true, sign: otherKey,
			Means: "The sender uses an encryption key that this agent doesn't have.",
			Do:    "Give all members the same key. A keyring file in the data directory overrides the key in the configuration."},
		{Forms: []string{"Encryption is configured but remote state is not encrypted"}, cause: true,
			sign:  &sign{fault: blame.WrongKey, of: subjects, says: "WRITERS required a key, but SUBJECTS used none, TIMES. Give every member the key. If the other end is a health check or a metrics scraper, point it at another port."},
			Means: "This agent requires encryption, but the other end of a connection used no key.",
			Do:    "If the other end is a member, give it the key. If it is a health check or metrics scraper, point it at another port."},
		{Forms: []string{"Remote state is encrypted and encryption is not configured"}, cause: true, sign: otherKey,
			Means: "The sender uses encryption, but this agent has no key.",
			Do:    "Give this agent the cluster's key."},
		{Forms: []string{"discarding stream with unacceptable label", "discarding packet with unacceptable label", "unexpected double stream label header", "unexpected double packet label header"}, sign: otherLabel,
			Means: "The sender's cluster label differs from this agent's. It is misconfigured or belongs to another cluster.",
			Do:    "Compare the two labels. Check whether this address used to belong to a member of another cluster."},
		{Forms: []string{"Failed to join ADDRESS: ERROR"}, loose: true, counted: blame.JoinFailed,
			sign:  notJoined,
			Means: "The agent couldn't join the cluster through ADDRESS.",
			Do:    "If the error is `EOF`, compare the labels and encryption keys on both sides."},
		{Forms: []string{"Decrypt packet failed: ERROR"}, sign: otherKey,
			Means: "The sender uses a different encryption key, or no key.",
			Do:    "Compare the encryption keys on both sides."},
		{Forms: []string{
			"Failed to decode ping request: ERROR", "Failed to decode indirect ping request: ERROR", "Failed to decode ack response: ERROR", "Failed to decode nack response: ERROR",
			"Failed to decode suspect message: ERROR", "Failed to decode alive message: ERROR", "Failed to decode dead message: ERROR", "Failed to decode compound request: ERROR", "Failed to decode ping: ERROR",
		}, sign: undecodable,
			Means: "A message was corrupt. Old versions of memberlist corrupt packets that contain more than 255 messages, or a message larger than 64 KB.",
			Do:    "Check the version of the sender, which the `from` field identifies, and upgrade it."},
		{Forms: []string{"msg type (COUNT) not supported", "Message type (COUNT) not supported", "Compound request had COUNT truncated messages", "Failed to decompress payload: ERROR", "Got invalid checksum for UDP packet", "missing message type byte"}, sign: undecodable,
			Means: "A packet was corrupt or didn't come from memberlist.",
			Do:    "If the sender is a member, compare versions, encryption keys, and labels."},
		{Forms: []string{"Ignoring an alive message for 'NAME' (ERROR) because protocol version", "Node 'NAME' protocol version (COUNT) is incompatible", "Node 'NAME' delegate protocol version (COUNT) is incompatible"}, cause: true,
			sign:  &sign{fault: blame.BadPackets, of: subjects, names: true, says: "SUBJECTS speaks a version of the protocol that WRITERS does not accept, TIMES. Upgrade the older one."},
			Means: "NAME and this agent don't support a common protocol version.",
			Do:    "Upgrade the older agent."},
		{Forms: []string{"Rejected node NAME (ADDRESS): ERROR"}, loose: true,
			sign:  &sign{fault: blame.WrongAddress, of: subjects, names: true, says: "SUBJECTS advertises an address outside the networks that WRITERS allows, and was rejected TIMES. Correct its advertise address, or the allowed networks."},
			Means: "NAME advertises an address outside this agent's `CIDRsAllowed` networks.",
			Do:    "Correct the advertised address or the allowed networks."},
		{Forms: []string{"Remote node state is larger than limit"}, cause: true,
			sign:  &sign{fault: blame.Overloaded, of: everybody, says: "WRITERS rejected a push/pull TIMES, because the state is larger than memberlist's limit. Reduce the state."},
			Means: "The sender's state exceeds memberlist's size limit, so push/pull syncs and joins fail.",
			Do:    "Reduce the size of the application's state."},
		{Forms: []string{"Received invalid msgType (71)", "Received invalid msgType (72)", "Received invalid msgType (80)"}, sign: speaksHTTP,
			Means: "An HTTP client connected to the gossip port. The number is the ASCII code of the first letter of GET, HEAD, or POST.",
			Do:    "This is harmless. Point the health check or metrics scraper at another port."},
		{Forms: []string{"Received invalid msgType (COUNT)"}, sign: speaksOtherwise,
			Means: "A client used the wrong protocol on the gossip port. Type 22 is a TLS handshake, and type 244 is a member with a cluster label.",
			Do:    "Identify the client from the address in the `from` field."},
		{Forms: []string{"failed to receive: EOF", "Failed to receive remote state: EOF", "failed to receive and remove the stream label header: EOF"}, loose: true, sign: hangsUp,
			Means: "A client connected and sent nothing. It is a health check, a port scan, or a member that timed out or stopped.",
			Do:    "If the address is a member's, check that host's load and its log. Otherwise, point the health check at another port."},
		{Forms: []string{
			"failed to receive: ERROR", "failed to receive and remove the stream label header: ERROR",
		}, loose: true, opening: true, sign: brokenOff,
			Means: "A connection failed before its first message. A reset from a host that isn't a member is usually a health check.",
			Do:    "See the error at the end of the line for the cause."},
		{Forms: []string{"Failed to receive remote state: ERROR", "Failed to read remote state: ERROR", "Failed to push local state: ERROR", "Failed to send error: ERROR"}, loose: true,
			sign:  brokenOff,
			Means: "A connection failed partway through an exchange.",
			Do:    "See the error at the end of the line for the cause."},
		{Forms: []string{"Binding to public address without encryption!"},
			Means: "The agent is starting on an address outside the private ranges, and gossip isn't encrypted. This causes no failures.",
			Do:    "Nothing, if only trusted hosts can reach the gossip port. Otherwise, give all members an encryption key."},
		{Forms: []string{"Initiating push/pull sync with: NAME", "Stream connection from=ADDRESS", "TCP connection from=ADDRESS", "Responding to push/pull sync with"}, kind: blame.Known,
			Means: "Two members are doing a routine push/pull sync.",
			Do:    "Nothing."},
	}},
	{"Serf", []*Line{
		{Forms: []string{"Serf agent starting", "Starting Serf agent", "Starting Consul agent", "Starting Nomad agent"}, kind: starts,
			Means: "The agent is starting. The first join that it logs is its own.",
			Do:    "If it repeats, find out why the process keeps exiting."},
		{Forms: []string{"Node name: 'NAME'", `Node name: "NAME"`}, kind: selfNamed, Means: "The agent is reporting its own name.", Do: "Nothing."},
		{Forms: []string{"EventMemberFailed: NAME ADDRESS"}, kind: blame.Failed, reconnects: true,
			Means: "This agent now considers NAME dead. Another member may have made that decision.",
			Do:    "To find out which member declared it dead, search all logs for `Marking NAME as failed`."},
		{Forms: []string{"EventMemberJoin: NAME ADDRESS"}, kind: blame.Returned,
			Means: "NAME joined or rejoined the cluster.",
			Do:    "If NAME was declared dead seconds earlier and didn't restart, that was a false positive."},
		{Forms: []string{"EventMemberLeave: NAME ADDRESS"}, kind: blame.Left, Means: "NAME left the cluster gracefully.", Do: "Nothing."},
		{Forms: []string{"EventMemberLeave (forced): NAME ADDRESS"}, kind: blame.Removed,
			Means: "An operator removed a dead member, or Autopilot did, as it does by default for Consul and Nomad servers.", Do: "Unless you stopped NAME on purpose, find out why it failed."},
		{Forms: []string{"EventMemberReap: NAME"}, Means: "The agent removed NAME from its membership list because NAME died or left long ago (by default, a day or more).", Do: "Nothing."},
		{Forms: []string{"EventMemberUpdate: NAME"}, kind: blame.Known, Means: "NAME changed its tags.", Do: "Nothing."},
		{Forms: []string{"attempting reconnect to NAME ADDRESS"}, kind: blame.Retried,
			Means: "The agent is trying to reconnect to a dead member over TCP. It makes at most one attempt every 30 s.",
			Do:    "If NAME is gone permanently, run `serf force-leave` or `consul force-leave`. If NAME keeps returning and failing, check that UDP is open."},
		{Forms: []string{"forgoing reconnect for random throttling"}, Means: "The agent skipped a reconnection attempt, so that not all members try at once.", Do: "Nothing."},
		{Forms: []string{"Name conflict for 'NAME' both ADDRESS and ADDRESS are claiming"}, kind: claimed,
			Means: "Either NAME restarted at a new address or two members share that name.",
			Do:    "If the member has just moved, wait a minute or two. If it continues, check that every member has a unique name."},
		{Forms: []string{"Node name conflicts with another node at ADDRESS. Names"}, kind: claimed,
			Means: "The cluster knows this agent's name at a different address. Either this agent moved or another agent has the same name.",
			Do:    "If the member has just moved, wait a minute or two. If it continues, check that every member has a unique name."},
		{Forms: []string{"minority in name conflict resolution, quit"},
			sign:  &sign{fault: blame.SharedName, of: writers, blames: true, says: "WRITERS quit, because most members list its name at another address. Give it a unique name. If it was moved, start it again in a minute."},
			Means: "The agent is exiting because most members know its name at a different address.",
			Do:    "Give the agent a unique name. If it has just moved, wait a minute and start it again."},
		{Forms: []string{"majority in name conflict resolution"},
			Means: "Another agent has the same name, and most members recognize this agent as its owner.",
			Do:    "Rename the other agent."},
		{Forms: []string{"queue depth: COUNT"}, loose: true,
			sign:  &sign{fault: blame.Overloaded, of: writers, blames: true, secondary: true, least: 3, says: "WRITERS reported a long gossip queue TIMES. Look for a burst of events, or for flapping members."},
			Means: "Messages are piling up in a gossip queue because of many events or membership changes.",
			Do:    "Check for flapping members."},
		{Forms: []string{"queue depth (COUNT) exceeds limit"}, loose: true,
			sign: &sign{fault: blame.Overloaded, of: writers, blames: true, says: "WRITERS dropped messages from a full queue, TIMES. " +
				"Intents are joins and leaves, so for that queue look for churn. For the Event or Query queue, look for who sends so many."},
			Means: "A gossip queue overflowed and dropped messages. The Intent queue holds joins and leaves.",
			Do:    "Check for membership churn, or for a client that sends many events or queries."},
		{Forms: []string{"Failed to update snapshot: ERROR", "failed to flush snapshot: ERROR", "failed to sync snapshot: ERROR"},
			loose: true,
			sign: &sign{fault: blame.NoSnapshot, of: writers, blames: true, says: "WRITERS could not write its snapshot, TIMES (REASON). " +
				"After a restart it may not find the group, and may run old events again."},
			Means: "The agent can't save its snapshot of members and events, so it may not find the cluster after a restart.",
			Do:    "Check for a full disk, wrong permissions, or another program holding the file open."},
		{Forms: []string{"messageJoinType: NAME"}, kind: joins, Means: "The agent received the announcement that NAME sends each time it joins.", Do: "Nothing."},
		{Forms: []string{"messageLeaveType: NAME"}, Means: "The agent received an announcement that NAME is leaving.", Do: "Nothing."},
		{Forms: []string{"Shutdown without a Leave"}, counted: blame.Stopped,
			Means: "The agent stopped without announcing it, so the cluster will declare it dead.",
			Do:    "Unless the agent will restart immediately, stop it with `serf leave` or `consul leave`."},
		{Forms: []string{"Attempting re-join to previously known node"}, counted: blame.RejoinTried,
			Means: "After restarting, the agent is trying to join a member in its snapshot.",
			Do:    "Nothing."},
		{Forms: []string{"Re-joined to previously known node"},
			Means: "After restarting, the agent has joined a member in its snapshot.",
			Do:    "Nothing."},
		{Forms: []string{"Failed to re-join any previously known node"}, counted: blame.JoinFailed,
			sign:  &sign{fault: blame.Unreachable, of: writers, secondary: true, says: "WRITERS reached none of the members that it knew before its start, TIMES. Unless it has joined since or is the only member, join it to a running member."},
			Means: "After restarting, the agent couldn't reach any of the members in its snapshot.",
			Do:    "Join the agent to a running member, unless it is the cluster's only member."},
	}},
	{"Consul", []*Line{
		{Forms: []string{"member failed, marking health critical: member=NAME", "member 'NAME' failed, marking health critical"}, kind: blame.Failed, again: true,
			Means: "The leader considers NAME dead, so the catalog no longer reports its services as healthy.",
			Do:    "To find out which member declared it dead, search all logs for `Marking NAME as failed`."},
		{Forms: []string{"member joined, marking health alive: member=NAME", "member 'NAME' joined, marking health alive"}, kind: blame.Returned, again: true, Means: "The leader marked NAME as healthy in the catalog.", Do: "Nothing."},
		{Forms: []string{"error getting server health from server: server=NAME error=context", `error getting server health from "NAME": context`,
			"failed retrieving server health: server=NAME error=context"},
			sign:  requestTimedOut,
			Means: "An RPC from the leader of Consul or Nomad to another server timed out. These RPCs are separate from gossip.",
			Do:    "If NAME is running, check whether its host is overloaded."},
		{Forms: []string{"Member 'NAME' has conflicting node ID 'ERROR' with this agent's ID"}, cause: true,
			sign:  &sign{fault: blame.SharedName, of: writers, says: "WRITERS has the same node ID as SUBJECTS: give each a unique ID. Copying a data directory also copies its node-id file."},
			Means: "NAME was rejected because it has the same node ID as this agent.",
			Do:    "Give each agent a unique ID. Copying a data directory also copies its `node-id` file."},
		{Forms: []string{"Member 'NAME' has conflicting node ID 'ERROR' with member"}, cause: true,
			sign:  &sign{fault: blame.SharedName, of: subjects, says: "SUBJECTS has the same node ID as another member: give each a unique ID. Copying a data directory also copies its node-id file."},
			Means: "Two other members have the same node ID.",
			Do:    "Give each agent a unique ID. Copying a data directory also copies its `node-id` file."},
		{Forms: []string{"Member 'NAME' part of wrong datacenter 'ERROR'"}, cause: true,
			sign:  otherDatacenter,
			Means: "This agent rejected NAME, which is in another datacenter. Either of them may have tried to join the other.",
			Do:    "Correct `datacenter` or the join addresses, and use a different encryption key in each datacenter."},
	}},
	{"Loki, Mimir, Cortex, and Tempo", []*Line{
		{Forms: []string{"Using memberlist cluster label and node name node=NAME", "Using memberlist cluster node name name=NAME"}, kind: starts,
			Means: "The process is starting. Its member name gets a new suffix on every start.",
			Do:    "If it repeats, find out why the process keeps exiting."},
		{Forms: []string{"re-joined memberlist cluster"}, kind: blame.Rejoined,
			Means: "The process rejoined the cluster, as it does every `rejoin_interval`. Without that setting, it doesn't recover from a long network partition.",
			Do:    "Nothing."},
		{Forms: []string{"WriteTo failed addr=ADDRESS"},
			sign:  &sign{fault: blame.Unreachable, of: subjects, names: true, says: "SUBJECTS did not answer #connection from WRITERS (REASON): it is gone, behind a firewall, or wrongly advertised."},
			Means: "The process couldn't connect to ADDRESS.",
			Do:    "This is normal for a minute after a pod terminates. If it continues, check the firewall and the advertised address."},
		{Forms: []string{"unknown message type msgType=G", "unknown message type msgType=Rw=="}, sign: speaksHTTP,
			Means: "An HTTP client connected to the gossip port. `G` (`Rw==` in base64) is the first letter of GET.",
			Do:    "This is harmless. Point the health check or metrics scraper at another port."},
		{Forms: []string{"unknown message type"}, loose: true, sign: speaksOtherwise, Means: "A client used the wrong protocol on the gossip port.", Do: "Identify the client from the address in the `remote` field."},
		{Forms: []string{"failed to read message type err=EOF"}, sign: hangsUp,
			Means: "A client connected and sent nothing. It is a health check, a port scan, or a member that timed out or stopped.",
			Do:    "If the address is a member's, check that host's load and its log. Otherwise, point the health check at another port."},
		{Forms: []string{"failed to read message type"}, loose: true, opening: true, sign: brokenOff,
			Means: "A connection failed before its first message.", Do: "See the `err` field for the cause."},
		{Forms: []string{"failed to parse remote state: unknown codec for key", "failed to decode received value, unknown codec"},
			sign:  &sign{fault: blame.MergedGroups, of: everybody, says: "Two clusters have merged: WRITERS got another program's data, TIMES. Give each cluster its own cluster_label."},
			Means: "The process received data from a different application, so two clusters have merged. This can happen when a pod reuses an address from the other cluster.",
			Do:    "Give each cluster its own `cluster_label`."},
	}},
	{"Alertmanager", []*Line{
		{Forms: []string{"Starting Alertmanager"}, kind: starts, Means: "Alertmanager is starting. It gets a new member name on every start.", Do: "Nothing."},
		{Forms: []string{"NotifyLeave node=NAME addr=ADDRESS"}, kind: blame.Failed,
			Means: "NAME was declared dead or left the cluster.",
			Do:    "To find out which member declared it dead, search all logs for `Marking NAME as failed`."},
		{Forms: []string{"NotifyJoin node=NAME addr=ADDRESS"}, kind: blame.Returned,
			Means: "NAME joined or rejoined the cluster.",
			Do:    "If NAME was declared dead seconds earlier and didn't restart, that was a false positive."},
		{Forms: []string{"dropping messages because too many are queued"},
			sign: &sign{fault: blame.Overloaded, of: writers, blames: true, says: "WRITERS dropped messages from a full queue, TIMES. " +
				"Without peers that is harmless: turn clustering off with an empty --cluster.listen-address. " +
				"With peers, look whether it reaches them."},
			Means: "The gossip queue for silences and notifications overflowed. The queue never drains if there are no peers.",
			Do:    "If you run a single instance, turn clustering off. Otherwise, check that it can reach its peers."},
		{Forms: []string{"reconnect result=failure"}, Means: "Alertmanager couldn't reconnect to a dead member. It retries every 10 s.", Do: "Nothing, if you expect the member to be down."},
	}},
	{"Docker Swarm", []*Line{
		{Forms: []string{"Node NAME/ADDRESS, left gossip cluster", "Node NAME change state NodeActive --> NodeFailed"}, kind: blame.Failed,
			Means: "NAME was declared dead or left the cluster, so containers can no longer reach its services.",
			Do:    "To find out which member declared it dead, search all logs for `Marking NAME as failed`."},
		{Forms: []string{"Node NAME/ADDRESS, joined gossip cluster", "Node join event for NAME/ADDRESS", "Node NAME change state NodeFailed --> NodeActive"}, kind: blame.Returned, namesEngine: true,
			Means: "NAME joined or rejoined the cluster.",
			Do:    "If NAME was declared dead seconds earlier and didn't restart, that was a false positive."},
	}},
	{"MetalLB", []*Line{
		{Forms: []string{"MetalLB speaker starting"}, kind: starts, Means: "The speaker is starting. The first join that it logs is its own.", Do: "If it repeats, find out why the process keeps exiting."},
		{Forms: []string{"NodeLeave name=NAME"}, kind: blame.Failed,
			Means: "NAME was declared dead or left the cluster, so other speakers take over its addresses.",
			Do:    "To find out which member declared it dead, search all logs for `Marking NAME as failed`."},
		{Forms: []string{"NodeJoin name=NAME"}, kind: blame.Returned,
			Means: "NAME joined or rejoined the cluster.",
			Do:    "If NAME was declared dead seconds earlier and didn't restart, that was a false positive."},
	}},
	{"Nomad", []*Line{
		{Forms: []string{"node TTL expired"},
			Means: "A client missed its heartbeat to the servers. This is unrelated to gossip, which only Nomad's servers use.",
			Do:    "Check the client and the load on the leader."},
		{Forms: []string{"member 'NAME' is not a server"}, cause: true,
			sign:  &sign{fault: blame.MergedGroups, of: subjects, says: "WRITERS rejected SUBJECTS, TIMES, because that gossip pool is only for servers. Correct the join addresses of whichever agent tried to join."},
			Means: "NAME was rejected because only servers can join Nomad's gossip pool or Consul's WAN pool.",
			Do:    "Correct the join addresses of whichever agent tried to join."},
	}},
	liveLines,
}

// Signs that several lines have in common.
var (
	otherLabel  = &sign{fault: blame.WrongLabel, of: subjects, names: true, says: "SUBJECTS uses a different label from WRITERS, which rejected it TIMES. If it is a member, give it the cluster's label. If not, another cluster still lists this address."}
	undecodable = &sign{fault: blame.BadPackets, of: subjects, names: true, least: 3, says: "SUBJECTS sends packets that WRITERS cannot decode, TIMES. Compare versions, and upgrade the sender. Neither the network nor a slow host causes that."}
	strayPing   = &sign{fault: blame.Unreachable, of: subjects, names: true, secondary: true, says: "WRITERS got pings for SUBJECTS, TIMES: others list that name at its address. If it had the name before its last start, this ends within minutes. If not, correct the address that SUBJECTS advertises."}
	pushPull    = &sign{fault: blame.Unreachable, of: subjects, names: true, secondary: true, least: 3,
		says:  "TCP to SUBJECTS is broken: WRITERS failed TIMES to exchange membership lists with it (REASON). Open TCP on its gossip port, and check any proxies in between.",
		aside: "WRITERS logged a failed push/pull, TIMES (REASON)."}
	fallbackFailed = &sign{fault: blame.Unreachable, of: everybody, names: true, secondary: true, least: 3,
		says:  "Direct pings from WRITERS to SUBJECTS failed TIMES, over UDP and then over TCP (REASON), but the logs show no suspicion. Check the firewall rules for both.",
		aside: "Direct pings from WRITERS to SUBJECTS failed TIMES, over UDP and then over TCP (REASON)."}
	fallbackFailedWithoutUDP = &sign{fault: blame.Unreachable, of: everybody, names: true, secondary: true, least: 3,
		says:  "Direct pings from WRITERS to SUBJECTS failed TIMES (REASON), but the logs show no suspicion. Check the firewall rules for TCP.",
		aside: "Direct pings from WRITERS to SUBJECTS failed TIMES (REASON)."}
	joinedLater = &sign{fault: blame.Remark, of: everybody, says: "WRITERS could not join SUBJECTS, TIMES (REASON), and joined later."}
	brokenOff   = &sign{fault: blame.Unreachable, of: subjects, names: true, secondary: true, least: 3,
		says:  "Connections from SUBJECTS to WRITERS broke off, TIMES (REASON). Check proxies and the path MTU, and look for CPU starvation at either end.",
		aside: "Connections from SUBJECTS to WRITERS broke off, TIMES (REASON)."}
	notJoined       = &sign{fault: blame.Unreachable, of: subjects, names: true, secondary: true, says: "WRITERS could not join SUBJECTS, TIMES (REASON)."}
	otherKey        = &sign{fault: blame.WrongKey} // keyFaults tells whose it is
	overloaded      = &sign{fault: blame.Overloaded, of: writers, blames: true, says: "WRITERS reported TIMES that it can't keep up with its messages. It needs more CPU time."}
	requestTimedOut = &sign{fault: blame.Overloaded, of: subjects, says: "SUBJECTS did not answer #request (other than gossip) from WRITERS in time. Check that host for CPU starvation."}
	speaksHTTP      = &sign{fault: blame.Scraper, of: subjects, says: "SUBJECTS speaks HTTP to the gossip port of WRITERS, TIMES. That is harmless: point the health check or metrics scraper at another port."}
	speaksOtherwise = &sign{fault: blame.Scraper, of: subjects, says: "SUBJECTS speaks another protocol to the gossip port of WRITERS, TIMES. If it is a member, compare versions, labels and TLS. If not, point it at another port."}
	hangsUp         = &sign{fault: blame.Scraper, of: subjects, secondary: true, says: "SUBJECTS connected to the gossip port of WRITERS and sent nothing, TIMES. That is harmless if it is a health check or a port scan: point it at another port."}
)
