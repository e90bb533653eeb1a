package importing

import (
	"encoding/binary"
	"io"
	"math"
	"regexp"
	"strconv"
	"strings"
)

// The header of a .npy file is a Python dictionary, whose keys may stand in any order.
var (
	numpyType    = regexp.MustCompile(`['"]descr['"]\s*:\s*['"]([<>|=]?)([iu][1248]|f[48])['"]`)
	numpyShape   = regexp.MustCompile(`['"]shape['"]\s*:\s*\(\s*([1-9]\d{0,8})L?\s*,\s*([1-9]\d{0,8})L?\s*,?\s*\)`)
	numpyFortran = regexp.MustCompile(`['"]fortran_order['"]\s*:\s*True`)
)

// readNumPy reads an array of two dimensions that numpy.save wrote, in versions 1 to 3 of the
// format (numpy.lib.format).
func readNumPy(j *job, in io.Reader) ([]*table, error) {
	data, err := io.ReadAll(in)
	if err != nil {
		return nil, err
	}
	header, data, whole := splitNumPy(data)
	if !whole {
		return nil, j.errorf(0, "the NumPy header is incomplete; check whether the file is truncated")
	}
	element, shape := numpyType.FindStringSubmatch(header), numpyShape.FindStringSubmatch(header)
	if element == nil || shape == nil {
		return nil, noTimes{j.errorf(0, "unsupported NumPy array with the header %.100s; expected a 2D array of integers, float32 or float64", strings.TrimSpace(header))}
	}
	rows, _ := strconv.Atoi(shape[1])
	columns, _ := strconv.Atoi(shape[2])
	kind, size := element[2][0], int(element[2][1]-'0')
	if rows > len(data)/size/columns {
		return nil, j.errorf(0, "the NumPy file is truncated; expected %d by %d numbers", rows, columns)
	}
	if !j.fits(rows * columns) {
		return nil, j.err
	}
	t, cells, byColumn := j.newTable("a NumPy array"), make([]string, columns), numpyFortran.MatchString(header)
	t.pointed = true
	for i := 0; i < rows && j.err == nil; i++ {
		for c := range cells {
			at := i*columns + c
			if byColumn {
				at = c*rows + i
			}
			cells[c] = numpyCell(data[at*size:][:size], kind, element[1] == ">")
		}
		t.add(0, cells...)
	}
	return []*table{t}, j.err
}

// splitNumPy splits a .npy file into its header and data. whole is false if the header is truncated. The header's length takes
// two bytes in version 1, and four in later versions.
func splitNumPy(file []byte) (header string, data []byte, whole bool) {
	if len(file) < 12 {
		return "", nil, false
	}
	length, rest := uint64(binary.LittleEndian.Uint32(file[8:])), file[12:]
	if file[6] == 1 {
		length, rest = uint64(binary.LittleEndian.Uint16(file[8:])), file[10:]
	}
	if length > uint64(len(rest)) {
		return "", nil, false
	}
	return string(rest[:length]), rest[length:], true
}

// numpyCell decodes one element of a NumPy array as decimal text. kind is NumPy's type code: 'u' (unsigned), 'i' (signed), or 'f'
// (float).
func numpyCell(element []byte, kind byte, bigEndian bool) string {
	var bits uint64
	for i, b := range element {
		if bigEndian {
			i = len(element) - 1 - i
		}
		bits |= uint64(b) << (8 * i)
	}
	switch unused := 64 - 8*len(element); {
	case kind == 'u':
		return strconv.FormatUint(bits, 10)
	case kind == 'i':
		return strconv.FormatInt(int64(bits<<unused)>>unused, 10)
	case len(element) == 4:
		return strconv.FormatFloat(float64(math.Float32frombits(uint32(bits))), 'f', -1, 32)
	}
	return strconv.FormatFloat(math.Float64frombits(bits), 'f', -1, 64)
}
