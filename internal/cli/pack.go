package cli

import (
	"bytes"
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/workspace"
	"github.com/swimlab/swimlab/internal/publish"
	"github.com/swimlab/swimlab/internal/publish/archive"
	"github.com/swimlab/swimlab/internal/text/atomicfile"
	"github.com/swimlab/swimlab/internal/text/number"
)

func newPackCommand(s *session) *cobra.Command {
	var file string
	cmd := &cobra.Command{
		Use:   "pack EXPERIMENT...",
		Short: "Pack experiments into one archive for an artifact evaluation",
		Long: `Run what is missing of the experiments and pack them for a reviewer: source and modules,
results, figures, tables, the datasets that they use, a guide with the
claims, and a script that builds and checks all of it without a network.

It takes the files of the workspace that no .gitignore names, and lists them. Hidden files
stay out unless Git tracks them. In a checkout of swimlab, so do untracked files outside
experiments/ and paper/, except Go code. A link is replaced by the file that it leads to.
If you have edited swimlab, the guide says so, and swimlab.diff shows how.`,
		Example: `  repro pack lifeguard2018/... -o artifact.zip
  repro unpack artifact.zip`,
		Args:              wants(1, -1, "the experiments to pack, such as lifeguard2018/..."),
		ValidArgsFunction: s.experimentNames,
		RunE: func(cmd *cobra.Command, args []string) error {
			if !s.publishes() {
				return fmt.Errorf("pack is about the standard profile, and the profile is set to %s", s.profile)
			}
			if err := cmp.Or(needsGo("pack"), archive.Replaceable(file), s.builtFromRoot()); err != nil {
				return err
			}
			l, definitions, plans, err := s.plannedToRun(cmd, args, everyCell)
			if err != nil {
				return err
			}
			if at := slices.IndexFunc(plans, func(p *run.Plan) bool { return p.Definition.Loose() }); at >= 0 {
				return fmt.Errorf("%s is in no workspace; want it below experiments/FOLDER/ of one, which `repro init` makes", plans[at].Definition.File())
			}
			if err := cmp.Or(refuseProgram(plans, "an archive"), checkLockedReferences(l, plans)); err != nil {
				return err
			}
			writeNotes(cmd.ErrOrStderr(), l.WarnOfHiddenData(plans...))
			if _, err := watched(cmd, l, plans, l.Run); err != nil {
				return err
			}
			if err := s.upToDate(l, definitions, plans, args); err != nil {
				return err
			}
			var out bytes.Buffer
			name := strings.TrimSuffix(filepath.Base(file), filepath.Ext(file))
			packed := archive.New(&out, name)
			if err := s.pack(cmd, l, plans, packed); err != nil {
				return failure{err}
			}
			if err := atomicfile.Write(file, out.Bytes()); err != nil {
				return failure{err}
			}
			fmt.Fprintln(cmd.OutOrStdout(), strings.Join(packed.Inventory(), "\n"))
			fmt.Fprintf(cmd.OutOrStdout(), "%s: %d MB, %s. Try it as a reviewer would: repro unpack %[1]s\n", file, out.Len()/1e6, number.Counted(len(plans), "experiment"))
			return nil
		},
	}
	cmd.Flags().StringVarP(&file, "output", "o", "artifact.zip", "the archive to write")
	return s.heeds(cmd, "workers root results")
}

// packedProgram is the program that a reviewer builds, and where the archive has swimlab's files.
func (s *session) packedProgram() (program archive.Program, swimlab string) {
	if s.program != nil {
		program = archive.Program{Module: s.root, Place: ".", Package: "./" + s.program.Folder}
		if s.program.IsOfExecutable {
			program.Linker = run.PackedLinkerFlag(workspace.Module)
		}
		return program, "vendor/" + workspace.Module + "/"
	}
	if s.workspace.Kind == workspace.Own {
		return archive.Program{Module: s.home, Place: "swimlab", Package: "./cmd/repro"}, "swimlab/"
	}
	return archive.Program{Module: s.root, Place: ".", Package: "./cmd/repro"}, ""
}

// builtFromRoot refuses to pack if this program was built from other source than the archive
// gets: a reviewer would compute other results.
func (s *session) builtFromRoot() error {
	command := "go run ./cmd/repro pack"
	if s.program != nil {
		if err := s.program.CheckModule(s.workspace); err != nil {
			return err
		}
		command = "go run . pack"
	}
	if name := s.findEditSinceBuild(); name != "" {
		return fmt.Errorf("%s has changed since this program was built; want `%s`, or a new build", name, command)
	}
	return nil
}

// upToDate refuses to pack a paper/ that reviewers would find to differ from its results.
func (s *session) upToDate(l *lab.Lab, definitions []*define.Definition, plans []*run.Plan, args []string) error {
	lock, err := l.Lock()
	if err != nil {
		return err
	}
	published := publish.Published(lock, plans)
	if len(published) == 0 {
		return nil
	}
	found, err := verified(l, definitions, published)
	if err == nil && len(found.Different) > 0 {
		err = failure{fmt.Errorf("%s: %s; `%s run %s` brings paper/ up to date, then pack",
			found.Different[0].Name, found.Different[0].Problem, s.nameCommand(), strings.Join(args, " "))}
	}
	return err
}

// pack fills the archive.
func (s *session) pack(cmd *cobra.Command, l *lab.Lab, plans []*run.Plan, to *archive.Writer) error {
	store, err := s.store()
	if err != nil {
		return err
	}
	lock, err := l.Lock()
	if err != nil {
		return err
	}
	c := archive.Contents{
		Lab: l, Plans: plans, Datasets: store, Assets: s.assets(),
		Repeat: func(p *run.Plan, sample int) error { return s.repeat(cmd, l, []*run.Plan{p}, sample) },
		Warnings: func(claims []judge.Claim) ([]string, error) {
			notes, err := publish.ExperimentNotes(l, plans, claims)
			return slices.Concat(publish.Since(l, lock, claims), publish.OriginNotes(l, plans), notes), err
		},
	}
	c.Program, c.Swimlab = s.packedProgram()
	return to.Pack(cmd.Context(), c)
}

func newUnpackCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "unpack ARCHIVE [FOLDER]",
		Short: "Unpack an archive of repro pack, build it and check its results",
		Long: `Unpack an archive into a new folder, named after it unless you name one, hold every file
against its checksum, and run the script that a reviewer runs: reproduce.sh.`,
		Example: "  repro unpack artifact.zip",
		Args:    wants(1, 2, "an archive that repro pack wrote, and perhaps the folder to make"),
		RunE: func(cmd *cobra.Command, args []string) error {
			into := strings.TrimSuffix(filepath.Base(args[0]), filepath.Ext(args[0]))
			if len(args) == 2 {
				into = args[1]
			}
			if err := archive.Extract(args[0], into); err != nil {
				return err
			}
			script := exec.CommandContext(cmd.Context(), "sh", "reproduce.sh")
			script.Env = append(os.Environ(), unpacking+"=1")
			script.Dir, script.Stdout, script.Stderr = into, cmd.OutOrStdout(), cmd.ErrOrStderr()
			if err := script.Run(); err != nil {
				return failure{fmt.Errorf("%s: reproduce.sh: %w", into, err)}
			}
			return nil
		},
	}
}
