package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/tune"
)

func TestTuneWarnsWheneverItNamesASettingWithoutTheAdaptiveTimeout(t *testing.T) {
	of := func(mult, inTime int) tune.Outcome {
		return tune.Outcome{
			Setting: tune.Setting{ProbeInterval: time.Second, SuspicionMult: mult}, DisablesAdaptiveTimeout: mult > 6, Crashes: 100, InTime: inTime,
		}
	}
	now, on, off, lateOn, lateOff := of(4, 0), of(6, 100), of(7, 100), of(3, 0), of(7, 0)
	for name, c := range map[string]struct {
		answer tune.Answer
		warns  bool
	}{
		"advised":                   {tune.Answer{Now: now, Advice: &off}, true},
		"kept":                      {tune.Answer{Now: off, Advice: &off}, true},
		"advised after a repair":    {tune.Answer{Now: now, Settings: []tune.Outcome{off}, Repaired: &off}, true},
		"the fastest":               {tune.Answer{Now: now, Settings: []tune.Outcome{lateOff, lateOn}}, true},
		"only tried":                {tune.Answer{Now: now, Settings: []tune.Outcome{off, on}, Advice: &on, Repaired: &off}, false},
		"replaced":                  {tune.Answer{Now: lateOff, Advice: &on}, false},
		"slower than the fastest":   {tune.Answer{Now: now, Settings: []tune.Outcome{lateOn, lateOff}}, false},
		"not advised after repairs": {tune.Answer{Now: now, Settings: []tune.Outcome{off, on}, Repaired: &on}, false},
	} {
		c.answer.Members = 6
		text := strings.Join(advice(&c.answer), " ")
		assert.Equal(t, c.warns, strings.Contains(text, "With only 6 members, suspicion_mult 7 turns off memberlist's adaptive timeout."), name)
		assert.Equal(t, c.warns, strings.Contains(text, "a suspicion_mult of at most 6,"), name)
	}
}

func TestTuneExplainsWhyALargerMultiplierCanBeFaster(t *testing.T) {
	for mult, isOff := range map[int]bool{6: false, 7: true} {
		now := tune.Outcome{Setting: tune.Setting{ProbeInterval: time.Second, SuspicionMult: 4}, Crashes: 100, InTime: 100}
		tried := now
		tried.SuspicionMult, tried.DisablesAdaptiveTimeout = mult, isOff
		answer := tune.Answer{Members: 6, Counted: 6, Now: now, Advice: &now, Settings: []tune.Outcome{now, tried}}
		var out strings.Builder
		assert.NoError(t, new(session).printAdvice(&out, &answer, subject{}))
		assert.Equal(t, isOff, strings.Contains(out.String(), "A suspicion mult above 6,"), out.String())
	}
}

func TestTuneAdvisesMoreRetransmissionsEvenIfItKeepsTheOtherSettings(t *testing.T) {
	for _, misses := range []bool{true, false} {
		now := tune.Outcome{Setting: tune.Setting{ProbeInterval: time.Second, SuspicionMult: 4}, Crashes: 100, InTime: 100}
		answer := tune.Answer{Members: 8, Counted: 8, Now: now, Advice: &now, Settings: []tune.Outcome{now}, MissesRefutations: misses}
		var out strings.Builder
		assert.NoError(t, new(session).printAdvice(&out, &answer, subject{}))
		text := strings.Join(strings.Fields(out.String()), " ")
		assert.Equal(t, misses, strings.Contains(text, "raise retransmit_mult (RetransmitMult in memberlist) to 6. With 8 members"), text)
	}
}
