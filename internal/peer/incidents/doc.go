// Package incidents grades `repro blame` on logs that unmodified Serf and memberlist write in virtual time, under
// faults of known cause. The package has only tests. To repeat the measurement, run:
//
//	go test ./incidents -v -run Grades -first 200016 -incidents 216 -logs /tmp/incidents
//
// It takes about three CPU-minutes, and prints the counts for each kind of incident.
//
// Of the 216 incidents, blame correctly diagnosed 202 from all logs, 132 from half of the logs, and 50 from one random
// log. One diagnosis from half of the logs and two from a single log were wrong, and the rest were inconclusive. A single
// log rarely identifies a partition or a crash. Expect lower accuracy in production, because these incidents have few
// members and few kinds of cause. Even with all logs, a partition or packet loss can make a member look slow or dead.
// With -run Excerpts, the same command grades filtered and shortened logs.
//
// An incident runs 2 to 12 members of Serf 0.11.0 or memberlist 0.7.0 for 300 probe intervals. Half of the logs start
// after the cluster has formed, and half contain only membership lines. Some incidents imitate Grafana Mimir by using
// its timing settings, but not its TCP-only transport.
//
// A correct diagnosis names exactly the injected faults and members ("unclear" for cluster-wide packet loss), although
// it may omit the outage before a split or the pause before a crash. A wrong one invents a problem or misreports who
// is still out. With all logs, the inconclusive cases are restarts that the logs can't explain, because the program
// doesn't log joins or the logs begin at startup. The rules were developed on separate incidents, but we corrected a few
// rules after they failed on this set.
//
// A seed decides the program, the group's size and the fault. memberlist draws from Go's global random source, so a
// seed does not give the same logs twice. With -logs they are kept, a folder for each seed, and a later run reads them again.
//
// The libraries write every line about probes, suspicions and failures. This package adds what a program around them
// would: the time, a line at each start, MetalLB's lines for joins and leaves, and in half of the incidents a line
// about other work every few minutes.
package incidents
