package course

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds/program"
)

// rightDesigns must pass the stage of their lesson.
var rightDesigns = map[string]design{
	"heartbeats":                             {lesson: 1},
	"rare heartbeats":                        {lesson: 1, period: 5, timeout: 12},
	"quick heartbeats, all in step":          {lesson: 1, period: 0.2, timeout: 0.5, quirks: inStep},
	"pings in rounds":                        {lesson: 2},
	"pings of random targets, all in step":   {lesson: 2, quirks: randomTarget | inStep},
	"a period of 0.8 s and a second try":     {lesson: 2, period: 0.8, misses: 2},
	"three helpers":                          {lesson: 3},
	"helpers for random targets":             {lesson: 3, quirks: randomTarget},
	"two helpers after 0.1 s, all in step":   {lesson: 3, helpers: 2, ackTimeout: 0.1, quirks: inStep},
	"random targets, helpers after 0.25 s":   {lesson: 3, ackTimeout: 0.25, quirks: randomTarget},
	"gossip":                                 {lesson: 4},
	"gossip to random targets, all in step":  {lesson: 4, quirks: randomTarget | inStep},
	"gossip on pings only":                   {lesson: 4, quirks: pingsOnly},
	"memberlist's gossip messages":           {lesson: 4, sends: 8, quirks: ownGossipMessages},
	"one update on a message":                {lesson: 4, perMessage: 1},
	"each update 30 times":                   {lesson: 4, sends: 30},
	"suspicion":                              {lesson: 5},
	"the paper's final verdicts":             {lesson: 5, sends: 9, timeout: 9, quirks: verdictIsFinal | ackClears},
	"the paper's scaling with log n":         {lesson: 5, quirks: scalesWithLog | verdictIsFinal | ackClears},
	"suspicion of random targets":            {lesson: 5, quirks: randomTarget | inStep},
	"a suspicion of 6 s":                     {lesson: 5, timeout: 6},
	"a suspicion of 12 s":                    {lesson: 5, timeout: 12},
	"a timer that checks the clock":          {lesson: 5, timeout: 7.2, quirks: checksClock},
	"the buddy system":                       {lesson: 5, quirks: tellsAccused},
	"confirmations":                          {lesson: 6},
	"memberlist's timeouts":                  {lesson: 6, timeout: 4, k: 2, quirks: oneAccuserPerUpdate | tellsAccused},
	"one accuser in an update":               {lesson: 6, quirks: oneAccuserPerUpdate},
	"a linear timeout from 48 to 8 s":        {lesson: 6, timeout: 8, quirks: linearTimeout},
	"confirmations with final verdicts":      {lesson: 6, quirks: verdictIsFinal | randomTarget | inStep},
	"local health and the buddy system":      {lesson: 6, quirks: localHealth | tellsAccused},
	"three dimensions":                       {lesson: 7},
	"two dimensions":                         {lesson: 7, dims: 2},
	"two dimensions and a height":            {lesson: 7, dims: 2, quirks: withHeight},
	"eight dimensions and a height":          {lesson: 7, dims: 8, quirks: withHeight},
	"a constant step":                        {lesson: 7, quirks: constantStep},
	"random samples and helpers after 0.3 s": {lesson: 7, ackTimeout: 0.3, quirks: randomTarget},

	"push/pull":                        {lesson: 8},
	"push/pull every 30 s":             {lesson: 8, sync: 30},
	"push/pull every 5 s, all in step": {lesson: 8, sync: 5, quirks: inStep | randomTarget},
	"one partner, dead or alive":       {lesson: 8, lifecycle: onePartner},
	"push/pull with a gossip timer":    {lesson: 8, sends: 8, quirks: ownGossipMessages | tellsAccused},
	"push/pull with local health":      {lesson: 8, quirks: localHealth | tellsAccused},
	"local health and a Min of 8 s":    {lesson: 8, timeout: 8, quirks: localHealth | tellsAccused},
	"local health and slow gossip":     {lesson: 8, quirks: localHealth | pingsOnly},
	"graceful leaves":                  {lesson: 9},
	"leaves by piggybacking only":      {lesson: 9, lifecycle: noGoodbyes},
	"leaves with memberlist's timers":  {lesson: 9, sync: 30, sends: 8, timeout: 4, k: 2, quirks: ownGossipMessages | tellsAccused},
	"leaves with random targets":       {lesson: 9, quirks: randomTarget | inStep},
}

