// Command mixed is the world "memberlist-mixed": a process for each member on 127.0.0.1, as in the world
// loopback. A member whose preset is "memberlist" or "deployed" is HashiCorp's library, unmodified, and any other is swim/live.
// With system.mixed both are in one group.
//
//	mixed           the world, as package external describes
//	mixed member    one member; the world starts it
package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/swimlab/swimlab/internal/peer/virtual"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds"
	"github.com/swimlab/swimlab/internal/worlds/external"
	"github.com/swimlab/swimlab/internal/worlds/loopback"
)

func main() {
	var err error
	switch {
	case len(os.Args) == 1:
		err = external.Serve(os.Stdin, os.Stdout, check, run)
	case os.Args[1] == "member":
		err = member(os.Stdin, os.Stdout)
	default:
		err = fmt.Errorf("unknown command %q; run without arguments to read trial requests from standard input", os.Args[1])
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "mixed:", err)
		os.Exit(1)
	}
}

func check(spec trial.Spec) error {
	s, err := scenario.Decode(spec)
	if err != nil {
		return err
	}
	own := worlds.MixedLimits()
	if err := own.Check(s); err != nil {
		return err
	}
	if virtual.Library.IsModeledBy(s.System.Preset) && s.System.Witnesses > 0 || len(s.System.Mixed) > 0 && spec.Given("system.witnesses") != nil {
		return &trial.KeyError{Key: "system.witnesses", Got: s.System.Witnesses, Want: "the key to be omitted, because memberlist has no such setting (use the witness preset instead)"}
	}
	if spec.Given("system.layers") != nil && (virtual.Library.IsModeledBy(s.System.Preset) || len(s.System.Mixed) > 0) {
		return &trial.KeyError{Key: "system.layers", Err: errors.New("memberlist can't run layers; use a preset such as lan, without system.mixed")}
	}
	for i, part := range s.System.Mixed {
		if len(part.Overrides()) > 0 {
			return &trial.KeyError{Key: fmt.Sprintf("system.mixed.%d", i), Err: fmt.Errorf("world %s doesn't support different timers on some members; use the simulation or loopback world", worlds.MixedWorld)}
		}
	}
	return (&loopback.World{}).Check(spec)
}

// run tries again if the group does not form in time, as on a busy machine. Nothing has been measured by then.
func run(spec trial.Spec) (seen trial.Observations, err error) {
	const tries = 3
	for range tries {
		if seen, err = (&loopback.World{}).Run(context.Background(), spec); !errors.Is(err, context.DeadlineExceeded) {
			break
		}
	}
	return seen, err
}

// member is the program that its settings ask for.
func member(in io.Reader, out io.Writer) error {
	lines := bufio.NewReader(in)
	first, err := lines.ReadBytes('\n')
	if err != nil {
		return fmt.Errorf("reading the settings: %w", err)
	}
	var s loopback.Settings
	if err := json.Unmarshal(first, &s); err != nil {
		return fmt.Errorf("the settings are not valid: %w", err)
	}
	if virtual.Library.IsModeledBy(s.Preset) {
		return runAgent(s, lines, out)
	}
	s.Every = 0 // no measure here reads the reports of its status, which cost more than the protocol
	if first, err = json.Marshal(&s); err != nil {
		return err
	}
	return loopback.Serve(io.MultiReader(bytes.NewReader(first), lines), out)
}
