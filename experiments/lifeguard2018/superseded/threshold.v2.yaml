id: lifeguard2018/threshold
version: 2
title: Detection and dissemination latency of real failures
source: {paper: lifeguard2018, table: V}
question: Does Lifeguard notice members that have really stopped as fast as SWIM does?
method: |
  The paper's Threshold experiment: C of 128 members have their messages blocked once, 15 s after the beginning and for D, with the five configurations of lifeguard2018/interval.
  Time is taken from the beginning of the block to the first Confirm of each such member at a member that is not blocked, and to the last one's. The paper ran each combination
  ten times; the full profile does so twelve times. The standard profile has 20 slow members in 192 runs, and the two lengths D that are longer than the suspicion time-out of 10.5 s: in shorter blocks nobody is
  declared faulty. The paper's runs went on until all members took each other for alive again; ours end with the block.
  Medians must be within 3 %, as in version 1. The 99th percentile must be within 3 % and the 99.9th within 5 %: that is the distance which two repetitions of the paper's own experiment would keep in 95 % of
  cases. It follows from table VII, where β cannot matter to a member that everybody suspects, at α = 4 and 5. By the same measure medians would have 0.7 %; ours are 1 % shorter, because timers and messages
  take a simulated process no time.
worlds: [simulation]
system:
  protocol: swim
  preset: deployed
  await_fallback: false
  count_dead: false
  largest_first: false
  members: 128
  suspicion_mult: 5
  keep_pace: false
  wire: {codec: memberlist, name_bytes: 8, meta_bytes: 107, payload_bytes: 130}
  lifeguard: {s: 8, every_nack: false, nacks_excuse: false, keep_timeout: false, nack_share: 0.8, k_from_alpha: false}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: 15s, slow: {members: 1, blocked: 32768ms, normal: 1s, for: 1ms, whole_blocks: true}}]
run: {warmup: 15s}
sweep:
  faults.0.slow.members: [1, 4, 8, 12, 16, 20, 24, 28, 32]
  faults.0.slow.blocked: [128ms, 512ms, 2048ms, 8192ms, 16384ms, 32768ms]
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: lha_probe, label: LHA-Probe, style: lha-probe, set: {system.lifeguard.lha_probe: true}}
    - {name: lha_suspicion, label: LHA-Suspicion, style: lha-suspicion, set: {system.lifeguard.lha_suspicion: true}}
    - {name: buddy, label: Buddy System, style: buddy, set: {system.lifeguard.buddy: true}}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
trials: {smoke: 1, standard: 192, full: 12}
profiles:
  smoke: {sweep: {faults.0.slow.members: [8], faults.0.slow.blocked: [32768ms]}}
  standard: {sweep: {faults.0.slow.members: [20], faults.0.slow.blocked: [16384ms, 32768ms]}}
measure: [anomaly_detection, anomaly_dissemination, anomaly_detected]
figures:
  - name: detection
    title: Time to the first detection of a member that has stopped
    kind: cdf
    y: [anomaly_detection]
    series: [config]
    x_axis: {label: First detection, unit: s, min: 11, max: 20}
    y_axis: {label: Share of the stopped members, min: 0, max: 1}
