package importing

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"
)

// Each file in testdata/cases says what it is about, and has the input files, and below "import FLAGS" the whole answer to
// these flags. An input that is no plain text is one quoted Go string, and its name ends in ".quoted".
// REWRITE=1 go test -run Cases writes the answers anew; read the difference before you keep it.
func TestCases(t *testing.T) {
	names, err := filepath.Glob("testdata/cases/*.txtar")
	require.NoError(t, err)
	require.NotEmpty(t, names)
	for _, name := range names {
		t.Run(strings.TrimSuffix(filepath.Base(name), ".txtar"), func(t *testing.T) {
			archive, err := txtar.ParseFile(name)
			require.NoError(t, err)
			var files []File
			answers := 0
			for i, f := range archive.Files {
				if words := strings.Fields(f.Name); words[0] == "import" {
					got := describeImport(Read(files, parseFlags(t, words[1:])))
					assert.Equal(t, string(f.Data), got, f.Name)
					archive.Files[i].Data, answers = []byte(got), answers+1
				} else if plain, quoted := strings.CutSuffix(f.Name, ".quoted"); quoted {
					data, err := strconv.Unquote(strings.TrimSpace(string(f.Data)))
					require.NoError(t, err)
					files = append(files, File{plain, []byte(data)})
				} else {
					files = append(files, File{f.Name, f.Data})
				}
			}
			assert.Positive(t, answers, "the case has no answer")
			if os.Getenv("REWRITE") != "" {
				require.NoError(t, os.WriteFile(name, txtar.Format(archive), 0o644))
			}
		})
	}
}

func parseFlags(t *testing.T, words []string) (o Options) {
	flags := flag.NewFlagSet("import", flag.ContinueOnError)
	for name, value := range map[string]*string{
		"from": &o.From, "to": &o.To, "value": &o.Value, "unit": &o.Unit, "repeated": &o.Repeated,
		"layout": &o.Layout, "decimal": &o.Decimal, "loss": &o.Loss, "table": &o.Table, "path": &o.Path,
	} {
		flags.StringVar(value, name, "", "")
	}
	for name, values := range map[string]*[]string{"where": &o.Where, "node": &o.Nodes, "not-node": &o.NotNodes} {
		flags.Func(name, "", func(value string) error {
			if name == "where" {
				*values = append(*values, value)
			} else {
				*values = append(*values, strings.Split(value, ",")...)
			}
			return nil
		})
	}
	require.NoError(t, flags.Parse(words))
	require.Empty(t, flags.Args())
	return o
}

// describeImport writes the round trips in ms, the losses there and back, and all that the user is told.
func describeImport(got *Import, err error) string {
	if err != nil {
		return fmt.Sprintf("error: %v\n", err)
	}
	lines := []string{strings.NewReplacer(" / ", "\n", "; ", "\nloss: ").Replace(written(got.Matrix) + losses(got.Matrix))}
	for _, note := range got.Notes {
		lines = append(lines, "note: "+note)
	}
	for _, warning := range got.Warnings {
		lines = append(lines, "warning: "+warning)
	}
	for _, l := range got.LeftOut {
		lines = append(lines, fmt.Sprintf("left out: %d %s, first %s", l.Lines, l.Reason, l.First))
	}
	if got.Numbers.LeftOut != nil {
		lines = append(lines, "numbers: "+got.Numbers.String())
	}
	return strings.Join(lines, "\n") + "\n"
}
