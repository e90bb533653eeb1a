package course

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds/program"
)

// Finding is a measure's value in one scene. Less is better; +Inf says that something never happened.
type Finding struct {
	Value float64
	// Evidence shows how the value came about. It may be nil if the value is 0.
	Evidence func() Evidence
	// Unattempted is set if the member gave no answers to grade.
	Unattempted bool
}

// Evidence is a sentence and a picture, which is of Estimates if there are any, and else Diagram.
type Evidence struct {
	Sentence  string
	Cause     string // the timer or message behind a wrong state change, if there was one
	Hint      string // replaces the promise's hint if that describes another bug
	Member    int    // whose part of the trace shows it
	Diagram   trial.SpaceTime
	Estimates []program.Question
}

func evidenceOf(diagram trial.SpaceTime) Evidence {
	e := Evidence{Sentence: diagram.Title, Diagram: diagram}
	if len(diagram.Members) > 0 {
		e.Member = diagram.Members[0].ID
	}
	return e
}

// measures are by their names in stages.yaml.
var measures = map[string]func(playedScene) Finding{
	"first_notice":  func(s playedScene) Finding { return s.timeCrashes(s.crashedAt, s.noticedAt, mean) },
	"first_verdict": func(s playedScene) Finding { return s.timeCrashes(s.crashedAt, s.declaredAt, slices.Max) },
	"last_verdict":  func(s playedScene) Finding { return s.timeCrashes(s.crashedAt, s.knownAt, slices.Max) },
	"spreading":     func(s playedScene) Finding { return s.timeCrashes(s.declaredAt, s.knownAt, mean) },
	"accusations": func(s playedScene) Finding {
		return s.countEvents(func(e scenario.Event) bool { return e.Kind == scenario.Suspected || e.Kind == scenario.Faulty })
	},
	"verdicts": func(s playedScene) Finding {
		return s.countEvents(func(e scenario.Event) bool { return e.Kind == scenario.Faulty })
	},
	"verdicts_on_healthy": func(s playedScene) Finding {
		return s.countEvents(func(e scenario.Event) bool { return e.Kind == scenario.Faulty && e.SubjectHealthy })
	},
	"open_suspicions": func(s playedScene) Finding {
		return s.countEvents(func(e scenario.Event) bool {
			return e.Kind == scenario.Suspected && e == s.LastWord(e.Observer, e.Subject)
		})
	},
	"aftermath":      func(s playedScene) Finding { return s.aftermath },
	"revivals":       playedScene.countRevivals,
	"complete_lists": playedScene.timeCompleteLists,
	"leaves":         playedScene.timeLeaves,
	"merge_verdicts": playedScene.countMergeVerdicts,
	"haste":          playedScene.compareSuspicions,
	"load":           func(s playedScene) Finding { return s.meanLoad(s.End, s.countAllowedGossip()) },
	"quiet_load":     func(s playedScene) Finding { return s.meanLoad(s.firstCrash(), 0) },
	"burst":          func(s playedScene) Finding { return s.largestBurst(0, s.End) },
	"quiet_burst":    func(s playedScene) Finding { return s.largestBurst(0, s.firstCrash()) },
	"growth":         playedScene.messageGrowth,
	"bytes":          func(s playedScene) Finding { return s.meanSize(s.End-quietEnd, s.End, s.routineMessages, bytesOf) },
	"all_bytes":      playedScene.meanBytesWithLists,
	"estimates":      func(s playedScene) Finding { return errorOf(s.answers) },
	"unmeasured_estimates": func(s playedScene) Finding {
		measurable := func(q program.Question) bool { return s.sideOf(q.A) != 0 || s.sideOf(q.B) != 1 }
		return errorOf(slices.DeleteFunc(slices.Clone(s.answers), measurable))
	},
}

func mean(values []float64) (sum float64) {
	for _, v := range values {
		sum += v
	}
	return sum / float64(len(values))
}

func (s playedScene) crashedAt(id uint32) time.Duration { return s.Histories[id].Crashed }
func (s playedScene) noticedAt(id uint32) time.Duration {
	return s.firstAt(id, scenario.Suspected, scenario.Faulty)
}
func (s playedScene) declaredAt(id uint32) time.Duration { return s.firstAt(id, scenario.Faulty) }

func (s playedScene) knownAt(id uint32) time.Duration {
	_, at := s.LastToLearn(id)
	return at
}

func (s playedScene) firstAt(about uint32, kinds ...scenario.Kind) time.Duration {
	if e, found := s.FirstEvent(about, kinds...); found {
		return e.At
	}
	return scenario.Never
}

func (s playedScene) firstCrash() time.Duration {
	first := s.End
	for _, h := range s.Histories {
		first = min(first, h.Crashed)
	}
	return first
}

