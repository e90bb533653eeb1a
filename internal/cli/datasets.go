package cli

import (
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/datafile"
	"github.com/swimlab/swimlab/internal/text/provenance"
	"github.com/swimlab/swimlab/internal/text/table"
)

// newDatasetsCommand makes "repro datasets". open gives the store to work on.
func newDatasetsCommand(s *session, open func() (*datasets.Store, error)) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "datasets",
		Short: "List, inspect, download and import latency datasets",
		Long: `Manage the datasets of round-trip times that experiments use to simulate real networks.
Public datasets are downloaded on first use, except for king1740, which you must import.

repro looks for datasets in your user cache directory, where "fetch" and "import" save them,
and in the directories listed in REPRO_DATASETS. If a definition names a file of your workspace in
datasets.NAME.from, repro reads only that file. See docs/use-datasets.md.`,
		Example: `  repro datasets list
  repro datasets show planetlab490
  repro datasets import office latencies.json`,
		Args: knownCommand,
		RunE: func(cmd *cobra.Command, args []string) error { return cmd.Help() },
	}
	cmd.AddCommand(
		s.heeds(newDatasetsListCommand(s, open), "format"),
		s.heeds(newDatasetsShowCommand(s, open), "format"),
		s.heeds(newDatasetsNearestCommand(s, open), "format"),
		newDatasetsFetchCommand(s, open),
		newDatasetsImportCommand(open),
	)
	return cmd
}

type listedDataset struct {
	Name      string          `json:"name"`
	Title     string          `json:"title"`
	Kind      datasets.Kind   `json:"kind"`
	Nodes     int             `json:"nodes"`
	Slices    int             `json:"slices,omitempty"`
	Unit      string          `json:"unit"`
	Quantity  string          `json:"quantity"`
	Origin    datasets.Origin `json:"origin"`
	Citation  string          `json:"citation,omitempty"`
	Licence   string          `json:"licence"`
	Measured  string          `json:"measured,omitempty"`
	Traps     []string        `json:"traps,omitempty"`
	Available bool            `json:"available"`
	Reason    string          `json:"reason,omitempty"` // why it is not available
}

func describedDataset(store *datasets.Store, name string, d datasets.Dataset) listedDataset {
	available, why := store.WithoutFetching().Available(name)
	return listedDataset{
		Name: name, Title: d.Title, Kind: d.Kind, Nodes: d.Shape.Nodes, Slices: d.Shape.Frames, Origin: d.Origin, Citation: d.Citation,
		Licence: d.Licence, Measured: d.Measured, Traps: d.Traps, Available: available, Reason: why,
		Unit: string(d.Unit), Quantity: string(d.Quantity),
	}
}

func newDatasetsListCommand(s *session, open func() (*datasets.Store, error)) *cobra.Command {
	return &cobra.Command{
		Use:   "list",
		Short: "List the datasets and whether they are on this machine",
		Example: `  repro datasets list
  repro datasets list --format json`,
		Args: wants(0, 0, "no arguments (for details of a dataset, run `repro datasets show NAME`)"),
		RunE: func(cmd *cobra.Command, args []string) error {
			store, err := open()
			if err != nil {
				return err
			}
			sets, err := store.Sets()
			if err != nil {
				return err
			}
			all := make([]listedDataset, len(sets))
			t := table.New("datasets/list", "dataset", "kind", "nodes", "slices", "here", "description")
			for i, set := range sets {
				d := describedDataset(store, set.Name, set)
				all[i] = d
				here, slices := "yes", table.Cell{}
				if !d.Available {
					here = "no"
					t.Notes = append(t.Notes, d.Reason)
				}
				if d.Slices > 0 {
					slices = table.Number(float64(d.Slices))
				}
				t.Add(d.Name, kindInWords(d.Kind), d.Nodes, slices, here, printable(provenance.OneLine(d.Title)))
			}
			return s.print(cmd.OutOrStdout(), all, t)
		},
	}
}

func (d shownDataset) describe(w io.Writer) {
	slices, here := "", "yes"
	if d.Slices > 0 {
		slices = fmt.Sprint(d.Slices)
	}
	if !d.Available {
		here = "no: " + d.Reason
	}
	lines := [][2]string{
		{"dataset", d.Name}, {"what", provenance.OneLine(d.Title)}, {"kind", kindInWords(d.Kind)}, {"nodes", fmt.Sprint(d.Nodes)}, {"slices", slices},
		{"measured", provenance.OneLine(d.Measured)}, {"origin", d.Origin.Repository + d.Origin.Page}, {"commit", d.Origin.Commit},
		{"files", d.Origin.Files}, {"citation", provenance.OneLine(d.Citation)}, {"licence", provenance.OneLine(d.Licence)},
		{"sha256", d.SHA256}, {"names", d.someNames()},
	}
	if r := d.Reading; r != nil {
		lines = append(lines, [2]string{"imported", r.Arguments()})
		for _, note := range r.Notes {
			lines = append(lines, [2]string{"read", note})
		}
		lines = append(lines, [2]string{"numbers", r.Numbers.String()})
		for _, warning := range r.Warnings {
			lines = append(lines, [2]string{"WARNING", warning})
		}
	}
	for _, trap := range d.Traps {
		lines = append(lines, [2]string{"trap", provenance.OneLine(trap)})
	}
	for _, line := range append(lines, [2]string{"here", here}) {
		if line[1] != "" {
			fmt.Fprintf(w, "%-9s %s\n", line[0], printable(line[1]))
		}
	}
	fmt.Fprintln(w)
}

