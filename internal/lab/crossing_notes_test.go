package lab

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/datasets"
)

// measuring is the body of a definition in which 24 members suffer some faults.
func measuring(preset, faults, metric string) string {
	return fmt.Sprintf("system: {protocol: swim, preset: %s, members: 24}\nnetwork: {latency: 1ms}\nrun: {duration: 150s}\n"+
		"faults: [%s]\nmeasure: [%s]\n", preset, faults, metric)
}

func asValue(expression string) string { return "values: [{id: v, value: '" + expression + "'}]" }

const (
	oneLeaves  = "{at: 30s, leave: {members: 1}}"
	oneCrashes = "{at: 30s, crash: {members: 1}}"
	onePauses  = "{at: 30s, pause: {members: 1, for: 25s}}"
)

func TestCrossingBetweenDistantPointsIsWarnedAbout(t *testing.T) {
	const (
		vivaldi = "system: {protocol: vivaldi}\nnetwork: {dataset: synthetic-internet}\nmeasure: [error_over_time]\n"
		bySize  = "sweep: {members: [23, 24]}\n"
	)
	for name, c := range map[string]struct{ setup, expression, want string }{
		"quick gossip":          {measuring("wan", oneLeaves, "infected"), "mean(crossing(infected, 24))", "use infection_max"},
		"slow gossip":           {measuring("paper", oneLeaves, "infected"), "mean(crossing(infected, 12))", ""},
		"since a leave":         {measuring("lan", oneLeaves, "group_size"), "mean(crossing(group_size, 23)) - 30", "the result is 1, but 0 at"},
		"subtracted per trial":  {measuring("lan", oneLeaves, "group_size"), "max(crossing(group_size, 23) - 30)", "use agreement"},
		"since the trial began": {measuring("lan", oneLeaves, "group_size"), "mean(crossing(group_size, 23))", ""},
		"since a crash":         {measuring("lan", oneCrashes, "group_size"), "mean(crossing(group_size, 23)) - 30", ""},
		"only counted":          {measuring("wan", oneLeaves, "infected"), "count(crossing(infected, 24))", ""},
		"no finer metric":       {measuring("lan", oneCrashes, "processes"), "mean(crossing(processes, 23.5)) - 29", "quote that range"},
		"at the fault itself":   {measuring("lan", oneCrashes, "processes"), "mean(crossing(processes, 23)) - 30", ""},
		"a fault follows": {
			measuring("lan", oneLeaves+", {at: 60s, crash: {members: 1}}", "group_size"), "mean(crossing(group_size, 23)) - 30", "quote that range",
		},
		"a fault precedes": {
			measuring("lan", oneLeaves+", {at: 5s, crash: {members: 1}}", "group_size"), "mean(crossing(group_size, 22)) - 30", "use agreement",
		},
		"a small difference": {
			measuring("lan", oneCrashes, "group_size") + bySize,
			"mean(crossing(where(group_size, {members: 24}), 23.5)) - mean(crossing(where(group_size, {members: 23}), 22.5))", "",
		},
		"errors that cancel": {
			measuring("wan", oneLeaves, "infected") + bySize,
			"mean(crossing(where(infected, {members: 24}), 24)) / mean(crossing(where(infected, {members: 24}), 24))", "its mean is",
		},
		"sparse Vivaldi": {vivaldi + "run: {duration: 60s, every: 20s}\n", "mean(crossing(error_over_time, 0.5))", "set run.every to 1s"},
		"dense Vivaldi":  {vivaldi + "run: {duration: 60s, every: 1s}\n", "mean(crossing(error_over_time, 0.3))", ""},
	} {
		t.Run(name, func(t *testing.T) {
			l := labWith(t, c.setup+asValue(c.expression))
			useDatasets(l, datasets.Computed())
			note := noteAbout(t, l, "too far apart")
			assertNote(t, note, c.want)
			assert.Equal(t, c.want != "" && c.want != "quote that range", strings.HasPrefix(note, "Warning: "))
		})
	}
}

