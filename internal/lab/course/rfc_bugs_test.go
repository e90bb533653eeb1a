package course

// bug is one departure of an [rfcDesign] from RFC.md.
type bug string

const (
	neverTimesOut             bug = "sets no timer for a suspicion"
	endsProbesEarly           bug = "ends a probe after 30 ms"
	gossipsWithEmptyQueue     bug = "sends gossip while its queue is empty"
	probesInOrder             bug = "doesn't shuffle its targets"
	probesRarely              bug = "probes every 5 s"
	skipsMemberZero           bug = "never probes member 0"
	remembersAcks             bug = "counts an earlier probe's ack"
	neverProbesIndirectly     bug = "sends no ping-reqs"
	forwardsOwnSequenceNumber bug = "forwards an ack with its own sequence number"
	acksForTheTarget          bug = "answers a ping-req without pinging the target"
	alwaysProbesIndirectly    bug = "sends ping-reqs after an ack"
	neverGossips              bug = "queues no updates"
	neverForwards             bug = "queues only its own conclusions"
	neverDropsUpdates         bug = "has no transmission limit"
	requeuesKnownUpdates      bug = "queues an update that it already knows"
	attachesWholeList         bug = "attaches its list to every message"
	probesTooOften            bug = "probes every 0.4 s"
	sendsUpdatesTooOften      bug = "sends each update 100 times"
	broadcastsUpdates         bug = "sends each update to every member"
	blamesTheSender           bug = "applies an update to its sender"
	skipsSuspicion            bug = "declares a member dead after one failed probe"
	refutesAtSameIncarnation  bug = "refutes without raising its incarnation"
	neverGossipsSuspicions    bug = "doesn't gossip suspicions"
	oldTimerEndsNewSuspicion  bug = "lets an old timer end a new suspicion"
	neverReportsAlive         bug = "never reports a member as alive"
	alwaysWaitsLongest        bug = "never shortens the timeout"
	aliveAlwaysReplaces       bug = "accepts alive at any incarnation"
	aliveReplacesAtTies       bug = "accepts alive at the suspicion's incarnation"
	anyMessageRefutes         bug = "takes any message for a refutation"
	suspectsAtOwnIncarnation  bug = "suspects others at its own incarnation"
	alwaysWaitsShortest       bug = "always uses the minimum timeout"
	confirmsItself            bug = "counts its own probes as confirmations"
	countsRepeatedAuthors     bug = "counts each copy of a suspicion"
	waitsForConfirmation      bug = "sets no timer without a confirmation"
	timerIgnoresRefutation    bug = "declares a member dead after it refuted"
	timerEndsCurrentProbe     bug = "applies a timeout to its latest target"
	forwarderBecomesAuthor    bug = "takes the sender for the author"
	keepsOldAuthors           bug = "keeps an earlier suspicion's authors"
	keepsOldStart             bug = "keeps an earlier suspicion's start time"
	reversesForce             bug = "moves its coordinate the wrong way"
	samplesForwardedAcks      bug = "times forwarded acks"
	sendsAllCoordinates       bug = "sends every coordinate that it knows"
	neverRetriesJoin          bug = "sends only one join"
	neverReconnects           bug = "never contacts dead members"
	believesDeadEntries       bug = "believes the dead entries in a list"
	believesOldTombstones     bug = "sends old tombstones too, and believes them"
	suspectsUnknownMembers    bug = "adds an unknown member as a suspect"
	syncsTooOften             bug = "starts a push/pull twice per second"
	probesOnlyFounders        bug = "never probes a member that joined"
	ignoresLeave              bug = "doesn't announce that it leaves"
	refutesOwnLeave           bug = "refutes its own leave"
	incrementsOwnIncarnation  bug = "refutes by adding 1 to its own incarnation"
	acceptsOwnOldEntry        bug = "ignores its old alive entry after a restart"
	deletesTombstones         bug = "deletes tombstones after 5 s"
	stopsProbingWhenAlone     bug = "stops its probe timer when it has no target"
	failsOnUnknownSenders     bug = "fails on a message from an unknown member"
	restartsSyncTimer         bug = "starts another push/pull timer at each suspicion"
	ignoresOwnTombstone       bug = "never refutes an entry of a list"
	suspectsTheDead           bug = "lets a suspicion replace a tombstone"

	// These bookkeeping errors stop or delay a removal only after something else has happened.
	oldNewsCancelsTimer        bug = "cancels a suspicion's timer on an outdated alive update"
	oldNewsPostponesTimer      bug = "adds 30 s to a suspicion for each outdated alive update"
	sharesOneTimer             bug = "has one timer for all suspicions"
	neverProbesReturned        bug = "never probes a member that came back"
	keepsRemovedFlag           bug = "never removes a member a second time"
	doublesTimeout             bug = "doubles its timeouts after each removal"
	waitsForDeadlineOfReturned bug = "uses the deadline as the delay for a member that came back"
	delaysNewcomers            bug = "waits ten times as long for a member that joined"
)