type shownDataset struct {
	listedDataset
	SHA256     string               `json:"sha256,omitempty"` // of the values, as definitions and paper/repro.lock have it
	Statistics *datasets.Statistics `json:"statistics,omitempty"`
	Names      []string             `json:"node_names,omitempty"`
	Reading    *datasets.Reading    `json:"reading,omitempty"`
}

// someNames lists the nodes' names, which a definition's sites may take, as far as a few lines hold them.
func (d shownDataset) someNames() string {
	const most = 70
	names := strings.Join(d.Names[:min(len(d.Names), most)], ", ")
	if len(d.Names) > most {
		return fmt.Sprintf("%s and %d others (use --format json to list all)", names, len(d.Names)-most)
	}
	return names
}

func newDatasetsShowCommand(s *session, open func() (*datasets.Store, error)) *cobra.Command {
	var picture string
	cmd := &cobra.Command{
		Use:   "show [NAME...]",
		Short: "Show a dataset's source, caveats and statistics",
		Long: `Show each dataset's source, measurement method, known pitfalls and round-trip time (RTT)
statistics. Without arguments, show statistics for all datasets on this machine.

A name can include options. For example, synthetic-internet:512:7 generates 512 hosts with
seed 7, and seattle99:1 selects one snapshot of a dataset that was measured repeatedly.

For a single dataset, the command also draws a map from Vivaldi coordinates. The predicted RTT
between two nodes is their distance on the map plus each node's height (its access link delay).`,
		Example: `  repro datasets show
  repro datasets show aws2025 --map aws.svg
  repro datasets show seattle99 seattle99:1
  repro datasets show --format markdown`,
		RunE: func(cmd *cobra.Command, args []string) error {
			store, err := open()
			if err != nil {
				return err
			}
			if _, err := s.fetchAtFirstUse(cmd, store, args...); err != nil {
				return err
			}
			names := args
			if len(names) == 0 {
				sets, err := store.Sets()
				if err != nil {
					return err
				}
				for _, d := range sets {
					if ok, _ := store.WithoutFetching().Available(d.Name); ok {
						names = append(names, d.Name)
					}
				}
			}
			var shown []shownDataset
			for _, name := range names {
				if err := store.Check(name); err != nil {
					return err
				}
				set, err := store.Dataset(name)
				if err != nil {
					return err
				}
				d := shownDataset{listedDataset: describedDataset(store, name, set), Reading: set.Reading}
				if d.Available {
					m, err := store.Open(name)
					if err != nil {
						return err
					}
					summary := datasets.Summarize(m)
					d.Nodes, d.Statistics = m.Len(), &summary
					if len(args) > 0 && m.Name(m.Len()-1) != fmt.Sprint(m.Len()-1) { // numbers need no list
						for i := range m.Len() {
							d.Names = append(d.Names, m.Name(i))
						}
					}
					if d.SHA256, err = store.Digest(name); err != nil {
						return err
					}
				}
				shown = append(shown, d)
				if len(args) > 0 && s.format == "text" {
					d.describe(cmd.OutOrStdout())
				}
				if !d.Available && (set.Kind == datasets.KindIncluded || datafile.Find(store, name) != nil) { // it would have been fetched or imported
					return errors.New(d.Reason)
				}
				if len(args) == 1 && d.Available {
					if err := s.mapped(cmd, store, name, picture); err != nil {
						return err
					}
				}
			}
			if isMapped := len(args) == 1 && shown[0].Available; picture != "" && !isMapped {
				writeNotes(cmd.ErrOrStderr(), []string{"warning: --map wrote no file; name exactly one dataset that is on this machine"})
			}
			t := statisticsTable(shown)
			for _, d := range shown {
				if d.Reading != nil && (len(args) == 0 || s.format != "text") { // otherwise it has been described
					t.Notes = append(t.Notes, printable(d.Reading.Describe(d.Name)))
				}
			}
			return s.print(cmd.OutOrStdout(), shown, t)
		},
	}
	cmd.Flags().StringVar(&picture, "map", "", "save the dataset's map to this .svg or .pdf file")
	return cmd
}

func statisticsTable(shown []shownDataset) table.Table {
	t := table.New("datasets/show", "dataset", "nodes", "missing (%)", "min (ms)", "5 % (ms)", "median (ms)", "mean (ms)", "95 % (ms)", "max (ms)",
		"asymmetric (%)", "TIV (%)", "detour (%)")
	t.Title = "Round-trip time statistics (each direction counted separately, except for TIV and detour)"
	t.Caption = "Asymmetric: pairs whose directions differ by more than 10% of their mean. " +
		"TIV: triples that violate the triangle inequality. Detour: pairs with a faster route through a third node."
	percent := func(share float64) table.Cell { return table.Fixed(100*share, 1) }
	for _, d := range shown {
		s := d.Statistics
		if s == nil {
			t.Notes = append(t.Notes, d.Reason)
			continue
		}
		t.Add(d.Name, s.Nodes, percent(s.MissingDirected), milliseconds(s.Min), milliseconds(s.P05), milliseconds(s.Median), milliseconds(s.Mean), milliseconds(s.P95), milliseconds(s.Max),
			percent(s.AsymmetryOver10Perc), percent(s.TIV), percent(s.ShorterDetour))
	}
	return t
}
