id: agreement/joining
version: 2
title: Members that miss a join, in the simulator and in memberlist
source: {paper: hashicorp-memberlist, section: state.go}
question: Does gossip miss as many members in memberlist as in the simulator?
method: |
  One member joins through the cluster's first member. The push/pull interval is an hour, so the join spreads only by gossip.
  After 9 s, we count the members that haven't heard of it. Misses are rare at memberlist's LAN retransmit multiplier of 4, so
  we also test 1 and 2.

  We set the tolerances before recording memberlist, at three standard errors of the difference between two samples of 400
  trials. The variance comes from closedform.Unreached for missed members, and from 4,000 simulated trials for the median time.
  Each simulated trial pools 10 runs, which we decided after seeing the recording.
worlds: [simulation, memberlist]
system:
  protocol: swim
  preset: deployed
  push_pull_interval: 1h
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150, payload_bytes: 130}
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: {uniform: [10s, 11s]}, join: {members: 1}}]
run: {warmup: 10s, duration: 20s}
sweep:
  world:
    - {name: simulation, label: simulation, style: simulation, set: {world: simulation, run.pool: 10}}
    - {name: memberlist, label: memberlist, style: memberlist, set: {world: memberlist}}
  members: [8, 32]
  retransmit_mult: [1, 2, 4]
trials: {smoke: 3, standard: 400, full: 2000}
measure: [join_latency, join_complete, join_missed]
figures:
  - name: joining
    title: Time until a member learns of a join
    caption: In memberlist, a joining member first gossips 0.2 s after its start, which shows as a step in the smaller cluster.
    kind: cdf
    y: [join_latency]
    series: [world]
    facet: members
    levels: {members: "{} members"}
    where: {retransmit_mult: 4}
    x_axis: {label: Time since the join, unit: s, min: 0, max: 1}
tables:
  - name: joining
    title: Members that miss a join, and time until the others know of it
    rows: [members, retransmit_mult, world]
    columns:
      - {label: Members missed, value: mean(join_missed), digits: 3, interval: true}
      - {label: Closed form, value: "update_missed(members + 1, 2, retransmit_limit(members + 1, retransmit_mult), 3)", digits: 3}
      - {label: Joins that miss a member, value: "100 * fraction(join_missed > 0)", unit: "%", digits: 1, interval: true}
      - {label: Closed form, value: "100 * update_incomplete(members + 1, 2, retransmit_limit(members + 1, retransmit_mult), 3)", unit: "%", digits: 1}
      - {label: Time until a member knows (median), value: median(join_latency), unit: s, digits: 3, interval: true}
claims:
  - id: one-8
    statement: With a retransmit multiplier of 1, gossip misses as many of 8 members in memberlist as in the simulator
    location: the library at v0.7.0
    known: expected
    expect: 'mean(where(join_missed, {world: simulation, members: 8, retransmit_mult: 1}))'
    measured: 'mean(where(join_missed, {world: memberlist, members: 8, retransmit_mult: 1}))'
    kind: absolute
    tolerance: 0.31
    unit: members
    digits: 2
  - id: one-32
    statement: With a retransmit multiplier of 1, gossip misses as many of 32 members in memberlist as in the simulator
    location: the library at v0.7.0
    known: expected
    expect: 'mean(where(join_missed, {world: simulation, members: 32, retransmit_mult: 1}))'
    measured: 'mean(where(join_missed, {world: memberlist, members: 32, retransmit_mult: 1}))'
    kind: absolute
    tolerance: 0.57
    unit: members
    digits: 2
  - id: two-8
    statement: With a retransmit multiplier of 2, gossip misses as many of 8 members in memberlist as in the simulator
    location: the library at v0.7.0
    known: expected
    expect: 'mean(where(join_missed, {world: simulation, members: 8, retransmit_mult: 2}))'
    measured: 'mean(where(join_missed, {world: memberlist, members: 8, retransmit_mult: 2}))'
    kind: absolute
    tolerance: 0.21
    unit: members
    digits: 2
  - id: two-32
    statement: With a retransmit multiplier of 2, gossip misses as many of 32 members in memberlist as in the simulator
    location: the library at v0.7.0
    known: expected
    expect: 'mean(where(join_missed, {world: simulation, members: 32, retransmit_mult: 2}))'
    measured: 'mean(where(join_missed, {world: memberlist, members: 32, retransmit_mult: 2}))'
    kind: absolute
    tolerance: 0.16
    unit: members
    digits: 2
  - id: four-8
    statement: With a retransmit multiplier of 4, gossip misses as many of 8 members in memberlist as in the simulator
    location: the library at v0.7.0
    known: expected
    expect: 'mean(where(join_missed, {world: simulation, members: 8, retransmit_mult: 4}))'
    measured: 'mean(where(join_missed, {world: memberlist, members: 8, retransmit_mult: 4}))'
    kind: absolute
    tolerance: 0.052
    unit: members
    digits: 3
  - id: time
    statement: Half of the members learn of a join as fast in memberlist as in the simulator, in clusters of 8 and 32
    location: the library at v0.7.0
    known: expected
    expect: 'median(by(where(join_latency, {world: simulation, retransmit_mult: 4}), "members"))'
    measured: 'median(by(where(join_latency, {world: memberlist, retransmit_mult: 4}), "members"))'
    kind: absolute
    tolerance: 0.014
    unit: s
    digits: 3
    finding: >-
      In memberlist, the gossip timer starts with the member, so a joining member first gossips after a whole interval of 0.2 s.
      In the simulator, it does so after 0.1 s on average. The number of missed members does not depend on this.
