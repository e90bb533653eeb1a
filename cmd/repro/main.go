// Command repro runs the experiments of SWIM, Lifeguard and Vivaldi, and judges what the
// literature claims.
package main

import "github.com/swimlab/swimlab/internal/cli"

func main() { cli.Main() }
