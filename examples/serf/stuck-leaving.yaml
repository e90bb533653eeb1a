# The search saved this finding, and we shortened its duration. It fails as long as Serf has the bug.
# With --set trials=20, Serf fails in 5 trials (Go 1.27.5, amd64). It fails in none if MergeRemoteState skips the leaves of members
# that it lists as alive or doesn't know. That supports the diagnosis in README.md, but we haven't evaluated the change as a fix.
version: 1
title: Check that no running member stays in the leaving state
source: {paper: findings}
question: Does the cluster recover from these faults?
method: A random search found this fault history.
worlds: [simulation]
system: {members: 5, protocol: member-program, protocol_period: 1s}
network: {latency: {uniform: [1ms, 5ms]}}
faults:
  - {at: 10s, restart: {down: 11s, ids: [2], leave: true, same_name: true}}
  - {at: 15.7s, join: {members: 1, via: random}}
  - {at: 41s, partition: {for: 13s, ids: [0]}}
run:
  check: {after: 54s, max_messages: 7, max_payload: 1304, rules: [runs, removes, settles, joins, calms]}
  duration: 200s
  seed_offset: 34429
trials: {smoke: 1, standard: 1, full: 1}
measure: [rules_broken]
claims:
  - id: recovers
    statement: The cluster recovers without breaking a rule
    location: run.check
    known: expected
    measured: max(rules_broken)
    kind: exact
    published: 0
    required: true