const relapseHint = "Your member declared the crashed member dead, but then took that back. Old news and leftover timers must not " +
	"bring a dead member back, even as a suspect. From lesson 5 on, only an alive update with a higher incarnation may do that."

// timeCrashes combines the seconds between two instants of each crash. Its evidence is the slowest.
func (s playedScene) timeCrashes(from, to func(id uint32) time.Duration, combine func([]float64) float64) Finding {
	var crashed []uint32
	var seconds []float64
	for id := range uint32(len(s.Histories)) {
		if s.crashedAt(id) == scenario.Never {
			continue
		}
		took := math.Inf(1)
		if end := to(id); end != scenario.Never && s.wasListedAt(id, s.crashedAt(id)) {
			took = max(0, end-from(id)).Seconds()
		}
		crashed, seconds = append(crashed, id), append(seconds, took)
	}
	slowest := crashed[slices.Index(seconds, slices.Max(seconds))]
	if at := s.crashedAt(slowest); !s.wasListedAt(slowest, at) {
		return s.reportUnlisted(slowest, "crashes", at)
	}
	return Finding{Value: combine(seconds), Evidence: func() Evidence {
		e := evidenceOf(s.DrawCrash(slowest))
		last, _ := s.LastToLearn(slowest)
		e.Member, e.Cause = int(last), s.explainLastRevival(last, slowest, s.crashedAt(slowest))
		if relapse, found := s.FindRelapse(last, slowest); found && relapse.At <= to(slowest) {
			e.Hint = relapseHint
		}
		return e
	}}
}

// countEvents counts the wrong things that are said of running members. Its evidence is the first.
func (s playedScene) countEvents(wrong func(scenario.Event) bool) (f Finding) {
	for _, e := range slices.Backward(s.Events) {
		if e.At >= s.From && e.SubjectRunning && wrong(e) {
			f = Finding{Value: f.Value + 1, Evidence: func() Evidence { return s.explainAccusation(e) }}
		}
	}
	return f
}

// compareSuspicions is the shortest suspicion on the larger side of a partition, in percent of the shortest on the
// smaller side, which is the first. A ratio leaves the timeouts themselves to the learner. Suspicions that start
// after the smaller side's first removal don't count, because a member may use the minimum once its list is short.
func (s playedScene) compareSuspicions() Finding {
	shortest := [2]float64{math.Inf(1), math.Inf(1)}
	var verdicts [2]scenario.Event
	firstRemoval := scenario.Never
	for _, e := range s.Events {
		side := s.sideOf(e.Observer)
		if e.Kind != scenario.Faulty || side == 0 && s.noticedAt(e.Subject) > firstRemoval {
			continue
		}
		if side == 0 {
			firstRemoval = min(firstRemoval, e.At)
		}
		if lasted := max(e.At-s.noticedAt(e.Subject), time.Millisecond).Seconds(); lasted < shortest[side] {
			shortest[side], verdicts[side] = lasted, e
		}
	}
	if side := slices.Index(shortest[:], math.Inf(1)); side >= 0 {
		return Finding{Value: math.Inf(1), Evidence: func() Evidence {
			title := fmt.Sprintf("The side with %d members never declares anyone dead, so there is no timeout to compare", len(s.Sides[side]))
			return evidenceOf(s.DrawOpinions(s.Sides[side][0], s.Sides[1-side][0], title))
		}}
	}
	return Finding{Value: 100 * shortest[1] / shortest[0], Evidence: func() Evidence {
		e, seconds := s.explainAccusation(verdicts[0]), Promise{Unit: "s"}
		e.Sentence = fmt.Sprintf("Shortest time from suspect to dead with %d authors: %s. With %d authors: %s",
			len(s.Sides[0]), seconds.Format(shortest[0]), len(s.Sides[1]), seconds.Format(shortest[1]))
		e.Diagram.Title = e.Sentence
		return e
	}}
}

// errorOf is the median relative error of estimates, in percent.
func errorOf(answers []program.Question) Finding {
	if len(answers) == 0 {
		return Finding{Value: math.NaN()}
	}
	relative := func(q program.Question) float64 { return math.Abs(q.Estimate-q.Truth) / q.Truth }
	sorted := slices.SortedStableFunc(slices.Values(answers), func(a, b program.Question) int { return cmp.Compare(relative(a), relative(b)) })
	q := sorted[len(sorted)/2]
	sentence := fmt.Sprintf("Member %d estimates %.3g s between members %d and %d, but the true RTT is %.3g s", q.Member, q.Estimate, q.A, q.B, q.Truth)
	return Finding{
		Value:       100 * relative(q),
		Evidence:    func() Evidence { return Evidence{Sentence: sentence, Member: int(q.Member), Estimates: answers} },
		Unattempted: !slices.ContainsFunc(answers, func(q program.Question) bool { return q.Estimate != 0 }),
	}
}
