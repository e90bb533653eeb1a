package cli

import (
	"cmp"
	"errors"
	"fmt"
	"runtime/debug"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/datasets/importing"
	"github.com/swimlab/swimlab/internal/publish/draw/number"
)

func newDatasetsImportCommand(open func() (*datasets.Store, error)) *cobra.Command {
	var o importing.Options
	var set datasets.Dataset
	var replace bool
	cmd := &cobra.Command{
		Use:   "import NAME FILE...",
		Short: "Take round-trip times from files, in whatever form they are",
		Long: `Read round-trip times, say how they were understood, and keep them under a name that
every definition, and --set network.dataset=NAME, can use.

Read are square tables and lists of pairs (CSV, TSV, text, Markdown), JSON, graphs (GML,
GraphML), metrics of Prometheus' exporters, the output of ping, fping, mtr, iperf3,
` + "`consul rtt` and `serf rtt`" + `, and Consul's coordinates; all of them also gzipped. Several
files become one set: pings of several hosts have a file each, called by the host's name.
"-" reads what is piped in.

What a file cannot tell is asked for, such as the unit of bare numbers.
datasets/README.md has an example of each form.`,
		Example: `  repro datasets import office latencies.json
  repro datasets import office rtts.csv --unit ms
  repro datasets import office pairs.csv.gz --from source --to destination --value p99_ms
  repro datasets import office london.txt paris.txt
  curl localhost:8500/v1/coordinate/nodes | repro datasets import office -`,
		Args: wants(2, -1, "a name and a file, such as office latencies.csv"),
		RunE: func(cmd *cobra.Command, args []string) error {
			debug.SetMemoryLimit(700 << 20) // of which large files leave much to collect
			store, err := open()
			if err != nil {
				return err
			}
			set.Name = args[0]
			if known, err := store.Dataset(set.Name); err == nil && known.Origin != (datasets.Origin{}) {
				if o.Unit != "" && o.Unit != string(known.Unit) || o.Quantity != "" && o.Quantity != known.Quantity {
					return fmt.Errorf("%s is known to be in %s, %s; want no other --unit or --quantity", known.Name, known.Unit, known.Quantity)
				}
				o.Unit, o.Quantity, o.Missing = string(known.Unit), known.Quantity, known.Missing
			}
			files, err := importing.Load(args[1:], cmd.InOrStdin())
			if err != nil {
				return err
			}
			read, err := importing.Read(files, o)
			if err != nil {
				return err
			}
			set.Title = cmp.Or(set.Title, "Imported from "+importing.Name(args[1]))
			if read.Estimated {
				set.Measured = "Estimated from network coordinates, not measured."
			}
			dir, err := store.Add(set, read.Matrix, replace)
			if exists, is := errors.AsType[*datasets.ExistsError](err); is {
				return fmt.Errorf("%w, or --replace", exists)
			}
			if err != nil {
				return err
			}
			out := cmd.OutOrStdout()
			for _, note := range read.Notes {
				fmt.Fprintln(out, "read:", printable(note))
			}
			for _, warning := range read.Warnings {
				fmt.Fprintln(out, "WARNING:", printable(warning))
			}
			summary := datasets.Summarize(read.Matrix)
			fmt.Fprintf(out, "%s is in %s\n%d nodes, median round trip %v, %s %% of the pairs not measured\n",
				set.Name, dir, summary.Nodes, summary.Median, number.Rounded(100*summary.MissingPairs, 2))
			fmt.Fprintf(out, "next: repro datasets show %s\n", set.Name)
			return nil
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&o.Unit, "unit", "", "unit of numbers that state none: us, ms or s")
	flags.StringVar((*string)(&o.Quantity), "quantity", "", "what the times are: rtt (there and back) or one_way")
	flags.StringVar(&o.From, "from", "", "of a list, the column of the source, or the host that measured")
	flags.StringVar(&o.To, "to", "", "of a list, the column of the destination")
	flags.StringVar(&o.Value, "value", "", "of a list, the column of the time")
	flags.StringVar(&o.Repeated, "repeated", "", "what a pair gets that was measured several times: median, mean, min, max, p95")
	flags.Float64SliceVar(&o.Missing, "missing", nil, "numbers that stand for \"not measured\", beside -1, nan, - and the like")
	flags.StringVar(&set.Title, "title", "", "one line that says what the set is")
	flags.StringVar(&set.Licence, "licence", "", "the set's licence")
	flags.BoolVar(&replace, "replace", false, "replace the set of this name")
	return cmd
}
