package importing

import (
	"math"
	"slices"
	"strconv"

	"github.com/swimlab/swimlab/internal/trial/quantile"
)

// spread describes how an unused column varies among the rows of each pair, and whether the times vary with it. The checks in
// doubts.go use it to decide whether those rows can be combined.
type spread struct {
	first, other int     // two rows of one pair that differ in it
	recurs       bool    // some value appears in several rows, so the column isn't a row ID
	crossed      bool    // every pair has each value about as often, as with a setting that was swept
	counts       bool    // it numbers the rows of each pair: 1, 2, 3
	rises        bool    // it numbers the rows, and the times grow with that number
	differs      bool    // in some pair, one value is slower than another by 5 % or more
	ranks        bool    // the same value is the slowest in nearly all pairs, by 5 % or more
	apart, far   float64 // the fractions of rows whose value's median time is over 20% and 50% off their pair's
}

// explains reports whether the times seem to depend on the column.
func (s *spread) explains() bool { return s.ranks || s.apart > 0.2 }

// spreadOf gathers evidence on whether rows with the same source and destination can be combined into one latency.
// It measures how the unused column c varies among those rows, and whether the latency depends on it. For example, a
// "protocol" column may separate slow TCP rows from fast ICMP rows. It returns nil if no pair of nodes has two
// different nonempty values in c. If withSelf is true, it includes rows from a node to itself.
func (o *outcome) spreadOf(c int, withSelf bool) *spread {
	s := &spread{first: -1, counts: true}
	total, slowestIn := map[string]int{}, map[string]int{}
	pairs, rows, rising, fewest := 0, 0, 0, math.MaxInt
	for at, pair := range o.pairs {
		if len(pair) < 2 || o.self[at] && !withSelf {
			continue
		}
		byValue, all := map[string][]float64{}, make([]float64, 0, len(pair))
		for _, i := range pair {
			if cell := o.cell(int(i), c); cell != "" {
				byValue[cell], all = append(byValue[cell], o.times[i]), append(all, o.times[i])
				total[cell]++
			}
		}
		if fewest = min(fewest, len(byValue)); len(byValue) < 2 {
			continue
		}
		if s.first < 0 {
			s.first = int(pair[slices.IndexFunc(pair, func(i int32) bool { return o.cell(int(i), c) != "" })])
			s.other = int(pair[slices.IndexFunc(pair, func(i int32) bool { cell := o.cell(int(i), c); return cell != "" && cell != o.cell(s.first, c) })])
		}
		pairs, rows = pairs+1, rows+len(all)
		middle := quantile.Median(all)
		slowest, least, most := "", math.Inf(1), 0.0
		for value, times := range byValue {
			own := quantile.Median(times)
			if least = min(least, own); own > most || own == most && value < slowest {
				slowest, most = value, own
			}
			off := math.Abs(math.Log(own / middle))
			if off > math.Log(1.2) {
				s.apart += float64(len(times))
			}
			if off > math.Log(1.5) {
				s.far += float64(len(times))
			}
		}
		if most > 1.05*least {
			slowestIn[slowest]++
			s.differs = true
		}
		counts, rises := numbering(byValue)
		if s.counts = s.counts && counts; rises {
			rising++
		}
	}
	if pairs == 0 {
		return nil
	}
	rarest, commonest := math.MaxInt, 0
	for value, n := range total {
		s.ranks = s.ranks || pairs > 1 && 10*slowestIn[value] >= 9*pairs
		rarest, commonest = min(rarest, n), max(commonest, n)
	}
	s.recurs, s.crossed = commonest > 1, pairs > 1 && fewest == len(total) && 2*rarest >= commonest
	s.rises = s.counts && pairs > 1 && rising == pairs
	s.apart, s.far = s.apart/float64(rows), s.far/float64(rows)
	return s
}

// numbering takes one pair's times, grouped by a column's values. counts reports whether those values look like sequence numbers,
// with gaps for lost probes. rises reports whether the highest number's median time is at least 1.5 times the lowest's.
func numbering(byValue map[string][]float64) (counts, rises bool) {
	least, most := math.MaxInt, math.MinInt
	var first, last []float64
	for value, times := range byValue {
		n, err := strconv.Atoi(value)
		if err != nil {
			return false, false
		}
		if n < least {
			least, first = n, times
		}
		if n > most {
			most, last = n, times
		}
	}
	counts = least <= 1 && most-least < 2*len(byValue) || most-least == len(byValue)-1
	return counts, quantile.Median(last) >= 1.5*quantile.Median(first)
}
