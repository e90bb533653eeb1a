package cli

import (
	"fmt"
	"io"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/table"
)

// A run's answer fits a screen of about 40 lines, and --verbose prints the rest.
const (
	leastRows     = 5  // that the first table keeps, however long its caption is
	tableLines    = 24 // the part of that screen that tables may fill
	claimsInWords = 2  // so many claims are printed with their reasons
	claimsInLines = 8  // so many get a line each, and of more only those that fail
)

// isBrief says whether the answer must fit one screen. Markdown and JSON go into files, and are always whole.
func (s *session) isBrief() bool { return s.format == "text" && !s.isVerbose() }

func (s *session) isVerbose() bool {
	verbose, _ := s.flags.GetBool("verbose") // sharedFlags declares it
	return verbose
}

// printFittingTables prints the tables that fit the screen, and says what it leaves out.
// If the first table is too long, its first rows are printed, unless it is the summary of a comparison.
func printFittingTables(w io.Writer, tables []table.Table, hasComparison bool) error {
	var omitted []string
	lines, omittedTables := tableLines, 0
	for i, t := range tables {
		rows := len(t.Rows)
		text, err := t.TextIn(columns(w))
		fits := func() bool { return t.Whole || strings.Count(text, "\n") < lines }
		isSummary := hasComparison && strings.HasSuffix(t.ID, "-"+define.SummaryName)
		for err == nil && i == 0 && !isSummary && !fits() && len(t.Rows) > leastRows {
			t.Rows = t.Rows[:min(len(t.Rows)-1, lines)]
			text, err = t.TextIn(columns(w))
		}
		if err != nil {
			return err
		}
		if !fits() && i > 0 {
			omittedTables++
			continue
		}
		fmt.Fprintln(w, text)
		lines -= strings.Count(text, "\n") + 1
		if len(t.Rows) < rows {
			omitted = append(omitted, number.Counted(rows-len(t.Rows), "more row"))
		}
	}
	if omittedTables > 0 {
		omitted = append(omitted, number.Counted(omittedTables, "table"))
	}
	if omitted != nil {
		fmt.Fprintf(w, "Not shown here: %s. --verbose prints everything.\n", strings.Join(omitted, " and "))
	}
	return nil
}
