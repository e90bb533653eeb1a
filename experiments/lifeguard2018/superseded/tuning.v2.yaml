id: lifeguard2018/tuning
version: 2
title: Trading detection latency for false positives with α and β
source: {paper: lifeguard2018, table: VII}
question: How much of Lifeguard's accuracy can be spent on faster detection?
method: |
  The last two columns of table VII: lifeguard2018/interval with Lifeguard at nine settings of α and β, in percent of SWIM with α = 5 and a fixed time-out. K stays 3 at every α, as the published
  latencies at α = 2 imply; the deployed code takes K = α − 2. The standard profile takes a part of the grid: every second pause, 8 and 24 slow members, and no blocks of half a second and less, which cause no false positive. Full takes all of it ten times, as the
  paper did. Tolerances as there. How much single runs scatter comes from five runs, made with --set trials=5. The latencies of the same settings are lifeguard2018/tuning-latency.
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
faults: [{at: 15s, slow: {members: 1, blocked: 1s, normal: 1s, for: 105s, whole_blocks: true}}]
run: {warmup: 15s}
sweep:
  faults.0.slow.members: [1, 4, 8, 12, 16, 20, 24, 28, 32]
  faults.0.slow.blocked: [128ms, 512ms, 2048ms, 8192ms, 16384ms, 32768ms]
  faults.0.slow.normal: [1ms, 4ms, 16ms, 64ms, 256ms, 1024ms, 4096ms, 16384ms]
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
trials: {smoke: 1, standard: 1, full: 10}
profiles:
  smoke: {sweep: {faults.0.slow.members: [16], faults.0.slow.blocked: [32768ms], faults.0.slow.normal: [64ms]}}
  standard: {sweep: {faults.0.slow.members: [8, 24], faults.0.slow.blocked: [2048ms, 8192ms, 16384ms, 32768ms], faults.0.slow.normal: [1ms, 16ms, 256ms, 4096ms]}}
measure: [false_positives, false_positives_at_healthy, messages_sent, bytes_sent]
tables:
  - name: table7
    title: False positives in percent of SWIM with α = 5
    rows: [setting]
    columns:
      - {label: FP, unit: "%", value: '100 * sum(false_positives) / sum(baseline(false_positives, {setting: swim}))', digits: 2}
      - {label: "FP, published", unit: "%", published: [[l2b2, 98.37], [l2b4, 43.64], [l2b6, 24.16], [l4b2, 37.72], [l4b4, 8.04], [l4b6, 3.18], [l5b2, 26.61], [l5b4, 5.43], [l5b6, 1.53]], known: second-hand, digits: 2}
      - {label: FP−, unit: "%", value: '100 * sum(false_positives_at_healthy) / sum(baseline(false_positives_at_healthy, {setting: swim}))', digits: 2}
      - {label: "FP−, published", unit: "%", published: [[l2b2, 31.15], [l2b4, 22.47], [l2b6, 13.65], [l4b2, 20.29], [l4b4, 9.50], [l4b6, 4.83], [l5b2, 15.38], [l5b4, 5.05], [l5b6, 1.89]], known: second-hand, digits: 2}
claims:
  - id: fp
    each: setting
    statement: "Lifeguard with {}: false positives, as a share of SWIM's"
    location: table VII
    published: {l2b2: 98.37, l2b4: 43.64, l2b6: 24.16, l4b2: 37.72, l4b4: 8.04, l5b2: 26.61}
    known: second-hand
    measured: '100 * sum(where(false_positives, {setting: {}})) / sum(where(false_positives, {setting: swim}))'
    kind: relative
    tolerance: 30%
    scatter: 5%
    unit: "% of SWIM"
    finding: >-
      The share is of SWIM's false positives, of which there are more with many slow members than published (lifeguard2018/interval).
  - id: fp
    each: setting
    statement: "Lifeguard with {}: false positives, as a share of SWIM's"
    location: table VII
    published: {l4b6: 3.18, l5b4: 5.43, l5b6: 1.53}
    known: second-hand
    measured: '100 * sum(where(false_positives, {setting: {}})) / sum(where(false_positives, {setting: swim}))'
    kind: relative
    tolerance: 30%
    scatter: 33%
    unit: "% of SWIM"
    finding: >-
      The share is of SWIM's false positives, of which there are more with many slow members than published (lifeguard2018/interval).
  - id: fpm
    each: setting
    statement: "Lifeguard with {}: false positives at healthy members, as a share of SWIM's"
    location: table VII
    published: {l2b2: 31.15, l2b4: 22.47, l4b2: 20.29, l5b2: 15.38}
    known: second-hand
    measured: '100 * sum(where(false_positives_at_healthy, {setting: {}})) / sum(where(false_positives_at_healthy, {setting: swim}))'
    kind: relative
    tolerance: 30%
    scatter: 54%
    unit: "% of SWIM"
    finding: >-
      False positives at healthy members come from storms, whose number depends on the assumed size of the metadata (lifeguard2018/assumptions).
  - id: fpm
    each: setting
    statement: "Lifeguard with {}: false positives at healthy members, as a share of SWIM's"
    location: table VII
    published: {l2b6: 13.65, l4b4: 9.50, l4b6: 4.83, l5b4: 5.05, l5b6: 1.89}
    known: second-hand
    measured: '100 * sum(where(false_positives_at_healthy, {setting: {}})) / sum(where(false_positives_at_healthy, {setting: swim}))'
    kind: relative
    tolerance: 30%
    scatter: 100%
    unit: "% of SWIM"
    finding: >-
      False positives at healthy members come from storms, whose number depends on the assumed size of the metadata (lifeguard2018/assumptions).
  - id: fp-order
    statement: With β = 6, false positives rise as α falls
    location: table VII
    published: 1.53 < 3.18 < 24.16
    known: second-hand
    measured: '[sum(where(false_positives, {setting: l5b6})), sum(where(false_positives, {setting: l4b6})), sum(where(false_positives, {setting: l2b6}))]'
    kind: order
    order: rising
    unit: events
