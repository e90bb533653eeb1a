package importing

import (
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"
)

// catchDamage turns a parsing library's panic on a corrupt file into an error. Call it with defer.
func (j *job) catchDamage(form string, err *error) {
	if cause := recover(); cause != nil {
		*err = j.errorf(0, "is a damaged %s (%.80v); export the file again", form, cause)
	}
}

// readWorkbook reads the visible sheets of an .xlsx file.
func readWorkbook(j *job, in io.Reader) (tables []*table, err error) {
	defer j.catchDamage("spreadsheet", &err)
	book, err := excelize.OpenReader(in, excelize.Options{UnzipSizeLimit: int64(j.limits.Unpacked), UnzipXMLSizeLimit: int64(j.limits.Unpacked)})
	if err != nil || book.SheetCount == 0 {
		return nil, noTimes{j.errorf(0, "this document format isn't supported; save it as .xlsx or CSV")}
	}
	defer book.Close()
	for _, sheet := range book.GetSheetList() {
		if visible, _ := book.GetSheetVisible(sheet); !visible {
			j.note("the hidden sheet %s is not read", short(sheet))
			continue
		}
		t := j.newTable("the sheet " + short(sheet))
		t.title = sheet
		if err := t.readSheet(book, sheet); err != nil {
			return nil, j.errorf(0, "the sheet %s is damaged (%.80v); export the file again", short(sheet), err)
		}
		if j.err != nil {
			return nil, j.err
		}
		if len(t.rows) > 0 && t.tidy() {
			tables = append(tables, t)
		} else {
			t.countCells()
		}
	}
	if tables == nil {
		return nil, noTimes{j.errorf(0, "no sheet contains a table of numbers; expected a table of round-trip times")}
	}
	return tables, nil
}

// readSheet adds a sheet's rows to the table. It reads each cell twice, because the stored value has the full precision, but only
// the displayed text shows a unit, a percent sign, or a date.
func (t *table) readSheet(book *excelize.File, sheet string) error {
	stored, err := book.Rows(sheet)
	if err != nil {
		return err
	}
	defer stored.Close()
	shown, err := book.Rows(sheet)
	if err != nil {
		return err
	}
	defer shown.Close()
	type line struct {
		number int
		cells  []string
	}
	var lines []line
	widest := 0
	for number := 1; stored.Next() && shown.Next() && t.step("row", number) && t.fits(widest*len(lines)); number++ {
		cells, err := stored.Columns(excelize.Options{RawCellValue: true})
		if err != nil {
			return err
		}
		texts, err := shown.Columns()
		if err != nil {
			return err
		}
		for c := range min(len(cells), len(texts)) {
			if t.o.Decimal == "comma" && pointGroups.MatchString(cells[c]) && isNumberCell(book, sheet, c+1, number) {
				cells[c] += "0" // Text such as 7.125 has a thousands separator, but a number is always stored with a decimal point.
			}
			cells[c] = sheetCell(cells[c], strings.TrimSpace(texts[c]))
		}
		if len(cells) > 0 {
			lines, widest = append(lines, line{number, cells}), max(widest, len(cells))
		}
	}
	for _, l := range lines {
		t.addCells(l.number, slices.Concat(l.cells, make([]string, widest-len(l.cells))))
	}
	return stored.Error()
}

// isNumberCell reports whether a cell holds a number, and not text. Its column and row start at 1.
func isNumberCell(book *excelize.File, sheet string, column, row int) bool {
	name, _ := excelize.CoordinatesToCellName(column, row) // If it's invalid, GetCellType fails.
	kind, err := book.GetCellType(sheet, name)
	return err == nil && (kind == excelize.CellTypeUnset || kind == excelize.CellTypeNumber)
}

// sheetCell combines a cell's stored value with its displayed text. For example, 8.26 shown as "8.3 ms" becomes "8.26 ms". Text
// and dates stay as they are shown.
func sheetCell(stored, shown string) string {
	value, isNumber := plain(stored)
	formatted, _ := style{}.number(shown)
	switch {
	case !isNumber || isStamp(shown):
		return shown
	case strings.HasSuffix(shown, "%"):
		return strconv.FormatFloat(100*value, 'g', 12, 64) + "%"
	case formatted.unit != 0:
		return stored + " " + unitName(formatted.unit)
	}
	return stored
}
