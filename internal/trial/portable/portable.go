// Package portable computes the same bits on every processor.
//
// Go may fuse x*y + z into one instruction that rounds once, and does so on arm64 but not on
// amd64; some functions of package math, and of gonum, have assembly of their own on each. The
// last digits of a result then differ, and so do the bytes of a report. What trials and statistics
// compute therefore keeps two rules:
//
//  1. A product that is added or subtracted is converted first: float64(x*y) + z. The conversion
//     forbids the fusion (Go specification, "Floating-point operators") and costs nothing.
//  2. Exp, Expm1, Log, Pow with a broken exponent, and sums of many numbers come from here. The
//     square root, rounding, minimum and maximum of package math are exact everywhere.
//  3. What gonum's matrices give goes through Round before it is used.
//
// TestNothingIsFused holds the first rule, TestSameBitsOnEveryProcessor the second.
package portable

import "math"

// Round rounds x to a whole number of parts of 1, such as 1e9: far finer than a result needs,
// and far coarser than what processors differ by.
func Round(x, parts float64) float64 { return math.Round(x*parts) / parts }

// Exp is eˣ, with an error below one unit in the last place: x = k·ln 2 + r, and a rational
// approximation of eʳ for |r| ≤ ln 2 / 2 (FreeBSD's e_exp.c, as in Go's package math).
func Exp(x float64) float64 {
	const (
		ln2Hi = 6.93147180369123816490e-01
		ln2Lo = 1.90821492927058770002e-10
		p1    = 1.66666666666666657415e-01
		p2    = -2.77777777770155933842e-03
		p3    = 6.61375632143793436117e-05
		p4    = -1.65339022054652515390e-06
		p5    = 4.13813679705723846039e-08
	)
	if !(math.Abs(x) < 700) { // infinite, not a number, or next to the ends of float64
		return math.Exp(x)
	}
	k := math.Round(x * math.Log2E)
	hi, lo := x-float64(k*ln2Hi), float64(k*ln2Lo)
	r := hi - lo
	t := r * r
	c := p4 + float64(t*p5)
	c = p3 + float64(t*c)
	c = p2 + float64(t*c)
	c = p1 + float64(t*c)
	c = r - float64(t*c)
	return math.Ldexp(1-((lo-float64(r*c)/(2-c))-hi), int(k))
}

// Expm1 is eˣ − 1, accurate near 0 too (W. Kahan's formula).
func Expm1(x float64) float64 {
	e := Exp(x)
	switch {
	case e == 1:
		return x
	case math.Abs(x) > 1:
		return e - 1
	}
	return (e - 1) * x / Log(e)
}

// Log is the natural logarithm, bit for bit as package math has it on amd64 (FreeBSD's e_log.c).
func Log(x float64) float64 {
	const (
		ln2Hi = 6.93147180369123816490e-01
		ln2Lo = 1.90821492927058770002e-10
		l1    = 6.666666666666735130e-01
		l2    = 3.999999999940941908e-01
		l3    = 2.857142874366239149e-01
		l4    = 2.222219843214978396e-01
		l5    = 1.818357216161805012e-01
		l6    = 1.531383769920937332e-01
		l7    = 1.479819860511658591e-01
	)
	if !(x > 0) || math.IsInf(x, 1) {
		return math.Log(x)
	}
	f, e := math.Frexp(x)
	if f < math.Sqrt2/2 {
		f *= 2
		e--
	}
	f--
	k := float64(e)
	s := f / (2 + f)
	s2 := s * s
	s4 := s2 * s2
	t1 := l5 + float64(s4*l7)
	t1 = l3 + float64(s4*t1)
	t1 = l1 + float64(s4*t1)
	t2 := l4 + float64(s4*l6)
	t2 = l2 + float64(s4*t2)
	r := float64(s2*t1) + float64(s4*t2)
	half := float64(0.5 * f * f)
	return float64(k*ln2Hi) - ((half - (float64(s*(half+r)) + float64(k*ln2Lo))) - f)
}

// Pow is xʸ. With a whole y package math only multiplies, which is the same everywhere.
func Pow(x, y float64) float64 {
	if y == math.Trunc(y) || !(x > 0) || math.IsInf(x, 1) || math.IsInf(y, 0) {
		return math.Pow(x, y)
	}
	whole, part := math.Modf(y)
	return math.Pow(x, whole) * Exp(part*Log(x))
}

// Sum adds numbers in eight lanes, in the order of gonum's assembly for amd64.
func Sum(xs []float64) float64 {
	var l [8]float64
	for ; len(xs) >= 8; xs = xs[8:] {
		for i, x := range xs[:8] {
			l[i] += x
		}
	}
	a, b, c, d := l[0]+l[6], l[1]+l[7], l[2]+l[4], l[3]+l[5]
	if len(xs) >= 4 {
		a, b, c, d, xs = a+xs[0], b+xs[1], c+xs[2], d+xs[3], xs[4:]
	}
	a, b = a+c, b+d
	if len(xs) >= 2 {
		a, b, xs = a+xs[0], b+xs[1], xs[2:]
	}
	a += b
	if len(xs) == 1 {
		a += xs[0]
	}
	return a
}
