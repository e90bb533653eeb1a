id: agreement/startup
version: 1
title: Time to form a large cluster, in the simulator and in published memberlist runs
source: {paper: rapid2018, figure: 5}
question: Does the simulator predict how long 1,000 to 2,000 real memberlist processes took to list each other?
method: |
  As in the Rapid paper, one seed process starts alone, and the others join through it from 10 s on. A cluster is complete at
  the first whole second at which every member lists every process. Each size has the paper's five repetitions.

  We use the `deployed` preset with Lifeguard, and fit nothing. The paper gives no join rate, member names, or memberlist
  version. A process joins every 10 ms, as in detectors/forming, and names have 8 bytes, as in detectors/ten-crash.

  Our clock starts with the seed, so our times include its 10 s head start. The paper doesn't say whether Figure 5 includes it,
  but the time axis of its Figure 7 does. The table also gives our times without the head start.

  A trial lasts 300 s, which is long enough for every member's first periodic push/pull. A cluster that is still incomplete then
  counts as 300 s, so a mean that includes such a cluster is a lower bound. The time until the lists are 99.9% full shows whether
  a few missing entries account for a delay. The paper has no such value.

  We chose the checks after a pilot on other seeds, which tried the `lan`, `memberlist-2017`, and `deployed` presets, no push/pull,
  and 36-byte names. The long names took about a third longer, and one of the pilot's two `deployed` clusters was still
  incomplete when it ended at 90 s.
worlds: [simulation]
system:
  protocol: swim
  preset: deployed
  lifeguard: {lha_probe: true, lha_suspicion: true, buddy: true}
  members: 1
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 0}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: 10s, join: {members: 99, every: 10ms}}]
run: {duration: 300s, seed_offset: 1000}
sweep:
  size:
    - {name: "1000", label: "1,000", set: {faults.0.join.members: 999}}
    - {name: "1500", label: "1,500", set: {faults.0.join.members: 1499}}
    - {name: "2000", label: "2,000", set: {faults.0.join.members: 1999}}
    - {name: "100"}
trials: {smoke: 1, standard: 5, full: 20}
recompute: 1 trial
profiles:
  smoke: {sweep: {size: ["100"]}}
  standard: {sweep: {size: ["1000", "1500", "2000"]}}
  full: {sweep: {size: ["1000", "1500", "2000"]}}
measure: [group_size, group_size_end, processes_end]
figures:
  - name: startup
    title: Time until every member lists every process
    caption: Times include the seed's 10 s head start. A cluster that is incomplete after 300 s counts as 300 s.
    x: size
    y:
      - {label: Simulator, style: simulation, value: '300 + sum(crossing(group_size, max(processes_end)) - 300) / trials(group_size)'}
    show: [points]
    published:
      - label: memberlist, published
        style: memberlist
        known: digitised
        source: figure 5
        bars: as drawn in the paper
        points: [[0, 45.7, 42.9, 48.6], [1, 68.6, 62.8, 74.5], [2, 97.6, 89.9, 105.3]]
    x_axis: {label: Cluster size, unit: processes}
    y_axis: {label: Mean time, unit: s, min: 0}
tables:
  - name: startup
    title: Time until every member lists every process
    rows: [size]
    columns:
      - {label: "Published, mean", published: [["1000", 45.7], ["1500", 68.6], ["2000", 97.6]], known: digitised, unit: s, digits: 1}
      - {label: "Simulator, mean", value: '300 + sum(crossing(group_size, max(processes_end)) - 300) / trials(group_size)', unit: s, digits: 1}
      - {label: Without the head start, value: '290 + sum(crossing(group_size, max(processes_end)) - 300) / trials(group_size)', unit: s, digits: 1}
      - {label: Fastest, value: 'min(crossing(group_size, max(processes_end)))', unit: s, digits: 0}
      - {label: Slowest complete, value: 'max(crossing(group_size, max(processes_end)))', unit: s, digits: 0}
      - {label: 99.9% full, value: 'mean(crossing(group_size, 0.999 * max(processes_end)))', unit: s, digits: 1}
      - {label: Incomplete clusters, value: 'trials(group_size) - count(crossing(group_size, max(processes_end)))', digits: 0}
      - {label: Entries missing at the end, value: 'max(processes_end) * (sum(processes_end) - sum(group_size_end))', digits: 0}
    notes:
      - A cluster that is incomplete after 300 s counts as 300 s. Missing entries are totals over all trials.
      - >-
        The times agree, but the mechanism may not. The Rapid paper attributes memberlist's times to the push/pull that members
        run every 30 s. With 1,000 simulated processes and the `lan` preset, the time is the same without periodic push/pull. The
        agreement also depends on settings that the paper doesn't give. With `--set size=1000 --set name_bytes=36`, the time is
        outside the tolerance.
values:
  - {id: from-joins-1000, value: '290 + sum(crossing(where(group_size, {size: "1000"}), 1000) - 300) / trials(where(group_size, {size: "1000"}))', unit: s, digits: 1}
  - {id: from-joins-1500, value: '290 + sum(crossing(where(group_size, {size: "1500"}), 1500) - 300) / trials(where(group_size, {size: "1500"}))', unit: s, digits: 1}
  - {id: from-joins-2000, value: '290 + sum(crossing(where(group_size, {size: "2000"}), 2000) - 300) / trials(where(group_size, {size: "2000"}))', unit: s, digits: 1}
claims:
  - id: time-1000
    statement: The simulator predicts the time until 1,000 processes list each other
    location: figure 5
    published: 45.7
    known: digitised
    measured: '300 + sum(crossing(where(group_size, {size: "1000"}), 1000) - 300) / trials(where(group_size, {size: "1000"}))'
    kind: relative
    tolerance: 25%
    unit: s
    digits: 1
  - id: time-1500
    statement: The simulator predicts the time until 1,500 processes list each other
    location: figure 5
    published: 68.6
    known: digitised
    measured: '300 + sum(crossing(where(group_size, {size: "1500"}), 1500) - 300) / trials(where(group_size, {size: "1500"}))'
    kind: relative
    tolerance: 25%
    unit: s
    digits: 1
  - id: time-2000
    statement: The simulator predicts the time until 2,000 processes list each other
    location: figure 5
    published: 97.6
    known: digitised
    measured: '300 + sum(crossing(where(group_size, {size: "2000"}), 2000) - 300) / trials(where(group_size, {size: "2000"}))'
    kind: relative
    tolerance: 25%
    unit: s
    digits: 1
  - id: incomplete
    statement: Every cluster is complete within 300 s
    location: figure 5, which has a time for every size
    published: 0
    known: derived
    measured: 'trials(group_size) - count(crossing(where(group_size, {size: "1000"}), 1000)) - count(crossing(where(group_size, {size: "1500"}), 1500)) - count(crossing(where(group_size, {size: "2000"}), 2000))'
    kind: exact
    unit: clusters
    digits: 0
controls:
  - name: no-gossip
    change: updates travel only on probes and their replies
    set: {system.gossip_interval: 0s}
    sweep: {size: ["1000"]}
    trials: 3
    fails: [time-1000]
