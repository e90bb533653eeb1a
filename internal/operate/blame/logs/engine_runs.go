package logs

import (
	"cmp"
	"maps"
	"net/netip"
	"slices"

	"github.com/swimlab/swimlab/internal/operate/blame"
	"github.com/swimlab/swimlab/internal/operate/blame/envelope"
)

// statsInterval is how often an engine logs its ID, beginning that long after its start.
const statsInterval = 5 * minute

// engineRun is what the logs tell about one run of a Docker Swarm engine, and so about one ID.
type engineRun struct {
	id, address string
	// host is the name that the engine logged for itself, if any, and logs are where it did so.
	host string
	logs map[*stream]bool
	// first is when the ID appears, and told is when the engine last logged it. listed is when it last joined in any log,
	// and gone is when it first failed or left after that.
	first, told, listed, gone int64
	// started is the time of its startup line, if any, or that from [engines.dateStartsByJoins].
	started int64
	// member is the name of its host in the report, and previous and next are the adjacent runs there.
	member         string
	previous, next *engineRun
}

// findEngineRuns returns the runs of all engines, oldest first.
func findEngineRuns(entries []entry) []*engineRun {
	runs := map[string]*engineRun{}
	for _, e := range entries {
		if id, _ := e.engineID(); isDockerID(id) {
			if runs[id] == nil {
				runs[id] = &engineRun{id: id, logs: map[*stream]bool{}}
			}
			runs[id].take(e)
		}
	}
	for _, e := range entries {
		if run := runs[e.name]; run != nil && e.kind == blame.Failed && e.at >= run.listed {
			run.gone = earlier(run.gone, e.at)
		}
	}
	byAge := func(a, b *engineRun) int { return cmp.Or(cmp.Compare(a.first, b.first), cmp.Compare(a.id, b.id)) }
	all := slices.SortedFunc(maps.Values(runs), byAge)
	dateInheritedRuns(all)
	slices.SortFunc(all, byAge)
	return all
}

// take adds one line about the run.
func (run *engineRun) take(e entry) {
	_, host := e.engineID()
	if host != "" {
		run.host, run.logs[e.from] = host, true
	}
	isListing := e.kind == blame.Returned || e.kind == blame.Failed
	// On loopback, which all engines of one machine share, an address identifies nothing.
	if ip, err := netip.ParseAddr(e.address); err == nil && ip.IsGlobalUnicast() && (isListing || e.line == engineLine) {
		run.address = e.address
	}
	if e.known == envelope.Untimed {
		return
	}
	if run.first = earlier(run.first, e.at); host != "" {
		run.told = max(run.told, e.at)
	}
	switch e.kind {
	case starts:
		run.started = e.at
	case blame.Returned:
		run.listed = max(run.listed, e.at)
	}
}

// dateInheritedRuns puts a run before its successor if it first appears in the list that the successor receives when
// it joins, as in a journal that begins with a quick restart. runs must be sorted by age.
func dateInheritedRuns(runs []*engineRun) {
	started := map[string]int64{} // by address
	for _, run := range runs {
		if run.started != 0 && run.address != "" {
			started[run.address] = run.started
		} else if at := started[run.address]; at != 0 && run.host == "" && run.gone != 0 && run.first-at <= startup {
			run.first = at - 1
		}
	}
}

// failsBefore reports whether the others missed a run by the time that the next one appeared, or a minute later.
func (run *engineRun) failsBefore(next *engineRun) bool {
	return run.first < next.first && run.told <= next.first && run.gone != 0 && run.gone-next.first <= minute
}

// isContinuedBy reports whether a later run under the same host name is a restart, and not another host of that name.
func (run *engineRun) isContinuedBy(next *engineRun) bool {
	isSamePlace := run.address != "" && run.address == next.address
	for log := range run.logs {
		for other := range next.logs { // which may be a rotated part of the same log
			isSamePlace = isSamePlace || log.labels == other.labels && slices.Equal(pathParts(log.file), pathParts(other.file))
		}
	}
	born := next.first
	if next.started == 0 && next.listed == 0 {
		born -= statsInterval
	}
	return isSamePlace && run.told <= born && (run.listed < born || run.failsBefore(next))
}
