package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"runtime/debug"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/datasets/importing"
	"github.com/swimlab/swimlab/internal/lab/datafile"
	"github.com/swimlab/swimlab/internal/text/input"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/trial/quantile"
)

func newDatasetsImportCommand(open func() (*datasets.Store, error)) *cobra.Command {
	var flags *datafile.Flags
	cmd := &cobra.Command{
		Use:   "import NAME FILE...",
		Short: "Import your own round-trip times as a dataset",
		Long: `Import round-trip times and save them as the dataset NAME. To use the dataset, name it in an
experiment definition or pass --set network.dataset=NAME to "repro run". A file in your workspace
needs no manual import if a definition names it in datasets.NAME.from.

The format is detected automatically. The supported formats are:
  - matrices, lists of pairs and time series (CSV, TSV, text, Markdown, xlsx, npy)
  - JSON, GML and GraphML
  - Prometheus metrics and API responses, RIPE Atlas results, and Consul coordinates
  - the output of ping, fping, mtr, iperf3, "consul rtt" and "serf rtt"

FILE can also be a compressed file, a directory, an archive, or - for standard input. Multiple
files are combined. For ping output, use one file per source host, and name it as the other hosts
ping that host, such as oslo.txt or 10.0.0.1.txt.

The command prints how it interpreted the input, some sample pairs, and any values that it
skipped. Check these against your file. The interpretation and any warnings are saved with the
dataset. If the input is ambiguous, the error tells you which flag to add. An interrupted import
never leaves a partial dataset, and --replace leaves any files that you added to the dataset's
directory in place. An import fails if a copy in REPRO_DATASETS would be read instead of it.

The importer looks for whole words in column headers, and for comments such as "# one-way delays
in ms". The flags below override these defaults:

  Node columns    Headers such as source and dst_region, or two columns that contain the same
                  names. To combine columns, write --from cloud+region.
  Source host     If the file has none, it is taken from the path, as in 10.0.0.1.txt. If other
                  files name the host, london/ping.txt and ping-london.log work too.
  Latency column  In order of preference: median, mean, rtt, minimum or maximum.
  Unit            In order of preference: the cell, a unit column, --unit, the header, a comment.
  Quantity        One-way delays, including GML and GraphML edges, are doubled.
  Layout          A matrix, if the rows and columns name the same nodes.
  Decimal comma   Inferred from values such as 20,5. The value 20,512 is ambiguous.
  Missing values  Empty cells, nan, null, -, *, -1 and 0.
  Repeated pairs  The median of the rows that differ only in a timestamp, counter or ID.
  Several tables  They are combined, except for tables of bandwidth or cost.
  Packet loss     A percentage, a fraction, counts next to a sent column, or gaps in ping's
                  icmp_seq numbers. Any two of the counts of sent, received and lost probes
                  replace a rounded percentage. A column named failed is a count if it is next
                  to sent, received or probes. The header can state ppm or per mille. If the values
                  fit several units, you must pass --loss.
  Failed probes   They count as loss, not latency, if status is timeout, success is false, or
                  loss is 100%. A column of words such as ok and LOSS needs no header.

Round-trip packet loss is divided equally between the two directions. When several rows or runs
all give a probe count, their loss rates are weighted by it.

For nested JSON, use --path to locate the times. Separate keys with dots, use * to match any key
or array element, and use {from} and {to} for keys that are node names. If node names are field
values instead, select those fields with --from and --to. See docs/use-datasets.md.`,
		Example: `  repro datasets import office latencies.json
  repro datasets import office rtts.csv --unit ms
  repro datasets import office pairs.csv.gz --from source --to destination --value p99_ms
  repro datasets import office mesh.json --path 'nodes.*.peers.{to}' --from name --unit ms
  repro datasets import office london.txt paris.txt
  curl localhost:8500/v1/coordinate/nodes | repro datasets import office -`,
		Args: wants(2, -1, "a name and a file, such as office latencies.csv"),
		RunE: func(cmd *cobra.Command, args []string) error {
			debug.SetMemoryLimit(700 << 20) // of which large files leave much to collect
			store, err := open()
			if err != nil {
				return err
			}
			o, err := flags.Options(store.WithSupplier(nil), args[0])
			if err != nil {
				return err
			}
			read, err := readImport(cmd, args[1:], o)
			if err != nil {
				return err
			}
			set := flags.Describe(args[0], args[1:], read)
			var summary strings.Builder
			describeImport(&summary, read)
			if err := cmd.Context().Err(); err != nil {
				return err
			}
			dir, err := store.Add(set, read.Matrix, flags.Replace)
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
			fmt.Fprintf(out, "%s is in %s\n%snext: repro datasets show %s\n", set.Name, dir, &summary, set.Name)
			if file := datafile.Find(store, set.Name); file != nil {
				writeNotes(cmd.ErrOrStderr(), []string{fmt.Sprintf("warning: this workspace doesn't use the import, because %s reads %s from %s; "+
					"put any flags in datasets.%[2]s.import.", file.Definitions[0].File(), set.Name, file.Path)})
			}
			return nil
		},
	}
	flags = datafile.AddFlags(cmd.Flags())
	return cmd
}

