package cli

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/google/renameio/v2/maybe"
	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/workspace"
	"github.com/swimlab/swimlab/internal/publish"
	"github.com/swimlab/swimlab/internal/publish/archive"
	"github.com/swimlab/swimlab/internal/publish/draw/number"
	"github.com/swimlab/swimlab/internal/publish/report"
)

func newPackCommand(s *session) *cobra.Command {
	var file string
	cmd := &cobra.Command{
		Use:   "pack EXPERIMENT...",
		Short: "Pack experiments into one archive for an artifact evaluation",
		Long: `Run what is missing of the experiments and pack them for a reviewer: source and modules,
results, figures, tables, the datasets that they use, a guide with the
claims, and a script that builds and checks all of it without a network.`,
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
			if _, err := watched(cmd, l, plans, l.Run); err != nil {
				return err
			}
			if err := upToDate(l, definitions, plans, args); err != nil {
				return err
			}
			var out bytes.Buffer
			name := strings.TrimSuffix(filepath.Base(file), filepath.Ext(file))
			if err := s.pack(cmd, l, plans, archive.New(&out, name)); err != nil {
				return failure{err}
			}
			if err := maybe.WriteFile(file, out.Bytes(), 0o644); err != nil {
				return failure{err}
			}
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
		return archive.Program{Module: s.root, Place: ".", Package: "./" + s.program.Folder}, "vendor/" + workspace.Module + "/"
	}
	if s.workspace.Kind == workspace.Own {
		return archive.Program{Module: s.home, Place: "swimlab", Package: "./cmd/repro"}, "swimlab/"
	}
	return archive.Program{Module: s.root, Place: ".", Package: "./cmd/repro"}, ""
}

