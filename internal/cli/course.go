package cli

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/lab/course"
	"github.com/swimlab/swimlab/internal/lab/workspace"
	"github.com/swimlab/swimlab/internal/publish/grade"
	"github.com/swimlab/swimlab/internal/text/input"
	"github.com/swimlab/swimlab/internal/text/shellword"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// initCourse is `repro init --course`.
func (s *session) initCourse(out io.Writer, dir, language string) error {
	starter, err := course.StarterOf(language)
	if err != nil {
		return err
	}
	home, err := s.workspace.Unpack(s.carried)
	if err != nil {
		return err
	}
	files, err := starter.Files(s.carried, filepath.ToSlash(home))
	if err != nil {
		return err
	}
	if course.IsDirectory(dir) {
		workspace.Workspace{Dir: dir}.KeepSource(home)
		return updateCourse(out, dir, files)
	}
	if err := workspace.Create(dir, files, nil); err != nil {
		return err
	}
	workspace.Workspace{Dir: dir}.KeepSource(home) // the lessons link to its pages
	first := course.Stages()[0]
	fmt.Fprintf(out, "Created the course in %s. In that directory, read %s, edit %s, and run `repro run %s`.\n", dir, first.Lesson(), starter.File, first.Address())
	return nil
}

// updateCourse is `repro init --course` in an existing course directory.
func updateCourse(out io.Writer, dir string, files map[string][]byte) error {
	changed, backup, err := course.UpdatePages(dir, files)
	if err != nil {
		return err
	}
	if changed == 0 {
		fmt.Fprintln(out, "The lessons are already up to date.")
		return nil
	}
	fmt.Fprintln(out, "Updated the lessons. Your code and repro.yaml are unchanged.")
	if backup != "" {
		fmt.Fprintf(out, "Copies of the replaced pages are in %s.\n", backup)
	}
	return nil
}

// courseDir is where the learner's lessons are, if there are any.
func (s *session) courseDir() string {
	if command, err := s.configuredProgram(); err == nil {
		return command.Dir
	}
	return s.workspace.Dir
}

// laterStagesNote explains how to get to the stages that course/... leaves out in dir. It returns "" if there are none.
func laterStagesNote(dir string) string {
	installed := len(course.StagesIn(dir))
	var later []string
	for _, stage := range course.Stages()[installed:] {
		later = append(later, stage.Address())
	}
	switch {
	case later == nil:
		return ""
	case course.IsDirectory(dir):
		return fmt.Sprintf("Your course directory ends at lesson %d. To add the newer lessons, run `repro init . --course python` there "+
			"(or javascript, or go). Your code won't be changed.\n", installed)
	}
	return fmt.Sprintf("Outside a course directory, course/... ends at stage %d. To grade every stage, run `repro run course/... %s`.\n",
		installed, strings.Join(later, " "))
}

const maxCourseTrials = 10_000

// courseTrials reads --set trials=N, the only parameter of a stage that a learner can change.
func courseTrials(cmd *cobra.Command) (trials int, err error) {
	sets, _ := cmd.Flags().GetStringArray("set")
	for _, set := range sets {
		value, isTrials := strings.CutPrefix(set, "trials=")
		if !isTrials {
			return 0, fmt.Errorf("--set %s does not apply to a course stage, which only accepts --set trials=N. %s", set, useOwnDefinition)
		}
		if trials, err = strconv.Atoi(value); err != nil || trials < 1 || trials > maxCourseTrials {
			return 0, fmt.Errorf("--set %s is not valid; use a number from 1 to %d", set, maxCourseTrials)
		}
	}
	return trials, nil
}

const useOwnDefinition = "To change other settings, write an experiment definition with protocol: member-program"

// namesStage says whether an argument is meant for the course. A workspace's own folder of that name comes first.
func (s *session) namesStage(name string) bool {
	own, _ := fs.Glob(os.DirFS(s.root), course.Folder+"/[^.]*.yaml")
	file, err := os.Stat(name)
	return own == nil && (err != nil || file.IsDir()) && strings.HasPrefix(name+"/", "course/")
}

// openCourse returns the grader of the user's program. The caller calls release when it has graded.
func (s *session) openCourse(cmd *cobra.Command) (g course.Grader, release func(), err error) {
	for _, flag := range strings.Fields("profile world part rerecord accept no-reference") {
		if cmd.Flags().Changed(flag) {
			return g, nil, fmt.Errorf("--%s does not apply to a course stage. %s", flag, useOwnDefinition)
		}
	}
	trials, err := courseTrials(cmd)
	if err != nil {
		return g, nil, err
	}
	store, err := s.store()
	if err != nil {
		return g, nil, err
	}
	release, err = s.allowProgram(cmd)
	return course.Grader{Workers: s.workers, Trials: trials, Open: func(name string) (trial.RTTs, error) { return store.Open(name) }}, release, err
}

