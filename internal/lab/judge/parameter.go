package judge

import (
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/sweep"
)

// CiteParameter returns what a paper prints for a parameter of some configurations: a text such as "30 s" or "8, 16, 32".
func CiteParameter(p *run.Plan, cells []int, name string) (string, error) {
	values, err := sweep.ListParameter(p.Axes, ConfigurationsOf(p, cells), name)
	return define.Readable(values), err
}

// ConfigurationsOf returns the configurations of some cells.
func ConfigurationsOf(p *run.Plan, cells []int) []sweep.Configuration {
	all := make([]sweep.Configuration, len(cells))
	for i, cell := range cells {
		all[i] = p.Cells[cell].Configuration
	}
	return all
}
