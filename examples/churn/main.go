// SWIM under churn, with a custom curve: how many members have a membership list without any wrong entry.
package main

import (
	"embed"
	"slices"

	"github.com/swimlab/swimlab/experiments"
	"github.com/swimlab/swimlab/swim"
)

//go:embed [^.]*.go
var source embed.FS

func main() {
	const doc = "Percentage of running members that list exactly the running members."
	experiments.Main(source, experiments.CurveOverTime("exact_lists", "%", doc, struct{}{}, exactLists))
}

func exactLists(_ *struct{}, trial experiments.Trial) func() float64 {
	return func() float64 {
		running, exact := trial.Running(), 0
		for _, id := range running {
			listed := []swim.ID{id}
			trial.Node(id).Each(func(other swim.ID, e swim.Entry) {
				if other != id && e.State.InGroup() {
					listed = append(listed, other)
				}
			})
			if slices.Sort(listed); slices.Equal(listed, running) {
				exact++
			}
		}
		return 100 * float64(exact) / float64(max(len(running), 1))
	}
}
