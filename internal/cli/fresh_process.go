package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"go.yaml.in/yaml/v3"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds/process"
)

// repeatCommand is the hidden command by which a user's program has a second process of itself repeat trials.
const repeatCommand = "repeat-trials"

// runInFreshProcess implements [run.Config.RunInFreshProcess].
func (s *session) runInFreshProcess(ctx context.Context, specs []trial.Spec, workers int) []trial.Observations {
	if !s.restartable {
		return nil
	}
	seen, err := askFreshProcess(ctx, s.program.Fingerprint+s.program.CalledCode, specs, workers)
	if err != nil && ctx.Err() == nil {
		fmt.Fprintf(os.Stderr, "repro: could not start a new process to check that your code is deterministic, so the check runs in this process: %v\n", err)
	}
	return seen
}

// askFreshProcess gets its answer in a file, because the user's code may print.
func askFreshProcess(ctx context.Context, code string, specs []trial.Spec, workers int) ([]trial.Observations, error) {
	self, err := process.Self()
	if err != nil {
		return nil, err
	}
	request, err := encodeSpecs(specs)
	if err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp("", "repro-repeat-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	file := filepath.Join(dir, "observations.json")
	var problems strings.Builder
	cmd := exec.CommandContext(ctx, self, repeatCommand, file, code, "--workers", strconv.Itoa(workers))
	cmd.Stdin, cmd.Stderr = bytes.NewReader(request), &problems
	debug.FreeOSMemory() // the other process needs the memory that these trials took here
	if err := cmd.Run(); err != nil {
		firstLine, _, _ := strings.Cut(problems.String(), "\n")
		return nil, fmt.Errorf("%w %s", err, firstLine)
	}
	answer, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	var seen []trial.Observations
	err = json.Unmarshal(answer, &seen)
	return seen, err
}

// encodeSpecs writes JSON in which a float such as 2.0 is still a float when it is read as YAML.
func encodeSpecs(specs []trial.Spec) ([]byte, error) {
	specs = slices.Clone(specs)
	for i, spec := range specs { // only these sections hold the settings of extensions
		specs[i].System, specs[i].Faults = markFloats(spec.System).(map[string]any), markFloats(spec.Faults).([]any)
	}
	return json.Marshal(specs)
}

// markFloats returns a copy of a value in which every float is written with an exponent.
func markFloats(value any) any {
	switch v := value.(type) {
	case float64:
		return json.Number(strconv.FormatFloat(v, 'e', -1, 64))
	case []any:
		list := make([]any, len(v))
		for i, item := range v {
			list[i] = markFloats(item)
		}
		return list
	case map[string]any:
		section := make(map[string]any, len(v))
		for key, item := range v {
			section[key] = markFloats(item)
		}
		return section
	}
	return value
}

func newRepeatCommand(s *session) *cobra.Command {
	return s.heeds(&cobra.Command{
		Use:    repeatCommand + " FILE FINGERPRINT",
		Short:  "Run the trials given on standard input and write their results to a file",
		Hidden: true,
		Args:   cobra.ExactArgs(2),
		RunE: func(cmd *cobra.Command, args []string) error {
			if s.program == nil || s.program.Fingerprint+s.program.CalledCode != args[1] {
				return errors.New("the program was rebuilt with different code while it was running; run the command again")
			}
			var specs []trial.Spec
			// Read as YAML, the JSON's whole numbers are integers, as they are in a definition.
			if err := yaml.NewDecoder(cmd.InOrStdin()).Decode(&specs); err != nil {
				return err
			}
			store, err := s.store()
			if err != nil {
				return err
			}
			runner := run.New(run.Config{Worlds: s.worlds(s.root, store.WithoutFetching()), Workers: s.workers})
			seen, err := runner.RunSpecs(cmd.Context(), specs)
			if err != nil {
				return err
			}
			answer, err := json.Marshal(seen)
			if err != nil {
				return err
			}
			return os.WriteFile(args[0], answer, 0o600)
		},
	}, "workers")
}
