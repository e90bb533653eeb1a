# Superseded. It was written before we knew the paper's set-up; fig1.yaml has that.
id: lifeguard2018/fig1
version: 1
title: False positives from CPU exhaustion
source: {paper: lifeguard2018, figure: 1}
question: How many healthy members are declared failed because a few others are short of processor time?
method: |
  100 members run HashiCorp's SWIM with α = 5; after 15 s, some of them are short of processor time for 5 minutes. The paper starved
  single-processor machines with the stress tool, whose settings and duration are guessed in this version. Here a distressed member's
  process runs for 50 ms on average and stalls for 200 ms on average, and while it runs it handles a message in 10 ms, from a
  socket buffer that holds 256; when it runs again, timers that came due fire before what has arrived is read. These numbers
  are assumptions: of four settings tried, from a member that can barely keep up to one that is hopelessly behind, this is the
  first; under the others Lifeguard has more false positives, and with most numbers of distressed members SWIM has, too (axis distress). Only the shape is
  judged. False positives are counted over 5 minutes.
worlds: [simulation]
system: {protocol: swim, preset: deployed, await_fallback: false, count_dead: false, largest_first: false, members: 100, suspicion_mult: 5, wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150, payload_bytes: 130}}
network: {latency: {uniform: [200us, 1ms]}}
faults: [{at: 15s, cpu_exhaustion: {members: 1, run: {exponential: 50ms}, stall: {exponential: 200ms}, per_message: 10ms, backlog: 256, for: 300s}}]
run: {duration: 315s}
sweep:
  faults.0.cpu_exhaustion.members: [1, 2, 4, 8, 16, 32]
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
  distress:
    - {name: barely, label: "stalls 200 ms, 10 ms a message"}
    - {name: behind, label: "stalls 500 ms, 20 ms a message", set: {faults.0.cpu_exhaustion.stall: {exponential: 500ms}, faults.0.cpu_exhaustion.per_message: 20ms}}
    - {name: far_behind, label: "stalls 1 s, 50 ms a message", set: {faults.0.cpu_exhaustion.stall: {exponential: 1s}, faults.0.cpu_exhaustion.per_message: 50ms}}
    - {name: hopeless, label: "stalls 1 s, 100 ms a message", set: {faults.0.cpu_exhaustion.stall: {exponential: 1s}, faults.0.cpu_exhaustion.per_message: 100ms}}
trials: {smoke: 1, standard: 6, full: 40}
profiles:
  smoke: {sweep: {faults.0.cpu_exhaustion.members: [4], distress: [barely]}}
measure: [false_positives, false_positives_at_healthy]
figures:
  - name: fig1
    title: False positives from CPU exhaustion, at any member
    x: members
    y: [false_positives]
    series: [config]
    where: {distress: barely}
    statistic: mean
    show: [interval]
    x_axis: {label: Distressed members, unit: of 100, min: 0, max: 34}
    y_axis: {label: False positives, unit: in 5 minutes, min: 0}
    published:
      - {label: "SWIM, published", known: digitised, source: figure 1, style: swim, points: [[1, 8], [2, 39], [4, 361], [8, 952], [16, 1773], [32, 3307]]}
      - {label: "Lifeguard, published", known: digitised, source: figure 1, style: lifeguard, points: [[1, 0], [2, 0], [4, 0], [8, 0], [16, 94], [32, 1267]]}
  - name: fig1-healthy
    title: False positives from CPU exhaustion, at healthy members
    x: members
    y: [false_positives_at_healthy]
    series: [config]
    where: {distress: barely}
    statistic: mean
    show: [interval]
    x_axis: {label: Distressed members, unit: of 100, min: 0, max: 34}
    y_axis: {label: False positives at healthy members, unit: in 5 minutes, min: 0}
    published:
      - {label: "SWIM, published", known: digitised, source: figure 1, style: swim, points: [[1, 0], [2, 0], [4, 215], [8, 325], [16, 361], [32, 607]]}
      - {label: "Lifeguard, published", known: digitised, source: figure 1, style: lifeguard, points: [[1, 0], [2, 0], [4, 0], [8, 0], [16, 0], [32, 53]]}
pictures:
  - name: false-positive
    title: How a false positive comes about at a member that is short of processor time
    caption: >-
      The acks have arrived long before the probe fails; the member has not read them yet; later it has not read the refutation.
    where: {members: 4, config: swim, distress: barely}
    seed: 1
tables:
  - name: fig1
    title: False positives in 5 minutes by depth of distress
    rows: [distress, config, members]
    columns:
      - {label: FP, value: mean(false_positives), digits: 1, interval: true}
      - {label: FP−, value: mean(false_positives_at_healthy), digits: 1, interval: true}
claims:
  - id: one-is-enough
    statement: For SWIM, even a single overloaded member causes some false positives
    location: section II
    published: 8
    known: digitised
    measured: 'mean(where(false_positives, {config: swim, members: 1, distress: barely}))'
    kind: range
    tolerance: [0.5, 100]
    unit: events
    finding: >-
      At this depth of distress a single member keeps up with its messages most of the time; from two on, and at any greater depth from
      one on, SWIM has false positives (table fig1).
  - id: rises
    statement: SWIM's false positives rise with the number of distressed members
    location: figure 1
    published: 8, 39, 361, 952, 1773, 3307
    known: digitised
    measured: 'mean(by(where(false_positives, {config: swim, distress: barely}), "members"))'
    kind: order
    order: rising
    unit: events
  - id: lifeguard-none-up-to-8
    statement: Lifeguard has none with up to 8 distressed members
    location: figure 1
    published: 0
    known: digitised
    measured: 'mean(where(false_positives, {config: lifeguard, members: [1, 2, 4, 8], distress: barely}))'
    kind: at_most
    tolerance: 1
    unit: events
  - id: ratio-16
    statement: With 16 distressed, Lifeguard has at most 10 % of SWIM's (5.3 % published)
    location: figure 1
    published: 10
    known: derived
    measured: '100 * mean(where(false_positives, {config: lifeguard, members: 16, distress: barely})) / mean(where(false_positives, {config: swim, members: 16, distress: barely}))'
    kind: at_most
    unit: "% of SWIM"
  - id: ratio-32
    statement: With 32 distressed, Lifeguard has at most 60 % of SWIM's (38 % published)
    location: figure 1
    published: 60
    known: derived
    measured: '100 * mean(where(false_positives, {config: lifeguard, members: 32, distress: barely})) / mean(where(false_positives, {config: swim, members: 32, distress: barely}))'
    kind: at_most
    unit: "% of SWIM"
  - id: healthy-ratio-32
    statement: At healthy members with 32 distressed, Lifeguard has at most 20 % of SWIM's (8.7 % published)
    location: figure 1
    published: 20
    known: derived
    measured: '100 * mean(where(false_positives_at_healthy, {config: lifeguard, members: 32, distress: barely})) / mean(where(false_positives_at_healthy, {config: swim, members: 32, distress: barely}))'
    kind: at_most
    unit: "% of SWIM"
