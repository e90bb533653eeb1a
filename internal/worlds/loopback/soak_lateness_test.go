//go:build linux

package loopback_test

import (
	"context"
	"sync"
	"time"
)

// lateness measures how late this machine wakes those who sleep.
type lateness struct {
	mu     sync.Mutex
	n      int
	sum    time.Duration
	worst  time.Duration
	inTime int // in a row, since the last that was late
	best   int // in a row at any time
}

func newLateness(ctx context.Context) *lateness {
	l := &lateness{}
	go func() {
		for ctx.Err() == nil {
			due := time.Now().Add(soakPeriod)
			time.Sleep(soakPeriod)
			by := time.Since(due)
			l.mu.Lock()
			l.n++
			l.sum += by
			l.worst = max(l.worst, by)
			l.inTime++
			if by > soakProtocol().PingTimeout {
				l.inTime = 0
			}
			l.best = max(l.best, l.inTime)
			l.mu.Unlock()
		}
	}()
	return l
}

// onTime is how many protocol periods have passed since a timer was last late by more than
// members wait for an ack.
func (l *lateness) onTime() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.inTime
}

// longest is the most of such periods that there were in a row.
func (l *lateness) longest() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.best
}

func (l *lateness) mean() time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.sum / time.Duration(max(l.n, 1))
}

func (l *lateness) max() time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.worst
}
