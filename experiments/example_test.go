package experiments_test

import (
	"fmt"
	"log"
	"time"

	"github.com/swimlab/swimlab/experiments"
	"github.com/swimlab/swimlab/swim"
)

// Run a built-in experiment with your own parameters.
func ExampleRun() {
	results, err := experiments.Run(`
extends: swim2002/fig3a
title: Detection time with fewer trials
trials: {standard: 3}`)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Printf("%.1f protocol periods\n", results.Values("first_detection", "members=8"))
	// Output:
	// [1.0 1.0 1.0 3.0 1.8 2.6] protocol periods
}

// Pair two metrics by trial, and read a curve.
func ExampleResults_Trials() {
	results, err := experiments.Run(`
title: One crash under packet loss
system: {protocol: swim, preset: lan, members: 8}
network: {latency: 1ms}
faults: [{at: 5s, crash: {members: 1}}]
run: {duration: 40s}
sweep: {network.loss: [0%, 20%]}
trials: {standard: 2}
measure: [first_detection_s, verdict_s, group_size]`)
	if err != nil {
		log.Fatal(err)
	}
	for _, t := range results.Trials() {
		size := t.Curves["group_size"]
		fmt.Printf("loss %s, seed %d: detected %.1f, dead %.1f, %v members at %v s\n",
			t.Parameters["loss"], t.Seed, t.Values["first_detection_s"], t.Values["verdict_s"], size.Y[30], size.X[30])
	}
	// Output:
	// loss 0%, seed 1: detected [1.3], dead [5.4], 7 members at 30 s
	// loss 0%, seed 2: detected [1.3], dead [5.3], 7 members at 30 s
	// loss 20%, seed 1: detected [1.3], dead [5.4], 7 members at 30 s
	// loss 20%, seed 2: detected [1.3], dead [5.3], 7 members at 30 s
}

// Follow a crash through the membership lists.
func ExampleTrialResult_Events() {
	results, err := experiments.Run(`
title: One crash
system: {protocol: swim, preset: lan, members: 3}
network: {latency: 1ms}
faults: [{at: 5s, crash: {ids: [2]}}]
run: {duration: 40s}
trials: {standard: 1}
measure: [verdict_s]`)
	if err != nil {
		log.Fatal(err)
	}
	events, err := results.Trials()[0].Events()
	if err != nil {
		log.Fatal(err)
	}
	for _, e := range events {
		if e.State != "" {
			fmt.Printf("%.3f s: %d marks %d %s (source: %d)\n", e.Time, e.Member, e.Subject, e.State, e.Source)
		}
	}
	// Output:
	// 6.425 s: 1 marks 2 suspect (source: 1)
	// 6.426 s: 0 marks 2 suspect (source: 1)
	// 10.425 s: 1 marks 2 dead (source: 1)
	// 10.426 s: 0 marks 2 dead (source: 0)
}

// Add a metric that counts the messages sent to a member that has crashed.
func ExampleMeasure() {
	wasted := experiments.Measure("wasted", "messages", "Messages sent to crashed members.", struct{}{},
		func(_ *struct{}, t experiments.Trial) func() []float64 {
			crashed, count := map[swim.ID]bool{}, 0.0
			t.OnEvent("crashed", func(_ time.Duration, _, member swim.ID) { crashed[member] = true })
			t.OnMessage(func(_ time.Duration, _, to swim.ID, _ int, _ any) {
				if crashed[to] {
					count++
				}
			})
			return func() []float64 { return []float64{count} }
		})
	results, err := experiments.Run(`
title: Wasted messages
system: {protocol: swim, members: 8}
network: {latency: 1ms}
faults: [{at: 5s, crash: {members: 1}}]
run: {duration: 60s}
trials: {standard: 3}
measure: [wasted]`, wasted)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(results.Values("wasted"))
	// Output:
	// [22 20 28]
}
