package datasets_test

import (
	"fmt"
	"log"
	"os"
	"time"

	"github.com/swimlab/swimlab/datasets"
)

// This example opens a synthetic dataset, which needs no download, and looks up a round-trip time.
// To find the datasets that you imported with repro, create the store with [datasets.Default].
func Example() {
	store := datasets.NewStore("")
	matrix, err := store.Open("synthetic-internet:64:7") // 64 hosts, seed 7
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(matrix.Len(), "hosts")
	if rtt, measured := matrix.RTT(0, 1); measured {
		fmt.Println("RTT from host 0 to host 1:", rtt.Round(time.Millisecond))
	}
	// Output:
	// 64 hosts
	// RTT from host 0 to host 1: 195ms
}

// This example models two data centers with three nodes each.
func ExampleFromFunc() {
	const nodesPerSite = 3
	matrix, err := datasets.FromFunc(2*nodesPerSite, func(i, j int) time.Duration {
		if i/nodesPerSite == j/nodesPerSite {
			return time.Millisecond
		}
		return 80 * time.Millisecond
	})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(matrix.RTT(0, 1))
	fmt.Println(matrix.RTT(0, 5))
	fmt.Println(matrix.RTT(0, 0)) // A node has no RTT to itself.
	// Output:
	// 1ms true
	// 80ms true
	// 0s false
}

// Real measurements often differ by direction, or cover only one direction.
func ExampleMatrix_Symmetric() {
	const ms = time.Millisecond
	nodes := []datasets.Node{{Name: "london"}, {Name: "paris"}, {Name: "tokyo"}}
	matrix, err := datasets.New(nodes, []time.Duration{
		0, 10 * ms, 220 * ms, // from london
		14 * ms, 0, 0, // from paris; 0 means not measured
		0, 0, 0, // from tokyo
	}, nil)
	if err != nil {
		log.Fatal(err)
	}
	symmetric := matrix.Symmetric()
	fmt.Println(symmetric.RTT(0, 1)) // the mean of both directions
	fmt.Println(symmetric.RTT(2, 0)) // copied from the opposite direction
	fmt.Println(symmetric.RTT(1, 2)) // still missing
	// Output:
	// 12ms true
	// 220ms true
	// 0s false
}

// This example saves measurements as a dataset, and then opens the dataset by name.
func ExampleStore_Add() {
	cache, err := os.MkdirTemp("", "datasets")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(cache)

	nodes := []datasets.Node{{Name: "london"}, {Name: "paris"}}
	matrix, err := datasets.New(nodes, []time.Duration{
		0, 10 * time.Millisecond,
		14 * time.Millisecond, 0,
	}, nil)
	if err != nil {
		log.Fatal(err)
	}
	store := datasets.NewStore(cache)
	dataset := datasets.Dataset{Name: "offices", Title: "Pings between our offices"}
	if _, err := store.Add(dataset, matrix, false); err != nil {
		log.Fatal(err)
	}

	saved, err := store.Open("offices")
	if err != nil {
		log.Fatal(err)
	}
	rtt, _ := saved.RTT(1, 0)
	fmt.Printf("%s to %s: %v\n", saved.Name(1), saved.Name(0), rtt)
	// Output: paris to london: 14ms
}
