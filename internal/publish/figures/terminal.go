package figures

import (
	"math"
	"slices"

	"github.com/swimlab/swimlab/internal/text/table"
)

// In the report, each table is read alone, so each says how the setup has changed. A terminal says that once, below them all.

// adaptation records what a changed setup did to a table's texts.
type adaptation struct {
	written            heading // before [drawer.describeChanges]
	inherited, leftOut string  // the notes that were added, or ""
	hasPublished       bool    // some published values remain
}

// TablesForTerminal returns [Outcome.TablesAndMeans] without their notes on a changed setup, and the paragraphs that
// replace those notes. Only with verbose do these list the changes.
func (o *Outcome) TablesForTerminal(verbose bool) (tables []table.Table, paragraphs []string, err error) {
	drawn, err := o.TablesAndMeans()
	if err != nil {
		return nil, nil, err
	}
	tables = PlainTables(drawn)
	var differences, reasons []string
	var hidesChanges, hasPublished bool
	for i, d := range drawn {
		t, a := &tables[i], d.adapted
		t.Caption = a.written.caption
		t.Notes = slices.DeleteFunc(slices.Clone(t.Notes), func(note string) bool { return note == a.inherited || note == a.leftOut })
		if !verbose && !o.Plan.Overridden && t.Title != a.written.title { // After --set, only the title tells two runs apart.
			t.Title, hidesChanges = a.written.title, true
		}
		differences = appendNew(differences, o.results.describeDifferences(heading{section: a.written.section}, math.MaxInt))
		reasons, hasPublished = appendNew(reasons, a.leftOut), hasPublished || a.hasPublished
	}
	paragraphs = appendNew(nil, WarnOfInherited(o.Plan))
	if verbose {
		return tables, slices.Concat(paragraphs, differences, reasons), nil
	}
	var leftOut, hint string
	if reasons != nil {
		leftOut = sayLeftOut(hasPublished) + "."
	}
	if paragraphs == nil && (reasons != nil || hidesChanges) {
		paragraphs = []string{"This run's setup differs from that of " + o.results.originalOf("tables").Address() + "."}
	}
	if paragraphs != nil && len(differences)+len(reasons) > 0 {
		hint = "To list the changes, add --verbose."
	}
	return tables, appendNew(paragraphs, joinSentences(leftOut, hint)), nil
}

// appendNew appends a text unless it is empty or already in the list.
func appendNew(texts []string, text string) []string {
	if text == "" || slices.Contains(texts, text) {
		return texts
	}
	return append(texts, text)
}
