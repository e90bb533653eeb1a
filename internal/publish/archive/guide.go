package archive

import (
	_ "embed"
	"fmt"
	"strings"
	"text/template"
	"time"

	"github.com/swimlab/swimlab/internal/text/table"
)

// Guide is what ARTIFACT.md tells a reviewer.
type Guide struct {
	Title       string // the experiments' papers
	Commit      string
	Program     Program
	Swimlab     string // the folder of swimlab's own files, with a slash; empty for the top
	Go          string // the oldest version that builds it
	Disk        int64  // bytes of all files
	Experiments []Experiment
	Smallest    string   // the address of the one that runs first; empty if none can run
	Skipped     []string // what a reviewer can't check; see [Experiment.DescribeSkipped]
	Datasets    []string // one line each: name, origin, licence
	Warnings    []string // that a reviewer will see, and need not mind
	Script      bool     // the report's charts need no network
	Edits       Edits
	Papers      []string // the PDFs that show the experiments' results
	OmitsCopy   bool     // see [Writer.addVendored]
}

// Experiment is one of the archive's, E1, E2 ….
type Experiment struct {
	Address, Question string
	Trials            int
	Processor         time.Duration // estimate for all trials, on one core
	Shared            time.Duration // the part of Processor for trials that an earlier experiment has too
	Claims            []Claim
	// Lacks names the datasets that the archive leaves out, although some trials need them and have no stored results.
	Lacks     []string
	IsSkipped bool // that holds for all of its trials
}

// DescribeSkipped names the trials that a reviewer can't run: "mine/a, which needs the dataset offices".
func (e Experiment) DescribeSkipped() string {
	if e.IsSkipped {
		return e.Address + ", which needs the dataset " + strings.Join(e.Lacks, " and ")
	}
	return "the trials of " + e.Address + " that need the dataset " + strings.Join(e.Lacks, " or ")
}

// Claim is a published value and the measured one.
type Claim struct {
	Number                                            int // over all experiments: C1, C2 …
	Statement, Location, Published, Measured, Verdict string

	holds bool
}

// Reproduced counts the claims that reproduce.
func (e Experiment) Reproduced() int {
	count := 0
	for _, c := range e.Claims {
		if c.holds {
			count++
		}
	}
	return count
}

//go:embed guide.md.tmpl
var guideText string

//go:embed reproduce.sh.tmpl
var scriptText string

var functions = template.FuncMap{
	"cell": func(s string) string {
		return strings.NewReplacer("|", `\|`, "\n", " ").Replace(table.EscapeMarkdown(s))
	},
	"prose": table.EscapeMarkdownProse,
	"commit": func(commit string) string {
		if clean, changed := strings.CutSuffix(commit, "+"); changed {
			return clean + ", with uncommitted changes"
		}
		return commit
	},
	"megabytes": func(bytes int64) string { return fmt.Sprintf("%d MB", (bytes+999_999)/1_000_000) },
	"time": func(d time.Duration) string {
		if d < time.Minute {
			return "less than a minute"
		}
		return d.Round(time.Minute).String()[:len(d.Round(time.Minute).String())-2]
	},
	"shell": func(s string) string { return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'" },
	"add":   func(a, b int) int { return a + b },
}

// Addresses are those of the experiments that a reviewer can run, as repro takes them.
func (g Guide) Addresses() string {
	var names []string
	for _, e := range g.Experiments {
		if !e.IsSkipped {
			names = append(names, e.Address)
		}
	}
	return strings.Join(names, " ")
}

// Processor is the estimate for all experiments.
func (g Guide) Processor() time.Duration {
	var sum time.Duration
	for _, e := range g.Experiments {
		sum += e.Processor - e.Shared
	}
	return sum
}

// Text is ARTIFACT.md.
func (g Guide) Text() ([]byte, error) { return g.fill(guideText) }

// Reproduce is the script reproduce.sh.
func (g Guide) Reproduce() ([]byte, error) { return g.fill(scriptText) }

func (g Guide) fill(text string) ([]byte, error) {
	t, err := template.New("").Funcs(functions).Parse(text)
	if err != nil {
		return nil, err
	}
	var out strings.Builder
	err = t.Execute(&out, g)
	return []byte(out.String()), err
}
