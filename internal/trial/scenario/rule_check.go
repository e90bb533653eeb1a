package scenario

import (
	"errors"
	"fmt"
	"slices"

	"github.com/swimlab/swimlab/internal/trial"
)

// readNetwork decodes the `network` section.
func (s *Scenario) readNetwork(section map[string]any) error {
	s.Network.LossHarmsStreams = true
	if err := trial.Decode("network", section, &s.Network); err != nil {
		return err
	}
	rules, _ := section["rules"].([]any)
	for i, r := range rules {
		args, _ := r.(map[string]any)
		if err := checkRuleKeys(fmt.Sprintf("network.rules.%d", i), args); err != nil {
			return err
		}
	}
	return nil
}

// checkRuleKeys looks at the keys, because a loss of 0 is as good as another.
func checkRuleKeys(key string, args map[string]any) error {
	does := func(effect string) bool { return args[effect] != nil }
	if !slices.ContainsFunc([]string{"block", "lose", "delay", "duplicate", "reorder"}, does) {
		return &trial.KeyError{Key: key, Err: errors.New("the rule has no effect; add at least one of block, lose, delay, duplicate, reorder")}
	}
	for _, side := range []string{"from", "to"} {
		if args[side] != nil {
			if err := oneTarget(key+"."+side, args[side]); err != nil {
				return err
			}
		}
	}
	return nil
}

// resolveSites checks the names of sites, and notes how many members each starts with.
func (s *Scenario) resolveSites() error {
	for i := range s.Faults {
		if err := s.resolveSitesOfFault(i); err != nil {
			return err
		}
	}
	for i, r := range s.Network.Rules {
		key := fmt.Sprintf("network.rules.%d", i)
		if err := firstError(s.resolveSite(key+".from", r.From), s.resolveSite(key+".to", r.To)); err != nil {
			return err
		}
	}
	return nil
}

func (s *Scenario) resolveSitesOfFault(i int) error {
	for _, target := range []func(*Fault) (string, *Target){(*Fault).target, (*Fault).second} {
		name, t := target(&s.Faults[i])
		if err := s.resolveSite(fmt.Sprintf("faults.%d.%s", i, name), t); err != nil {
			return err
		}
	}
	if f := s.Faults[i]; f.Restart != nil && s.Network.siteIndex(f.Restart.Site) == 0 {
		f.Restart.addedHosts = s.joinsBy(f.At.latest())
	}
	return nil
}

func (s *Scenario) resolveSite(key string, t *Target) error {
	if t == nil || t.Site == "" {
		return nil
	}
	site := s.Network.siteIndex(t.Site)
	if site < 0 {
		var names []string
		for _, site := range s.Network.Sites {
			names = append(names, site.Name)
		}
		return &trial.KeyError{Key: key + ".site", Got: quoted(t.Site), Want: fmt.Sprintf("a name from network.sites: %q", names)}
	}
	t.siteMembers = s.Network.Sites[site].Members
	return nil
}

func (n *Network) checkSites(members int) error {
	var names []string
	for i, s := range n.Sites {
		key := fmt.Sprintf("network.sites.%d", i)
		switch {
		case s.Name == "" || slices.Contains(names, s.Name):
			return &trial.KeyError{Key: key + ".name", Got: quoted(s.Name), Want: "a unique, nonempty name"}
		case s.Members < 1:
			return &trial.KeyError{Key: key + ".members", Got: s.Members, Want: "1 or more"}
		}
		names = append(names, s.Name)
	}
	switch {
	case len(n.Sites) == 0 && !n.BetweenSites.Zero():
		return &trial.KeyError{Key: "network.between_sites", Err: errors.New("no sites are defined; add network.sites, or remove this key")}
	case len(n.Sites) > 0 && n.founders() != members:
		return &trial.KeyError{Key: "network.sites", Err: fmt.Errorf("the sites have %d members in total, but system.members is %d; make the numbers match, or remove system.members", n.founders(), members)}
	}
	return nil
}

func (f *RuleFault) check(key string, s *Scenario) error {
	for i, t := range []*Target{f.From, f.To} {
		if t != nil {
			if err := t.check(key+[]string{".from", ".to"}[i], s); err != nil {
				return err
			}
		}
	}
	e := f.Effect
	only := e.Lose > 0 || e.Block == Datagrams
	switch {
	case e.Block != "" && e.Block != Everything && e.Block != Datagrams && e.Block != Connections:
		return &trial.KeyError{Key: key + ".block", Got: quoted(e.Block), Want: "everything, datagrams or connections"}
	case e.LargerThan < 0 || e.LargerThan > 0 && (!only || e.Block != "" && e.Block != Datagrams):
		return &trial.KeyError{Key: key + ".larger_than", Got: e.LargerThan, Want: "a positive number of bytes, in a rule whose only effects are block: datagrams or lose"}
	case e.LargerThan > 0 && s.System.Protocol == "swim" && s.System.Wire.Codec != "memberlist":
		return &trial.KeyError{Key: key + ".larger_than", Err: errors.New("filtering by size requires a codec to compute message sizes; set system.wire, such as {codec: memberlist, name_bytes: 12}")}
	case f.Links > 0 && float64(f.Links)*float64(s.Capacity())*float64(s.Capacity()-1) < 0.1:
		return &trial.KeyError{Key: key + ".links", Err: fmt.Errorf("with %d members, %.3g%% of the links is unlikely to include even one link; use a larger fraction", s.Capacity(), 100*float64(f.Links))}
	case e.Reorder > 0 && e.ReorderDelay.Zero():
		return &trial.KeyError{Key: key + ".reorder_delay", Want: `a delay for reordered messages, such as "5ms"`}
	}
	return notBelow0(key+".for", f.For)
}
