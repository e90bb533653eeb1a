package figure

import (
	"strings"

	"github.com/swimlab/swimlab/internal/text/number"
)

// unitSuffix is what follows a value of the axis in a tooltip: " ms", "% of SWIM", or nothing for a pure number.
func (a Axis) unitSuffix() string {
	switch {
	case a.Unit == "" || a.Unit == "1":
		return ""
	case strings.HasPrefix(a.Unit, "%"):
		return a.Unit
	}
	return " " + a.Unit
}

// tooltipText writes an estimate such as "9.53 s [9.1, 9.92]". As in chart.js, numbers have three significant digits, or up to
// five if the ends of the interval need them to differ.
func (e Estimate) tooltipText(unitSuffix string) string {
	digits := 3
	if !e.hasInterval() {
		return number.Rounded(e.Value, digits) + unitSuffix
	}
	for digits < 5 && number.Rounded(e.Low, digits) == number.Rounded(e.High, digits) {
		digits++
	}
	return number.Rounded(e.Value, digits) + unitSuffix + " " + number.Bracketed(number.Rounded(e.Low, digits), number.Rounded(e.High, digits))
}