var wrongPeriods = map[bug]float64{probesRarely: 5, probesTooOften: 0.4}

// check is a stage and one of its promises, both counted from 1.
type check struct{ stage, promise int }

// checksOfBugs lists the checks that must fail for each bug, because their hints describe it.
var checksOfBugs = map[bug][]check{
	neverTimesOut:             {{1, 1}},
	endsProbesEarly:           {{1, 2}, {2, 5}},
	gossipsWithEmptyQueue:     {{2, 1}},
	probesInOrder:             {{2, 2}},
	probesRarely:              {{2, 3}},
	skipsMemberZero:           {{2, 4}},
	remembersAcks:             {{2, 6}},
	neverProbesIndirectly:     {{3, 1}},
	forwardsOwnSequenceNumber: {{3, 1}},
	acksForTheTarget:          {{3, 2}},
	alwaysProbesIndirectly:    {{3, 3}, {5, 7}, {7, 4}},
	neverGossips:              {{4, 1}},
	neverForwards:             {{4, 2}},
	neverDropsUpdates:         {{4, 3}},
	requeuesKnownUpdates:      {{4, 3}, {6, 7}},
	attachesWholeList:         {{4, 4}},
	probesTooOften:            {{4, 5}},
	sendsUpdatesTooOften:      {{4, 5}},
	broadcastsUpdates:         {{4, 6}},
	blamesTheSender:           {{4, 7}},
	skipsSuspicion:            {{5, 1}},
	refutesAtSameIncarnation:  {{5, 2}, {7, 5}},
	neverGossipsSuspicions:    {{5, 2}},
	oldTimerEndsNewSuspicion:  {{5, 3}},
	neverReportsAlive:         {{5, 4}, {8, 1}},
	alwaysWaitsLongest:        {{5, 5}, {6, 2}},
	aliveAlwaysReplaces:       {{5, 6}},
	aliveReplacesAtTies:       {{5, 8}},
	anyMessageRefutes:         {{5, 8}},
	suspectsAtOwnIncarnation:  {{5, 9}},
	alwaysWaitsShortest:       {{6, 1}},
	confirmsItself:            {{6, 8}},
	countsRepeatedAuthors:     {{6, 3}},
	waitsForConfirmation:      {{6, 4}},
	timerIgnoresRefutation:    {{6, 5}},
	timerEndsCurrentProbe:     {{6, 6}},
	forwarderBecomesAuthor:    {{6, 8}},
	keepsOldAuthors:           {{6, 9}},
	keepsOldStart:             {{6, 9}},
	reversesForce:             {{7, 1}},
	samplesForwardedAcks:      {{7, 2}},
	sendsAllCoordinates:       {{7, 3}},
	neverRetriesJoin:          {{8, 2}},
	neverReconnects:           {{8, 3}},
	believesDeadEntries:       {{8, 8}},
	believesOldTombstones:     {{8, 4}},
	suspectsUnknownMembers:    {{8, 5}},
	syncsTooOften:             {{8, 6}},
	probesOnlyFounders:        {{8, 7}},
	ignoresLeave:              {{9, 1}},
	refutesOwnLeave:           {{9, 1}},
	incrementsOwnIncarnation:  {{9, 2}},
	acceptsOwnOldEntry:        {{9, 3}},
	deletesTombstones:         {{9, 4}},
	ignoresOwnTombstone:       {{9, 5}},
	oldNewsCancelsTimer:       {{5, 10}},
	oldNewsPostponesTimer:     {{5, 10}},
	sharesOneTimer:            {{6, 10}},
	suspectsTheDead:           {{8, 9}},
}

// bugsOfExamRules has a bug that breaks each of the exam's rules.
var bugsOfExamRules = map[string]bug{
	"runs": failsOnUnknownSenders, "removes": stopsProbingWhenAlone, "settles": suspectsTheDead, "calms": restartsSyncTimer,
	"agrees": neverReportsAlive, "heals": neverReconnects, "joins": neverReportsAlive, "rejoins": ignoresOwnTombstone,
	"spares": skipsSuspicion, "relays": neverProbesIndirectly, "buries": aliveAlwaysReplaces, "quiets": neverDropsUpdates,
}
