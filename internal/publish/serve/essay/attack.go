package essay

import "github.com/swimlab/swimlab/internal/trial"

// AttackExperiment is the experiment whose first trial opens the essay.
const AttackExperiment = "currey2019/attack"

// Remedies are the values of that experiment's axis "lifeguard" that the essay shows.
var Remedies = []string{"none", "probe", "suspicion", "buddy", "all"}

// AttackTrial returns a trial of [AttackExperiment] with one of [Remedies]. It repeats the definition, because a workspace
// has only its own experiments, and the essay's first screen must work there too. A test in package browser compares the two.
func AttackTrial(remedy string, seed uint64) trial.Spec {
	type keys = map[string]any
	spec := trial.Spec{
		Experiment: AttackExperiment, World: "simulation", Seed: seed,
		System: keys{
			"protocol": "swim", "preset": "deployed",
			"wire": keys{"codec": "memberlist", "name_bytes": 8, "meta_bytes": 107, "payload_bytes": 130},
		},
		Network: keys{
			"latency": keys{"uniform": []any{"200us", "800us"}},
			"sites": []any{
				keys{"name": "load balancers", "members": 4}, keys{"name": "web servers", "members": 12}, keys{"name": "databases", "members": 8},
			},
		},
		Faults: []any{keys{"at": "10s", "cpu_exhaustion": keys{
			"site": "load balancers", "run": "4ms", "stall": "512ms", "per_message": "1ms", "backlog": 256, "for": "60s",
		}}},
		Run: keys{"warmup": "10s", "duration": "80s"},
	}
	if remedy != "none" {
		uses := func(part string) bool { return remedy == part || remedy == "all" }
		spec.System["lifeguard"] = keys{"lha_probe": uses("probe"), "lha_suspicion": uses("suspicion"), "buddy": uses("buddy")}
	}
	return spec
}
