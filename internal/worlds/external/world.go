package external

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/swimlab/swimlab/internal/trial"
)

// World is a world whose trials another program runs. The lab cannot know when the
// program changes, so what it observes is recorded.
type World struct {
	// Called is how definitions call it, such as "memberlist".
	Called string
	// Runs says in one line what it runs, with the version.
	Runs string
	// Observes lists the measures of each protocol. They are stated here and not
	// asked of the program, so that recordings are drawn where it is not.
	Observes map[string][]trial.Measure
	// Program is the path of the program; it may build it first.
	Program func(context.Context) (string, error)
	// Arguments are passed to it.
	Arguments []string
	// Dir is where it is started; empty for the current folder.
	Dir string
	// Undisturbed says that a trial must run alone on the machine.
	Undisturbed bool
	// IsRealTime reports whether a trial runs on a real clock. It is nil if only the program knows.
	IsRealTime func(trial.Spec) bool
	// Supports, unless nil, rejects the trials that the program is known to reject.
	Supports func(trial.Spec) error
	// WatchProgram, unless nil, returns a check that fails if the program has changed since the first call; see [WatchCommand].
	WatchProgram func() func() error
	// Digest changes when the program does; see [DigestCommand].
	Digest func() string
	// IsUntracked, unless nil, reports whether Digest misses the program's code; see [IsUntracked].
	IsUntracked func() bool
	// Members is the package of swimlab that the program's members run; empty if they run none.
	Members string
}

var _ trial.Recorded = (*World)(nil)

// Name implements [trial.World].
func (w *World) Name() string { return w.Called }

// With implements [trial.Recorded].
func (w *World) With() string { return w.Runs }

// Alone implements [trial.Recorded].
func (w *World) Alone() bool { return w.Undisturbed }

// UsesRealClock tells the lab which trials to guard against suspensions and a saturated machine.
func (w *World) UsesRealClock(spec trial.Spec) (uses, isKnown bool) {
	return w.IsRealTime != nil && w.IsRealTime(spec), w.IsRealTime != nil
}

// Protocols implements [trial.World].
func (w *World) Protocols() []string {
	var names []string
	for name := range w.Observes {
		names = append(names, name)
	}
	return names
}

// Measures implements [trial.World].
func (w *World) Measures(protocol string) []trial.Measure { return w.Observes[protocol] }

// Package implements [trial.World].
func (w *World) Package(string) string { return w.Members }

// DatasetNames implements [trial.World]. A program brings its own data.
func (w *World) DatasetNames(trial.Spec) []string { return nil }

// Check implements [trial.World].
func (w *World) Check(spec trial.Spec) error {
	_, err := w.ask(context.Background(), request{Check: &spec})
	return err
}

// CheckKeys implements [trial.KeyChecker].
func (w *World) CheckKeys(spec trial.Spec) error {
	if w.Supports == nil {
		return nil
	}
	return w.Supports(spec)
}

// Run implements [trial.World].
func (w *World) Run(ctx context.Context, spec trial.Spec) (trial.Observations, error) {
	a, err := w.ask(ctx, request{Run: &spec})
	if err == nil && a.Observations == nil {
		err = fmt.Errorf("world %s: the program's response to a run request contains no observations", w.Called)
	}
	if err != nil {
		return trial.Observations{}, err
	}
	return *a.Observations, nil
}

// ask starts the program for one request. Ending ctx kills the program, but not the
// processes that it has started. ask waits for those that hold its output open.
func (w *World) ask(ctx context.Context, r request) (a answer, err error) {
	if w.WatchProgram != nil {
		check := w.WatchProgram()
		defer func() { err = cmp.Or(check(), err) }()
	}
	program, err := w.Program(ctx)
	if err != nil {
		return answer{}, fmt.Errorf("world %s: %w", w.Called, err)
	}
	line, err := json.Marshal(r)
	if err != nil {
		return answer{}, err
	}
	var out, problems bytes.Buffer
	cmd := exec.CommandContext(ctx, program, w.Arguments...)
	cmd.Dir = w.Dir
	cmd.Stdin, cmd.Stdout, cmd.Stderr = bytes.NewReader(append(line, '\n')), &out, &problems
	if err := cmd.Run(); err != nil {
		if ctx.Err() != nil {
			return answer{}, ctx.Err()
		}
		return answer{}, fmt.Errorf("world %s: %s: %w%s", w.Called, filepath.Base(program), err, firstLines(problems.String()))
	}
	if err := json.NewDecoder(bytes.NewReader(out.Bytes())).Decode(&a); err != nil {
		return answer{}, fmt.Errorf("world %s: the response from %s is not one line of JSON: %w%s", w.Called, filepath.Base(program), err, firstLines(problems.String()))
	}
	if a.Error != nil {
		return answer{}, a.Error.err()
	}
	for name, values := range gjson.GetBytes(out.Bytes(), "observations.samples").Map() {
		isMeasured := r.Run != nil && slices.Contains(r.Run.Measure, name)
		if isMeasured && slices.ContainsFunc(values.Array(), func(v gjson.Result) bool { return v.Type == gjson.Null }) { // It was decoded as 0.
			return answer{}, fmt.Errorf("world %s: metric %s has a null among its values; leave missing values out of the list "+
				"(JavaScript writes NaN and Infinity as null)", w.Called, name)
		}
	}
	return a, nil
}

// firstLines is the beginning of what a program had to say about its failure.
func firstLines(text string) string {
	const enough = 12
	lines := strings.Split(strings.TrimSpace(text), "\n")
	if len(lines) > enough {
		lines = append(lines[:enough], "…")
	}
	if lines[0] == "" {
		return ""
	}
	return ":\n" + strings.Join(lines, "\n")
}

// GoProgram returns a [World.Program] that is built with the go command when it is
// first asked for: package pkg of the module in folder module, into the file at
// path, with any flags of go build.
func GoProgram(module, pkg, path string, flags ...string) func(context.Context) (string, error) {
	built := make(chan error, 1)
	built <- errNotBuilt
	return func(ctx context.Context) (string, error) {
		err := <-built
		defer func() { built <- err }()
		if !errors.Is(err, errNotBuilt) {
			return path, err
		}
		if _, absent := os.Stat(module); absent != nil {
			err = errors.New("this world is built from source, so it needs Go and a checkout of swimlab; " +
				"keep your flags, give the definition's file instead of its name, and add --root CHECKOUT " +
				"(to record: `repro run experiments/PAPER/NAME.yaml --rerecord --root CHECKOUT`)")
			return path, err
		}
		cmd := exec.CommandContext(ctx, "go", slices.Concat([]string{"build", "-o", path}, flags, []string{pkg})...)
		cmd.Dir = module
		if text, failed := cmd.CombinedOutput(); failed != nil {
			if ctx.Err() != nil {
				return path, ctx.Err() // not its fault: another may try again
			}
			err = fmt.Errorf("%s in %s cannot be built: %w; check that Go is installed, and run `go mod download` in that directory%s", pkg, module, failed, firstLines(string(text)))
			return path, err
		}
		err = nil
		return path, nil
	}
}

var errNotBuilt = errors.New("not built yet")
