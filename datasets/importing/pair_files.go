package importing

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
)

// A file that doesn't name its source is taken for all the measurements of one host, which is named after the file. With one
// file per pair, such as rome/oslo.txt or rome-oslo.txt, that only works if the paths spell the hosts as the files do.
// This file detects the other cases, in which a destination or a whole pair would become a source.

// links holds who measured whom, by node number.
type links struct{ destinations, sources map[int32]map[int32]bool }

func (g *gatherer) collectLinks() links {
	l := links{map[int32]map[int32]bool{}, map[int32]map[int32]bool{}}
	for _, s := range g.samples {
		addLink(l.destinations, s.from, s.to)
		addLink(l.sources, s.to, s.from)
	}
	for _, s := range g.losses {
		addLink(l.destinations, s.from, s.to)
		addLink(l.sources, s.to, s.from)
	}
	return l
}

func addLink(sets map[int32]map[int32]bool, key, node int32) {
	if sets[key] == nil {
		sets[key] = map[int32]bool{}
	}
	sets[key][node] = true
}

// isIsland reports whether a destination and its sources have no link to any other node.
func (l links) isIsland(destination int32) bool {
	for source := range l.sources[destination] {
		if len(l.destinations[source]) > 1 || l.sources[source] != nil {
			return false
		}
	}
	return l.destinations[destination] == nil
}

// checkFilesOfPairs returns an error if the files' paths seem to name pairs. It only doubts files with one destination,
// whose source nobody measured.
func (g *gatherer) checkFilesOfPairs() error {
	if len(g.hosts) < 2 {
		return nil
	}
	l := g.collectLinks()
	doubted := slices.DeleteFunc(slices.Clone(g.hosts), func(h fileHost) bool {
		return h.hasSeveralDestinations || l.sources[g.same[h.node]] != nil || l.destinations[g.same[h.node]] == nil
	})
	if !g.pathsNameBothEnds(doubted, l) && !g.filesFallApart(doubted, l) {
		return nil
	}
	first := doubted[0]
	example := g.nodes[slices.Min(slices.Collect(maps.Keys(l.destinations[g.same[first.node]])))]
	return fmt.Errorf("%s: each file seems to hold one pair of hosts, but the paths don't tell the source; "+
		"combine each source's files into one, and name it as the other hosts address that source (%q for the output from %s), "+
		"or use --from HOST if one host measured everything", first.file, example+filepath.Ext(first.file), example)
}

// pathsNameBothEnds reports whether the files' names end in their destinations, or their directories are other sources.
// With a single destination, as for the clients of a server, no harm is done.
func (g *gatherer) pathsNameBothEnds(hosts []fileHost, l links) bool {
	isSource, named := map[string]bool{}, map[int32]bool{}
	for _, h := range hosts {
		isSource[strings.ToLower(g.nodes[h.node])] = true
	}
	for _, h := range hosts {
		name, folder := strings.ToLower(g.nodes[h.node]), strings.ToLower(filepath.Base(filepath.Dir(h.file)))
		destinations := l.destinations[g.same[h.node]]
		for to := range destinations {
			if folder != name && isSource[folder] || len(destinations) == 1 && endsInName(name, g.nodes[to]) {
				named[to] = true
			}
		}
	}
	return len(named) > 1
}

// filesFallApart reports whether a third of all files would be dropped as unconnected, because each destination has
// sources of its own. Fewer are just stray files, which get a warning.
func (g *gatherer) filesFallApart(hosts []fileHost, l links) bool {
	filesTo := map[int32]int{}
	for _, h := range hosts {
		for to := range l.destinations[g.same[h.node]] {
			filesTo[to]++
		}
	}
	onIslands, largest := 0, 0
	for to, files := range filesTo {
		if l.isIsland(to) {
			onIslands, largest = onIslands+files, max(largest, files)
		}
	}
	return 3*(onIslands-largest) >= len(g.hosts)
}

// endsInName reports whether a lowercase name consists of something else and then a host's name, as rome-oslo does for oslo.
func endsInName(name, host string) bool {
	host = strings.ToLower(host)
	for _, mark := range nameMarks {
		if strings.HasSuffix(name, string(mark)+host) {
			return true
		}
	}
	return false
}
