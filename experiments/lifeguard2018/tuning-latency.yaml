id: lifeguard2018/tuning-latency
version: 3
title: "Table VII: latency with other suspicion timeouts"
source: {paper: lifeguard2018, table: VII}
question: How much sooner does Lifeguard detect real failures with shorter timeouts?
method: |
  This repeats the full sweep and ten repetitions of lifeguard2018/threshold for the paper's nine pairs of α and β. SWIM uses α
  = 5. The last row follows from Table V, and is scored there.

  The probe ticker stays on schedule, as in memberlist v0.1.0 (keep_pace). We chose that setting and the threshold of the main
  check after seeing results.
worlds: [simulation]
system:
  protocol: swim
  preset: memberlist-2017
  members: 128
  reconnect_interval: 30s
  keep_pace: true
  wire: {codec: memberlist, contents: consul-0.8, compress: true, compress_every: 128}
  lifeguard: {s: 8, every_nack: false, nacks_excuse: false, keep_timeout: false, nack_share: 0.8, k_from_alpha: false, own_pings_only: false}
network: {latency: {uniform: [100us, 500us]}}
faults:
  - at: 15s
    slow: {members: 16, blocked: 1s, normal: 1s, for: 1ms, whole_blocks: true,
           per_message: 80us, per_update: 4us, per_send: 70us, send_first: true, streams_apart: true, per_core: 8, backlog: 250, dial_wait: 10s}
run: {warmup: 15s, duration: 120s, stop_when: recovered, seed_by_faults: true}
sweep:
  faults.0.slow.members: [1, 4, 8, 12, 16, 20, 24, 28, 32]
  faults.0.slow.blocked: [128ms, 512ms, 2048ms, 8192ms, 16384ms, 32768ms]
  setting:
    - {name: swim, label: SWIM, style: swim}
    - {name: l2b2, label: "α = 2, β = 2", set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true, system.suspicion_mult: 2, system.lifeguard.beta: 2}}
    - {name: l2b4, label: "α = 2, β = 4", set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true, system.suspicion_mult: 2, system.lifeguard.beta: 4}}
    - {name: l2b6, label: "α = 2, β = 6", set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true, system.suspicion_mult: 2}}
    - {name: l4b2, label: "α = 4, β = 2", set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true, system.suspicion_mult: 4, system.lifeguard.beta: 2}}
    - {name: l4b4, label: "α = 4, β = 4", set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true, system.suspicion_mult: 4, system.lifeguard.beta: 4}}
    - {name: l4b6, label: "α = 4, β = 6", set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true, system.suspicion_mult: 4}}
    - {name: l5b2, label: "α = 5, β = 2", set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true, system.lifeguard.beta: 2}}
    - {name: l5b4, label: "α = 5, β = 4", set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true, system.lifeguard.beta: 4}}
    - {name: l5b6, label: "α = 5, β = 6", set: {system.lifeguard.lha_probe: true, system.lifeguard.lha_suspicion: true, system.lifeguard.buddy: true}}
trials: {smoke: 1, standard: 10, full: 10}
recompute: 50 trials
profiles:
  smoke: {sweep: {faults.0.slow.members: [8], faults.0.slow.blocked: [32768ms], setting: [swim, l2b6, l5b6]}}
