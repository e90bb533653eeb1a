package nb

import (
	"fmt"
	"os"

	"github.com/swimlab/swimlab/internal/text/table"
)

// Table collects rows and displays them as an HTML table. Create one with [NewTable].
type Table struct {
	// Decimals is the number of decimal places for the float64 values in the rows that you add next. It starts at 1.
	Decimals int

	table table.Table
}

// NewTable returns an empty table with the given column headings.
func NewTable(headings ...string) *Table {
	return &Table{Decimals: 1, table: table.New("notebook", headings...)}
}

// Add appends a row with one value per column. Values other than float64 appear as fmt.Print would print them.
func (t *Table) Add(values ...any) {
	row := make([]any, len(values))
	for i, value := range values {
		switch value := value.(type) {
		case float64:
			row[i] = table.Fixed(value, t.Decimals)
		case int:
			row[i] = value
		default:
			row[i] = fmt.Sprint(value)
		}
	}
	t.table.Add(row...)
}

// Show displays the table in the current cell, or prints it as text outside a notebook.
// It panics if a row has the wrong number of values.
func (t *Table) Show() {
	html, text := Must(t.table.HTML()), Must(t.table.Text())
	switch {
	case os.Getenv("GONB_PIPE") != "":
		HTML(html)
	case os.Getenv("SWIMLAB_NOTEBOOK") != "":
		HTML(html)
		show("+text/plain", text)
	default:
		fmt.Println(text)
	}
}
