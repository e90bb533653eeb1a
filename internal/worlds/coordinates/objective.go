package coordinates

import (
	"math"
	"slices"
)

// objective is Σ weight·(predicted−rtt)² over pairs of nodes. The unknowns stand by
// dimension: first every node's first component. The last are the heights' square roots,
// which keeps heights from being negative.
type objective struct {
	nodes, dims int
	height      bool
	fixed       int         // the first nodes, which stay where they are; their own pairs do not count
	rtts        [][]float64 // in seconds, of each node to those before it
	weights     [][]float64 // as large; 0 for a pair that was not measured
}

// The search for a minimum; see [objective.minimise].
const (
	remembered  = 15   // steps from which it learns the curvature
	mostSteps   = 2000 // in all
	flat        = 1e-9 // a gradient whose components are all smaller ends it
	leastGain   = 1e-7 // relative to the value, which one of patience steps must reach
	patience    = 20
	descent     = 1e-4 // Wolfe's conditions on a step: by how much of what the slope promises the value falls,
	curvature   = 0.9  // and how much of the slope may be left
	mostTrials  = 60   // of lengths for one step
	nextToFirst = 0.01 // seconds: how far the first step goes that is tried
)

// minimise runs L-BFGS from x (Nocedal, Wright: Numerical Optimization, algorithm 7.5), with a
// line search by bisection for the weak Wolfe conditions. A library's has the last digits of the
// processor.
func (o objective) minimise(x []float64) ([]float64, float64) {
	type step struct {
		moved, turned []float64 // how far x and the gradient went
		product       float64   // of the two
	}
	x, grad, way := slices.Clone(x), make([]float64, len(x)), make([]float64, len(x))
	value := o.value(x, grad)
	var steps []step
	for taken, idle := 0, 0; taken < mostSteps && idle < patience && !isFlat(grad); taken++ {
		// The two-loop recursion: way is the gradient times minus the inverse of the curvature.
		add(way, 0, grad, -1)
		shares := make([]float64, len(steps))
		for i, s := range slices.Backward(steps) {
			shares[i] = dot(s.moved, way) / s.product
			add(way, 1, s.turned, -shares[i])
		}
		if last := len(steps) - 1; last >= 0 {
			add(way, steps[last].product/dot(steps[last].turned, steps[last].turned), way, 0)
		}
		for i, s := range steps {
			add(way, 1, s.moved, shares[i]-dot(s.turned, way)/s.product)
		}
		length := 1.0
		if len(steps) == 0 {
			length = nextToFirst / math.Sqrt(dot(way, way))
		}
		next, nextGrad := make([]float64, len(x)), make([]float64, len(x))
		slope, least, most, lower := dot(way, grad), 0.0, math.Inf(1), math.NaN()
		for range mostTrials {
			copy(next, x)
			add(next, 1, way, length)
			reached := o.value(next, nextGrad)
			switch {
			case !(reached <= value+float64(descent*length*slope)):
				most = length
			case dot(way, nextGrad) < curvature*slope:
				least = length
			default:
				lower = reached
			}
			if !math.IsNaN(lower) {
				break
			}
			if length *= 2; !math.IsInf(most, 1) {
				length = (least + most) / 2
			}
		}
		if math.IsNaN(lower) { // it can go no lower in the precision there is
			break
		}
		if idle++; value-lower > leastGain*value {
			idle = 0
		}
		s := step{moved: slices.Clone(next), turned: slices.Clone(nextGrad)}
		add(s.moved, 1, x, -1)
		add(s.turned, 1, grad, -1)
		if s.product = dot(s.moved, s.turned); s.product > 0 {
			steps = append(steps[max(0, len(steps)+1-remembered):], s)
		}
		x, grad, value = next, nextGrad, lower
	}
	return x, value
}

func isFlat(grad []float64) bool {
	return !slices.ContainsFunc(grad, func(g float64) bool { return math.Abs(g) >= flat })
}

func dot(a, b []float64) (sum float64) {
	for i, x := range a {
		sum += float64(x * b[i])
	}
	return sum
}

// add makes a vector share·to + factor·more.
func add(to []float64, share float64, more []float64, factor float64) {
	for i := range to {
		to[i] = float64(share*to[i]) + float64(factor*more[i])
	}
}

// value is the objective at x, and its gradient in grad. It takes one node after the other
// against all before it: loops over plain rows take less than half the time of one over pairs.
func (o objective) value(x, grad []float64) (sum float64) {
	clear(grad)
	squares, pulls := make([]float64, o.nodes), make([]float64, o.nodes)
	for a := max(o.fixed, 1); a < o.nodes; a++ {
		squares, pulls := squares[:a], pulls[:a]
		clear(squares)
		last := o.dims - 1
		for d := range last {
			at := x[d*o.nodes:]
			here := at[a]
			for b, there := range at[:len(squares)] {
				squares[b] += float64((here - there) * (here - there))
			}
		}
		// Without heights these two are empty.
		roots, slopes := x[o.dims*o.nodes:], grad[o.dims*o.nodes:]
		above, all := 0.0, 0.0
		if o.height {
			above = float64(roots[a] * roots[a])
			roots, slopes = roots[:a], slopes[:a]
		}
		at := x[last*o.nodes:]
		here := at[a]
		at = at[:len(squares)]
		// The last dimension is done in this loop, while the processor waits for roots and quotients.
		before, along := grad[last*o.nodes:][:len(squares)], 0.0
		rtts, weights, pulls := o.rtts[a][:len(squares)], o.weights[a][:len(squares)], pulls[:len(squares)]
		for b, square := range squares {
			across := math.Sqrt(square + float64((here-at[b])*(here-at[b])))
			miss := across - rtts[b] + above
			if b < len(roots) {
				miss += float64(roots[b] * roots[b])
			}
			pull := float64(2 * weights[b] * miss)
			sum += float64(0.5 * pull * miss)
			if b < len(roots) && b < len(slopes) {
				all += pull
				slopes[b] += float64(2 * pull * roots[b])
			}
			if across > 0 {
				pull /= across
			} else {
				pull = 0
			}
			force := float64(pull * (here - at[b]))
			pulls[b], along, before[b] = pull, along+force, before[b]-force
		}
		grad[last*o.nodes+a] += along
		if o.height {
			grad[o.dims*o.nodes+a] += float64(2 * all * x[o.dims*o.nodes+a])
		}
		for d := range last {
			at, to := x[d*o.nodes:], grad[d*o.nodes:]
			here, all := at[a], 0.0
			at, before := at[:len(pulls)], to[:len(pulls)]
			for b, pull := range pulls {
				force := float64(pull * (here - at[b]))
				all += force
				before[b] -= force
			}
			to[a] += all
		}
	}
	for d := 0; d < len(grad); d += o.nodes {
		clear(grad[d : d+o.fixed])
	}
	return sum
}