// wrongDesigns must break a certain promise, counted from 1, so that the learner gets the hint for their bug.
var wrongDesigns = map[string]struct {
	stage, promise int
	design
}{
	"never accuses":                        {1, 1, design{lesson: 1, quirks: neverAccuses}},
	"sets timers in milliseconds":          {1, 1, design{lesson: 1, period: 1000}},
	"a huge timeout":                       {1, 1, design{lesson: 1, timeout: 25}},
	"watches only whom it has heard":       {1, 1, design{lesson: 1, quirks: watchesOnlyHeard}},
	"accuses everybody":                    {1, 2, design{lesson: 1, timeout: 0.001}},
	"stays with heartbeats":                {2, 1, design{lesson: 1}},
	"sends heartbeats rarely":              {2, 2, design{lesson: 1, period: 9, timeout: 10}},
	"all ping in the same order":           {2, 2, design{lesson: 2, quirks: sameOrder}},
	"pings every 4 s":                      {2, 3, design{lesson: 2, period: 4}},
	"never pings the last member":          {2, 4, design{lesson: 2, quirks: skipsLast}},
	"has no helpers":                       {3, 1, design{lesson: 2}},
	"pings again in place of helpers":      {3, 1, design{lesson: 2, misses: 3}},
	"has one helper":                       {3, 1, design{lesson: 3, helpers: 1}},
	"asks helpers too late":                {3, 1, design{lesson: 3, ackTimeout: 0.92}},
	"a helper keeps the ack":               {3, 1, design{lesson: 3, quirks: helperKeepsAck}},
	"a helper acks by itself":              {3, 2, design{lesson: 3, quirks: helperAcksItself}},
	"always asks helpers":                  {3, 3, design{lesson: 3, quirks: alwaysAsks}},
	"has no gossip":                        {4, 1, design{lesson: 3}},
	"does not pass on what it hears":       {4, 2, design{lesson: 4, quirks: keepsHearsay}},
	"sends each update once":               {4, 2, design{lesson: 4, sends: 1}},
	"gossips for ever":                     {4, 3, design{lesson: 4, quirks: gossipsForEver}},
	"gossips one bare number for ever":     {4, 3, design{lesson: 4, perMessage: 1, quirks: gossipsForEver | bareNumbers}},
	"gossips on pings for ever":            {4, 3, design{lesson: 4, quirks: gossipsForEver | bareNumbers | pingsOnly}},
	"takes a known update for new":         {4, 3, design{lesson: 4, quirks: restartsCount}},
	"sends the whole list":                 {4, 4, design{lesson: 4, quirks: sendsWholeList}},
	"pings faster in place of gossip":      {4, 5, design{lesson: 3, period: 0.4}},
	"broadcasts verdicts":                  {4, 6, design{lesson: 3, quirks: broadcasts}},
	"has no suspicion":                     {5, 1, design{lesson: 4}},
	"does not raise its incarnation":       {5, 1, design{lesson: 5, quirks: sameIncarnation}},
	"tries eight times, without suspicion": {5, 2, design{lesson: 4, misses: 8}},
	"does not gossip suspicions":           {5, 2, design{lesson: 5, quirks: keepsSuspicion}},
	"an old timer ends a new suspicion":    {5, 3, design{lesson: 5, quirks: oldTimerConvicts}},
	"never says alive":                     {5, 4, design{lesson: 5, quirks: neverSaysAlive}},
	"an old alive overrides a suspicion":   {5, 6, design{lesson: 5, quirks: aliveAlwaysWins}},
	"suspects for 30 s":                    {5, 5, design{lesson: 5, timeout: 30}},
	"has a fixed timeout of 15 s":          {6, 1, design{lesson: 5, timeout: 15}},
	"confirms its own suspicion":           {6, 1, design{lesson: 6, quirks: countsOwnAgain}},
	"has a fixed timeout of 25 s":          {6, 2, design{lesson: 5, timeout: 25}},
	"does not gossip confirmations":        {6, 2, design{lesson: 6, quirks: keepsConfirmations}},
	"does not probe suspects":              {6, 2, design{lesson: 6, quirks: skipsSuspects}},
	"counts copies of one accusation":      {6, 3, design{lesson: 6, quirks: countsCopies}},
	"needs a confirmation":                 {6, 4, design{lesson: 6, quirks: needsConfirmation}},
	"moves the wrong way":                  {7, 1, design{lesson: 7, quirks: wrongSign}},
	"never leaves the origin":              {7, 1, design{lesson: 7, quirks: noRandomDirection}},
	"estimates one way":                    {7, 1, design{lesson: 7, quirks: halvesRoundTrip}},
	"gossips measured round trips":         {7, 2, design{lesson: 7, quirks: sharesMeasurements}},
	"times acks that helpers pass on":      {7, 2, design{lesson: 7, quirks: relayedSamples}},

	"never clears its ack flag":          {2, 6, design{lesson: 2, quirks: keepsAckFlag}},
	"reuses an earlier update's count":   {5, 2, design{lesson: 5, quirks: keepsOldCount}},
	"alive wins at the same incarnation": {5, 8, design{lesson: 5, quirks: aliveWinsTies}},
	"any message clears a suspicion":     {5, 8, design{lesson: 5, quirks: messageClears}},
	"confirms on hearsay":                {6, 8, design{lesson: 6, quirks: hearerAccuses}},
	"counts the sender as an accuser":    {6, 8, design{lesson: 6, quirks: senderAccuses}},
	"keeps old accusers":                 {6, 9, design{lesson: 6, quirks: keepsAccusers}},
	"keeps the old start time":           {6, 9, design{lesson: 6, quirks: keepsStartTime}},
	"does not report new members":        {8, 1, design{lesson: 8, quirks: neverSaysAlive}},
	"tries to join only once":            {8, 2, design{lesson: 8, lifecycle: joinsOnce | onlyContactsDead}},
	"never contacts dead members":        {8, 3, design{lesson: 8, lifecycle: neverContactsDead}},
	"omits dead members from its list":   {8, 3, design{lesson: 8, lifecycle: omitsDead}},
	"never lets a dead member return":    {8, 3, design{lesson: 8, quirks: verdictIsFinal}},
	"believes the other side's list":     {8, 4, design{lesson: 8, lifecycle: believesDead}},
	"believes recent tombstones":         {8, 8, design{lesson: 8, lifecycle: believesDead}},
	"suspects unknown dead members":      {8, 5, design{lesson: 8, lifecycle: suspectsUnknown}},
	"push/pull twice per second":         {8, 6, design{lesson: 8, sync: 0.5}},
	"ignores the leave event":            {9, 1, design{lesson: 8}},
	"refutes its own leave":              {9, 1, design{lesson: 9, lifecycle: refutesLeave}},
	"only refutes its own incarnation":   {9, 2, design{lesson: 9, lifecycle: refutesOnlyCurrent}},
	"ignores its old alive entry":        {9, 3, design{lesson: 9, lifecycle: ignoresOwnAlive}},
	"convicts at its own incarnation":    {5, 9, design{lesson: 5, quirks: convictsAtOwnIncarnation}},
	"never probes newcomers":             {8, 7, design{lesson: 8, lifecycle: skipsNewcomers}},
	"deletes tombstones":                 {9, 4, design{lesson: 9, lifecycle: forgetsDead}},
}

