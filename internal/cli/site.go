package cli

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/workspace"
	"github.com/swimlab/swimlab/internal/publish/public"
	"github.com/swimlab/swimlab/internal/publish/report"
	"github.com/swimlab/swimlab/internal/publish/serve"
	"github.com/swimlab/swimlab/internal/text/number"
)

func newSiteCommand(s *session) *cobra.Command {
	return s.heeds(&cobra.Command{
		Use:   "site DIR",
		Short: "Export the essay, the course, the docs and the report as a static site",
		Long: `Write the pages of "repro serve" to a directory. Copy the directory to any static web
server, or open its index.html directly. The simulator runs in the visitor's browser.

The site gets a new report of the experiments as they are defined, from cached and committed results.
Nothing comes from report/ or --report, so your runs of other files or with --set stay private. If
you ran the experiments with --profile or --results, give this command the same flags.

The site leaves out files that Git ignores. A new page or README also needs "git add". If you repeat
the command, it removes the pages that it no longer writes, and leaves your own files in DIR.

This command needs Go to compile the simulator to WebAssembly, which takes a minute
or two the first time. See docs/install-and-host.md for hosting instructions.`,
		Example: "  repro site site\n  xdg-open site/index.html",
		Args:    wants(1, 1, "an output directory"),
		RunE: func(cmd *cobra.Command, args []string) error {
			store := datasets.Computed() // a site passes on nobody's measurements
			if err := cmp.Or(needsGo("site"), serve.Replaceable(args[0])); err != nil {
				return err
			}
			if err := s.withholdIgnored(cmd); err != nil {
				return err
			}
			pages, err := s.livePages(cmd.Context(), store)
			if err != nil {
				return err
			}
			// The workspace's report has pages of whatever ran last, which may be private.
			if pages.Report, err = os.MkdirTemp("", "swimlab-report-"); err != nil {
				return failure{err}
			}
			defer os.RemoveAll(pages.Report)
			if err := (&fullReport{session: s, notes: cmd.ErrOrStderr()}).draw(pages.Report, report.Pending{}); err != nil {
				return err
			}
			fmt.Fprintln(cmd.ErrOrStderr(), "Compiling the simulator to WebAssembly. This takes a minute or two the first time.")
			if err := serve.WriteSite(cmd.Context(), args[0], s.swimlab(), pages, report.Copy); err != nil {
				return failure{err}
			}
			fmt.Fprintln(cmd.OutOrStdout(), filepath.Join(args[0], "index.html"))
			return nil
		},
	}, "profile set root results report")
}

// findPrivateFiles tells the session which files a site or an archive must not quote. It fails if Git can't say.
func (s *session) findPrivateFiles(ctx context.Context) error {
	if s.workspace.Kind == workspace.Plain { // All of the project's files are swimlab's own.
		s.isPrivate = func(string) bool { return false }
		return nil
	}
	files, err := public.List(ctx, s.root)
	if err == nil {
		s.isPrivate = files.Lacks
	}
	return err
}

// withholdIgnored makes the session skip the definitions that Git ignores, and those that extend one, because a site
// shows their text and results.
func (s *session) withholdIgnored(cmd *cobra.Command) error {
	if err := s.findPrivateFiles(cmd.Context()); err != nil {
		return err
	}
	j, err := s.loadAll()
	if err != nil {
		return err
	}
	for _, d := range j.definitions {
		for _, base := range d.Lineage() {
			if s.isPrivate(base.File) && !slices.Contains(s.withheld, d.File()) {
				s.withheld = append(s.withheld, d.File())
			}
		}
	}
	if s.withheld != nil {
		writeNotes(cmd.ErrOrStderr(), []string{"not in the site, because Git ignores it or its base: " + number.InShort(s.withheld)})
	}
	return nil
}
