package serve

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/trial"
)

// Cells are the trials of definitions that a page can replay, by the experiment's name, in
// the order of cells.
type Cells map[string][]NamedCell

// NamedCell is a cell with the name that an address has for it.
type NamedCell struct {
	Name string     `json:"name"`
	Spec trial.Spec `json:"spec"` // without a seed
}

// ReadCells reads them from JSON.
func ReadCells(r io.Reader) (Cells, error) {
	var c Cells
	err := json.NewDecoder(r).Decode(&c)
	return c, err
}

// Resolver finds the numbered trial of a cell, the first cell if none is named, for
// [Environment]. seed is the seed of a numbered trial.
func (c Cells) Resolver(seed func(number int) uint64) func(experiment, cell string, number int) (trial.Spec, error) {
	return func(experiment, cell string, number int) (trial.Spec, error) {
		named := c[experiment]
		if len(named) == 0 {
			return trial.Spec{}, &trial.KeyError{Key: "experiment", Got: fmt.Sprintf("%q", experiment), Want: "one of " + strings.Join(slices.Sorted(maps.Keys(c)), ", ")}
		}
		for _, n := range named {
			if cell == "" || n.Name == cell {
				spec := n.Spec
				spec.Seed = seed(number)
				return spec, nil
			}
		}
		return trial.Spec{}, &trial.KeyError{Key: "cell", Got: fmt.Sprintf("%q", cell), Want: fmt.Sprintf("a configuration of %s such as %q", experiment, named[0].Name)}
	}
}