// redrawn gives members other random numbers, as another language or another order of calls would.
type redrawn struct {
	program.Launcher
	program.Process
	draw uint32
}

func (r redrawn) Launch(ctx context.Context) (_ program.Process, err error) {
	r.Process, err = r.Launcher.Launch(ctx)
	return r, err
}

func (r redrawn) Answer(e program.Event) (program.Answer, error) {
	if e.Type == "start" {
		e.Seed = uint32(1 + (uint64(e.Seed)*uint64(1+7919*r.draw)-1)%(1<<31-2))
	}
	return r.Process.Answer(e)
}

func newGrader(t *testing.T) Grader {
	store, err := datasets.Default()
	require.NoError(t, err)
	return Grader{Open: func(name string) (trial.RTTs, error) { return store.Open(name) }}
}

func onlyForPlatforms(t *testing.T) {
	if os.Getenv("SWIMLAB_PLATFORMS") == "" {
		t.Skip("slow; make platforms runs it")
	}
}

const draws = 20

// drawContext launches a member with the random numbers of one draw. SWIMLAB_FIRST_DRAW chooses other draws.
func drawContext(t *testing.T, launcher program.Launcher, draw int) context.Context {
	first, _ := strconv.Atoi(os.Getenv("SWIMLAB_FIRST_DRAW"))
	ctx := program.WithOptions(t.Context(), program.Options{SkipRepeatCheck: draw > 0})
	return program.Allow(ctx, redrawn{Launcher: launcher, draw: uint32(first + draw)})
}

