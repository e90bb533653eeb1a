package run

import (
	"slices"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// This file says which scenarios the corrections of the fault schedule can change.

type faultTest func(scenario.Fault) bool

// combines reports whether a scenario has one fault that passes the first test, and another that passes the second.
func combines(s *scenario.Scenario, first, second faultTest) bool {
	for i, f := range s.Faults {
		if first(f) && (slices.ContainsFunc(s.Faults[:i], second) || slices.ContainsFunc(s.Faults[i+1:], second)) {
			return true
		}
	}
	return false
}

func isChurn(f scenario.Fault) bool   { return f.Churn != nil }
func isRestart(f scenario.Fault) bool { return f.Restart != nil }

func addsNames(f scenario.Fault) bool {
	return f.Join != nil || f.Churn != nil || f.Restart != nil && !f.Restart.SameName
}

func keepsNames(f scenario.Fault) bool { return f.Restart != nil && f.Restart.SameName }

func restartsAtNewAddress(s *scenario.Scenario) bool {
	return slices.ContainsFunc(s.Faults, func(f scenario.Fault) bool { return f.Restart != nil && f.Restart.NewAddress })
}

func stopsMembers(f scenario.Fault) bool {
	return f.Crash != nil || f.Leave != nil || f.Restart != nil || f.Churn != nil || f.Join != nil && f.Join.GiveUpAfter > 0
}

func mayStopByItself(s *scenario.Scenario) bool {
	return s.System.StopWhenExcluded || s.HasLayers()
}

func namesSite(f scenario.Fault) bool {
	return slices.ContainsFunc(f.Targets(), func(t scenario.Target) bool { return t.Site != "" })
}

func takesFraction(f scenario.Fault) bool {
	return slices.ContainsFunc(f.Targets(), func(t scenario.Target) bool { return t.Fraction > 0 })
}

// rulesOf returns the rules of a scenario's network and of its faults.
func rulesOf(s *scenario.Scenario) []scenario.RuleFault {
	rules := slices.Clone(s.Network.Rules)
	for _, f := range s.Faults {
		if f.Rule != nil {
			rules = append(rules, *f.Rule)
		}
	}
	return rules
}

func namesSiteWithNewMembers(s *scenario.Scenario) bool {
	ofSite := func(r scenario.RuleFault) bool { return namesSite(scenario.Fault{Rule: &r}) }
	joins := func(f scenario.Fault) bool { return f.Join != nil }
	return combines(s, namesSite, addsNames) || slices.ContainsFunc(s.Network.Rules, ofSite) && slices.ContainsFunc(s.Faults, joins)
}

func cutsSiteWithStoppedMembers(s *scenario.Scenario) bool {
	cutsSite := func(f scenario.Fault) bool {
		return namesSite(f) && (f.Partition != nil || f.OneWay != nil || f.Loss != nil || f.Rule != nil)
	}
	if s.Network.Hosts.ShowsStoppedMembers() {
		return combines(s, cutsSite, stopsMembers) || mayStopByItself(s) && slices.ContainsFunc(s.Faults, cutsSite)
	}
	return combines(s, cutsSite, isRestart) || combines(s, cutsSite, isChurn)
}

func takesFractionAfterDepartures(s *scenario.Scenario) bool {
	leaves := func(f scenario.Fault) bool {
		return f.Leave != nil || f.Restart != nil && f.Restart.Leave || f.Churn != nil && f.Churn.Leaves > 0
	}
	return combines(s, takesFraction, leaves) || mayStopByItself(s) && slices.ContainsFunc(s.Faults, takesFraction)
}

func restartsStoppedMembers(s *scenario.Scenario) bool {
	rolls := func(f scenario.Fault) bool { return f.Restart != nil && f.Restart.Every > 0 }
	return combines(s, isRestart, stopsMembers) || mayStopByItself(s) && slices.ContainsFunc(s.Faults, rolls)
}

func hasRuleWithSharedSides(s *scenario.Scenario) bool {
	return slices.ContainsFunc(rulesOf(s), func(r scenario.RuleFault) bool {
		if !r.BothWays || r.From == nil || r.To == nil {
			return false
		}
		switch from, to := r.From, r.To; {
		case from.Site != "" && to.Site != "":
			return from.Site == to.Site
		case len(from.IDs) > 0 && len(to.IDs) > 0:
			return slices.ContainsFunc(from.IDs, func(id int) bool { return slices.Contains(to.IDs, id) })
		}
		return true
	})
}

func duplicatesTwice(s *scenario.Scenario) bool {
	rules := slices.DeleteFunc(rulesOf(s), func(r scenario.RuleFault) bool { return r.Duplicate == 0 })
	return len(rules) > 1 || len(rules) == 1 && s.Network.Duplicate > 0
}
