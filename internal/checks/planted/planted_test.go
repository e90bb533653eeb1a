package main

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
)

func TestEveryFaultHasItsPlace(t *testing.T) {
	_, err := plant("../../..")
	assert.NoError(t, err)
}

func TestOnlyARefutedCheckTurnsALine(t *testing.T) {
	card := func(effect string, verdict judge.Verdict) scorecard.Card {
		return scorecard.Card{{Effect: effect, Checks: []scorecard.Check{{Verdict: verdict}}}}
	}
	sound := card(scorecard.Holds, judge.Reproduced)
	assert.Len(t, turned(sound, card(scorecard.DoesNotHold, judge.NotReproduced)), 1)
	assert.Empty(t, turned(sound, card(scorecard.NotRun, judge.NotRunVerdict)))
	assert.Empty(t, turned(sound, card(scorecard.Undecided, judge.Undecided)))
}