// isEstimated recognises the sets that import and capture compute from coordinates.
func isEstimated(set datasets.Dataset) bool {
	return set.Measured == datafile.Estimated || set.Kind == datasets.KindRecording && strings.HasSuffix(set.Name, "-estimated")
}

// readImport shows progress, and returns at once on Ctrl-C, even from within a library's parser.
func readImport(cmd *cobra.Command, files []string, o importing.Options) (*importing.Import, error) {
	ctx, cancel := context.WithCancel(cmd.Context())
	defer cancel()
	states, done := make(chan string, 1), make(chan error, 1)
	o.Progress = func(state string) {
		select {
		case states <- state:
		default:
		}
	}
	var read *importing.Import
	go func() {
		var err error
		read, err = importing.ReadFiles(ctx, files, cmd.InOrStdin(), o)
		done <- err
	}()
	meter, tick := input.NewMeter(cmd.ErrOrStderr()), time.NewTicker(100*time.Millisecond)
	defer meter.Close()
	defer tick.Stop()
	for {
		select {
		case err := <-done:
			return read, err
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-tick.C:
			if len(states) > 0 {
				meter.Show(<-states)
			}
		}
	}
}

// describeImport prints what lets a user check an import against the file.
func describeImport(out io.Writer, read *importing.Import) {
	m := read.Matrix
	var rtts []time.Duration
	var cells []int32
	missing, worst, lossSum := 0, 0, 0.0
	roundTripLoss := func(cell int) float64 {
		oneWay, _ := m.Loss(cell/m.Len(), cell%m.Len())
		return 100 * (1 - (1-oneWay)*(1-oneWay))
	}
	for cell := range m.Len() * m.Len() {
		from, to := cell/m.Len(), cell%m.Len()
		rtt, there := m.RTT(from, to)
		back, _ := m.RTT(to, from)
		if there {
			rtts, lossSum = append(rtts, rtt), lossSum+roundTripLoss(cell)
		}
		if there && (from < to || back == 0) {
			cells = append(cells, int32(cell))
		}
		if !there && back == 0 && from < to {
			missing++
		}
		if roundTripLoss(cell) > roundTripLoss(worst) {
			worst = cell
		}
	}
	_, lossy := m.Loss(0, 0)
	pair := func(cell int) string { return printable(m.Name(cell/m.Len()) + " to " + m.Name(cell%m.Len())) }
	what, known := "round trip", "measured"
	if read.Estimated {
		what, known = "estimated round trip", "estimated"
	}
	fmt.Fprintf(out, "%d nodes, median %s %v, %s%% of the pairs not %s\n",
		m.Len(), what, quantile.Median(rtts), number.Rounded(100*float64(missing)/float64(m.Len()*(m.Len()-1)/2), 2), known)
	for k := range min(len(cells), 3) {
		cell := int(cells[k*(len(cells)-1)/max(min(len(cells), 3)-1, 1)])
		rtt, _ := m.RTT(cell/m.Len(), cell%m.Len())
		fmt.Fprintf(out, "  %s: %.7g ms", pair(cell), inMS(rtt))
		if lossy {
			fmt.Fprintf(out, ", %.3g%% lost", roundTripLoss(cell))
		}
		fmt.Fprintln(out)
	}
	switch {
	case !lossy:
		fmt.Fprintln(out, "loss: none was read from the input")
	case roundTripLoss(worst) == 0:
		fmt.Fprintln(out, "loss: 0%")
	default:
		fmt.Fprintf(out, "loss: %.3g%% of round trips on average over the pairs with an RTT, and at most %.3g%% (%s)\n",
			lossSum/float64(len(rtts)), roundTripLoss(worst), pair(worst))
	}
	fmt.Fprintln(out, "numbers:", read.Numbers)
	if read.LeftOut != nil || read.Numbers.LeftOut == nil {
		fmt.Fprintln(out, datafile.DescribeLinesLeftOut(read))
	}
}
