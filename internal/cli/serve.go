package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"html/template"
	"maps"
	"net/url"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish"
	"github.com/swimlab/swimlab/internal/publish/public"
	"github.com/swimlab/swimlab/internal/publish/report"
	"github.com/swimlab/swimlab/internal/publish/serve"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds/settings"
	"github.com/swimlab/swimlab/internal/worlds/sim"
)

func newServeCommand(s *session) *cobra.Command {
	var addr string
	cmd := &cobra.Command{
		Use:   "serve",
		Short: "Browse the interactive essay, the course, the docs and the report",
		Long: `Start a local web server for the swimlab site. The home page is an interactive essay
that explains SWIM, Lifeguard and Vivaldi. The site also has the course, the manual,
animated replays of simulated trials, literature notes, and the report of your results.

The URL holds each page's state, so you can bookmark or share what you see.
The server works offline, and accepts connections only from this machine.
In a clone, it shows a new page only after you "git add" it and restart the server. New Go files and
experiment definitions need only the restart.
To host the site for other people, use "repro site". Press Ctrl-C to stop the server.`,
		Example: `  repro serve
  repro serve --addr 127.0.0.1:0
  chromium --headless --window-size=1400,860 --virtual-time-budget=20000 --screenshot=live.png \
    'http://127.0.0.1:8080/coordinates?dataset=wondernetwork242&space=sphere&t=end&theme=light'`,
		Args: wants(0, 0, "no arguments"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			store, err := s.store()
			if err != nil {
				return err
			}
			listener, err := serve.Listen(addr)
			if err != nil {
				return err
			}
			pages, err := s.livePages(cmd.Context(), store.WithoutFetching())
			if err != nil {
				return errors.Join(err, listener.Close())
			}
			full := &fullReport{session: s, notes: cmd.ErrOrStderr()}
			defer full.removeTemporary()
			pages.PrepareReport, pages.ReportProgress = full.prepare, full.progress.Load
			fmt.Fprintf(cmd.OutOrStdout(), "http://%s/ is serving the swimlab site. Press Ctrl-C to stop.\n", listener.Addr())
			return serve.Serve(cmd.Context(), listener, serve.Handler(pages))
		},
	}
	cmd.Flags().StringVar(&addr, "addr", "127.0.0.1:8080", "loopback address and port to listen on; port 0 picks a free port")
	return s.heeds(cmd, "profile set root results report")
}

// livePages are the pages with the datasets of store. Without a root they have no definitions.
func (s *session) livePages(ctx context.Context, store *datasets.Store) (serve.Config, error) {
	pages := serve.Config{Report: s.report, IsOfReport: report.Owns, Sources: s.carried, Cells: serve.Cells{}}
	pages.ReadECharts = func() []byte {
		script, _ := report.ReadScript(s.assets()) // The remedy for a damaged copy is the same as for a missing one.
		return script
	}
	var sweeps []*run.Plan
	if s.root != "" {
		j, err := s.loadAll()
		if err != nil {
			return pages, err
		}
		for _, d := range lab.Current(j.definitions) {
			if !slices.Contains(d.Worlds, "simulation") || d.Control() != nil {
				continue
			}
			p, err := j.project.Runner.Outline(d, j.request)
			if err != nil {
				return pages, err
			}
			if !slices.ContainsFunc(p.Cells, func(c run.Cell) bool { return c.Spec.World == "simulation" }) {
				continue // The simulator is only an alternative, for --world.
			}
			sweeps = append(sweeps, p)
			pages.Definitions = append(pages.Definitions, d.Lineage())
			for _, c := range p.Cells {
				pages.Cells[d.ID] = append(pages.Cells[d.ID], serve.NamedCell{Name: p.Name(c), Spec: c.Spec})
			}
		}
		pages.Sources = public.OpenSource(ctx, s.swimlab())
		pages.Literature = func() (template.HTML, error) {
			return publish.Literature(pages.Sources, "source", "report")
		}
		pages.Replays = map[string]func(context.Context, url.Values) ([]byte, error){
			"figures": func(ctx context.Context, query url.Values) ([]byte, error) {
				return publish.Try(ctx, j.project, j.definitions, query)
			},
		}
	}
	groups, embeddings := entries(store, sweeps)
	pages.Catalogue = func() (any, error) { return serve.NewCatalogue(store, groups, embeddings) }
	replays := environment(store, pages.Cells).Replays()
	maps.Copy(replays, pages.Replays)
	pages.Replays = replays
	return pages, nil
}

