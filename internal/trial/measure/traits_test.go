package measure

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/trial"
)

func TestEachMetricDeclaresTraitsThatFitIt(t *testing.T) {
	for _, m := range every {
		traits := m.described().Traits
		countsMissing := len(traits.Omissions) > 0 && traits.Omissions[0].Effect != trial.Unobserved
		assert.Equal(t, traits.IsWaitingTime, countsMissing, "%s: only a waiting time has events that never came", m.Name)
		assert.False(t, m.OfCrashes != nil && traits.Omissions == nil, "%s must say why a crash can lack a value", m.Name)
		assert.False(t, strings.HasSuffix(m.Name, "_missed") && !traits.CountsEvents, "%s counts events", m.Name)
		assert.Equal(t, m.Curve != nil && strings.HasSuffix(m.Unit, "/s"), traits.IsRate, m.Name)
		for i, o := range traits.Omissions {
			assert.Equal(t, 2, strings.Count(o.Words, "%d"), m.Name)
			assert.True(t, i == 0 || o.Effect == trial.Unobserved, m.Name)
			assert.True(t, o.Companion == "" || slices.Contains(Names(List(Everything)), o.Companion), m.Name)
		}
	}
}

func TestACustomMetricGetsItsTraitsFromItsNameAndUnit(t *testing.T) {
	for metric, want := range map[[2]string]bool{
		{"acks_missed", "1"}: true, {"missed_acks", "1"}: false, {"retries", "events"}: true, {"undetected", "1"}: true, {"flaps", "1"}: false,
	} {
		assert.Equal(t, want, TraitsOfCustom(metric[0], metric[1]).CountsEvents, metric)
	}
	assert.True(t, TraitsOfCustom("verdict_s", "s").IsWaitingTime)
	assert.False(t, TraitsOfCustom("my_verdict_s", "s").IsWaitingTime)
	assert.True(t, TraitsOfCustom("bytes_over_time", "bytes/s").IsRate)
}
