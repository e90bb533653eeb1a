package importing

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"codeberg.org/sbinet/npyio/npy"
	"github.com/xuri/excelize/v2"
)

// catchDamage turns into an error the panic of a library that trusts its input.
func (j *job) catchDamage(form string, err *error) {
	if cause := recover(); cause != nil {
		*err = j.errorf(0, "is a damaged %s (%.80v); want it saved again", form, cause)
	}
}

// readNumPy reads an array of two dimensions that numpy.save wrote.
func readNumPy(j *job, in io.Reader) (_ []*table, err error) {
	defer j.catchDamage("NumPy file", &err)
	data, err := io.ReadAll(in)
	if err != nil {
		return nil, err
	}
	if len(data) < 12 || data[6] > 1 && int64(binary.LittleEndian.Uint32(data[8:])) > int64(len(data)) {
		return nil, j.errorf(0, "is a NumPy file that ends early; want the whole file")
	}
	r, err := npy.NewReader(bytes.NewReader(data))
	if err != nil {
		return nil, j.errorf(0, "is a damaged NumPy file (%.80v); want it saved again", err)
	}
	shape, element := r.Header.Descr.Shape, npy.TypeFrom(r.Header.Descr.Type)
	if len(shape) != 2 || min(shape[0], shape[1]) < 1 || element == nil || element.Kind() < reflect.Int || element.Kind() > reflect.Float64 {
		return nil, noTimes{j.errorf(0, "is a NumPy array of shape %v and type %s; want two dimensions of integers, float32 or float64", shape, short(r.Header.Descr.Type))}
	}
	rows, columns := shape[0], shape[1]
	if rows > len(data)/int(element.Size())/columns {
		return nil, j.errorf(0, "is a NumPy file that ends early; want all %d by %d numbers", rows, columns)
	}
	if !j.fits(rows * columns) {
		return nil, j.err
	}
	array := reflect.New(reflect.SliceOf(element))
	if err := r.Read(array.Interface()); err != nil {
		return nil, j.errorf(0, "is a NumPy file that ends early or is damaged (%.80v); want the whole file", err)
	}
	t, cells := j.newTable("a NumPy array"), make([]string, columns)
	for i := 0; i < rows && j.err == nil; i++ {
		for c := range cells {
			at := i*columns + c
			if r.Header.Descr.Fortran {
				at = c*rows + i
			}
			if v := array.Elem().Index(at); v.CanFloat() {
				cells[c] = strconv.FormatFloat(v.Float(), 'f', -1, element.Bits())
			} else {
				cells[c] = fmt.Sprint(v)
			}
		}
		t.add(0, cells...)
	}
	return []*table{t}, j.err
}

// readWorkbook reads the visible sheets of an .xlsx file.
func readWorkbook(j *job, in io.Reader) (tables []*table, err error) {
	defer j.catchDamage("spreadsheet", &err)
	book, err := excelize.OpenReader(in, excelize.Options{UnzipSizeLimit: int64(j.limits.Unpacked), UnzipXMLSizeLimit: int64(j.limits.Unpacked)})
	if err != nil || book.SheetCount == 0 {
		return nil, noTimes{j.errorf(0, "is a document or spreadsheet that is no .xlsx; want it saved as .xlsx or CSV")}
	}
	defer book.Close()
	for _, sheet := range book.GetSheetList() {
		if visible, _ := book.GetSheetVisible(sheet); !visible {
			continue
		}
		t := j.newTable("the sheet " + short(sheet))
		t.title = sheet
		if err := t.readSheet(book, sheet); err != nil {
			return nil, j.errorf(0, "the sheet %s is damaged (%.80v); want it saved again", short(sheet), err)
		}
		if j.err != nil {
			return nil, j.err
		}
		if len(t.rows) > 0 && t.tidy() {
			tables = append(tables, t)
		}
	}
	if tables == nil {
		return nil, noTimes{j.errorf(0, "has no sheet with a table of numbers; want one with round trips")}
	}
	return tables, nil
}

// readSheet takes numbers in full from the stored cells, and from the shown ones what they mean.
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

// sheetCell is a stored number with what its format adds: a percent sign, a unit, or that it is a date.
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