// countPasses counts the draws in which a member passes a stage.
func countPasses(t *testing.T, launcher program.Launcher, s *Stage) (passes int) {
	grader, breaks, worst := newGrader(t), make([]int, len(s.Promises)), make([]float64, len(s.Promises))
	for draw := range draws {
		results, err := grader.Grade(drawContext(t, launcher, draw), s)
		require.NoError(t, err)
		for i, r := range results {
			if worst[i] = max(worst[i], r.Value); r.Broken() {
				breaks[i]++
				require.NotEmpty(t, r.Evidence().Sentence)
			}
		}
		if !slices.ContainsFunc(results, Result.Broken) {
			passes++
		}
	}
	t.Logf("%s passes %d, breaks %v, worst values %.3g", t.Name(), passes, breaks, worst)
	return passes
}

// countFailures counts the draws in which a member fails a check. It runs only the scenes that it needs.
func countFailures(t *testing.T, launcher program.Launcher, c check) (failures int) {
	grader, s := newGrader(t), *Stages()[c.stage-1]
	s.Promises = s.Promises[c.promise-1 : c.promise]
	var values []float64
	for draw := range draws {
		value := 0.0
		for seed := 1; seed <= len(s.Scenes); seed++ {
			if !s.Promises[0].concerns(seed) {
				continue
			}
			scene, err := grader.playLearner(drawContext(t, launcher, draw), &s, seed)
			require.NoError(t, err)
			r := s.judge([]playedScene{scene})[0]
			if value = max(value, r.Value); r.Broken() {
				require.NotEmpty(t, r.Evidence().Sentence)
				failures++
				break
			}
		}
		values = append(values, value)
	}
	t.Logf("%s fails %d, values %.3g to %.3g", t.Name(), failures, slices.Min(values), slices.Max(values))
	return failures
}

// underBothRules returns a design under today's lessons and, from lesson 5 on, under the older rules too.
func underBothRules(d design) map[string]design {
	variants := map[string]design{"current": d}
	if d.olderRules = true; d.lesson >= 5 {
		variants["older"] = d
	}
	return variants
}

// TestMatrixOfDesigns is how the scenes and bounds in stages.yaml were fitted. It grades each design 20 times with different
// random numbers. A correct design must pass at least 19 times, and a broken one must fail its check at least 19 times.
func TestMatrixOfDesigns(t *testing.T) {
	onlyForPlatforms(t)
	for name, right := range rightDesigns {
		for rules, d := range underBothRules(right) {
			t.Run(fmt.Sprintf("%s/%d/right/%s", rules, d.lesson, name), func(t *testing.T) {
				assert.GreaterOrEqual(t, countPasses(t, d, Stages()[d.lesson-1]), draws-1)
			})
		}
	}
	for name, wrong := range wrongDesigns {
		for rules, d := range underBothRules(wrong.design) {
			t.Run(fmt.Sprintf("%s/%d/wrong/%s", rules, wrong.stage, name), func(t *testing.T) {
				assert.GreaterOrEqual(t, countFailures(t, d, check{wrong.stage, wrong.promise}), draws-1)
			})
		}
	}
}
