// Package number writes numbers for people and for files, always the same way.
//
// Files get [Exact], the shortest text that reads back as the same number;
// pages and legends get [Rounded], a fixed count of significant digits.
package number

import (
	"fmt"
	"math"
	"strconv"
	"strings"
)

// Exact returns the shortest decimal text that parses back to v. Numbers of
// everyday size are written without an exponent, so that a spreadsheet and an
// eye both read them.
func Exact(v float64) string {
	if v == 0 {
		return "0" // negative zero too: the sign would be noise
	}
	if math.IsInf(v, 0) {
		return strings.Replace(Fixed(v, 0), Infinity, "inf", 1)
	}
	if a := math.Abs(v); a >= 1e15 || a < 1e-6 {
		return strconv.FormatFloat(v, 'e', -1, 64)
	}
	return strconv.FormatFloat(v, 'f', -1, 64)
}

// Rounded returns v with at most digits significant digits, trailing zeros
// removed: Rounded(1.58197, 4) is "1.582", Rounded(2, 4) is "2". The integer
// part is never shortened: Rounded(12345.6, 3) is "12346".
func Rounded(v float64, digits int) string {
	if v == 0 || math.IsInf(v, 0) {
		return Fixed(v, 0)
	}
	exp := int(math.Floor(math.Log10(math.Abs(v))))
	if exp >= 15 || exp < -5 {
		return strconv.FormatFloat(v, 'g', digits, 64)
	}
	s := Fixed(v, max(digits-1-exp, 0))
	if strings.Contains(s, ".") {
		s = strings.TrimRight(strings.TrimRight(s, "0"), ".")
	}
	return s
}

// Significant is how many digits of a measured value mean something to a reader when
// nobody says how many decimals to show.
const Significant = 4

// Measured writes a measured value: with the given decimals, or else in [Significant]
// digits.
func Measured(v float64, decimals *int) string {
	if decimals != nil {
		return Fixed(v, *decimals)
	}
	return Rounded(v, Significant)
}

// Fixed returns v with exactly decimals digits after the point.
func Fixed(v float64, decimals int) string {
	if math.IsInf(v, 1) {
		return Infinity
	} else if math.IsInf(v, -1) {
		return "-" + Infinity
	}
	s := strconv.FormatFloat(v, 'f', decimals, 64)
	if strings.Trim(s, "-0.") == "" {
		return strings.TrimPrefix(s, "-")
	}
	return s
}

// Infinity is how people read an unbounded number. Files have "inf".
const Infinity = "∞"

// Bracketed writes an interval, given the texts of its ends: "[1.5, 1.7]", or "[1.5, ∞)".
func Bracketed(low, high string) string {
	left, right := "[", "]"
	if strings.HasSuffix(low, Infinity) {
		left = "("
	}
	if strings.HasSuffix(high, Infinity) {
		right = ")"
	}
	return left + low + ", " + high + right
}

// Grouped puts a comma between each three digits of the integer part of a
// decimal text, from 10,000 on; shorter numbers read well without.
func Grouped(s string) string {
	sign := ""
	if strings.HasPrefix(s, "-") {
		sign, s = "-", s[1:]
	}
	whole, fraction, hasFraction := strings.Cut(s, ".")
	if len(whole) < 5 || strings.ContainsAny(s, "eE") {
		return sign + s
	}
	var b strings.Builder
	b.WriteString(sign)
	for i, digit := range whole {
		if i > 0 && (len(whole)-i)%3 == 0 {
			b.WriteByte(',')
		}
		b.WriteRune(digit)
	}
	if hasFraction {
		b.WriteByte('.')
		b.WriteString(fraction)
	}
	return b.String()
}

// Counted is "1 trial" or "3 trials".
func Counted(n int, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return strconv.Itoa(n) + " " + noun
}

// WithUnit is a label such as "detection time (periods)". Pure numbers, whose unit is "1",
// have none.
func WithUnit(label, unit string) string {
	if unit == "" || unit == "1" {
		return label
	}
	return strings.TrimSpace(label + " (" + unit + ")")
}

// InShort lists a few names, and says how many more there are.
func InShort(names []string) string {
	const few = 4
	if len(names) <= few+1 {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(names[:few], ", "), len(names)-few)
}