tables:
  - name: table5
    title: Detection and dissemination latency, in seconds
    rows: [config]
    columns:
      - {label: "First detection, median", value: 'median(anomaly_detection)', digits: 2, interval: true}
      - {label: "First detection, median, published", published: [[swim, 12.44], [lha_probe, 12.42], [lha_suspicion, 12.42], [buddy, 12.45], [lifeguard, 12.45]], known: second-hand, digits: 2}
      - {label: "First detection, 99 %", value: 'quantile(anomaly_detection, 0.99)', digits: 2}
      - {label: "First detection, 99 %, published", published: [[swim, 16.96], [lha_probe, 17.75], [lha_suspicion, 17.47], [buddy, 17.12], [lifeguard, 17.90]], known: second-hand, digits: 2}
      - {label: "First detection, 99.9 %", value: 'quantile(anomaly_detection, 0.999)', digits: 2}
      - {label: "First detection, 99.9 %, published", published: [[swim, 19.40], [lha_probe, 20.10], [lha_suspicion, 25.41], [buddy, 19.16], [lifeguard, 21.20]], known: second-hand, digits: 2}
      - {label: "Full dissemination, median", value: 'median(anomaly_dissemination)', digits: 2, interval: true}
      - {label: "Full dissemination, median, published", published: [[swim, 12.90], [lha_probe, 12.90], [lha_suspicion, 12.89], [buddy, 12.92], [lifeguard, 12.91]], known: second-hand, digits: 2}
      - {label: "Full dissemination, 99 %", value: 'quantile(anomaly_dissemination, 0.99)', digits: 2}
      - {label: "Full dissemination, 99 %, published", published: [[swim, 16.93], [lha_probe, 17.98], [lha_suspicion, 17.33], [buddy, 17.18], [lifeguard, 18.05]], known: second-hand, digits: 2}
      - {label: "Full dissemination, 99.9 %", value: 'quantile(anomaly_dissemination, 0.999)', digits: 2}
      - {label: "Full dissemination, 99.9 %, published", published: [[swim, 20.17], [lha_probe, 20.56], [lha_suspicion, 23.80], [buddy, 19.81], [lifeguard, 21.68]], known: second-hand, digits: 2}
claims:
  - id: first-median
    each: config
    statement: "{}: first detection, median"
    location: table V
    published: {swim: 12.44, lha_probe: 12.42, lha_suspicion: 12.42, buddy: 12.45, lifeguard: 12.45}
    known: second-hand
    measured: 'median(where(anomaly_detection, {config: {}}))'
    kind: relative
    tolerance: 3%
    unit: s
  - id: first-99
    each: config
    statement: "{}: first detection, 99 %"
    location: table V
    published: {swim: 16.96, lha_probe: 17.75, lha_suspicion: 17.47, buddy: 17.12, lifeguard: 17.90}
    known: second-hand
    measured: 'quantile(where(anomaly_detection, {config: {}}), 0.99)'
    kind: relative
    tolerance: 3%
    unit: s
    finding: >-
      One member in a hundred is detected as late as this. A single trial can move the value by more than the tolerance.
  - id: first-999
    each: config
    statement: "{}: first detection, 99.9 %"
    location: table V
    published: {swim: 19.40, lha_probe: 20.10, lha_suspicion: 25.41, buddy: 19.16, lifeguard: 21.20}
    known: second-hand
    measured: 'quantile(where(anomaly_detection, {config: {}}), 0.999)'
    kind: relative
    tolerance: 5%
    unit: s
    finding: >-
      One member in a thousand is detected as late as this, one or two of those measured.
  - id: full-median
    each: config
    statement: "{}: full dissemination, median"
    location: table V
    published: {swim: 12.90, lha_probe: 12.90, lha_suspicion: 12.89, buddy: 12.92, lifeguard: 12.91}
    known: second-hand
    measured: 'median(where(anomaly_dissemination, {config: {}}))'
    kind: relative
    tolerance: 3%
    unit: s
  - id: full-99
    each: config
    statement: "{}: full dissemination, 99 %"
    location: table V
    published: {swim: 16.93, lha_probe: 17.98, lha_suspicion: 17.33, buddy: 17.18, lifeguard: 18.05}
    known: second-hand
    measured: 'quantile(where(anomaly_dissemination, {config: {}}), 0.99)'
    kind: relative
    tolerance: 3%
    unit: s
    finding: >-
      One member in a hundred is detected as late as this. A single trial can move the value by more than the tolerance.
  - id: full-999
    each: config
    statement: "{}: full dissemination, 99.9 %"
    location: table V
    published: {swim: 20.17, lha_probe: 20.56, lha_suspicion: 23.80, buddy: 19.81, lifeguard: 21.68}
    known: second-hand
    measured: 'quantile(where(anomaly_dissemination, {config: {}}), 0.999)'
    kind: relative
    tolerance: 5%
    unit: s
    finding: >-
      One member in a thousand is detected as late as this, one or two of those measured.
  - id: all-detected
    statement: Every member that has stopped for 33 s is detected, with every component of Lifeguard on
    location: section V
    published: 1
    known: analytic
    measured: 'mean(where(anomaly_detected, {config: lifeguard, blocked: 32768ms}))'
    kind: at_least