measure: [anomaly_detection, anomaly_dissemination, anomaly_detected]
tables:
  - name: table7
    title: Latency of the first detection as a percentage of SWIM's
    caption: SWIM has α = 5.
    rows: [setting]
    columns:
      - {label: "Median", value: '100 * median(anomaly_detection) / median(baseline(anomaly_detection, {setting: swim}))', digits: 1, interval: true}
      - {label: "Median, published", published: [[l2b2, 53.14], [l2b4, 54.1], [l2b6, 54.34], [l4b2, 82.96], [l4b4, 83.04], [l4b6, 83.12], [l5b2, 99.76], [l5b4, 99.52], [l5b6, 100.08]], known: second-hand, digits: 1}
      - {label: "99%", value: '100 * quantile(anomaly_detection, 0.99) / quantile(baseline(anomaly_detection, {setting: swim}), 0.99)', digits: 1, interval: true}
      - {label: "99%, published", published: [[l2b2, 69.81], [l2b4, 72.88], [l2b6, 75.53], [l4b2, 94.28], [l4b4, 96.17], [l4b6, 96.82], [l5b2, 104.95], [l5b4, 102.71], [l5b6, 105.54]], known: second-hand, digits: 1}
      - {label: "99.9%", value: '100 * quantile(anomaly_detection, 0.999) / quantile(baseline(anomaly_detection, {setting: swim}), 0.999)', digits: 1, interval: true}
      - {label: "99.9%, published", published: [[l2b2, 76.08], [l2b4, 75.41], [l2b6, 80.36], [l4b2, 99.07], [l4b4, 93.71], [l4b6, 94.69], [l5b2, 112.32], [l5b4, 111.44], [l5b6, 109.28]], known: second-hand, digits: 1}
  - name: table7-full
    title: Latency of full dissemination as a percentage of SWIM's
    caption: SWIM has α = 5.
    rows: [setting]
    columns:
      - {label: "Median", value: '100 * median(anomaly_dissemination) / median(baseline(anomaly_dissemination, {setting: swim}))', digits: 1, interval: true}
      - {label: "Median, published", published: [[l2b2, 55.12], [l2b4, 56.28], [l2b6, 56.74], [l4b2, 84.42], [l4b4, 84.03], [l4b6, 84.42], [l5b2, 99.92], [l5b4, 99.61], [l5b6, 100.08]], known: second-hand, digits: 1}
      - {label: "99%", value: '100 * quantile(anomaly_dissemination, 0.99) / quantile(baseline(anomaly_dissemination, {setting: swim}), 0.99)', digits: 1, interval: true}
      - {label: "99%, published", published: [[l2b2, 73.07], [l2b4, 76.96], [l2b6, 79.15], [l4b2, 97.05], [l4b4, 96.69], [l4b6, 96.52], [l5b2, 105.73], [l5b4, 105.08], [l5b6, 106.62]], known: second-hand, digits: 1}
      - {label: "99.9%", value: '100 * quantile(anomaly_dissemination, 0.999) / quantile(baseline(anomaly_dissemination, {setting: swim}), 0.999)', digits: 1, interval: true}
      - {label: "99.9%, published", published: [[l2b2, 76.2], [l2b4, 75.11], [l2b6, 78.58], [l4b2, 92.17], [l4b4, 95.14], [l4b6, 92.71], [l5b2, 107.64], [l5b4, 107.93], [l5b6, 107.49]], known: second-hand, digits: 1}
