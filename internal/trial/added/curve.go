package added

import (
	"fmt"
	"math"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/measure"
)

// CurveOverTime is a [Measure] that returns its value now, whenever the world wants a point of its curve.
func CurveOverTime[K any](name, unit, doc string, defaults K, own any, begin func(*K, Trial) func() float64) Addition {
	traits := trial.Traits{IsUnfinished: trial.NeverFinishes, CountsEvents: measure.TraitsOfCustom(name, unit).CountsEvents}
	described := measure.Measure{Name: name, Unit: unit, Doc: doc, Traits: traits, TimeAxis: measure.OverSeconds}
	return addMeasure(described, defaults, own, func(keys *K, t Trial) result {
		look, hasBegun := begin(keys, t), false
		return result{look: func() float64 {
			y := look()
			if hasBegun && math.IsNaN(y) { // at() would fill the gap with the value of another time.
				panic(fmt.Sprintf("the curve %s is NaN at %v, after it has had a value; return a number from the first point on", name, t.Now()))
			}
			hasBegun = !math.IsNaN(y)
			return y
		}}
	})
}

// Watch subscribes a curve to a trial's events, and returns what gives its value now, or NaN before its first one.
func (l Listener) Watch(t Trial) func() float64 { return l.listen(t).look }

// sampleCurve makes a cluster's curve. It has no point after an early stop, because only its author knows if it has settled.
func sampleCurve(s *measure.Source, look func() float64) func() trial.Series {
	sampled := s.SampleEverySecond(func(time.Duration) float64 { return look() })
	return func() trial.Series {
		all, curve := sampled(), trial.Series{X: []float64{}, Y: []float64{}}
		for i, x := range all.X {
			if !math.IsNaN(all.Y[i]) && x <= s.Now().Seconds() {
				curve.X, curve.Y = append(curve.X, x), append(curve.Y, all.Y[i])
			}
		}
		return curve
	}
}
