package cli

import (
	"fmt"
	"io"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/why"
	"github.com/swimlab/swimlab/internal/text/table"
)

// printWhy prints the table of `repro why`, and with --verbose, the settings of the configurations after it.
func (s *session) printWhy(w io.Writer, p *run.Plan, explained why.Explanation, cached table.Table) error {
	if !s.isVerbose() {
		return s.print(w, explained, cached)
	}
	list := p.ListSettings()
	explained.Settings, explained.Notes = list.Shared, list.Notes
	for i := range explained.Cells {
		explained.Cells[i].Settings = list.Own[i]
	}
	if err := s.print(w, explained, cached); err != nil || s.format == "json" {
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
