package faults

import (
	"fmt"
	"regexp"
	"slices"
)

// A situation is something that repro reports as a warning or an error.
type situation string

const (
	failure           situation = "the fault can't be carried out"
	silentLeave       situation = "the protocol can't announce a leave"
	missedMembers     situation = "a process fault misses restarting members"
	skippedRestart    situation = "a restart skips a member"
	unfinishedRestart situation = "a restart doesn't finish"
	revival           situation = "churn replaces a stopped member"
	overtakenChurn    situation = "another fault starts a process before churn does"
	idleChurn         situation = "churn replaces nobody"
	sharedSides       situation = "random sides share members"
	newLinks          situation = "a replacement draws new links"
	emptySide         situation = "nobody is on the other side"
)

// wordings recognizes the warnings. Update it if you reword one.
var wordings = map[situation]*regexp.Regexp{
	silentLeave:       regexp.MustCompile(`can't announce a leave`),
	missedMembers:     regexp.MustCompile(`missed a member of its site`),
	skippedRestart:    regexp.MustCompile(`skipped a member`),
	unfinishedRestart: regexp.MustCompile(`hadn't restarted`),
	revival:           regexp.MustCompile(`replaced a member that had stopped`),
	overtakenChurn:    regexp.MustCompile(`skipped a replacement`),
	idleChurn:         regexp.MustCompile(`replaced no member`),
	sharedSides:       regexp.MustCompile(`same member for from and to`),
	newLinks:          regexp.MustCompile(`drew new links`),
	emptySide:         regexp.MustCompile(`other side`),
}

// aboutProtocol recognizes the warnings about how the protocol responded, which the schedule alone doesn't determine.
// The simulator's own tests cover them.
var aboutProtocol = regexp.MustCompile(`never joined the cluster|shut themselves down|preset doesn't, set system\.`)

// A notice is a warning or an error about one fault or permanent rule.
type notice struct {
	key string
	situation
}

// A certainty says whether a notice must appear. It's only allowed if the rows don't show whether its situation occurred.
type certainty int

const (
	forbidden certainty = iota
	allowed
	required
)

func requiredIf(isCertain bool) certainty {
	if isCertain {
		return required
	}
	return allowed
}

func (a *audit) promise(key string, s situation, c certainty) {
	a.promised[notice{key, s}] = max(a.promised[notice{key, s}], c)
}

// checkError reports whether the trial failed, or should have. Its results are then rejected, so nothing else matters.
func (a *audit) checkError(unmet string) bool {
	if unmet != "" {
		a.problems, a.tallies, a.covered = nil, tallies{}, map[string]bool{}
		if a.cover("error"); a.promised[notice{keyIn(unmet), failure}] == forbidden {
			a.failf("errors", "unexpected error: %s", unmet)
		}
		return true
	}
	for _, f := range a.injected {
		if a.promised[notice{f.key, failure}] == required {
			a.failf("errors", "there is no error, although %s can't be carried out", f.key)
			return true
		}
	}
	return false
}

func (a *audit) checkWarnings(warnings []string) {
	given := map[notice]bool{}
	for _, text := range warnings {
		isExpected := aboutProtocol.MatchString(text)
		for s, wording := range wordings {
			if n := (notice{keyIn(text), s}); wording.MatchString(text) && a.promised[n] != forbidden {
				given[n], isExpected = true, true
				a.cover("warning:", string(s))
			}
		}
		if !isExpected {
			a.failf("warnings", "unexpected warning: %s", text)
		}
	}
	var missing []string
	for n, c := range a.promised {
		if c == required && !given[n] {
			missing = append(missing, fmt.Sprintf("warnings: %s has no warning that %s", n.key, n.situation))
		}
	}
	slices.Sort(missing)
	a.problems = append(a.problems, missing...)
}
