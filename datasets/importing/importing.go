// Package importing reads round-trip times in the forms that people have them in.
//
// A file passes five stages:
//
//	bytes ─▶ text      compression, archives, encodings           (internal/text/input)
//	      ─▶ tables    one small reader for each form             (forms.go)
//	      ─▶ meaning   layout, roles of columns, unit, direction  (layout.go, list.go, words.go)
//	      ─▶ outcome   what speaks against that meaning          (doubts.go)
//	      ─▶ matrix    hosts, repeated pairs, paths over links    (gather.go)
//
// A reader recognises its form positively and only finds cells. Meaning comes from whole words
// in headers, from remarks that state it plainly, and from the cells. Where two meanings
// remain, the error names both and the option that chooses. Each number of a file is used
// or listed as left out (account.go).
//
// Trials read what [datasets.Store.Add] wrote, never these files, so a new form changes no result.
package importing

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/text/input"
)

// Options say what a file does not.
type Options struct {
	// From, To and Value are columns of a list, by name or by number from 1; "cloud+region" joins
	// two. From and To may also be the name of a host, where no column tells it.
	From, To, Value string
	// Unit is that of numbers that state none: ns, us, ms, s. It overrides a header, and not a unit
	// that the format fixes.
	Unit     string
	Quantity datasets.Quantity
	Missing  []float64 // numbers that stand for "not measured", beside the usual marks
	// Repeated is the statistic of a pair that was measured several times: median (also
	// if empty), mean, min, max, or a percentile such as p95.
	Repeated string

	Layout  string   // square, named (its first row and column are names), pairs or series
	Decimal string   // comma or point
	Loss    string   // percent, share, count or none
	Table   string   // of a page or workbook, by title or by number from 1
	Where   []string // "column=value": only such rows of a list are read

	// Path states where nested JSON has its times: keys between dots, * for all keys or elements, and {from} and {to} for
	// those that name the nodes, as in "sites.{from}.peers.{to}.rtt". From and To may name fields along the way.
	Path string
	// Nodes are keys or columns that are nodes whatever their words mean, and NotNodes those that are none.
	Nodes, NotNodes []string

	// Dir, if set, is where the names for [ReadFiles] start. Unlike those names, it says nothing about the hosts.
	Dir    string
	Limits Limits
	// Progress, if set, is told often what is being done.
	Progress func(state string)
}

// namesAnEnd reports whether --from or --to is given.
func (o *Options) namesAnEnd() bool { return o.From != "" || o.To != "" }

// Limits bound an import over all its files. A zero stands for the value in [DefaultLimits].
type Limits struct {
	Size, Unpacked int64 // bytes
	Nesting        int   // levels of JSON or of archives
	Cells          int   // of all tables
}

// DefaultLimits admit a list of all pairs of the largest set, which has 4,096 nodes.
func DefaultLimits() Limits {
	return Limits{Size: 1 << 30, Unpacked: 1 << 30, Nesting: 32, Cells: 60_000_000}
}

// Import is what files were found to say.
type Import struct {
	Matrix *datasets.Matrix
	// Estimated says that the round trips are those of coordinates and nobody measured them.
	Estimated bool
	Notes     []string // how the files were understood
	Warnings  []string // what is hard to believe
	LeftOut   []LeftOut
	Numbers   datasets.Numbers // which of the files' numbers were used
}

// LeftOut counts the lines or records that gave no round trip for one reason.
type LeftOut struct {
	Reason string // "without a time"
	Lines  int
	First  string // "pairs.csv:7"
}

// File is a file's name, as messages call it, and its content.
type File struct {
	Name string
	Data []byte
}

// Read reads files that together hold one set. Its error is one line that names the file,
// its line where there is one, and what would be right.
func Read(files []File, o Options) (*Import, error) {
	g, err := newGatherer(context.Background(), o)
	if err != nil {
		return nil, err
	}
	for _, f := range files {
		if err := (input.Source{Limits: g.limits}).Unpack(g.ctx, f.Name, bytes.NewReader(f.Data), int64(len(f.Data)), g.addFile); err != nil {
			return nil, err
		}
	}
	return g.matrix()
}

// ReadFiles is [Read] for the files, folders and archives of these names; "-" is stdin.
// It holds one file in memory at a time, and ends with the context.
func ReadFiles(ctx context.Context, names []string, stdin io.Reader, o Options) (*Import, error) {
	g, err := newGatherer(ctx, o)
	if err != nil {
		return nil, err
	}
	source := input.Source{Limits: g.limits, Stdin: stdin, Progress: func(done, _ int64) { g.tell("read %s", input.Bytes(done)) }}
	var prefix string
	if o.Dir != "" {
		prefix = o.Dir + string(filepath.Separator)
	}
	paths := make([]string, len(names))
	for i, name := range names {
		paths[i] = prefix + name
	}
	err = source.Walk(ctx, paths, func(f input.File) error {
		f.Name = strings.TrimPrefix(f.Name, prefix)
		return g.addFile(f)
	})
	if err != nil {
		return nil, err
	}
	return g.matrix()
}

// addFile takes in one file. Of a folder or archive, it skips files that hold no round trips.
func (g *gatherer) addFile(f input.File) error {
	g.file, g.encodingError = f.Name, nil
	if f.Found && isDocumentation(f.Name) {
		g.skipped = append(g.skipped, f.Name)
		return nil
	}
	question := g.question
	tables, err := g.recognise(f)
	if err == nil && g.o.Path != "" && g.documents == nil {
		err = noTimes{g.errorf(0, "--path only applies to JSON files; remove the flag")}
	}
	if err == nil {
		err = g.addTables(tables)
	}
	if err == nil {
		g.askAboutSkippedValues(tables)
	}
	g.takeCensus(tables)
	err = g.reportDoubts(err)
	if _, isOther := errors.AsType[noTimes](err); g.encodingError != nil && !(isOther && f.Found) {
		return g.encodingError // Notes in another encoding are skipped like any others.
	}
	if _, is := errors.AsType[noTimes](err); is && f.Found {
		g.skipped, g.firstRefusal, g.question = append(g.skipped, f.Name), cmp.Or(g.firstRefusal, err), question
		return nil
	}
	return cmp.Or(g.err, err)
}

// noTimes is the error of a file or table that is about something else.
type noTimes struct{ error }

// short quotes the first characters of what a file says.
func short(text string) string {
	if runes := []rune(text[:min(len(text), 200)]); len(runes) > 24 {
		return fmt.Sprintf("%q…", string(runes[:24]))
	}
	return fmt.Sprintf("%q", text)
}

// listed writes names for a message, not more than a line has room for.
func listed(names []string) string {
	const most = 12
	shown := make([]string, min(len(names), most))
	for i := range shown {
		shown[i] = fmt.Sprintf("%.60s", printable(names[i]))
	}
	if len(names) > most {
		return fmt.Sprintf("%s and %d others", strings.Join(shown, ", "), len(names)-most)
	}
	return strings.Join(shown, ", ")
}
