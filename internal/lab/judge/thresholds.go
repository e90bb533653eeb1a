package judge

import (
	"fmt"
	"slices"

	"github.com/expr-lang/expr/ast"
)

// The threshold of a condition such as x < mean(x) moves with the events that never came, and with each resample. The
// reading's usual ID has the threshold in it, so such a reading is known by its place in the expression instead.

// hasMovingThreshold reports whether a compiled expression compares a metric's values with a statistic.
func hasMovingThreshold(node ast.Node, metrics []string) bool {
	return nil != ast.Find(node, func(n ast.Node) bool {
		return callsComparison(n) && hasStatistic(n) &&
			slices.ContainsFunc(metrics, func(metric string) bool { return holdsValues(n.(*ast.CallNode).Arguments, metric) })
	})
}

// findPlace returns the next [reading.place] of the running expression, or "" if the reading needs none.
func (e *Evaluation) findPlace(r reading) string {
	if e.running == nil || !e.running.hasMovingThreshold || !r.sample.isTruth() || !r.sample.lacksEvents() {
		return ""
	}
	e.placeCount++
	return fmt.Sprint(e.running.source, " at ", e.placeCount, r.sample.cells)
}

// valueIfProbed returns the reading's value when a probe sets its unknown. With a place, the unknown goes from 0 for the lowest value
// at the present threshold to 1 for the highest. It goes on rising beyond 1, so that a probe can find a direction
// where the two are equal.
func (r reading) valueIfProbed(probed float64) (float64, error) {
	if r.place == "" {
		return probed, nil
	}
	least, err := r.toward(-1).value()
	most, _ := r.toward(1).value()
	if probed >= 1 {
		return most + (probed - 1), err
	}
	return least + float64(probed*(most-least)), err
}
