package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/search"
)

func TestChecklistNamesUntestedAndBrokenRules(t *testing.T) {
	list := &search.Checklist{Rules: []search.RuleResult{
		{Rule: "joins", Selected: true},
		{Rule: "agrees", Exercised: 1, Symptom: "The lists differ"},
		{Rule: "heals", Exercised: 1, Symptom: "A member stays removed"},
		{Rule: "relays"},
	}}
	var out strings.Builder
	printChecklist(&out, list, search.Options{Rules: []string{"joins"}})
	assert.Contains(t, out.String(), "these selected rules are untested: joins.")
	assert.Contains(t, out.String(), "--rules joins,agrees,heals\n")

	list.Rules[0].Exercised = 1
	assert.Equal(t, "No bugs found under the selected rules.", checklistHeadline(list))
}
