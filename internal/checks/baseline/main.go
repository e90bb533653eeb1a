// Command baseline searches Lifeguard's settings for the baseline of ideas/standard, and prints the best trade-offs
// as YAML variants. Run it from the root of the repository. The same flags always give the same output.
//
//	go run ./internal/checks/baseline
//	go run ./internal/checks/baseline -challenge -seed 2 -generations 3
//
// The second command tries to beat the first one's settings, as stored in the benchmark, with more keys and wider ranges.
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

const challengerName = "challenger"

func main() {
	log.SetFlags(log.Ltime)
	debug.SetGCPercent(800) // the heap is small, and trials allocate constantly
	challenge := flag.Bool("challenge", false, "start from the stored baseline, and look for settings that beat it")
	generations := flag.Int("generations", 16, "number of generations")
	seed := flag.Uint64("seed", 1, "seed for the mutations and the trials")
	flag.Parse()
	suite, err := openSuite(context.Background(), ".", int(*seed)*100)
	if err != nil {
		log.Fatal(err)
	}
	s := &search{evaluate: suite.evaluate, knobs: searchedKnobs, choose: coverBudgets, rng: rand.New(rand.NewPCG(*seed, 0))}
	starts, name := startingPoints, "tuned"
	if *challenge {
		starts, name = suite.baseline, challengerName
		s.knobs, s.choose = listChallengeKnobs(), beatFirst(len(starts))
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
		best = slices.DeleteFunc(best, func(c candidate) bool { return c.ratioTo(s.finalists[:len(starts)]) >= limit })
	}
	fmt.Print(formatVariants(name, best))
}