func TestFirstOfSeveralReturnsIsWarnedAbout(t *testing.T) {
	const trafficReturns = "mean(crossing(messages_over_time, 4, 30)) - 30"
	traffic := measuring("lan", oneCrashes, "messages_over_time")
	for name, c := range map[string]struct{ setup, expression, want string }{
		"bursts of traffic":  {traffic, "mean(crossing(messages_over_time, 4, 30)) - 30", "at(messages_over_time, FROM..TO)"},
		"without the start":  {traffic, "mean(crossing(messages_over_time, 4, 30))", "its mean is"},
		"the first crossing": {traffic, "mean(crossing(messages_over_time, 4))", ""},
		"only counted":       {traffic, "count(crossing(messages_over_time, 4, 30))", ""},
		"the remedy":         {traffic, "max(max(at(messages_over_time, 45..60)))", ""},
		"a single dip":       {measuring("lan", onePauses, "group_size"), "mean(crossing(group_size, 23.5, 30)) - 30", ""},
		"a second fault": {
			measuring("lan", onePauses+", {at: {uniform: [90s, 95s]}, pause: {members: 1, for: 25s}}", "group_size"),
			"mean(crossing(group_size, 23.5, 30)) - 30", "",
		},
		"a second fault without bounds": {
			measuring("lan", onePauses+", {at: {normal: [90s, 1s]}, pause: {members: 1, for: 25s}}", "group_size"),
			"mean(crossing(group_size, 23.5, 30)) - 30", "",
		},
		"a rolling restart": {
			measuring("lan", "{at: 30500ms, restart: {members: 3, down: 15s, every: 30s, same_name: true}}", "group_size"),
			"mean(crossing(group_size, 23.5, 30)) - 30", "",
		},
		"a rolling restart of a site": {
			strings.NewReplacer(", members: 24", "", "latency: 1ms", "latency: 1ms, sites: [{name: a, members: 21}, {name: b, members: 3}]").
				Replace(measuring("lan", "{at: 30500ms, restart: {site: b, down: 15s, every: 30s, same_name: true}}", "group_size")),
			"mean(crossing(group_size, 23.5, 30)) - 30", "",
		},
		"a staggered join": {measuring("lan", "{at: 30s, join: {members: 2, every: 60s}}", "messages_over_time"), trafficReturns, ""},
		"after the last turn": {
			measuring("lan", "{at: 10s, join: {members: 2, every: 1s}}, "+oneCrashes, "messages_over_time"), trafficReturns, "with the last return",
		},
		"a short pause":  {measuring("lan", "{at: 30s, pause: {members: 1, for: 5s}}", "messages_over_time"), trafficReturns, "with the last return"},
		"a late restart": {measuring("lan", "{at: 30s, restart: {members: 1, down: 60s, leave: true}}", "messages_over_time"), trafficReturns, ""},
	} {
		t.Run(name, func(t *testing.T) {
			assertNote(t, noteAbout(t, labWith(t, c.setup+asValue(c.expression)), "first return"), c.want)
		})
	}
}

func TestCrossingsAreReviewedOnceWhereverTheyAreUsed(t *testing.T) {
	const claim = "claims: [{id: c, statement: S, location: ours, known: expected, "
	uses := map[string]string{
		"values.0.value":           asValue("mean(X)"),
		"claims.0.measured":        claim + "published: 1, measured: 'mean(X)', kind: at_most}]",
		"tables.0.columns.0.value": "tables: [{name: t, rows: [members], columns: [{label: A, value: 'mean(X)'}, {label: B, value: 'max(X)'}]}]",
		"figures.0.y":              "figures: [{name: f, x: members, y: 'mean(X)'}, {name: g, kind: cdf, y: 'X'}]",
	}
	for key, use := range uses {
		for topic, body := range map[string]string{
			"too far apart": measuring("wan", oneLeaves, "infected") + strings.ReplaceAll(use, "X", "crossing(infected, 20)"),
			"first return":  measuring("lan", oneCrashes, "messages_over_time") + strings.ReplaceAll(use, "X", "crossing(messages_over_time, 4, 30)"),
		} {
			assert.Contains(t, noteAbout(t, labWith(t, body+"\nsweep: {members: [20, 24]}"), topic), key)
		}
	}
}
