package program

import (
	"context"
	"sync"
	"sync/atomic"
)

// maxIdle limits how many processes wait for another trial.
const maxIdle = 64

// pool holds idle processes that have offered to be reused.
type pool struct {
	mu   sync.Mutex
	idle []*child
	used atomic.Bool // a process has served more than one member
}

// WasReused reports whether the command that ctx allows has reused a process.
// If it hasn't, leaked state can't explain why two trials differ.
func WasReused(ctx context.Context) bool {
	c, is := ctx.Value(launcherKey{}).(*Command)
	return is && c.pool.used.Load()
}

// take removes a running process from the pool. It returns nil if there is none.
func (p *pool) take() *child {
	p.mu.Lock()
	defer p.mu.Unlock()
	for len(p.idle) > 0 {
		c := p.idle[0]
		p.idle = p.idle[1:]
		select {
		case <-c.exited:
			c.Close()
		default:
			return c
		}
	}
	return nil
}

// put adds a process to the pool, or kills it if the pool is full.
func (p *pool) put(c *child) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.idle) == maxIdle {
		c.Close()
		return
	}
	p.idle = append(p.idle, c)
}

// lease is one member's use of a process that may outlive the trial.
type lease struct {
	child    *child
	pool     *pool
	detach   func() bool // stops the trial's context from killing the process
	reusable bool
}

func (c *Command) leaseProcess(ctx context.Context) (_ Process, err error) {
	p := c.pool.take()
	if p != nil {
		c.pool.used.Store(true)
	} else if p, err = startProcess(context.WithoutCancel(ctx), c); err != nil {
		return nil, err
	}
	return &lease{child: p, pool: &c.pool, detach: context.AfterFunc(ctx, p.Close)}, nil
}

func (l *lease) Answer(e Event) (Answer, error) {
	answer, err := l.child.Answer(e)
	l.reusable = err == nil && (l.reusable || answer.Reuse)
	return answer, err
}

func (l *lease) Close() {
	if l.detach() && l.reusable {
		l.pool.put(l.child)
	} else {
		l.child.Close()
	}
}
