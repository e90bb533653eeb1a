// Command repro runs the experiments of SWIM, Lifeguard and Vivaldi, and judges what the
// literature claims.
package main

import "github.com/swimlab/swimlab/experiments"

func main() { experiments.Main(nil) }
