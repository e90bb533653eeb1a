package closedform

import (
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial/keys"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// RTTLimit returns the round-trip time at which indirect probes stop working, and the rule that sets it, for use in messages.
// An indirect probe starts only after the whole probe timeout, and then takes two round trips. With shortRelay, as in
// memberlist, the indirect prober also gives up on its own round trip after the probe timeout.
func RTTLimit(interval, timeout time.Duration, shortRelay bool) (limit time.Duration, rule string) {
	limit = (interval - timeout) / 2
	if shortRelay && timeout < limit {
		return timeout, "an indirect prober waits only for the probe timeout"
	}
	return limit, "the probe interval must exceed the probe timeout plus two round trips"
}

// LatencyNote says on which networks the predictions hold. The formulas themselves ignore latency.
func (g *Group) LatencyNote() string {
	limit, rule := RTTLimit(g.swim.ProtocolPeriod, g.swim.PingTimeout, g.swim.ShortRelay)
	return fmt.Sprintf("RTTs must be below %v: %s.", limit, rule)
}

// IgnoredSettings lists the keys that differ from the preset but affect no prediction, along with the preset's
// extensions, which no formula models. It resets one key at a time and compares the predictions, so it needs no
// list of the keys that the formulas use.
func (g *Group) IgnoredSettings() ([]string, error) {
	var preset scenario.System
	if err := preset.Read(map[string]any{"protocol": "swim", "preset": g.system.Preset, "members": g.members}); err != nil {
		return nil, err
	}
	var ignored []string
	predictions := g.Expect()
	for i, original := range listSettings(&preset) {
		system := g.system
		setting := listSettings(&system)[i]
		if reflect.DeepEqual(setting.Value.Interface(), original.Value.Interface()) {
			continue
		}
		setting.Value.Set(original.Value)
		if slices.Equal(GroupOf(system, g.loss).Expect(), predictions) {
			ignored = append(ignored, setting.Key)
		}
	}
	if g.system.Witnesses > 0 {
		ignored = append(ignored, "witnesses")
	}
	if len(g.system.Stack) > 0 {
		ignored = append(ignored, "layers")
	}
	slices.Sort(ignored)
	return slices.Compact(ignored), nil
}

// listSettings returns the system's fields. It lists Lifeguard's separately, because the formulas use only some of them.
func listSettings(s *scenario.System) []keys.Field {
	fields := slices.DeleteFunc(keys.Fields(reflect.ValueOf(s)), func(f keys.Field) bool { return f.Key == "lifeguard" })
	for _, f := range keys.Fields(reflect.ValueOf(&s.Lifeguard)) {
		f.Key = "lifeguard." + f.Key
		fields = append(fields, f)
	}
	return fields
}
