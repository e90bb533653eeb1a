// Package scenario is what a trial of a group means, the same for all worlds that run
// groups: the simulator, real processes, memberlist.
//
// What a definition says, decoded and checked once ([Decode]):
//
//	system   group.go, scenario.go, lifeguard.go   who the members are, and their protocol
//	network  network.go                            how messages travel
//	faults   fault.go, targets.go, rule.go         what happens to whom, and to messages
//	run      scenario.go                           how long
//
// [Member] is what a member of any protocol must do. [Environment] is a world as the schedule of
// faults sees it, and [Limits] is what that world cannot do. [Log] is what happened.
package scenario
