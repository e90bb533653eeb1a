package table

import (
	"regexp"
	"strconv"
)

var decimal = regexp.MustCompile(`-?\d+\.\d+`)

// Numbers returns the unrounded values and interval bounds of the table's cells, row by row. With inText, it also
// returns the decimals in text cells such as "tail 0.98", except in the first column, which labels the rows.
func (t Table) Numbers(inText bool) (numbers []float64) {
	for _, row := range t.Rows {
		for column, c := range row {
			switch {
			case c.number:
				numbers = append(numbers, c.value)
			case c.bounds != nil:
				numbers = append(numbers, c.bounds[0].value, c.bounds[1].value)
			case inText && column > 0:
				for _, text := range decimal.FindAllString(c.shown, -1) {
					value, _ := strconv.ParseFloat(text, 64) // The pattern only matches numbers.
					numbers = append(numbers, value)
				}
			}
		}
	}
	return numbers
}
