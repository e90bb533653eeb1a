// Package experiments runs swimlab's experiments from Go, and lets you add your own protocol changes and metrics.
//
// In a notebook or a test, pass an experiment definition to [Run]. [Results.Trials] then gives you each trial's
// parameters, seed and metrics, and [TrialResult.Events] shows what happened in a trial.
//
// A program that calls [Main] has all of repro's commands, and its experiment definitions can refer to your
// extensions by name:
//
//	//go:embed *.go
//	var source embed.FS
//
//	func main() { experiments.Main(source, experiments.Layer("candid", keys{}, candid)) }
//
// `repro init DIR --go` creates such a program, and docs/change-a-protocol.md is the tutorial.
// [Addition] explains how an extension gets its settings.
//
// Trials run concurrently, and the same seed must always give the same result. An extension must not modify
// global variables, read the real clock, depend on map order, or use a random source other than the one it's given.
package experiments

import (
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/swimlab/swimlab"
	"github.com/swimlab/swimlab/internal/cli"
	"github.com/swimlab/swimlab/internal/lab/workspace"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/worlds"
)

// Main runs the repro command in os.Args with the given extensions, and then exits the process. source must
// contain the program's Go files, so that cached trials that use an extension are rerun when the code changes.
// It can be nil if there are no extensions.
//
// To catch nondeterminism, Main repeats one trial of each configuration that uses an extension, and fails before
// caching if the results differ. Main reads your source to decide where this check runs. If main, init and
// variable initializers call only this package and packages without side effects, such as errors, math and time,
// it starts a second copy of the program. Otherwise, and in tests, the check runs in the same process.
func Main(source fs.FS, additions ...Addition) {
	runMain(source, additions, source != nil && isCalledByMain() && onlyCallsMain(source))
}

func runMain(source fs.FS, additions []Addition, restartable bool) {
	program, err := install(source, additions)
	if err != nil {
		fmt.Fprintln(os.Stderr, "repro:", err)
		os.Exit(2)
	}
	cli.Main(swimlab.Source, program, restartable)
}

func install(source fs.FS, additions []Addition) (*workspace.Program, error) {
	if len(additions) == 0 {
		return nil, nil
	}
	if source == nil {
		return nil, errors.New("the program has extensions but no source; embed its files with `//go:embed *.go`, and pass them as Main's first argument")
	}
	program, err := workspace.ReadProgram(source, swimlab.Source)
	if err == nil {
		_, err = register(additions, program.Fingerprint)
	}
	return program, err
}

func register(additions []Addition, code string) (remove func(), err error) {
	all := make([]added.Addition, len(additions))
	for i, a := range additions {
		all[i] = a.added
	}
	return worlds.Add(all, code)
}
