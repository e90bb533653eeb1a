package external_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strings"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds/external"
)

// A program that answers trials with the analysis of SWIM's section 3.1: in each round every
// member draws a target, and whoever draws the crashed one detects the crash. In a program of
// its own it reads os.Stdin. An entry in internal/worlds makes it a world:
//
//	&external.World{
//		Called: "urn", Runs: "the analysis of section 3.1, version 1",
//		Observes: map[string][]trial.Measure{"swim": {{Name: "first_detection", Unit: "periods"}}},
//		Program:  external.GoProgram(root, "./internal/urn", filepath.Join(root, ".repro", "bin", "urn")),
//	}
//
// What it observes is recorded once, by repro run EXPERIMENT --rerecord.
func ExampleServe() {
	// The keys that it reads of a definition's system; any other is refused.
	type system struct {
		Protocol string `key:"protocol"`
		Members  int    `key:"members"`
	}
	read := func(s trial.Spec) (sys system, err error) {
		if err := trial.Decode("system", s.System, &sys); err != nil {
			return sys, err
		}
		if sys.Members < 2 {
			return sys, &trial.KeyError{Key: "system.members", Got: sys.Members, Want: "2 or more"}
		}
		return sys, nil
	}
	check := func(s trial.Spec) error { _, err := read(s); return err }
	run := func(s trial.Spec) (trial.Observations, error) {
		sys, err := read(s)
		if err != nil {
			return trial.Observations{}, err
		}
		rng := rand.New(rand.NewPCG(s.Seed, 0))
		others := sys.Members - 1
		for round := 1; ; round++ {
			for range others {
				if rng.IntN(others) == 0 {
					return trial.Observations{Samples: map[string][]float64{"first_detection": {float64(round)}}}, nil
				}
			}
		}
	}

	requests := strings.NewReader(`{"check": {"system": {"protocol": "swim", "members": 1}}}
{"run": {"system": {"protocol": "swim", "members": 2}, "seed": 1}}
`)
	if err := external.Serve(requests, os.Stdout, check, run); err != nil {
		fmt.Println(err)
	}
	// Output:
	// {"error":{"key":"system.members","message":"1 is not valid","want":"2 or more"}}
	// {"observations":{"samples":{"first_detection":[1]}}}
}
