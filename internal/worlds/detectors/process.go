package detectors

import (
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// process is what members have in common that act at fixed times and say no goodbye.
type process struct {
	id      uint32
	period  time.Duration
	next    time.Duration // when it acts again
	stopped bool
}

func (p *process) Start(first time.Duration) { p.next = first }
func (p *process) Deadline() time.Duration   { return p.next }
func (p *process) Stopped() bool             { return p.stopped }

// Leave ends the process without a word: the others take it for crashed.
func (p *process) Leave(_ time.Duration, out *scenario.Output) {
	p.stopped, p.next = true, scenario.Never
	out.Conclude(swim.Stopped, p.id, p.id)
}
