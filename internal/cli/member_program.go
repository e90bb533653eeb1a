package cli

import (
	"errors"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/viper"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/workspace"
	"github.com/swimlab/swimlab/internal/publish/paper"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds/program"
)

// unpacking is set in the environment of what `repro unpack` runs, because an archive's repro.yaml is a stranger's.
const unpacking = "REPRO_UNPACKING"

func addProgramFlag(cmd *cobra.Command) {
	cmd.Flags().String(scenario.MemberProgram, "", "command that starts one member of your own SWIM implementation (default: member-program in repro.yaml)")
}

// findProgram reads the member's command. That of the flag starts in the current folder, and that of repro.yaml
// beside the file. A learner's folder has no definitions and so is no workspace; the file is sought upwards here.
func (s *session) findProgram(cmd *cobra.Command) (*program.Command, error) {
	if flag := cmd.Flags().Lookup(scenario.MemberProgram); flag != nil && flag.Changed {
		return &program.Command{Line: flag.Value.String()}, nil
	}
	return s.configuredProgram()
}

// configuredProgram reads the member's command from repro.yaml.
func (s *session) configuredProgram() (*program.Command, error) {
	for dir := s.workspace.Dir; ; dir = filepath.Dir(dir) {
		file, settings := filepath.Join(dir, workspace.Settings), viper.New()
		if err := readConfig(settings, file); err != nil {
			return nil, err
		}
		switch line := settings.Get(scenario.MemberProgram).(type) {
		case string:
			if home, err := os.UserHomeDir(); err == nil && strings.HasPrefix(line, "~/") { // Only the program is known to be a local path.
				line = `"` + home + `"` + line[1:]
			}
			return &program.Command{Line: line, Dir: dir}, nil
		case nil:
		default:
			return nil, fmt.Errorf("%s: member-program is %v; expected a command on one line, such as python3 member.py", file, line)
		}
		if _, err := os.Stat(file); err == nil || s.workspace.Kind != workspace.Plain || dir == filepath.Dir(dir) {
			return nil, fmt.Errorf("no member program is configured; set %s. To create a starter program, run `repro init my --course python`", program.WhereToName)
		}
	}
}

// programOverride returns the value of --member-program if repro.yaml names a different program.
// The same words can name a different program in another directory.
func (s *session) programOverride(cmd *cobra.Command) string {
	line, _ := cmd.Flags().GetString(scenario.MemberProgram)
	configured, err := s.configuredProgram()
	if err != nil || configured.Line == "" {
		return ""
	}
	here, _ := os.Stat(".")
	there, _ := os.Stat(configured.Dir)
	if os.SameFile(here, there) && slices.Equal(strings.Fields(line), strings.Fields(configured.Line)) {
		return ""
	}
	return line
}

// withProgram adds --member-program to a job's request, unless none of its experiments uses a member program.
func (s *session) withProgram(cmd *cobra.Command, j job) job {
	usesProgram := func(d *define.Definition) bool {
		p, err := j.project.Runner.Outline(d, j.request)
		return err == nil && p.RunsProgram() // Planning reports the error.
	}
	if override := s.programOverride(cmd); override != "" && slices.ContainsFunc(j.chosen, usesProgram) {
		j.request.MemberProgram.Override = override
		j.chosen = slices.DeleteFunc(slices.Clone(j.chosen), func(d *define.Definition) bool { return d.Control() != nil })
	}
	return j
}

// beginProgramRun allows a job's member program to start, if it has one, and keeps its results apart from those of other runs.
func (s *session) beginProgramRun(cmd *cobra.Command, j job) (end func(), err error) {
	if !slices.ContainsFunc(j.plans, runsProgram) {
		return func() {}, nil
	}
	command, err := s.findProgram(cmd)
	if err != nil {
		return nil, err
	}
	release, err := s.allowProgram(cmd)
	if err != nil {
		return nil, err
	}
	discard, err := j.project.Runner.StageProgramResults(j.plans, command.Line)
	if err != nil {
		release()
		return nil, failure{err}
	}
	if j.request.MemberProgram.Override != "" && !j.project.Borrowed {
		writeNotes(cmd.ErrOrStderr(), []string{"--member-program differs from repro.yaml, so this run doesn't update paper/. " +
			"To publish this program's results, name it in repro.yaml."})
	}
	return func() { discard(); release() }, nil
}

// allowProgram lets the trials of this command start the user's program. The caller calls release when they are over.
func (s *session) allowProgram(cmd *cobra.Command) (release func(), err error) {
	if os.Getenv(unpacking) != "" {
		return nil, errors.New("`repro unpack` never starts a member-program; " +
			"review the command in the unpacked repro.yaml, and then use `repro run` in that directory")
	}
	command, err := s.findProgram(cmd)
	if err != nil {
		return nil, err
	}
	command.Waiting = func(e program.Event) {
		fmt.Fprintf(cmd.ErrOrStderr(), "still waiting for member %d to answer %q: the machine is busy, or the program is stuck, "+
			"has not flushed its output, or omitted \"do\" from its reply\n",
			e.Me, e.Type)
	}
	command.Building = func(build string) { fmt.Fprintln(cmd.ErrOrStderr(), "Building the member program:", build) }
	signals := slices.DeleteFunc(slices.Clone(program.TerminalSignals), signal.Ignored) // as under nohup
	ctx, stop := signal.NotifyContext(cmd.Context(), append(signals, os.Interrupt)...)
	cmd.SetContext(program.Allow(ctx, command))
	release = func() { command.Close(); stop() }
	if err := command.Prepare(ctx); err != nil {
		release()
		return nil, err
	}
	return release, nil
}

// startsProgram says whether [session.allowProgram] was called. Such a command keeps no trials to go on from.
func startsProgram(cmd *cobra.Command) bool {
	return cmd.Context() != nil && program.Allowed(cmd.Context())
}

func runsProgram(p *run.Plan) bool { return p.RunsProgram() }

// refuseProgram is for the commands that keep or pass on trials.
func refuseProgram(plans []*run.Plan, command string) error {
	if i := slices.IndexFunc(plans, runsProgram); i >= 0 {
		return fmt.Errorf("%s uses a member-program, which %s does not support because swimlab cannot track changes to its code; use plain `repro run`",
			plans[i].Definition.Address(), command)
	}
	return nil
}

// listSkippedPrograms returns the experiments whose trials `repro verify` can't repeat.
func listSkippedPrograms(plans []*run.Plan) (skipped []paper.FileProblem) {
	for _, p := range plans {
		if p.RunsProgram() {
			skipped = append(skipped, paper.FileProblem{Name: p.Definition.Address(), Problem: run.ProgramSkipped})
		}
	}
	return skipped
}

// blameProgram gives a mistake of the user's program the exit status of a failed trial.
func blameProgram(err error) error {
	if _, is := errors.AsType[program.Mistake](err); is {
		return failure{err}
	}
	return err
}