// runStages grades the named stages, up to the first that is not passed.
func (s *session) runStages(cmd *cobra.Command, names []string) error {
	var stages, named []*course.Stage
	dir := s.courseDir()
	installed := course.StagesIn(dir)
	for _, name := range names {
		found, err := course.Find(name)
		if err != nil {
			return err
		}
		if len(found) > 1 {
			found = installed
		} else {
			named = append(named, found...)
		}
		stages = append(stages, found...)
	}
	grader, release, err := s.openCourse(cmd)
	if err != nil {
		return err
	}
	defer release()
	status := input.NewMeter(cmd.ErrOrStderr())
	grader.ExamStatus = status.Show
	reporter := grade.Reporter{
		Grader: grader, Pictures: relativeToHere(s.courseReportDir()), Flags: replayFlags(cmd), Progress: cmd.ErrOrStderr(),
		Quote: shellword.Quote,
	}
	if last := stages[len(stages)-1]; last.Number >= len(installed) && (course.IsDirectory(dir) || !slices.Contains(named, last)) {
		defer fmt.Fprint(cmd.ErrOrStderr(), laterStagesNote(dir))
	}
	for i, stage := range stages {
		maySkip := i < len(stages)-1 && !slices.Contains(named, stage)
		report, err := reporter.Report(cmd.Context(), stage, maySkip)
		status.Close()
		if err != nil {
			return failure{err}
		}
		switch out := cmd.OutOrStdout(); s.format {
		case "json":
			err = json.NewEncoder(out).Encode(report)
		case "markdown":
			_, err = fmt.Fprintf(out, "```\n%s```\n", report)
		default:
			_, err = fmt.Fprintln(out, report)
		}
		if err != nil {
			return err
		}
		if !report.Passed && !report.Skipped {
			return failure{fmt.Errorf("%s failed. See the hints above and %s", stage.Address(), stage.Lesson())}
		}
	}
	if s.format != "json" {
		fmt.Fprintln(cmd.OutOrStdout(), grade.NextStep(stages[len(stages)-1]))
	}
	return nil
}

// replayFlags are the flags of this call that `repro trace` needs to find the same program.
func replayFlags(cmd *cobra.Command) (flags string) {
	for _, name := range []string{"root", scenario.MemberProgram} {
		if flag := cmd.Flags().Lookup(name); flag.Changed {
			flags += fmt.Sprintf(" --%s %s", name, shellword.Quote(flag.Value.String()))
		}
	}
	return flags
}

// courseReportDir puts diagrams next to the course's repro.yaml by default, even when grading from a subdirectory.
func (s *session) courseReportDir() string {
	if command, err := s.configuredProgram(); err == nil && s.report == filepath.Join(s.workspace.Dir, "report") {
		return filepath.Join(command.Dir, "report")
	}
	return s.report
}

// relativeToHere shortens a path that lies below the current folder.
func relativeToHere(path string) string {
	here, _ := os.Getwd()
	if short, err := filepath.Rel(here, path); err == nil && filepath.IsLocal(short) {
		return short
	}
	return path
}

var errNoSummary = errors.New("--summary needs the reasons for each suspicion, which member programs don't report; use --picture or --messages")

// traceStage is `repro trace` of a stage. picture is empty for a trace in words.
func (s *session) traceStage(cmd *cobra.Command, name string, seed int, options trial.TraceOptions, picture string) error {
	stages, err := course.Find(name)
	if err != nil {
		return err
	}
	stage := stages[0]
	switch {
	case len(stages) > 1:
		return fmt.Errorf("%s matches every stage; choose one to trace, such as %s", name, stage.Address())
	case options.Summary:
		return errNoSummary
	}
	scene := stage.Scene(seed)
	if i := slices.IndexFunc(options.Members, func(id int) bool { return id < 0 || id >= scene.Capacity() }); i >= 0 {
		return fmt.Errorf("seed %d of %s has no member %d; choose from 0 to %d", seed, name, options.Members[i], scene.Capacity()-1)
	}
	grader, release, err := s.openCourse(cmd)
	if err != nil {
		return err
	}
	defer release()
	if cmd.Flags().Changed("search") {
		return s.searchStage(cmd, grader, stage, seed)
	}
	fmt.Fprintf(cmd.ErrOrStderr(), "%s, seed %d: %s\n", name, seed, scene.Story)
	if picture == "" {
		return blameProgram(grader.Trace(cmd.Context(), stage, seed, options, cmd.OutOrStdout()))
	}
	evidence, err := grader.Illustrate(cmd.Context(), stage, seed, options.Members)
	if err != nil {
		return blameProgram(err)
	}
	if err := grade.Draw(evidence, picture); err != nil {
		return err
	}
	_, err = fmt.Fprintf(cmd.OutOrStdout(), "%s. Saved the diagram to %s.\n", evidence.Sentence, picture)
	return err
}
