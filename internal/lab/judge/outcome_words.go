package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// The outcomes of a hypothesis.
const (
	supportedWords = "supported"
	refutedWords   = "refuted"
)

// OutcomeWords is the claim's outcome for people.
func (c Claim) OutcomeWords() string { return c.WordsFor(c.Verdict) }

// WordsFor is what people call an outcome of the claim. A required claim is a test, so it has "passed" or "failed":
// for a regression test, "not reproduced" would suggest that the bug is gone. A hypothesis has nothing to reproduce.
func (c Claim) WordsFor(v Verdict) string {
	var words map[Verdict]string
	switch {
	case c.IsRequired():
		words = map[Verdict]string{Reproduced: "passed", NotReproduced: "failed"}
	case c.Spec.IsHypothesis():
		words = map[Verdict]string{Reproduced: supportedWords, NotReproduced: refutedWords}
	}
	return cmp.Or(words[v], v.Words())
}

// countedAs is the entry of [ListOutcomes] that the claim counts toward.
func (c Claim) countedAs() string {
	c.Spec.Required = false
	return c.OutcomeWords()
}

// ListOutcomes returns the words under which to count some claims. Hypotheses have their own.
func ListOutcomes(claims []Claim) (words []string) {
	hypotheses := 0
	for _, c := range claims {
		if c.Spec.IsHypothesis() {
			hypotheses++
		}
	}
	if hypotheses == 0 || hypotheses < len(claims) {
		words = append(words, Reproduced.Words(), NotReproduced.Words())
	}
	if hypotheses > 0 {
		words = append(words, supportedWords, refutedWords)
	}
	return append(words, Undecided.Words(), NotRunVerdict.Words())
}

// CountOutcome counts the claims under one entry of [ListOutcomes].
func CountOutcome(claims []Claim, words string) (n int) {
	for _, c := range claims {
		if c.countedAs() == words {
			n++
		}
	}
	return n
}

// CountText is "3 reproduced, 1 not reproduced, 0 inconclusive, 2 not run", with a flag if any outcome is unchecked.
func CountText(claims []Claim) string {
	var parts []string
	if allRequired := len(claims) > 0 && !slices.ContainsFunc(claims, func(c Claim) bool { return !c.IsRequired() }); allRequired {
		for _, v := range Verdicts {
			parts = append(parts, fmt.Sprint(Count(claims)[v], " ", claims[0].WordsFor(v)))
		}
	} else {
		for _, words := range ListOutcomes(claims) {
			parts = append(parts, fmt.Sprint(CountOutcome(claims, words), " ", words))
		}
	}
	text := strings.Join(parts, ", ")
	if AnyUnchecked(claims) {
		text += " (from unchecked stored results)"
	}
	return text
}
