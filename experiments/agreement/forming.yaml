id: agreement/forming
version: 2
title: Incomplete small clusters, in the simulator and in memberlist
source: {paper: hashicorp-memberlist, section: state.go}
question: How often is a membership list incomplete in a newly formed cluster?
method: |
  Seven members join through the first member, one at a time, at the interval shown. Periodic push/pull is off, so joins spread
  only by gossip. Each new member also gossips the list that it receives, which repeats the earlier joins. A cluster is complete
  if every member knows all the others 5 s after the last join.

  We set the tolerance before recording memberlist. It is three standard errors of the difference between two samples of 1,000
  clusters, at the 7% rate that we saw in a few hundred simulations. Each simulated trial pools 10 runs. We chose that number
  and the number of trials after seeing trials that aren't counted.
worlds: [simulation, memberlist]
system:
  protocol: swim
  preset: deployed
  members: 1
  push_pull_interval: 1h
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150, payload_bytes: 130}
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 2s, join: {members: 7, every: 10ms}}]
run: {warmup: 1s, duration: 10s}
sweep:
  world:
    - {name: simulation, label: simulation, style: simulation, set: {world: simulation, run.pool: 10}}
    - {name: memberlist, label: memberlist, style: memberlist, set: {world: memberlist}}
  every:
    - {name: 10ms, set: {faults.0.join.every: 10ms, run.duration: 7060ms}}
    - {name: 100ms, set: {faults.0.join.every: 100ms, run.duration: 7600ms}}
    - {name: 300ms, set: {faults.0.join.every: 300ms, run.duration: 8800ms}}
    - {name: 1s, set: {faults.0.join.every: 1s, run.duration: 13s}}
trials: {smoke: 3, standard: 2500, full: 4000}
recompute: 200 trials
measure: [join_missed, group_incomplete]
tables:
  - name: forming
    title: Clusters that are incomplete after the last join
    caption: Each has eight members, and is checked five seconds after the last join.
    rows: [every, world]
    columns:
      - {label: Incomplete, value: 100 * mean(group_incomplete), unit: "%", digits: 1, interval: true}
claims:
  - id: incomplete
    statement: Five seconds after the last join, as many clusters of eight are incomplete in memberlist as in the simulator
    location: the library at v0.7.0
    known: expected
    expect: '100 * mean(by(where(group_incomplete, {world: simulation}), "every"))'
    measured: '100 * mean(by(where(group_incomplete, {world: memberlist}), "every"))'
    kind: absolute
    tolerance: 3.4
    unit: "% of groups"
    digits: 1
