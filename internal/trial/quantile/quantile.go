// Package quantile finds order statistics: whatever says median or percentile means
// the same by it.
package quantile

// number are durations and floating-point numbers.
type number interface{ ~int64 | ~float32 | ~float64 }

// Of is the q-quantile of sorted, not empty, by linear interpolation between the
// order statistics around (n−1)·q (Hyndman and Fan's type 7).
func Of[T number](sorted []T, q float64) T {
	at := float64(float64(len(sorted)-1) * q)
	low := int(at)
	if float64(low) == at {
		return sorted[low]
	}
	return sorted[low] + T((at-float64(low))*float64(sorted[low+1]-sorted[low]))
}

// Median is the median of values, not empty: the mean of the two in the middle of
// an even number. It takes linear time, and changes their order: those in the middle end up there.
func Median[T number](values []T) T { return Find(values, 0.5) }

// Find is [Of] for values that are not sorted. It takes linear time, and changes their order.
func Find[T number](values []T, q float64) T {
	low := int(float64(len(values)-1) * q)
	Select(values, low)
	for i := low + 2; i < len(values); i++ {
		if values[i] < values[low+1] {
			values[i], values[low+1] = values[low+1], values[i]
		}
	}
	return Of(values, q)
}

// Select puts the k-th smallest value, counted from 0, at k, none larger before it
// and none smaller after it (Hoare's FIND), and returns it.
func Select[T number](values []T, k int) T {
	for len(values) > 1 {
		pivot := middleOf(values[0], values[len(values)/2], values[len(values)-1])
		front := partition(values, func(v T) bool { return v < pivot })
		if front == 0 { // the pivot is the least, and there may be many of it
			if front = partition(values, func(v T) bool { return !(v > pivot) }); k < front {
				break
			}
		}
		if k < front {
			values = values[:front]
		} else {
			values, k = values[front:], k-front
		}
	}
	return values[k]
}

// partition moves some values to the front and counts them. It swaps every value, because a branch
// that the processor guesses wrongly half of the time costs more.
func partition[T number](values []T, first func(T) bool) (front int) {
	for i, v := range values {
		values[i], values[front] = values[front], v
		step := 0
		if first(v) {
			step = 1
		}
		front += step
	}
	return front
}

// middleOf keeps sorted input, the usual worst case, from being one.
func middleOf[T number](a, b, c T) T {
	return max(min(a, b), min(max(a, b), c))
}