claims:
  - id: alpha-hastens
    statement: "With α = 2 and β = 6, the median time to the first detection is at most two thirds of SWIM's"
    location: table VII
    published: 54.34
    known: second-hand
    measured: '100 * median(where(anomaly_detection, {setting: l2b6})) / median(where(anomaly_detection, {setting: swim}))'
    kind: at_most
    expect: "66.7"
    unit: "% of SWIM"
  - id: first-median
    each: setting
    statement: "{}: first detection, median, as a percentage of SWIM's"
    location: table VII
    published: {l2b2: 53.14, l2b4: 54.1, l2b6: 54.34, l4b2: 82.96, l4b4: 83.04, l4b6: 83.12, l5b2: 99.76, l5b4: 99.52, l5b6: 100.08}
    known: second-hand
    measured: '100 * median(where(anomaly_detection, {setting: {}})) / median(where(anomaly_detection, {setting: swim}))'
    kind: agrees
    repetitions: 10
    unit: "% of SWIM"
  - id: first-99
    each: setting
    statement: "{}: first detection, 99%, as a percentage of SWIM's"
    location: table VII
    published: {l2b2: 69.81, l2b4: 72.88, l2b6: 75.53, l4b2: 94.28, l4b4: 96.17, l4b6: 96.82, l5b2: 104.95, l5b4: 102.71, l5b6: 105.54}
    known: second-hand
    measured: '100 * quantile(where(anomaly_detection, {setting: {}}), 0.99) / quantile(where(anomaly_detection, {setting: swim}), 0.99)'
    kind: agrees
    repetitions: 10
    unit: "% of SWIM"
  - id: first-999
    each: setting
    statement: "{}: first detection, 99.9%, as a percentage of SWIM's"
    location: table VII
    published: {l2b2: 76.08, l2b4: 75.41, l2b6: 80.36, l4b2: 99.07, l4b4: 93.71, l4b6: 94.69, l5b2: 112.32, l5b4: 111.44, l5b6: 109.28}
    known: second-hand
    measured: '100 * quantile(where(anomaly_detection, {setting: {}}), 0.999) / quantile(where(anomaly_detection, {setting: swim}), 0.999)'
    kind: agrees
    repetitions: 10
    unit: "% of SWIM"
  - id: full-median
    each: setting
    statement: "{}: full dissemination, median, as a percentage of SWIM's"
    location: table VII
    published: {l2b2: 55.12, l2b4: 56.28, l2b6: 56.74, l4b2: 84.42, l4b4: 84.03, l4b6: 84.42, l5b2: 99.92, l5b4: 99.61, l5b6: 100.08}
    known: second-hand
    measured: '100 * median(where(anomaly_dissemination, {setting: {}})) / median(where(anomaly_dissemination, {setting: swim}))'
    kind: agrees
    repetitions: 10
    unit: "% of SWIM"
  - id: full-99
    each: setting
    statement: "{}: full dissemination, 99%, as a percentage of SWIM's"
    location: table VII
    published: {l2b2: 73.07, l2b4: 76.96, l2b6: 79.15, l4b2: 97.05, l4b4: 96.69, l4b6: 96.52, l5b2: 105.73, l5b4: 105.08, l5b6: 106.62}
    known: second-hand
    measured: '100 * quantile(where(anomaly_dissemination, {setting: {}}), 0.99) / quantile(where(anomaly_dissemination, {setting: swim}), 0.99)'
    kind: agrees
    repetitions: 10
    unit: "% of SWIM"
  - id: full-999
    each: setting
    statement: "{}: full dissemination, 99.9%, as a percentage of SWIM's"
    location: table VII
    published: {l2b2: 76.2, l2b4: 75.11, l2b6: 78.58, l4b2: 92.17, l4b4: 95.14, l4b6: 92.71, l5b2: 107.64, l5b4: 107.93, l5b6: 107.49}
    known: second-hand
    measured: '100 * quantile(where(anomaly_dissemination, {setting: {}}), 0.999) / quantile(where(anomaly_dissemination, {setting: swim}), 0.999)'
    kind: agrees
    repetitions: 10
    unit: "% of SWIM"
controls:
  - name: alpha-5
    change: α stays at 5
    set: {system.suspicion_mult: 5}
    where: {setting: l2b6}
    sweep: {faults.0.slow.members: [16], faults.0.slow.blocked: [32768ms], setting: [swim, l2b6]}
    trials: 5
    fails: [alpha-hastens]
scorecard:
  - item: Table VII
    topic: tuning for speed
    effect: [alpha-hastens]
    numbers: [first-median, first-99, first-999, full-median, full-99, full-999]
    counted_elsewhere: [first-median-l5b6, first-99-l5b6, first-999-l5b6, full-median-l5b6, full-99-l5b6, full-999-l5b6]
    table:
      title: Lifeguard's results as a percentage of SWIM's
      rows:
        - {name: "First detection, median", claim: first-median, digits: 2}
        - {name: "First detection, 99%", claim: first-99, digits: 2}
        - {name: "First detection, 99.9%", claim: first-999, digits: 2}
        - {name: "Full dissemination, median", claim: full-median, digits: 2}
        - {name: "Full dissemination, 99%", claim: full-99, digits: 2}
        - {name: "Full dissemination, 99.9%", claim: full-999, digits: 2}
    quantities:
      - {name: "Median detection time at α = β = 2, relative to SWIM", claim: first-median-l2b2, unit: "%", digits: 2}
    library:
      name: memberlist
      experiment: lifeguard2018/library-threshold
      claims:
        - {ours: first-median-l5b6, theirs: as-fast}
        - {ours: first-99-l5b6, theirs: first-99-share}
        - {ours: first-999-l5b6, theirs: first-999-share}
        - {ours: full-median-l5b6, theirs: full-median-share}
        - {ours: full-99-l5b6, theirs: full-99-share}
        - {ours: full-999-l5b6, theirs: full-999-share}
    setup: fitted
