package essay

import (
	"maps"
	"time"
)

// The protocols run slowly enough to watch. The text of web/index.html quotes these times.
// The latency is constant, so whatever differs after an action was caused by it.
const (
	latency          = time.Second
	pingTimeout      = 3 * time.Second
	period           = 8 * time.Second
	suspicionTimeout = 4 * period
	stallTime        = 20 * time.Second
	overloadTime     = time.Minute
	// aftermath is how long the simulation continues after the reader's last action.
	aftermath = 2 * time.Minute
)

// groupSeed was chosen for legibility: it spreads the members' timers evenly over the period.
const groupSeed = 517

// system is the `system` section of a definition.
type system map[string]any

func (s system) with(changes system) system {
	changed := maps.Clone(s)
	maps.Copy(changed, changes)
	return changed
}

// Each protocol adds one idea to the one before it.
var (
	heartbeats = system{"protocol": "heartbeat", "timeout_mult": 2.5}
	onePing    = system{
		"protocol": "swim", "ping_timeout": pingTimeout.String(), "ping_req_members": 0,
		"dissemination": "none", "suspicion": false, "stop_when_excluded": false,
	}
	withHelpers = onePing.with(system{"ping_req_members": 2})
	withGossip  = withHelpers.with(system{"dissemination": "infection"})
	// As in memberlist, only a refutation ends a suspicion, and a member that was declared dead can return. A revived
	// member has the next incarnation, which the shared links of these figures rely on.
	withSuspicion = withGossip.with(system{
		"suspicion": true, "fixed_suspicion_timeout": suspicionTimeout.String(), "pinger_clears": false, "precedence": "deployed",
		"refute_first_restart": false,
	})
	// The next two follow RFC.md: two confirmations bring a timeout to its minimum, each missing nack raises the health score,
	// and the score lengthens only the period.
	withConfirmations = withSuspicion.with(system{"lifeguard": map[string]any{"lha_suspicion": true, "k": 2}})
	withHealthScore   = withSuspicion.with(system{"lifeguard": map[string]any{
		"lha_suspicion": true, "k": 2, "lha_probe": true, "s": 7, "every_nack": true, "nacks_excuse": true, "keep_timeout": true,
	}})
	// The RFC's intervals are 30 periods long, which would leave the reader with nothing to watch.
	withReconnection = withSuspicion.with(system{"push_pull_interval": (8 * period).String(), "reconnect_interval": (2 * period).String()})
	// The page shows Lifeguard with its paper's rules only to a reader who follows a link to that figure.
	withLifeguard = withSuspicion.with(system{"lifeguard": map[string]any{"lha_probe": true, "lha_suspicion": true, "buddy": true}})
)

// groupFigure is a figure in which members detect failures.
type groupFigure struct {
	system  system
	members int
	verbs   []string // the actions that it offers in addition to crash, cut, mend and drop
	tasks   groupTasks
}

type groupTasks = []task[*GroupRun]

// Shared links name a figure and list actions, which refer to messages by their index. A change to a released figure's
// system, size or seed would make those links show something else, so add a figure instead.
var groupFigures = map[string]groupFigure{
	"heartbeats":    {heartbeats, 5, nil, groupTasks{{findCrashKnownToAll, "6:crash:3"}}},
	"heartbeats-10": {heartbeats, 10, nil, groupTasks{{findCrashKnownToAll, "6:crash:3"}}},
	"ping":          {onePing, 5, nil, groupTasks{{findFatalDrop, "2:drop:2"}}},
	"ping-10":       {onePing, 10, nil, groupTasks{{findFatalDrop, "2:drop:4"}}},
	"helpers":       {withHelpers, 5, nil, groupTasks{{findRescuedProbe, "4:cut:1:4"}}},
	"gossip": {withGossip, 10, []string{"stall"},
		groupTasks{{findCrashKnownToAll, "2:crash:3"}, {findExpulsion, "1:stall:3"}}},
	"suspicion": {withSuspicion, 5, []string{"stall", "revive"}, groupTasks{{findRefutation, "1:stall:3"}}},
	"slow":      {withSuspicion, 5, []string{"overload", "stall", "revive"}, groupTasks{{findSlowAccuser, "2:overload:2"}}},
	"timeout": {withConfirmations, 5, []string{"overload", "revive"},
		groupTasks{{findConfirmedCrash, "2:crash:3"}, {findLateRefutation, "2:overload:2"}}},
	"health": {withHealthScore, 5, []string{"overload", "revive"},
		groupTasks{{findExcusedProbe, "2:crash:3"}, {findSlowedProber, "2:overload:2"}}},
	"partition": {withReconnection, 4, []string{"split", "repair", "revive"},
		groupTasks{{findSplitCluster, "2:split"}, {findHealedCluster, "2:split,80:repair"}}},
	"lifeguard": {withLifeguard, 5, []string{"overload", "stall", "revive"},
		groupTasks{{findHarmlessOverload, "2:overload:2"}, {findConfirmedCrash, "2:crash:3"}}},
}

// springFigure is a figure in which members find their Vivaldi coordinates. Distances are RTTs in milliseconds.
type springFigure struct {
	// sites are the members' true positions, whose distances are the RTTs, so an almost perfect embedding exists. starts are
	// their initial coordinates.
	sites, starts []point
	interval      time.Duration // the time from one member's measurement to the next member's
	tasks         []task[*SpringRun]
}

var springFigures = map[string]springFigure{
	"spring": {
		sites: []point{{-40, 0}, {40, 0}}, starts: []point{{-85, 0}, {85, 0}}, interval: time.Second,
		tasks: []task[*SpringRun]{{findRecoveryFromSqueeze, "20:move:1:-15:0"}},
	},
	"springs": {
		sites:    []point{{0, -58}, {68, -18}, {42, 54}, {-36, 48}, {-70, -22}},
		starts:   []point{{-20, -84}, {32, -52}, {84, 80}, {-58, 82}, {-48, -30}},
		interval: 100 * time.Millisecond,
		tasks:    []task[*SpringRun]{{findImpossibleTriangle, "20:lengthen:1:4"}},
	},
}
