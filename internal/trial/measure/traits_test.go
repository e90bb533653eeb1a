package measure

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestEachMetricDeclaresTraitsThatFitIt(t *testing.T) {
	for _, m := range every {
		traits := m.described().Traits
		assert.Equal(t, m.Wait != nil, strings.Count(traits.MissingNote, "%d") == 2, "%s: a waiting time counts its missing events", m.Name)
		assert.False(t, m.Traits.IsWaitingTime, "%s: that trait follows from Wait", m.Name)
		assert.False(t, m.OfCrashes != nil && traits.UnobservedNote == "", "%s must say why a crash can lack a value", m.Name)
		assert.False(t, strings.HasSuffix(m.Name, "_missed") && !traits.CountsEvents, "%s counts events", m.Name)
		assert.Equal(t, m.Curve != nil && strings.HasSuffix(m.Unit, "/s"), traits.IsRate, m.Name)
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
