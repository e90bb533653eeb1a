// Package blame names the members that are to blame when healthy ones are declared failed.
//
//	a simulated trial ─ Watch ──┐
//	a live member ─ its events ─┼─▶ []Event ─ Judge ─▶ Report: faults, a table, a story
//	agents' logs ─ logs.Reader ─┘
//
// Cuts in the network are found first (cut.go), by timers that are read from the events (timers.go).
// The other accusations name slow members. What remains is who is still out (out.go), also because a start did not
// bring it back (split.go), and who was restarted, alone (lives.go) or with all others (outage.go).
//
// Who accused whom does not tell by itself who was wrong. What followed does: a member that
// denied it, or was listed again, had been running. Of two members between which there was a
// wrong accusation, either may be slow: one that is accuses many, or is accused by many.
package blame
