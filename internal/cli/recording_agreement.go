package cli

import (
	"fmt"
	"math"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/trial"
)

// These limits decide whether a new measurement agrees with a recording. They are wide because real code is noisy.
//
// False positives come in bursts, so a count of events varies far more than a Poisson count does. Its spread is roughly constant on a
// square-root scale. We measured the six largest counts of lifeguard2018/library again, and the widest difference was 9
// against 94, which is 6.7 on that scale. Large counts, such as messages, stayed within 6%. Other small counts
// get about three standard deviations of the difference between two Poisson counts.
//
// We also compared each trial of swimlab's recordings with another seed of the same configuration, which differs more than
// a repetition does. The rule rejects 2.4% of those pairs, and 0.2% if it also knows the range of the other seeds.
const (
	eventRootLimit  = 7.0
	countRootLimit  = 2.0
	countRatioLimit = 1.25
	otherRatioLimit = 2.0
)

const agreementRule = "A value agrees if it is in the range of the recording's other seeds, or within a factor of two of the recorded value. " +
	"Whole numbers must instead be within 25%, or have totals whose square roots differ by at most 2 (7 for events, which come in bursts)."

// agreesWithRecording compares a metric's mean in the new trials with its mean in the recorded trials of the same seeds.
// It can't compare them if either side has no value, which is normal for a metric that times a rare event.
func agreesWithRecording(c run.Remeasured, metric, unit string) (agrees, compared bool) {
	here, isMeasured := findMean(c.Measured, metric)
	recorded, isRecorded := findMean(c.Recorded[:min(len(c.Recorded), len(c.Measured))], metric)
	if !isMeasured || !isRecorded {
		return false, false
	}
	if others := listMeansOfOtherSeeds(c, metric); others != nil && slices.Min(others) <= here && here <= slices.Max(others) {
		return true, true
	}
	isWithin := func(limit float64) bool { return here/recorded >= 1/limit && here/recorded <= limit }
	if !isCount(slices.Concat(c.Measured, c.Recorded), metric) {
		return here == recorded || isWithin(otherRatioLimit), true // Two zeros have no ratio.
	}
	trials, rootLimit := float64(len(c.Measured)), countRootLimit
	if unit == "events" {
		rootLimit = eventRootLimit
	}
	return isWithin(countRatioLimit) || math.Abs(math.Sqrt(here*trials)-math.Sqrt(recorded*trials)) <= rootLimit, true
}

func isCount(trials []trial.Observations, metric string) bool {
	return !slices.ContainsFunc(trials, func(seen trial.Observations) bool {
		return slices.ContainsFunc(seen.Samples[metric], func(value float64) bool { return value < 0 || value != math.Trunc(value) })
	})
}

// concludeRecordingCheck is the last sentence of a comparison with a recording.
func concludeRecordingCheck(compared, differing int) string {
	switch {
	case compared == 0:
		return "The recording wasn't checked, because it has no value to compare with these measurements."
	case differing == 0:
		return "The recording agrees with these measurements (" + number.Counted(compared, "value") + " compared)."
	}
	return fmt.Sprintf("The recording doesn't agree with these measurements in %d of %s. About one value in forty can differ by chance, "+
		"and more on a busy machine, so measure again with --results and a new directory.", differing, number.Counted(compared, "value"))
}
