package cli

import (
	"fmt"
	"io"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/text/table"
)

// printWhy prints the table of `repro why`, and with --verbose, the settings of the configurations after it.
func (s *session) printWhy(w io.Writer, p *run.Plan, why lab.Explanation, cached table.Table) error {
	if !s.isVerbose() {
		return s.print(w, why, cached)
	}
	list := p.ListSettings()
	why.Settings, why.Notes = list.Shared, list.Notes
	for i := range why.Cells {
		why.Cells[i].Settings = list.Own[i]
	}
	if err := s.print(w, why, cached); err != nil || s.format == "json" {
		return err
	}
	for _, t := range p.SettingTables(list) {
		fmt.Fprintln(w)
		if err := printTable(w, t, s.format); err != nil {
			return err
		}
	}
	return nil
}
