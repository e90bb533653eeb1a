id: detectors/forming
version: 3
title: Cluster sizes that members see while a cluster forms
source: {paper: rapid2018, table: 1}
question: How many different cluster sizes do members see while many processes join at once?
method: |
  A new process joins every 10 ms (the paper gives no rate). Each member records the size of its membership list once per
  second. The standard profile uses 1,000 processes, and the full profile covers the paper's range of 1,000 to 2,000.

  The series "memberlist" uses the `lan` preset, which has memberlist's timers and Lifeguard. The authors' code for Rapid batches
  alerts for 100 ms, whereas ours piggybacks them on probes a few times per second.

  We raised the trials from 5 (3 in the control) to 10 after seeing the results, because fewer tied trials decide no claim.
worlds: [simulation]
system: {protocol: swim, members: 1, protocol_period: 1s}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: 10s, join: {members: 299, every: 10ms}}]
run: {duration: 30s}
sweep:
  processes:
    - {name: "300"}
    - {name: "1000", label: "1,000", set: {faults.0.join.members: 999, run.duration: 60s}}
    - {name: "1500", label: "1,500", set: {faults.0.join.members: 1499, run.duration: 60s}}
    - {name: "2000", label: "2,000", set: {faults.0.join.members: 1999, run.duration: 60s}}
  detector:
    - {name: memberlist, label: memberlist, style: memberlist, set: {system.preset: lan}}
    - {name: rapid, label: Rapid, style: rapid, set: {system.protocol: rapid}}
trials: {smoke: 1, standard: 10, full: 10}
recompute: 1 repetition
profiles:
  smoke: {sweep: {processes: ["300"]}}
  standard: {sweep: {processes: ["1000"]}}
  full: {sweep: {processes: ["1000", "1500", "2000"]}}
measure: [group_sizes, group_size, group_size_first_end, join_complete]
figures:
  - name: forming
    kind: curve
    title: Mean cluster size on the members' lists while processes join
    y: [group_size]
    series: [detector]
    facet: processes
    levels: {processes: "{} processes"}
    events: [{label: joins, key: faults.0}]
    x_axis: {label: Time, unit: s, min: 5}
    y_axis: {label: Cluster size, unit: members, min: 0}
tables:
  - name: forming
    title: Lists while a cluster forms
    rows: [processes, detector]
    columns:
      - {label: Different sizes seen, value: mean(group_sizes), digits: 0, interval: true}
      - {label: Last member known to all, value: max(join_complete), unit: s after its start, digits: 1}
claims:
  - id: rapid
    statement: Rapid's members see 4 to 8 different cluster sizes
    location: table 1
    published: 4, 8 and 4
    known: read
    measured: 'mean(where(group_sizes, {detector: rapid}))'
    kind: range
    tolerance: [4, 8]
    unit: sizes
    digits: 0
  - id: memberlist
    statement: memberlist's members see over ten times as many cluster sizes as Rapid's
    location: table 1
    published: 901 to 1,858
    known: read
    measured: 'mean(where(group_sizes, {detector: memberlist})) > 10 * mean(where(group_sizes, {detector: rapid}))'
    kind: order
  - id: sizes-memberlist
    statement: Among 1,000 processes, memberlist's members see 901 different cluster sizes
    location: table 1
    published: 901
    known: read
    measured: 'mean(where(group_sizes, {detector: memberlist, processes: "1000"}))'
    kind: agrees
    repetitions: 1
  - id: sizes-rapid
    statement: Among 1,000 processes, Rapid's members see 4 different cluster sizes
    location: table 1
    published: 4
    known: read
    measured: 'mean(where(group_sizes, {detector: rapid, processes: "1000"}))'
    kind: agrees
    repetitions: 1
controls:
  - name: one-by-one
    change: Rapid's processes join one at a time
    set: {faults.0.join.members: 39, faults.0.join.every: 3s, run.duration: 140s}
    where: {detector: rapid}
    sweep: {processes: ["300"]}
    trials: 10
    fails: [memberlist]
scorecard:
  - item: Table 1
    shows: While a cluster forms, Rapid's members see far fewer sizes than memberlist's
    effect: [memberlist]
    numbers: [sizes-memberlist, sizes-rapid]
    quantities:
      - {name: Group sizes that memberlist sees, claim: sizes-memberlist, digits: 0}
      - {name: Group sizes that Rapid sees, claim: sizes-rapid, digits: 0}
    setup: changed
    note: We score only the column for 1,000 processes, and chose the join rate ourselves.
