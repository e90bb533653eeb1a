# Superseded. It was written before we knew the paper's set-up; threshold.yaml has that.
id: lifeguard2018/threshold
version: 1
title: Detection and dissemination latency of real failures
source: {paper: lifeguard2018, table: V}
question: Does Lifeguard notice members that have really stopped as fast as SWIM does?
method: |
  128 members run HashiCorp's SWIM with α = 5 and β = 6. After 15 s, C of them have their messages blocked once, for D, which is longer than
  a suspicion lasts. Time is taken from the beginning of the block to the first Confirm of each such member at a member that is
  not blocked, and to the last one's. D and C are guessed in this version; the percentiles of the paper's table V were not obtained, and its medians
  are guessed in this version.
worlds: [simulation]
system: {protocol: swim, preset: deployed, await_fallback: false, count_dead: false, largest_first: false, members: 128, suspicion_mult: 5, wire: {codec: memberlist, name_bytes: 8, meta_bytes: 150, payload_bytes: 130}}
network: {latency: {uniform: [100us, 500us]}}
faults: [{at: {uniform: [15s, 16s]}, slow: {members: 1, blocked: 32768ms, normal: 1s, for: 32768ms}}]
run: {duration: 50s}
sweep:
  faults.0.slow.members: [1, 4, 8, 16, 32]
  config:
    - {name: swim, label: SWIM, style: swim}
    - {name: lha_probe, label: LHA-Probe, style: lha-probe, set: {system.lifeguard.lha_probe: true}}
    - {name: lha_suspicion, label: LHA-Suspicion, style: lha-suspicion, set: {system.lifeguard.lha_suspicion: true}}
    - {name: buddy, label: Buddy System, style: buddy, set: {system.lifeguard.buddy: true}}
    - {name: lifeguard, label: Lifeguard, style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
trials: {smoke: 1, standard: 12, full: 100}
profiles:
  smoke: {sweep: {faults.0.slow.members: [8]}}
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
      - {label: First (median), value: median(anomaly_detection), digits: 2, interval: true}
      - {label: First (median), published: [[swim, 12.44]], known: second-hand, digits: 2}
      - {label: First (99 %), value: 'quantile(anomaly_detection, 0.99)', digits: 2}
      - {label: First (99.9 %), value: 'quantile(anomaly_detection, 0.999)', digits: 2}
      - {label: Full (median), value: median(anomaly_dissemination), digits: 2, interval: true}
      - {label: Full (median), published: [[swim, 12.90]], known: second-hand, digits: 2}
      - {label: Full (99 %), value: 'quantile(anomaly_dissemination, 0.99)', digits: 2}
      - {label: Full (99.9 %), value: 'quantile(anomaly_dissemination, 0.999)', digits: 2}
      - {label: Detected, value: mean(anomaly_detected), digits: 3}
claims:
  - id: median-full
    statement: At α = 5, Lifeguard's median full detection latency is 100.1 % of SWIM's
    location: HashiCorp's chart of the tuning experiment
    published: 100.1
    known: digitised
    measured: '100 * median(where(anomaly_dissemination, {config: lifeguard})) / median(where(anomaly_dissemination, {config: swim}))'
    kind: absolute
    tolerance: 3
    unit: "% of SWIM"
  - id: median-first
    statement: SWIM's median first detection is the suspicion time-out of 10.5 s and about 1.9 s for the probe
    location: derived from the formula, part of table V as this version guesses
    published: 12.4
    known: expected
    measured: 'median(where(anomaly_detection, {config: swim}))'
    kind: absolute
    tolerance: 0.8
    unit: s
  - id: all-detected
    statement: Every member that has stopped is detected, with every component of Lifeguard on
    location: section V
    published: 1
    known: analytic
    measured: 'mean(where(anomaly_detected, {config: lifeguard}))'
    kind: at_least
