id: currey2019/intermediaries
version: 1
title: Dead and slow members do not stop an update
source: {paper: currey2019, section: on Lifeguard}
question: Does an update reach every healthy member if 25% of the cluster can't forward it?
method: |
  The talk says that gossip routes around slow and dead members even before they are detected. A member joins a cluster of 100
  just as 25% of it crashes or is blocked for 8 s. We count the members that learn of the join. Members use memberlist's LAN
  defaults with Lifeguard. The protocol period is 1 s.
worlds: [simulation]
system: {protocol: swim, preset: lan, members: 100}
network: {latency: {uniform: [200us, 800us]}}
faults:
  - {at: 5s, slow: {ids: [3, 7, 11, 15, 19, 23, 27, 31, 35, 39, 43, 47, 51, 55, 59, 63, 67, 71, 75, 79, 83, 87, 91, 95, 99], blocked: 8s, normal: 100ms, for: 8s}}
  - {at: 5s, join: {members: 1}}
run: {duration: 16s}
sweep:
  state:
    - {name: healthy, label: all healthy, set: {faults.0: {at: 5s, crash: {fraction: 0}}}}
    - {name: dead, label: 25 have just crashed, set: {faults.0: {at: 5s, crash: {ids: [3, 7, 11, 15, 19, 23, 27, 31, 35, 39, 43, 47, 51, 55, 59, 63, 67, 71, 75, 79, 83, 87, 91, 95, 99]}}}}
    - {name: slow, label: 25 are blocked}
trials: {smoke: 2, standard: 20, full: 1000}
measure: [join_latency]
tables:
  - name: intermediaries
    title: Members that know about the join
    caption: The cluster has 100 members.
    columns:
      - {label: After 0.5 s, value: fraction(join_latency <= 0.5) * count(join_latency) / trials(join_latency), unit: members, digits: 1, interval: true}
      - {label: After 1 s, value: fraction(join_latency <= 1) * count(join_latency) / trials(join_latency), unit: members, digits: 1, interval: true}
      - {label: After 10 s, value: fraction(join_latency <= 10) * count(join_latency) / trials(join_latency), unit: members, digits: 1, interval: true}
claims:
  - id: dead
    statement: On average, an update reaches at least 99% of the other 75 members within a protocol period, though 25 have just crashed
    location: transcript, on Lifeguard
    published: dead members are handled
    known: read
    measured: 'fraction(where(join_latency, {state: dead}) <= 1) * count(where(join_latency, {state: dead})) / trials(where(join_latency, {state: dead}))'
    kind: at_least
    expect: 75
    tolerance: 1%
    unit: members
  - id: slow
    statement: On average, an update reaches at least 99% of the other 75 members within a protocol period, though 25 are blocked
    location: transcript, on Lifeguard
    published: slow members are handled
    known: read
    measured: 'fraction(where(join_latency, {state: slow}) <= 1) * count(where(join_latency, {state: slow})) / trials(where(join_latency, {state: slow}))'
    kind: at_least
    expect: 75
    tolerance: 1%
    unit: members
controls:
  - name: no-gossip
    change: updates are not passed on
    set: {system.retransmit_mult: 0.3}
    sweep: {state: [dead, slow]}
    trials: 5
    fails: [dead, slow]
scorecard:
  - item: Failed intermediaries
    shows: An update reaches 99% of healthy members within a period, though a quarter are dead or blocked
    effect: [dead, slow]
    quantities:
      - {name: "Members reached within a period, of 75", claim: dead}
    setup: changed
