package datafile

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/datasets/importing"
	"github.com/swimlab/swimlab/internal/text/input"
	"github.com/swimlab/swimlab/internal/text/table"
)

// Flags are those of `repro datasets import`, which a definition gives in the key import.
type Flags struct {
	Replace bool

	given   *pflag.FlagSet
	options importing.Options
	limits  input.Limits
	set     datasets.Dataset
}

// AddFlags defines the flags.
func AddFlags(flags *pflag.FlagSet) *Flags {
	usual := importing.DefaultLimits()
	f := &Flags{given: flags, limits: input.Limits{Size: input.Bytes(usual.Size), Unpacked: input.Bytes(usual.Unpacked), Nesting: usual.Nesting}}
	o := &f.options
	flags.StringVar(&o.Unit, "unit", "", "unit for values that don't include one: ns, us, ms or s")
	flags.StringVar((*string)(&o.Quantity), "quantity", "", "what the values measure: rtt (round-trip time) or one_way")
	flags.StringVar(&o.From, "from", "", "column with the source node, or the name of the source host")
	flags.StringVar(&o.To, "to", "", "column with the destination node, or the name of the destination host")
	flags.StringVar(&o.Value, "value", "", "column with the latency, in a list of pairs")
	flags.StringVar(&o.Repeated, "repeated", "", "how to combine repeated measurements of a pair: median, mean, min, max or p95")
	flags.Float64SliceVar(&o.Missing, "missing", nil, `extra values that mean "not measured" (-1, nan and - are always recognized)`)
	flags.StringVar(&o.Layout, "layout", "", "table layout: square (a matrix), named (a matrix with numeric node names), pairs or series")
	flags.StringVar(&o.Decimal, "decimal", "", "decimal separator: comma or point")
	flags.StringVar(&o.Loss, "loss", "", "unit of the packet loss column: percent, share (0 to 1), count, or none to ignore it")
	flags.StringVar(&o.Table, "table", "", "title or number of the table to read, if the file contains several")
	flags.StringArrayVar(&o.Where, "where", nil, "read only the rows that match COLUMN=VALUE")
	flags.StringVar(&o.Path, "path", "", "path to the times in nested JSON, such as 'sites.{from}.peers.{to}.rtt'")
	flags.StringSliceVar(&o.Nodes, "node", nil, "keys or columns to treat as nodes, even if their names look like statistics")
	flags.StringSliceVar(&o.NotNodes, "not-node", nil, "keys or columns to skip because they aren't nodes")
	f.limits.AddFlags(flags)
	flags.IntVar(&o.Limits.Cells, "max-cells", usual.Cells, "maximum total number of table cells to read")
	flags.StringVar(&f.set.Title, "title", "", "one-line description of the dataset")
	AddLicenseFlag(flags, &f.set.Licence, "")
	flags.BoolVar(&f.Replace, "replace", false, "overwrite an existing dataset with the same name")
	return f
}

// AddLicenseFlag adds --license. Scripts also use the British spelling, --licence, which is the same flag and needs no
// warning.
func AddLicenseFlag(flags *pflag.FlagSet, license *string, unset string) {
	flags.SetNormalizeFunc(func(_ *pflag.FlagSet, name string) pflag.NormalizedName {
		if name == "licence" {
			return "license"
		}
		return pflag.NormalizedName(name)
	})
	flags.StringVar(license, "license", unset, "license to record in the dataset's metadata")
}

// Options returns how to read the files of a dataset. If the store knows where it was published, its unit is fixed.
func (f *Flags) Options(store *datasets.Store, name string) (importing.Options, error) {
	o := f.options
	if known, err := store.Dataset(name); err == nil && known.Origin != (datasets.Origin{}) {
		if o.Unit != "" && o.Unit != string(known.Unit) || o.Quantity != "" && o.Quantity != known.Quantity {
			return o, fmt.Errorf("dataset %s has a fixed unit and quantity (%s, %s); remove --unit and --quantity", known.Name, known.Unit, known.Quantity)
		}
		o.Unit, o.Quantity, o.Missing = string(known.Unit), known.Quantity, known.Missing
	}
	if f.limits.Nesting < 1 || o.Limits.Cells < 1 {
		return o, errors.New("--max-nesting and --max-cells must be at least 1")
	}
	o.Limits.Size, o.Limits.Unpacked, o.Limits.Nesting = int64(f.limits.Size), int64(f.limits.Unpacked), f.limits.Nesting
	return o, nil
}

// Estimated is what an imported set says of itself if nobody measured it.
const Estimated = "Estimated from network coordinates, not measured."

// Describe returns the entry of a dataset that was read from files.
func (f *Flags) Describe(name string, files []string, read *importing.Import) datasets.Dataset {
	set := f.set
	set.Name, set.Title = name, cmp.Or(set.Title, "Imported from "+importing.Name(files[0]))
	if read.Estimated {
		set.Measured = Estimated
	}
	set.Reading = recordReading(f.given, files, read)
	return set
}

// recordReading is what is saved of how files were read. It omits their folders, since a set may be passed on.
func recordReading(flags *pflag.FlagSet, files []string, read *importing.Import) *datasets.Reading {
	r := &datasets.Reading{Notes: slices.Clone(read.Notes), Warnings: slices.Clone(read.Warnings), Numbers: read.Numbers}
	if read.LeftOut != nil {
		r.Notes = append(r.Notes, DescribeLinesLeftOut(read))
	}
	var shorter []string
	for _, file := range files {
		if filepath.IsAbs(file) {
			shorter, file = append(shorter, filepath.Clean(file), filepath.Base(file)), filepath.Base(file)
		}
		r.Files = append(r.Files, table.Printable(file))
	}
	shorten := strings.NewReplacer(shorter...)
	for _, lines := range [][]string{r.Notes, r.Warnings} {
		for i, line := range lines {
			lines[i] = table.Printable(shorten.Replace(line))
		}
	}
	flags.VisitAll(func(f *pflag.Flag) {
		if !f.Changed || slices.Contains([]string{"title", "license", "replace"}, f.Name) {
			return
		}
		values := []string{f.Value.String()}
		if list, is := f.Value.(pflag.SliceValue); is {
			values = list.GetSlice()
		}
		for _, value := range values {
			r.Flags = append(r.Flags, table.Printable("--"+f.Name+" "+value))
		}
	})
	return r
}

// DescribeLinesLeftOut counts the lines that gave no round trip, by their reasons.
func DescribeLinesLeftOut(read *importing.Import) string {
	lines, reasons := 0, make([]string, len(read.LeftOut))
	for i, left := range read.LeftOut {
		lines, reasons[i] = lines+left.Lines, fmt.Sprintf("%d %s (%s)", left.Lines, left.Reason, table.Printable(left.First))
	}
	return strings.TrimSuffix(fmt.Sprintf("lines left out: %d; %s", lines, strings.Join(reasons, ", ")), "; ")
}
