package sweep

import (
	"slices"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// implyWANPool adds to the request's overrides what a gossip_wan key implies for a definition. It returns the paths of
// the timers among them, which are only defaults: see [Grid.applyWANTimers].
func (l *Request) implyWANPool(d *define.Definition) (timers []string, err error) {
	var isWAN bool
	if l.Overrides, isWAN = define.WithoutPool(l.Overrides); !isWAN {
		return nil, nil
	}
	plain, err := l.Expand(d)
	if err != nil {
		return nil, err
	}
	ofLibrary := slices.DeleteFunc(slices.Clone(plain.Configurations), hasOtherPreset)
	if len(ofLibrary) == 0 || slices.ContainsFunc(plain.Configurations, hasOtherSWIMPreset) {
		implied := []define.Override{define.WANPreset, define.WANFanout}
		switch sweepsPreset := slices.ContainsFunc(plain.Axes, func(a define.Axis) bool { return a.Key == define.WANPreset.Key }); {
		case len(ofLibrary) > 0 && sweepsPreset:
			implied[0].Value += "," + define.MemberlistPreset
		case len(ofLibrary) > 0 && d.System["preset"] == define.MemberlistPreset: // Variants choose the other presets.
			implied = implied[1:]
		}
		l.Overrides = define.Imply(l.Overrides, implied...)
	}
	for _, timer := range define.WANTimers() {
		isOpen := slices.ContainsFunc(ofLibrary, func(c Configuration) bool { return c.Spec.Given(timer.Key) == nil })
		if with := define.Imply(l.Overrides, timer); isOpen && len(with) > len(l.Overrides) {
			l.Overrides, timers = with, append(timers, timer.Key)
		}
	}
	return timers, nil
}

func hasOtherPreset(c Configuration) bool { return c.Spec.System["preset"] != define.MemberlistPreset }

func hasOtherSWIMPreset(c Configuration) bool {
	return hasOtherPreset(c) && protocolOf(c.Spec.System) == "swim"
}

// isWANTimer reports whether a parameter of --set is one that a gossip_wan key only implies.
func (p *Grid) isWANTimer(flag define.Axis) bool { return slices.Contains(p.wanTimers, flag.Key) }

// applyWANTimers gives the WAN pool's timers to the configurations of the memberlist preset that don't set their own.
func (p *Grid) applyWANTimers(flags define.Axes) {
	for _, flag := range flags {
		if !p.isWANTimer(flag) {
			continue
		}
		for i := range p.Configurations {
			if c := &p.Configurations[i]; hasOtherPreset(*c) || c.Spec.Given(flag.Key) != nil {
				c.absentKeys = append(c.absentKeys, flag.Key)
			} else {
				_ = setPath(&c.Spec, flag.Key, flag.Levels[0].Value) // A key of the system section can always be set.
			}
		}
	}
}
