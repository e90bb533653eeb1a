package essay

import (
	"context"
	"fmt"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds/sim"
)

// The trade-off figure's setup, which web/index.html describes. It is small enough to simulate in a browser.
const (
	tradeoffMembers = 10
	tradeoffTrials  = 4
	longestTimeout  = 8 // seconds
	// MaxLossPercent is the end of the packet loss slider. From 30% on, no timeout meets the figure's goal.
	MaxLossPercent = 35
)

// TradeoffPoint holds the means of the trials with one suspicion timeout. Times are in seconds.
type TradeoffPoint struct {
	Timeout int `json:"timeout"`
	// Detection is the time from the crash until the first member declares the crashed member dead.
	Detection float64 `json:"detection"`
	// FalsePositives is how many times per minute any member marks a running member dead.
	FalsePositives float64 `json:"falsePositives"`
}

// MeasureTradeoff simulates SWIM with each suspicion timeout, on a network that loses a percentage of its packets.
func MeasureTradeoff(ctx context.Context, lossPercent int) ([]TradeoffPoint, error) {
	curve := make([]TradeoffPoint, longestTimeout)
	for i := range curve {
		point := &curve[i]
		point.Timeout = i + 1
		for seed := range uint64(tradeoffTrials) {
			detection, falsePositives, err := runCrashTrial(ctx, point.Timeout, lossPercent, seed+1)
			if err != nil {
				return nil, err
			}
			point.Detection += detection.Seconds() / tradeoffTrials
			point.FalsePositives += float64(falsePositives) / tradeoffTrials
		}
	}
	return curve, nil
}

// runCrashTrial simulates one minute. The crash comes first, so that an earlier false suspicion can't shorten its detection.
func runCrashTrial(ctx context.Context, timeout, lossPercent int, seed uint64) (detection time.Duration, falsePositives int, err error) {
	const crashAt = time.Millisecond
	session, err := sim.NewWorld(nil).Session(trial.Spec{
		Experiment: "essay", World: "simulation", Seed: seed,
		System: withSuspicion.with(system{
			"members": tradeoffMembers, "protocol_period": "1s", "ping_timeout": "300ms", "fixed_suspicion_timeout": fmt.Sprint(timeout, "s"),
		}),
		Network: map[string]any{"latency": "1ms", "loss": fmt.Sprint(lossPercent, "%")},
		Faults:  []any{map[string]any{"at": crashAt.String(), "crash": map[string]any{"members": 1}}},
		Run:     map[string]any{"duration": "1m"},
	})
	if err != nil {
		return 0, 0, err
	}
	session.Log.Listen(func(e *scenario.Event) {
		switch {
		case e.Kind != scenario.Faulty:
		case e.SubjectRunning:
			falsePositives++
		case detection == 0:
			detection = e.At - crashAt
		}
	})
	if _, err = session.Run(ctx); err == nil && detection == 0 {
		err = fmt.Errorf("no member detected the crash at %d%% packet loss; choose a lower loss rate", lossPercent)
	}
	return detection, falsePositives, err
}
