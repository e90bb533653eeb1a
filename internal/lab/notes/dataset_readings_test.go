package notes_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/notes"
)

func TestAPlanCarriesTheWarningsOfItsImports(t *testing.T) {
	store := datasets.NewStore(t.TempDir())
	m, err := store.Open("synthetic-grid:4")
	require.NoError(t, err)
	reading := &datasets.Reading{Files: []string{"ams.json"}, Warnings: []string{"mad is no node"}}
	_, err = store.Add(datasets.Dataset{Name: "office", Title: "An office", Reading: reading}, m, false)
	require.NoError(t, err)

	l := simulating(t, strings.Replace(slowMembers, "preset: deployed", "preset: paper", 1))
	p, err := planned(t, l)
	require.NoError(t, err)
	l.Runner.Datasets = store
	assert.Empty(t, notes.Texts(notes.OfReadings(l.Runner, p)))

	p.Cells[0].Spec.Datasets = map[string]string{"office": ""}
	assert.Regexp(t, "office was imported from ams.json.*Warning: mad is no node", notes.Texts(notes.OfReadings(l.Runner, p)))
}