// builtFromRoot refuses to pack if this program was built from other source than the archive
// gets: a reviewer would compute other results.
func (s *session) builtFromRoot() error {
	if s.program != nil {
		return s.program.BuiltFrom(s.workspace)
	}
	for _, folder := range slices.Sorted(maps.Keys(s.code.Trees)) {
		tree := s.code.Trees[folder]
		err := fs.WalkDir(tree, ".", func(name string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() {
				return err
			}
			built, err := fs.ReadFile(tree, name)
			if err != nil {
				return err
			}
			name = path.Join(folder, name)
			if here, err := os.ReadFile(filepath.Join(s.swimlab(), name)); err == nil && !bytes.Equal(here, built) {
				return fmt.Errorf("%s has changed since this program was built; want `go run ./cmd/repro pack`, or a new build", name)
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// upToDate refuses to pack a paper/ that reviewers would find to differ from its results.
func upToDate(l *lab.Lab, definitions []*define.Definition, plans []*run.Plan, args []string) error {
	lock, err := l.Lock()
	if err != nil {
		return err
	}
	published := publishedOf(lock, plans)
	if len(published) == 0 {
		return nil
	}
	found, err := verified(l, definitions, published)
	if err == nil && len(found.Different) > 0 {
		err = failure{fmt.Errorf("%s: %s; `repro run %s` brings paper/ up to date, then pack", found.Different[0].Name, found.Different[0].Problem, strings.Join(args, " "))}
	}
	return err
}

// pack fills the archive.
func (s *session) pack(cmd *cobra.Command, l *lab.Lab, plans []*run.Plan, to *archive.Writer) error {
	claims, err := l.Judge(plans)
	if err != nil {
		return err
	}
	guide := archive.Guide{Commit: run.Commit(s.root)}
	if guide.Experiments, err = s.described(cmd, l, plans, claims); err != nil {
		return err
	}
	guide.Smallest = slices.MinFunc(guide.Experiments, func(a, b archive.Experiment) int { return cmp.Compare(a.Processor, b.Processor) }).Address

	guide.Program, guide.Swimlab = s.packedProgram()
	if guide.Go, err = to.AddProgram(cmd.Context(), guide.Program); err != nil {
		return err
	}
	if err := to.AddFolder(cmd.Context(), ".", s.root); err != nil {
		return err
	}
	scratch, err := os.MkdirTemp("", "repro-pack-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	site := publish.Site(l, plans, claims, publish.Evaluator(l))
	if err := site.Write(filepath.Join(scratch, "report"), report.Options{AssetsDir: s.assets()}); err != nil {
		return err
	}
	if err := to.AddTree("", scratch); err != nil {
		return err
	}
	for _, p := range plans {
		for _, file := range l.Files(p) {
			name := path.Join(".repro", "results", filepath.Base(filepath.Dir(file)), filepath.Base(file))
			if err := to.AddFile(name, file); err != nil && !errors.Is(err, fs.ErrNotExist) {
				return err
			}
		}
	}
	if guide.Datasets, err = s.packDatasets(plans, to); err != nil {
		return err
	}
	lock, err := l.Lock()
	if err == nil {
		guide.Warnings, err = s.notes(l, plans, claims, lock)
	}
	if err != nil {
		return err
	}
	_, missing := os.Stat(filepath.Join(s.assets(), report.ScriptName))
	guide.Script, guide.Title, guide.Disk = missing == nil, strings.Join(publish.Titles(l, plans), "; "), to.Size()
	text, err := guide.Text()
	if err == nil {
		err = to.Add("ARTIFACT.md", text, 0o644)
	}
	if err != nil {
		return err
	}
	if text, err = guide.Reproduce(); err == nil {
		err = to.Add("reproduce.sh", text, 0o755)
	}
	return errors.Join(err, to.Close())
}

// described lists the experiments with their claims. A few trials of each run again: they
// prove the results, and tell how long all of them take.
func (s *session) described(cmd *cobra.Command, l *lab.Lab, plans []*run.Plan, claims []judge.Claim) ([]archive.Experiment, error) {
	const sample = 16
	var all []archive.Experiment
	number := 0
	for _, p := range plans {
		began := time.Now()
		if err := s.repeat(cmd, l, []*run.Plan{p}, sample); err != nil {
			return nil, err
		}
		e := archive.Experiment{Address: p.Definition.Address(), Question: strings.Join(strings.Fields(p.Definition.Question), " "), Trials: len(p.Cells) * p.Trials}
		e.Processor = time.Since(began) * time.Duration(min(l.Workers, sample)*e.Trials) / time.Duration(min(sample, max(e.Trials, 1)))
		for _, c := range claims {
			if c.Experiment == e.Address {
				number++
				published, measured := c.Texts()
				e.Claims = append(e.Claims, archive.Claim{
					Number: number, Statement: c.Statement, Location: c.Location, Published: published, Measured: measured, Verdict: c.Verdict.Words(),
				})
			}
		}
		all = append(all, e)
	}
	return all, nil
}

// packDatasets packs those that are not computed, as far as their licences are stated, and
// describes all.
func (s *session) packDatasets(plans []*run.Plan, to *archive.Writer) ([]string, error) {
	used := map[string]bool{}
	for _, p := range plans {
		for _, c := range p.Cells {
			for name := range c.Spec.Datasets {
				name, _, _ = strings.Cut(name, ":")
				used[name] = true
			}
			for _, name := range c.Missing {
				name, _, _ = strings.Cut(name, ":")
				used[name] = true
			}
		}
	}
	store, err := s.store()
	if err != nil {
		return nil, err
	}
	lines := []string{}
	for _, name := range slices.Sorted(maps.Keys(used)) {
		set, err := store.Dataset(name)
		if err != nil {
			return nil, err
		}
		line := fmt.Sprintf("`%s`: %s. Licence: %s.", name, strings.TrimSuffix(set.Title, "."), strings.TrimSuffix(set.Licence, "."))
		dir, err := store.Folder(name)
		switch {
		case dir == "" && set.Kind == datasets.KindIncluded:
			line += fmt.Sprintf(" It is not in this archive: its trials are read, not recomputed, until `repro datasets fetch %s` has run.", set.Name)
		case err != nil || dir != "" && strings.HasPrefix(set.Licence, notStated):
			line += " It is not in this archive, and experiments that need it are skipped."
		case dir != "":
			if err := to.AddTree(path.Join("imported", set.Name), dir); err != nil {
				return nil, err
			}
		}
		lines = append(lines, line)
	}
	return lines, nil
}

// notStated begins the licence of a dataset of which nobody knows it.
const notStated = "not stated"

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
			script.Dir, script.Stdout, script.Stderr = into, cmd.OutOrStdout(), cmd.ErrOrStderr()
			if err := script.Run(); err != nil {
				return failure{fmt.Errorf("%s: reproduce.sh: %w", into, err)}
			}
			return nil
		},
	}
}
