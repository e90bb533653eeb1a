id: lifeguard2018/tuning-latency
version: 1
title: How much faster detection becomes with a smaller α
source: {paper: lifeguard2018, table: VII}
question: How fast does Lifeguard notice a member that has stopped, when α and β are smaller?
method: |
  The first six columns of table VII: lifeguard2018/threshold with Lifeguard at nine settings of α and β, in percent of SWIM with α = 5 and a fixed time-out. K stays 3, as the published latencies at
  α = 2 imply; the deployed code takes K = α − 2. Medians must be within 3 points, other tolerances are as there. The false positives of the same settings are lifeguard2018/tuning.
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
  setting:
    - {name: swim, label: SWIM, style: swim}
    - {name: l2b2, label: "α = 2, β = 2", style: lifeguard, set: {system.suspicion_mult: 2, system.lifeguard.beta: 2, system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
    - {name: l2b4, label: "α = 2, β = 4", style: lifeguard, set: {system.suspicion_mult: 2, system.lifeguard.beta: 4, system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
    - {name: l2b6, label: "α = 2, β = 6", style: lifeguard, set: {system.suspicion_mult: 2, system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
    - {name: l4b2, label: "α = 4, β = 2", style: lifeguard, set: {system.suspicion_mult: 4, system.lifeguard.beta: 2, system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
    - {name: l4b4, label: "α = 4, β = 4", style: lifeguard, set: {system.suspicion_mult: 4, system.lifeguard.beta: 4, system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
    - {name: l4b6, label: "α = 4, β = 6", style: lifeguard, set: {system.suspicion_mult: 4, system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
    - {name: l5b2, label: "α = 5, β = 2", style: lifeguard, set: {system.lifeguard.beta: 2, system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
    - {name: l5b4, label: "α = 5, β = 4", style: lifeguard, set: {system.lifeguard.beta: 4, system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
    - {name: l5b6, label: "α = 5, β = 6", style: lifeguard, set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
trials: {smoke: 1, standard: 96, full: 12}
profiles:
  smoke: {sweep: {faults.0.slow.members: [8], faults.0.slow.blocked: [32768ms]}}
  standard: {sweep: {faults.0.slow.members: [20], faults.0.slow.blocked: [16384ms, 32768ms]}}
measure: [anomaly_detection, anomaly_dissemination, anomaly_detected]
tables:
  - name: table7-latency
    title: Latency in percent of SWIM with α = 5
    rows: [setting]
    columns:
      - {label: "First detection, median", unit: "%", value: '100 * median(anomaly_detection) / median(baseline(anomaly_detection, {setting: swim}))', digits: 2}
      - {label: "First detection, median, published", unit: "%", published: [[l2b2, 53.14], [l2b4, 54.10], [l2b6, 54.34], [l4b2, 82.96], [l4b4, 83.04], [l4b6, 83.12], [l5b2, 99.76], [l5b4, 99.52], [l5b6, 100.08]], known: second-hand, digits: 2}
      - {label: "First detection, 99 %", unit: "%", value: '100 * quantile(anomaly_detection, 0.99) / quantile(baseline(anomaly_detection, {setting: swim}), 0.99)', digits: 2}
      - {label: "First detection, 99 %, published", unit: "%", published: [[l2b2, 69.81], [l2b4, 72.88], [l2b6, 75.53], [l4b2, 94.28], [l4b4, 96.17], [l4b6, 96.82], [l5b2, 104.95], [l5b4, 102.71], [l5b6, 105.54]], known: second-hand, digits: 2}
      - {label: "First detection, 99.9 %", unit: "%", value: '100 * quantile(anomaly_detection, 0.999) / quantile(baseline(anomaly_detection, {setting: swim}), 0.999)', digits: 2}
      - {label: "First detection, 99.9 %, published", unit: "%", published: [[l2b2, 76.08], [l2b4, 75.41], [l2b6, 80.36], [l4b2, 99.07], [l4b4, 93.71], [l4b6, 94.69], [l5b2, 112.32], [l5b4, 111.44], [l5b6, 109.28]], known: second-hand, digits: 2}
      - {label: "Full dissemination, median", unit: "%", value: '100 * median(anomaly_dissemination) / median(baseline(anomaly_dissemination, {setting: swim}))', digits: 2}
      - {label: "Full dissemination, median, published", unit: "%", published: [[l2b2, 55.12], [l2b4, 56.28], [l2b6, 56.74], [l4b2, 84.42], [l4b4, 84.03], [l4b6, 84.42], [l5b2, 99.92], [l5b4, 99.61], [l5b6, 100.08]], known: second-hand, digits: 2}
      - {label: "Full dissemination, 99 %", unit: "%", value: '100 * quantile(anomaly_dissemination, 0.99) / quantile(baseline(anomaly_dissemination, {setting: swim}), 0.99)', digits: 2}
      - {label: "Full dissemination, 99 %, published", unit: "%", published: [[l2b2, 73.07], [l2b4, 76.96], [l2b6, 79.15], [l4b2, 97.05], [l4b4, 96.69], [l4b6, 96.52], [l5b2, 105.73], [l5b4, 105.08], [l5b6, 106.62]], known: second-hand, digits: 2}
      - {label: "Full dissemination, 99.9 %", unit: "%", value: '100 * quantile(anomaly_dissemination, 0.999) / quantile(baseline(anomaly_dissemination, {setting: swim}), 0.999)', digits: 2}
      - {label: "Full dissemination, 99.9 %, published", unit: "%", published: [[l2b2, 76.20], [l2b4, 75.11], [l2b6, 78.58], [l4b2, 92.17], [l4b4, 95.14], [l4b6, 92.71], [l5b2, 107.64], [l5b4, 107.93], [l5b6, 107.49]], known: second-hand, digits: 2}
claims:
  - id: first-median
    each: setting
    statement: "Lifeguard with {}: first detection, median, as a share of SWIM's"
    location: table VII
    published: {l2b2: 53.14, l2b4: 54.10, l2b6: 54.34, l4b2: 82.96, l4b4: 83.04, l4b6: 83.12, l5b2: 99.76, l5b4: 99.52, l5b6: 100.08}
    known: second-hand
    measured: '100 * median(where(anomaly_detection, {setting: {}})) / median(where(anomaly_detection, {setting: swim}))'
    kind: absolute
    tolerance: 3
    unit: "% of SWIM"
    finding: >-
      With α = 2 the shortest time-out, 4.2 s, is over before three members have confirmed the suspicion. When they do depends on how many members are slow at once.
  - id: first-99
    each: setting
    statement: "Lifeguard with {}: first detection, 99 %, as a share of SWIM's"
    location: table VII
    published: {l2b2: 69.81, l2b4: 72.88, l2b6: 75.53, l4b2: 94.28, l4b4: 96.17, l4b6: 96.82, l5b2: 104.95, l5b4: 102.71, l5b6: 105.54}
    known: second-hand
    measured: '100 * quantile(where(anomaly_detection, {setting: {}}), 0.99) / quantile(where(anomaly_detection, {setting: swim}), 0.99)'
    kind: relative
    tolerance: 3%
    unit: "% of SWIM"
    finding: >-
      A single trial can move the value by more than the tolerance.
  - id: first-999
    each: setting
    statement: "Lifeguard with {}: first detection, 99.9 %, as a share of SWIM's"
    location: table VII
    published: {l2b2: 76.08, l2b4: 75.41, l2b6: 80.36, l4b2: 99.07, l4b4: 93.71, l4b6: 94.69, l5b2: 112.32, l5b4: 111.44, l5b6: 109.28}
    known: second-hand
    measured: '100 * quantile(where(anomaly_detection, {setting: {}}), 0.999) / quantile(where(anomaly_detection, {setting: swim}), 0.999)'
    kind: relative
    tolerance: 5%
    unit: "% of SWIM"
    finding: >-
      A single trial can move the value by more than the tolerance.
  - id: full-median
    each: setting
    statement: "Lifeguard with {}: full dissemination, median, as a share of SWIM's"
    location: table VII
    published: {l2b2: 55.12, l2b4: 56.28, l2b6: 56.74, l4b2: 84.42, l4b4: 84.03, l4b6: 84.42, l5b2: 99.92, l5b4: 99.61, l5b6: 100.08}
    known: second-hand
    measured: '100 * median(where(anomaly_dissemination, {setting: {}})) / median(where(anomaly_dissemination, {setting: swim}))'
    kind: absolute
    tolerance: 3
    unit: "% of SWIM"
    finding: >-
      With α = 2 the shortest time-out, 4.2 s, is over before three members have confirmed the suspicion. When they do depends on how many members are slow at once.
  - id: full-99
    each: setting
    statement: "Lifeguard with {}: full dissemination, 99 %, as a share of SWIM's"
    location: table VII
    published: {l2b2: 73.07, l2b4: 76.96, l2b6: 79.15, l4b2: 97.05, l4b4: 96.69, l4b6: 96.52, l5b2: 105.73, l5b4: 105.08, l5b6: 106.62}
    known: second-hand
    measured: '100 * quantile(where(anomaly_dissemination, {setting: {}}), 0.99) / quantile(where(anomaly_dissemination, {setting: swim}), 0.99)'
    kind: relative
    tolerance: 3%
    unit: "% of SWIM"
    finding: >-
      A single trial can move the value by more than the tolerance.
  - id: full-999
    each: setting
    statement: "Lifeguard with {}: full dissemination, 99.9 %, as a share of SWIM's"
    location: table VII
    published: {l2b2: 76.20, l2b4: 75.11, l2b6: 78.58, l4b2: 92.17, l4b4: 95.14, l4b6: 92.71, l5b2: 107.64, l5b4: 107.93, l5b6: 107.49}
    known: second-hand
    measured: '100 * quantile(where(anomaly_dissemination, {setting: {}}), 0.999) / quantile(where(anomaly_dissemination, {setting: swim}), 0.999)'
    kind: relative
    tolerance: 5%
    unit: "% of SWIM"
    finding: >-
      A single trial can move the value by more than the tolerance.
