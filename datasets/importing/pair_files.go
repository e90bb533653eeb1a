package importing

import (
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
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
		return g.checkNamesakes(doubted, l)
	}
	first := doubted[0]
	example := g.nodes[slices.Min(slices.Collect(maps.Keys(l.destinations[g.same[first.node]])))]
	return fmt.Errorf("%s: each file seems to hold one pair of hosts, but the paths don't tell the source; "+
		"combine each source's files into one, and name it as the other hosts address that source (%q for the output from %s), "+
		"or use --from HOST if one host measured everything", first.file, example+filepath.Ext(first.file), example)
}

// datedFolder matches the name of a directory that is a date, with or without a time.
var datedFolder = regexp.MustCompile(`^20\d\d[-_.]?[01]\d[-_.]?[0-3]\d([-_T ][\d:._Z+-]+)?$`)

// checkNamesakes returns an error if files in several directories became the only source of their destination. The paths
// a/b.txt and c/b.txt may be two measurements from b, or those from a and c to b, unless a date or an address tells.
func (g *gatherer) checkNamesakes(hosts []fileHost, l links) error {
	firstFile := map[int32]string{}
	for _, h := range hosts {
		source, folder := g.same[h.node], filepath.Dir(h.file)
		to := slices.Min(slices.Collect(maps.Keys(l.destinations[source])))
		isRepeat := datedFolder.MatchString(filepath.Base(folder)) || isAddress(g.nodes[source]) && isAddress(g.nodes[to])
		if isRepeat || !l.isIsland(to) || len(l.sources[to]) > 1 {
			continue
		}
		if first, is := firstFile[source]; !is {
			firstFile[source] = h.file
		} else if filepath.Dir(first) != folder {
			return fmt.Errorf("%s and %s: the paths don't tell whether one host or several measured %s; "+
				"name each file after its source, or use --from HOST if one host measured everything", first, h.file, g.nodes[to])
		}
	}
	return nil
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
