package run

import (
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
)

// Grid is the cells that a definition has in a profile, on the given axes and without any change
// by the user. It is for comparisons of parameters: its cells have no world and no key.
func Grid(d *define.Definition, profile define.Profile, axes define.Axes) (*Plan, error) {
	p := &Plan{Definition: d, Profile: profile, Trials: d.Trials[string(profile)], Axes: axes}
	base := trial.Spec{Measure: d.Measure, System: d.System, Network: d.Network, Faults: d.Faults, Run: d.Run}
	set := d.Profiles[string(profile)].Set
	for _, path := range inOrder(set) {
		if err := setPath(&base, path, set[path]); err != nil {
			return nil, d.Blame("profiles."+string(profile)+".set."+path, "%v", err)
		}
	}
	err := p.multiply(base)
	p.shedKeys(protocolOf(base.System))
	return p, err
}

// KeyWithCode is the key that the cell's results have if code with this fingerprint computed them.
func (c Cell) KeyWithCode(fingerprint string) Key { return hashKey(c.canonical, fingerprint) }

// HasTrialsWith says whether the store or a reference has trials with a cell's parameters and these measures.
func (l *Runner) HasTrialsWith(p *Plan, c Cell, measures []string) bool {
	other := Cell{Spec: c.Spec, World: c.World, Missing: c.Missing}
	other.Spec.Measure = measures
	return l.findSource(p, &other) == nil && (other.Source == Referenced || other.Source == Computed && l.Store.has(other.KeyWithCode(c.Code)))
}
