id: detectors/one-step
version: 1
title: Steps in which ten crashed members are removed
source: {paper: rapid2018, figure: 8}
question: Do members remove ten that crashed together in one step, or in several?
method: |
  As in the paper, 10 of 1,000 processes crash, and every process records the size of its membership list once per second.
  If they all remove the ten in one step, they record only two sizes, 1,000 and 990. The detectors are those of
  detectors/flip-flop. detectors/ten-crash has the same figure's times.

  We chose this design and its claims after seeing the curves of detectors/ten-crash.
worlds: [simulation]
system: {protocol: swim, members: 1000, protocol_period: 1s}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: 10s, crash: {members: 10}}]
run: {duration: 40s}
sweep:
  detector:
    - {name: memberlist, label: memberlist, style: memberlist, set: {system.preset: memberlist}}
    - {name: rapid, label: Rapid, style: rapid, set: {system.protocol: rapid}}
trials: {smoke: 1, standard: 10, full: 20}
recompute: 2 trials
measure: [group_sizes, group_size_end]
tables:
  - name: one-step
    title: Cluster sizes that members record while ten crashed members are removed
    rows: [detector]
    columns:
      - {label: Different sizes seen, value: mean(group_sizes), digits: 1, interval: true}
      - {label: Final size, value: mean(group_size_end), unit: members, digits: 1}
claims:
  - id: rapid
    statement: Rapid's members go from 1,000 to 990 without recording a size in between
    location: figure 8 and its text
    published: one step
    known: read
    measured: >-
      max(where(group_sizes, {detector: rapid})) == 2
      and min(where(group_size_end, {detector: rapid})) == 990
      and max(where(group_size_end, {detector: rapid})) == 990
    kind: order
  - id: memberlist
    statement: On average, memberlist's members record at least three sizes besides 1,000 and 990
    location: figure 8 and its text
    published: several
    known: read
    measured: 'mean(where(group_sizes, {detector: memberlist})) - 2'
    kind: at_least
    expect: 3
    unit: sizes
    digits: 1
controls:
  - name: no-watermarks
    change: Rapid's members propose a removal at the first alert, without waiting for others
    set: {system.high: 1, system.low: 1}
    where: {detector: rapid}
    sweep: {detector: [rapid]}
    trials: 10
    fails: [rapid]
  - name: one-crash
    change: only one member crashes
    set: {faults.0.crash.members: 1}
    sweep: {detector: [memberlist]}
    trials: 10
    fails: [memberlist]
scorecard:
  - item: Figure 8
    shows: Rapid removes ten crashed members in one step, and memberlist in several
    effect: [rapid, memberlist]
    setup: changed
