package cli

import (
	"fmt"
	"io"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/search"
	"github.com/swimlab/swimlab/internal/trial/rules"
)

// printChecklist ends a search that has no finding.
func printChecklist(out io.Writer, list *search.Checklist, o search.Options) {
	var batches []string
	for _, b := range list.Batches {
		batches = append(batches, fmt.Sprint(b.Count, " ", b.Kind))
	}
	fmt.Fprintf(out, "%s\n  Histories: %s, with 2 to %d members\n  Faults:    %s\n"+
		"  Watched:   until the cluster recovered, and for %g s after the last fault in long histories\n",
		checklistHeadline(list), strings.Join(batches, ", "), search.MaxMembers, strings.Join(o.Faults, ", "), list.Watched.Seconds())
	printRuleResults(out, "Selected", list, true)
	printRuleResults(out, "Also tried", list, false)
	fmt.Fprintln(out, "\n\"Exercised\" counts the histories in which the rule's situation arose.")
	var broken []string
	for _, r := range list.Rules {
		if r.Symptom != "" {
			fmt.Fprintf(out, "%s breaks %q: %s.\n", r.BrokenIn.Title(), r.Rule, r.Symptom)
			broken = append(broken, r.Rule)
		}
	}
	if len(broken) > 0 {
		fmt.Fprintf(out, "To get a finding, select the broken rules that your design promises: --rules %s,%s\n",
			strings.Join(o.Rules, ","), strings.Join(broken, ","))
	}
	fmt.Fprintln(out, "This isn't a proof of correctness. To try more histories, raise --search or change --seed.")
}

// checklistHeadline names any selected rules that the search says nothing about.
func checklistHeadline(list *search.Checklist) string {
	var untested []string
	for _, r := range list.Rules {
		if r.Selected && r.Exercised == 0 {
			untested = append(untested, r.Rule)
		}
	}
	if len(untested) == 0 {
		return "No bugs found under the selected rules."
	}
	return fmt.Sprintf("No bugs found, but these selected rules are untested: %s. Allow more --faults, or raise --search.", strings.Join(untested, ", "))
}

func printRuleResults(out io.Writer, title string, list *search.Checklist, selected bool) {
	const row = "%-10s  %-8s  %9v  %s\n"
	header := "\n" + fmt.Sprintf(row, title, "Result", "Exercised", "Requirement")
	for _, r := range list.Rules {
		result := "held"
		switch {
		case r.Selected != selected:
			continue
		case r.Symptom != "":
			result = "BROKEN"
		case r.Exercised == 0:
			result = "untested"
		}
		fmt.Fprintf(out, "%s"+row, header, "  "+r.Rule, result, r.Exercised, rules.Descriptions[r.Rule])
		header = ""
	}
}