func environment(store *datasets.Store, cells serve.Cells) serve.Environment {
	return serve.Environment{
		World:   sim.NewWorld(func(name string) (trial.RTTs, error) { return store.Open(name) }),
		Open:    store.Open,
		Seed:    run.Seed,
		Resolve: cells.Resolver(run.Seed),
	}
}

// entries lists the sweeps for the two pages. A definition of groups stands among
// those of embeddings, too, where its members keep coordinates, to say which page
// has its replays.
func entries(store *datasets.Store, sweeps []*run.Plan) (groups, embeddings []serve.ExperimentEntry) {
	for _, p := range sweeps {
		switch p.Definition.Protocol() {
		case "swim":
			groups = append(groups, entry(p, func(spec trial.Spec) error { return cmp.Or(serve.CheckGroup(spec), atHand(store, spec)) }))
			if !slices.ContainsFunc(p.Cells, func(c run.Cell) bool { return c.Setup().Sets("system.coordinates") }) {
				continue
			}
		case "vivaldi":
		default: // other detectors have no page
			continue
		}
		embeddings = append(embeddings, entry(p, func(spec trial.Spec) error { return cmp.Or(serve.CheckEmbedding(spec), atHand(store, spec)) }))
	}
	return groups, embeddings
}

// atHand says whether a trial's dataset is here.
func atHand(store *datasets.Store, spec trial.Spec) error {
	name := settings.NewSetup(spec).Dataset
	if name == "" {
		return nil
	}
	if ok, why := store.Available(name); !ok {
		return errors.New(why)
	}
	return nil
}

// entry lists a sweep. A level, or all of it, cannot be replayed if none of its cells
// can.
func entry(p *run.Plan, check func(trial.Spec) error) serve.ExperimentEntry {
	e := serve.ExperimentEntry{ID: p.Definition.ID, Title: p.Definition.Title}
	why := make([]error, len(p.Cells))
	for i, c := range p.Cells {
		why[i] = check(c.Spec)
	}
	// none is why no cell of some can be replayed; "" if one can.
	none := func(of func(c run.Cell) bool) string {
		reason := ""
		for i, c := range p.Cells {
			switch {
			case !of(c):
			case why[i] == nil:
				return ""
			case reason == "":
				reason = why[i].Error()
			}
		}
		return reason
	}
	e.Cannot = none(func(run.Cell) bool { return true })
	for a, axis := range p.Axes {
		entry := serve.AxisEntry{Name: axis.Name, Cannot: map[string]string{}}
		for _, l := range axis.Levels {
			entry.Levels = append(entry.Levels, l.Name)
			if reason := none(func(c run.Cell) bool { return c.Levels[a].Name == l.Name }); reason != "" {
				entry.Cannot[l.Name] = reason
			}
		}
		e.Axes = append(e.Axes, entry)
	}
	return e
}

func newAssetsCommand(s *session) *cobra.Command {
	return s.heeds(&cobra.Command{
		Use:   "assets [FILE]",
		Short: "Install ECharts, so that reports are interactive offline",
		Long: `Install ECharts, the library behind the report's interactive figures, in .repro/assets.
"repro serve" uses this copy at once, and later reports include it, so they work offline.
The library is downloaded unless you give FILE, which is dist/echarts.min.js from the echarts
npm package. Its checksum is always verified.`,
		Example: `  repro assets
  repro assets node_modules/echarts/dist/echarts.min.js`,
		Args: wants(0, 1, "one file at most"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if _, err := s.loadAll(); err != nil {
				return err
			}
			offline := os.Getenv(datasets.EnvOffline)
			if downloads := len(args) == 0 || strings.HasPrefix(args[0], "https://"); downloads && offline != "" && offline != "0" {
				return failure{fmt.Errorf("%s forbids downloads; to install from a local copy, run `repro assets FILE`", datasets.EnvOffline)}
			}
			if len(args) == 0 {
				if err := report.InstallAssets(cmd.Context(), report.ScriptURL, s.assets()); err != nil {
					return failure{fmt.Errorf("%w; to install from a local copy, run `repro assets FILE`", err)}
				}
			} else if err := report.InstallAssets(cmd.Context(), args[0], s.assets()); err != nil {
				return err
			}
			fmt.Fprintln(cmd.OutOrStdout(), "`repro serve` and future reports will use the chart script in", s.assets())
			return nil
		},
	}, "root")
}
