package closedform

import "math"

// EarlyCut is the probability that Rapid's cut detector proposes to remove only some of the
// members that failed together (Suresh and others, USENIX ATC 2018, figure 11: the conflict
// rate). Each has so many observers, whose alerts arrive in random order. The detector proposes
// who has at least high alerts, as soon as nobody has at least low and fewer than high. It
// is NaN unless 1 <= low <= high <= observers <= 100 and there are 1 to 100 failures.
//
// Derived here. Alerts in random order arrive at independent, uniform times between 0 and 1,
// so that each failed member has an interval, from its low-th alert to its high-th. A
// proposal is early if the intervals leave a gap. The integral over the place of the first
// gap is summed in 100 steps.
func EarlyCut(observers, high, low, failures float64) float64 {
	if !(1 <= low && low <= high && high <= observers && observers <= 100 && failures >= 1 && failures <= 100) {
		return math.NaN()
	}
	k, h, l, f := int(observers), int(high), int(low), int(failures)
	const steps = 100
	// gapless[m][i] is the probability that the intervals of m members end by i/steps and
	// leave no gap.
	gapless := make([][steps + 1]float64, f+1)
	within := make([]float64, steps+1)
	early := 0.0
	for i := 1; i <= steps; i++ {
		end := float64(i) / steps
		for j := 1; j <= i; j++ {
			within[j] = intervalWithin(k, h, l, (float64(j)-0.5)/steps, end)
		}
		all := intervalWithin(k, h, l, 0, end)
		for m := 1; m <= f; m++ {
			early = 0
			ways := 1.0 // to choose those before the first gap
			for before := 1; before < m; before++ {
				ways *= float64(m-before+1) / float64(before)
				sum := 0.0
				for j := 1; j <= i; j++ {
					sum += float64((gapless[before][j] - gapless[before][j-1]) * power(within[j], m-before))
				}
				early += float64(ways * sum)
			}
			gapless[m][i] = power(all, m) - early
		}
	}
	return early
}

// intervalWithin is the probability that of k alerts fewer than low arrive by start, and at
// least high by end.
func intervalWithin(k, high, low int, start, end float64) float64 {
	sum, first := 0.0, 1.0
	for i := range low { // by start
		ways := first
		for n := i; n <= k; n++ { // by end
			if n >= high {
				sum += float64(ways * power(start, i) * power(end-start, n-i) * power(1-end, k-n))
			}
			ways *= float64(k-n) / float64(n-i+1)
		}
		first *= float64(k-i) / float64(i+1)
	}
	return sum
}

// power is x to the n, by repeated squaring.
func power(x float64, n int) float64 {
	p := 1.0
	for ; n > 0; n >>= 1 {
		if n&1 == 1 {
			p *= x
		}
		x *= x
	}
	return p
}
