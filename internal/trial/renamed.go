package trial

import (
	"maps"
	"slices"
)

// FormerKeys are the keys of a SWIM group's system that release 179c4b91 had, each with its present name.
var FormerKeys = map[string]string{
	"order":              "precedence",
	"refute_confirm":     "precedence",
	"common_log":         "log10",
	"launder_suspicions": "push_pull_confirms",
	"lone_suspicion":     "suspicion_without_gossip",
}

// FormerProtocols are protocols of that release, each with the one that it is a part of now. They keep
// their own defaults and measures.
var FormerProtocols = map[string]string{"coordinates": "vivaldi", "vivaldi_stream": "vivaldi"}

// AllProtocols are those that a world lists, and the former ones that are parts of them.
func AllProtocols(w World) []string {
	all := slices.Clone(w.Protocols())
	for _, former := range slices.Sorted(maps.Keys(FormerProtocols)) {
		if slices.Contains(all, FormerProtocols[former]) {
			all = append(all, former)
		}
	}
	return all
}
