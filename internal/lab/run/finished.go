package run

import (
	"context"
	"crypto/sha256"
	"fmt"

	"github.com/swimlab/swimlab/internal/lab/memo"
)

// wantedTrials returns, for each configuration, the numbers of the trials that this machine must compute rather than read
// from stored results or a recording. Some may already be cached.
func (p *Plan) wantedTrials() [][]int {
	wanted := make([][]int, len(p.Cells))
	for i, c := range p.Cells {
		if !p.Request.MayRun(c) {
			continue
		}
		for number := 1; number <= p.Trials; number++ {
			if !c.Reads(number) {
				wanted[i] = append(wanted[i], number)
			}
		}
	}
	return wanted
}

// trialID identifies a trial by its cache key, so it is the same in all experiments that share the trial.
type trialID struct {
	key    Key
	number int
}

// findMissing returns the wanted trials that aren't cached. If there are none, it saves a memo, so that later calls needn't
// parse the same files again.
func (l *Runner) findMissing(ctx context.Context, p *Plan, wanted [][]int) (missing map[trialID]bool, err error) {
	stamp := func() string { return l.stampWanted(p, wanted) }
	_, err = memo.Get(l.Memos(), p.Request.MemoName("finished", p.Definition.Address()), stamp, func() (any, bool, error) {
		missing, err = l.scanCache(ctx, p, wanted)
		return nil, len(missing) == 0, err
	})
	return missing, err
}

// scanCache returns the wanted trials that aren't cached, and tidies their cache files with [Store.Settle].
func (l *Runner) scanCache(ctx context.Context, p *Plan, wanted [][]int) (map[trialID]bool, error) {
	missing := map[trialID]bool{}
	for i, c := range p.Cells {
		if len(wanted[i]) == 0 {
			continue
		}
		finished, settled, err := l.Store.Finished(c)
		if err == nil && !settled {
			err = l.Store.Settle(ctx, c)
		}
		if err != nil {
			return nil, err
		}
		for _, number := range wanted[i] {
			if !finished[number] {
				missing[trialID{c.Key, number}] = true
			}
		}
	}
	return missing, nil
}

// stampWanted returns a hash of the list of wanted trials and the contents of their cache files.
func (l *Runner) stampWanted(p *Plan, wanted [][]int) string {
	h := sha256.New()
	for i, c := range p.Cells {
		if len(wanted[i]) > 0 {
			fmt.Fprintln(h, c.Key, wanted[i], l.Store.sum(l.Store.path(c.Key)))
		}
	}
	return string(h.Sum(nil))
}
