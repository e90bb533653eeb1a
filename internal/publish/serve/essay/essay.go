// Package essay runs the small figures of the start page, in which the reader causes the faults.
//
// A figure has no state. Each click adds an action with its time to a list, and the figure is run again from
// the start. An action never changes what came before it, so the page can swap the runs unnoticed.
//
// The package also judges the task under each figure. The page only draws what it is sent; the types that it
// reads are repeated in web/js/runs.js. Times are sent in seconds.
package essay

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
)

// Figures returns the names of the interactive figures that [Run] accepts.
func Figures() []string {
	return append(slices.Sorted(maps.Keys(groupFigures)), slices.Sorted(maps.Keys(springFigures))...)
}

// Run returns the [*GroupRun] or [*SpringRun] of a figure. Actions have the form "8.5:crash:3,12:cut:0:2".
// Its error is a *[trial.KeyError].
func Run(figure, actions string) (any, error) {
	if f, is := groupFigures[figure]; is {
		return f.run(actions)
	}
	if f, is := springFigures[figure]; is {
		return f.run(actions)
	}
	return nil, &trial.KeyError{Key: "figure", Got: figure, Want: "one of " + strings.Join(Figures(), ", ")}
}

// Outline holds the fields that [GroupRun] and [SpringRun] share.
type Outline struct {
	End   float64  `json:"end"`
	Verbs []string `json:"verbs"` // the actions that the figure offers
	Tasks []Task   `json:"tasks"`
}

// Task says whether a run solves one of the tasks under its figure.
type Task struct {
	SolvedAt float64 `json:"solvedAt,omitempty"` // 0 if the run does not solve it
	Outcome  string  `json:"outcome,omitempty"`  // tells the reader what happened
	Example  string  `json:"example"`            // actions that solve it
	// Event is the one that solves it, if a single event does. Others may happen at the same instant.
	Event event `json:"event,omitzero"`
}

// task is a challenge shown under a figure, such as getting a healthy member declared dead. R is the type of the figure's
// run.
type task[R any] struct {
	judge   func(R) (solving event, outcome string)
	example string
}

// judgeTasks checks which of the challenges under an interactive figure the
// reader has solved in run, and when.
func judgeTasks[R any](tasks []task[R], run R) (judged []Task) {
	for _, t := range tasks {
		solving, outcome := t.judge(run)
		result := Task{SolvedAt: solving.At, Outcome: outcome, Example: t.example}
		if solving.Kind != "" {
			result.Event = solving
		}
		judged = append(judged, result)
	}
	return judged
}

// action is one thing that the reader did.
type action struct {
	text string
	at   time.Duration
	verb string
	args []int
}

// verbArguments names the numbers that follow each verb.
var verbArguments = map[string][]string{
	"crash": {"MEMBER"}, "revive": {"MEMBER"}, "stall": {"MEMBER"}, "overload": {"MEMBER"},
	"cut": {"MEMBER", "MEMBER"}, "mend": {"MEMBER", "MEMBER"}, "drop": {"MESSAGE"}, "split": {}, "repair": {},
	"move": {"MEMBER", "X", "Y"}, "lengthen": {"MEMBER", "MEMBER"}, "restore": {"MEMBER", "MEMBER"},
}

const (
	maxActions   = 200
	latestAction = 30 * time.Minute
)

// refuse returns the error for an invalid action by the reader. want is a
// format string that describes what was expected.
func (a action) refuse(want string, args ...any) error {
	return &trial.KeyError{Key: "actions", Got: fmt.Sprintf("%.40q", a.text), Want: fmt.Sprintf(want, args...)}
}

// link is the two members that the action names, the lower first.
func (a action) link() [2]int { return linkBetween(a.args[0], a.args[1]) }

// linkBetween returns a key for the link between two members that is the same
// in both directions.
func linkBetween(a, b int) [2]int { return [2]int{min(a, b), max(a, b)} }

// parseActions parses a comma-separated list of actions (see [Run]). It also returns the time of the last one.
func parseActions(list string, verbs []string, members int) (actions []action, last time.Duration, err error) {
	if list == "" {
		return nil, 0, nil
	}
	for text := range strings.SplitSeq(list, ",") {
		a, err := parseAction(text, verbs, members)
		switch {
		case err != nil:
			return nil, 0, err
		case a.at < last:
			return nil, 0, a.refuse("actions in the order of their times")
		case len(actions) == maxActions:
			return nil, 0, a.refuse("at most %d actions", maxActions)
		}
		actions, last = append(actions, a), a.at
	}
	return actions, last, nil
}

// parseAction parses one of the reader's actions, such as "8.5:crash:3"
// (crash member 3 at 8.5 s). verbs are the actions that the figure allows.
func parseAction(text string, verbs []string, members int) (action, error) {
	a, fields := action{text: text}, strings.Split(text, ":")
	seconds, err := strconv.ParseFloat(fields[0], 64)
	if err != nil || !(seconds >= 0 && seconds <= latestAction.Seconds()) {
		return a, a.refuse("a time from 0 to %g seconds before the first colon", latestAction.Seconds())
	}
	if len(fields) < 2 || !slices.Contains(verbs, fields[1]) {
		return a, a.refuse("one of %s after the time", strings.Join(verbs, ", "))
	}
	a.at, a.verb = time.Duration(math.Round(seconds*1000))*time.Millisecond, fields[1]
	names := verbArguments[a.verb]
	form := strings.Join(append([]string{"SECONDS", a.verb}, names...), ":")
	if len(fields) != 2+len(names) {
		return a, a.refuse("%s", form)
	}
	for i, name := range names {
		n, err := strconv.Atoi(fields[2+i])
		if err != nil {
			return a, a.refuse("%s, with a whole number as %s", form, name)
		}
		if name == "MEMBER" && (n < 0 || n >= members || slices.Contains(a.args, n)) {
			return a, a.refuse("members from 0 to %d, each at most once", members-1)
		}
		a.args = append(a.args, n)
	}
	return a, nil
}
