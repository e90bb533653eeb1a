package scenario

import (
	"math/rand/v2"
	"slices"
	"time"
)

// This file is whom a schedule concerns, as the log's histories have it: the same in
// every world.

// Schedule takes in what the schedule does to a member.
func (l *Log) Schedule(now time.Duration, what Kind, id uint32, words string) {
	l.Add(Event{At: now, Kind: what, Observer: Nobody, Subject: id, Source: Nobody, Words: words})
}

// Words tell what a fault that lasts means to its members when it begins and when it
// ends, and how long it lasts; 0 is to the end.
func (f *Fault) Words() (begins, ends string, lasts time.Duration) {
	switch {
	case f.Churn != nil:
		return "", "", f.Churn.For
	case f.Pause != nil:
		return "is paused", "goes on", f.Pause.For
	case f.Behave != nil:
		return "begins to run " + f.Behave.names(), "no longer runs " + f.Behave.names(), f.Behave.For
	case f.Clock != nil && f.Clock.Speed == 0:
		return "has its clock jump", "goes on", 0
	case f.Clock != nil:
		return "has a clock that goes wrong", "has the right speed again", f.Clock.For
	case f.Slow != nil:
		return "becomes slow", "is no longer slow", f.Slow.For
	case f.CPU != nil:
		return "is short of CPU time", "has enough CPU time again", f.CPU.For
	case f.Rule != nil:
		return "gets a network that " + f.Rule.Words(), "has the usual network again", f.Rule.For
	case f.Partition != nil:
		return "is cut off by a partition", "is no longer cut off", f.Partition.For
	case f.OneWay != nil:
		return "is no longer heard by some", "is heard by all again", f.OneWay.For
	case f.Loss != nil && f.Loss.Direction == "out":
		return "begins to lose messages it sends", "loses none any more", f.Loss.For
	case f.Loss != nil && f.Loss.Direction == "in":
		return "begins to lose messages it is sent", "loses none any more", f.Loss.For
	case f.Loss != nil:
		return "begins to lose messages both ways", "loses none any more", f.Loss.For
	}
	return "", "", 0
}

// Choose draws the members that a fault is about, in the order of their numbers: those
// named that are running, or so many of the healthy at random, or of all if they may overlap.
// wanted is how many it asks for; a share above 0 asks for one at least.
func (l *Log) Choose(now time.Duration, t Target, rng *rand.Rand) (able []uint32, wanted int) {
	wanted = len(t.IDs)
	for _, id := range t.IDs {
		if l.Histories[id].Running() {
			able = append(able, uint32(id))
		} else {
			l.Schedule(now, FaultSkipped, uint32(id), "is not running, and so is spared a fault")
		}
	}
	if len(t.IDs) == 0 {
		up := 0
		for id, h := range l.Histories {
			if h.Started != Never && h.Crashed == Never {
				up++
			}
			if h.Healthy() && !h.Hit || t.Overlap && h.Running() {
				able = append(able, uint32(id))
			}
		}
		rng.Shuffle(len(able), func(i, j int) { able[i], able[j] = able[j], able[i] })
		able = able[:min(t.Count(up), len(able))]
		if wanted = t.Count(up); t.Fraction > 0 {
			wanted = max(wanted, 1)
		}
	}
	if t.Site != "" { // whoever runs there
		wanted = 1
	}
	slices.Sort(able)
	return able, wanted
}

// Restart finds the members that a restart brings back: those named, or the first so
// many, of those that crashed and are not back yet.
func (l *Log) Restart(t Target) []uint32 {
	var down []uint32
	for id, h := range l.Histories {
		if h.Crashed != Never && !h.Replaced && (len(t.IDs) == 0 || slices.Contains(t.IDs, id)) {
			down = append(down, uint32(id))
		}
	}
	if len(t.IDs) == 0 {
		down = down[:min(t.Members, len(down))]
	}
	return down
}

// Contact picks the member through which another joins: the first one as long as it
// runs, or any running one if via is "random"; false if nobody runs.
func (l *Log) Contact(via string, rng *rand.Rand) (uint32, bool) {
	if via != "random" && l.Histories[0].Running() {
		return 0, true
	}
	running := l.Running()
	if len(running) == 0 {
		return 0, false
	}
	return running[rng.IntN(len(running))], true
}

// Running lists the members that are.
func (l *Log) Running() []uint32 {
	var ids []uint32
	for id, h := range l.Histories {
		if h.Running() {
			ids = append(ids, uint32(id))
		}
	}
	return ids
}
