package scenario

// This file carries out the faults inside processes. Each ends with its process, even if the member starts again.

// impair has members suffer a fault for as long as it lasts.
func (s *Schedule) impair(step faultStep) {
	f, kind := step.Fault, step.kind()
	s.warnOfImpairment(step)
	cause := step.cause()
	cause.Harmless = f.Behave != nil && *f.Behave.Healthy
	var impaired []process
	for _, id := range s.choose(*kind.target.Target, skippedByFault) {
		p := s.processOf(id)
		impaired = append(impaired, p)
		s.logFault(cause, id, FaultBegan, kind.begins)
		if kind.lasts == 0 {
			s.Environment.Impair(id, f)
			continue
		}
		relieve := make(chan func(), 1)
		s.Environment.At(s.Environment.Now()+kind.lasts, func() {
			s.end(cause, id, kind.ends)
			if s.isLatest(p) {
				(<-relieve)()
			}
		})
		relieve <- s.Environment.Impair(id, f)
	}
	if environment, is := s.Environment.(Blocker); is && f.Slow != nil {
		s.block(environment, impaired, f.Slow)
	}
}

func (s *Schedule) warnOfImpairment(step faultStep) {
	if len(s.awaitedAt(*step.kind().target.Target)) > 0 {
		s.warn(step.name() + " missed a member of its site that was down for a restart or a replacement. Start the fault at another time.")
	}
	if f := step.Clock; f != nil && f.Speed == 0 && f.For > 0 {
		s.warn(step.name() + ".for has no effect, because a jump is permanent. Remove it, or set speed.")
	}
}

// block runs the cycles of Lifeguard's anomaly (§V): all its processes in step.
func (s *Schedule) block(environment Blocker, who []process, f *SlowFault) {
	end := s.Environment.Now() + f.For
	each := func(do func(id uint32)) {
		for _, p := range who {
			if s.isLatest(p) {
				do(p.member)
			}
		}
	}
	block, unblock := environment.Block, environment.Unblock
	var cycle func()
	cycle = func() {
		if s.Environment.Now() >= end {
			return
		}
		each(block)
		s.Environment.At(min(s.Environment.Now()+f.Blocked, end), func() {
			each(unblock)
			s.Environment.At(s.Environment.Now()+f.Normal, cycle)
		})
	}
	cycle()
}
