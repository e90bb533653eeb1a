// Command baseline searches Lifeguard's settings for the baseline of ideas/standard, and prints the best trade-offs
// as YAML variants. Run it from the root of the repository. The same flags always give the same output.
//
// Without flags, it starts from scratch. With -stored N, it continues from the first N settings of the stored baseline,
// using more keys and wider ranges. experiments/ideas/standard.yaml has the command that found each setting.
//
// The search is evolutionary. Each generation mutates the best settings so far, screens the results with one seed,
// and evaluates the most promising ones with four other seeds. None of these seeds is one of the benchmark's.
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"math/rand/v2"
	"runtime/debug"
	"slices"

	"github.com/swimlab/swimlab/internal/trial/portable"
)

// addedSettings is how many settings a search that continues from the stored ones prints.
const addedSettings = 8

func main() {
	log.SetFlags(log.Ltime)
	debug.SetGCPercent(800) // the heap is small, and trials allocate constantly
	stored := flag.Int("stored", 0, "start from this many settings of the stored baseline")
	challenge := flag.Bool("challenge", false, "look for settings that would win against the stored ones")
	generations := flag.Int("generations", 16, "number of generations")
	seed := flag.Uint64("seed", 1, "seed for the mutations and the trials")
	flag.Parse()
	suite, err := openSuite(context.Background(), ".", int(*seed)*100)
	if err != nil {
		log.Fatal(err)
	}
	if *stored < 0 || *stored > len(suite.baseline) || *challenge && *stored == 0 {
		log.Fatalf("-stored %d: expected a number from 1 to %d", *stored, len(suite.baseline))
	}
	s := &search{evaluate: suite.evaluate, knobs: searchedKnobs, choose: coverBudgets, rng: rand.New(rand.NewPCG(*seed, 0))}
	starts, name := startingPoints, "tuned"
	if *stored > 0 {
		starts, name, s.knobs = slices.Concat(suite.baseline[:*stored], listDerivedKStarts()), "refined", withDerivedK(listWiderKnobs())
	}
	if *challenge {
		name, s.choose = "challenger", beatFirst(*stored)
	}
	if err := s.start(starts); err != nil {
		log.Fatal(err)
	}
	for i := range *generations {
		if err := s.runGeneration(); err != nil {
			log.Fatal(err)
		}
		log.Printf("generation %d: %d settings screened, %d evaluated; the best so far:\n%s",
			i+1, len(s.tried), len(s.finalists), formatVariants(name, s.chooseBest()))
	}
	best := s.chooseBest()
	if *challenge { // print only the winners
		limit := portable.Log(1 - suite.MinGain)
		best = slices.DeleteFunc(best, func(c candidate) bool { return c.ratioTo(s.finalists[:*stored]) >= limit })
	} else if *stored > 0 {
		best = s.choose(s.finalists, *stored, addedSettings)
	}
	fmt.Print(formatVariants(name, best))
}
