package cli

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/notes"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/workspace"
	"github.com/swimlab/swimlab/internal/publish"
	"github.com/swimlab/swimlab/internal/publish/archive"
	"github.com/swimlab/swimlab/internal/publish/paper"
	"github.com/swimlab/swimlab/internal/text/atomicfile"
	"github.com/swimlab/swimlab/internal/text/number"
)

func newPackCommand(s *session) *cobra.Command {
	var file string
	cmd := &cobra.Command{
		Use:   "pack EXPERIMENT...",
		Short: "Package experiments as an archive for artifact evaluation",
		Long: `Run any missing trials, and then package the experiments for a reviewer. The archive contains the
source code and Go modules, results, figures, tables, datasets, a guide that lists the claims, and
a script that builds and checks everything offline. It leaves out a dataset that has no stated
license (see "repro datasets import --license"), unless it is a workspace file that Git tracks.

The archive has the files that the workspace's Git repository or its submodules track, whether
committed or only staged. These need no "git add", unless they are ignored:
  - experiment definitions and Go source
  - the files of "repro init", even if you have edited them
  - recordings, stored results, and the generated files in paper/
  - the PDFs of packed documents. paper/paper.pdf and the PDFs of documents that use the
    experiments are packed even if they are ignored.

Ignored files are left out, and .gitignore applies even outside a Git repository. So are earlier
archives, and untracked hidden files, editor backups, reports, sites, bin/ and top-level zip files.
Any other file may be private, so pack names it and stops until you add or ignore it. It also stops
if a reviewer's check needs an ignored file.

The archive gets its own cache, report/, imported/ and vendor/. If one of your files has a reserved
name, such as SHA256SUMS, it gets the suffix .own. A symbolic link to a file is replaced by its
target, which must be packed too if it is in the workspace.

From a separate clone, or a link to a directory that your repository doesn't track, pack takes only
experiment definitions and the files that repro generated, and names the others. If paper/ is such
a directory, its generated files are packed even if you ignore it. From a Go module that go.mod
takes from another repository, pack takes only source code, embedded files and licenses.

If you have modified swimlab, the guide lists the files, and swimlab.diff has your changes to the
packed ones, provided that the originals are on this machine. The baseline is the copy that "repro
init --go" wrote or, in a checkout, the latest commit that you share with upstream. In a fork, add
upstream as a Git remote so that repro can find that commit.`,
		Example: `  repro pack lifeguard2018/... -o artifact.zip
  repro unpack artifact.zip`,
		Args:              wants(1, -1, "the experiments to pack, such as lifeguard2018/..."),
		ValidArgsFunction: s.experimentNames,
		RunE: func(cmd *cobra.Command, args []string) error {
			if !s.request().Publishes() {
				return fmt.Errorf("pack requires the standard profile, but the profile is set to %s; check REPRO_PROFILE and repro.yaml", s.profile)
			}
			if err := cmp.Or(needsGo("pack"), archive.Replaceable(file), s.builtFromRoot(), s.findPrivateFiles(cmd.Context())); err != nil {
				return err
			}
			j, err := s.loadAndPlan(cmd, s.request(), args, allVersions, everyCell)
			if err != nil {
				return err
			}
			project, definitions, plans := j.project, j.definitions, j.plans
			if at := slices.IndexFunc(plans, func(p *run.Plan) bool { return p.Definition.Loose() }); at >= 0 {
				return fmt.Errorf("%s is not in a workspace; create one with `repro init`, and move the file to its experiments/<paper>/ directory", plans[at].Definition.File())
			}
			if err := cmp.Or(refuseProgram(plans, "an archive"), publish.CheckFileNames(run.DefinitionsOf(plans)...), checkLockedReferences(project, plans)); err != nil {
				return err
			}
			program, _ := s.packedProgram()
			if err := archive.Check(cmd.Context(), project, definitions, plans, program); err != nil {
				return err
			}
			writeNotes(cmd.ErrOrStderr(), notes.WarnOfHiddenData(project.Runner, plans...))
			if _, err := runMissing(cmd, project, plans); err != nil {
				return err
			}
			if err := s.upToDate(cmd.Context(), project, definitions, plans, args); err != nil {
				return err
			}
			var out bytes.Buffer
			name := strings.TrimSuffix(filepath.Base(file), filepath.Ext(file))
			packed := archive.New(&out, name)
			if err := s.pack(cmd, project, plans, packed); err != nil {
				return failure{err}
			}
			if err := atomicfile.Write(file, out.Bytes()); err != nil {
				return failure{err}
			}
			fmt.Fprintln(cmd.OutOrStdout(), strings.Join(packed.Inventory(), "\n"))
			fmt.Fprintf(cmd.OutOrStdout(), "%s: %d MB, %s. Try it as a reviewer would: repro unpack %[1]s\n", file, out.Len()/1e6, number.Counted(len(plans), "experiment"))
			writeNotes(cmd.ErrOrStderr(), packed.WarnOfDatasets())
			return nil
		},
	}
	cmd.Flags().StringVarP(&file, "output", "o", "artifact.zip", "path of the archive to write")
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
		return fmt.Errorf("%s has changed since this program was built; rebuild it, or use `%s`", name, command)
	}
	return nil
}

// upToDate refuses to pack a paper/ that reviewers would find to differ from its results.
func (s *session) upToDate(ctx context.Context, project *lab.Project, definitions []*define.Definition, plans []*run.Plan, args []string) error {
	lock, err := project.Lock()
	if err != nil {
		return err
	}
	published := paper.Published(lock, plans)
	if len(published) == 0 {
		return nil
	}
	found, err := verified(ctx, project, definitions, published)
	if err == nil && found.HasOnlyOrphans() { // Another run wouldn't help.
		return failure{fmt.Errorf("%s %s; correct the document or the definition, and then pack again", found.Different[0].Name, found.Different[0].Problem)}
	}
	if err == nil && len(found.Different) > 0 {
		err = failure{fmt.Errorf("%s: %s; run `%s run %s` to update paper/, and then pack again",
			found.Different[0].Name, found.Different[0].Problem, s.nameCommand(), strings.Join(found.ListToRun(args), " "))}
	}
	return err
}

// pack fills the archive.
func (s *session) pack(cmd *cobra.Command, project *lab.Project, plans []*run.Plan, to *archive.Writer) error {
	store, err := s.store()
	if err != nil {
		return err
	}
	lock, err := project.Lock()
	if err != nil {
		return err
	}
	c := archive.Contents{
		Project: project, Plans: plans, Datasets: store, Assets: s.assets(),
		Repeat: func(p *run.Plan, sample int) error { return s.repeat(cmd, project, []*run.Plan{p}, sample) },
		Warnings: func(results lab.Results) []string {
			summary := notes.Summarize(project.Runner, plans, results.Claims(), results.NotesByPlan())
			return slices.Concat(paper.Since(run.Standard, lock, results.Claims()), notes.OfOrigin(project.Runner, plans),
				run.WarningsOf(run.Experiments(plans)), notes.Texts(summary))
		},
	}
	c.Program, c.Swimlab = s.packedProgram()
	return to.Pack(cmd.Context(), c)
}

func newUnpackCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "unpack ARCHIVE [DIR]",
		Short: `Extract an archive from "repro pack", build it and check its results`,
		Long: `Extract an archive into a new directory, verify the checksum of every file, and run the archive's
reproduce.sh script, as a reviewer would. DIR defaults to the name of the archive.`,
		Example: "  repro unpack artifact.zip",
		Args:    wants(1, 2, "an archive from `repro pack`, and optionally a directory to extract it to"),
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
