package scenario

// Cause describes the fault behind an event, for exporting the trial. Several events may share one.
type Cause struct {
	Index int    // the fault's position in the definition
	Kind  string // its key, such as "crash"
	Fault *Fault // its settings

	// Contact is the member that a Started process joins through, and Replaces is the member whose place
	// it takes. Either may be Nobody.
	Contact, Replaces uint32
	// Harmless is set if the subject of FaultBegan still counts as healthy.
	Harmless bool
	// Peers are the running members at the far end of a network fault that names both ends.
	Peers []uint32
}

func (step faultStep) cause() *Cause {
	return &Cause{Index: step.index, Kind: step.kind().key, Fault: step.Fault, Contact: Nobody, Replaces: Nobody}
}

// name returns the fault's full key, such as "faults.2.crash".
func (step faultStep) name() string { return step.key + "." + step.kind().key }

// logFault records what a fault does to a member now.
func (s *Schedule) logFault(cause *Cause, id uint32, what Kind, words string) {
	s.locked(func() { s.Log.Add(s.faultEvent(cause, id, what, words)) })
}

func (s *Schedule) faultEvent(cause *Cause, id uint32, what Kind, words string) Event {
	return Event{At: s.Environment.Now(), Kind: what, Observer: Nobody, Subject: id, Source: Nobody, Words: words, Cause: cause}
}
